// SPDX-License-Identifier: Apache-2.0
// A node's failures outlast a restart of its daemon, although its history is erased. An entry in
// the history would prevent the probe, so each failure returns only with the probe's result. A
// failure during the restart is not lost either: the probe leaves it to the monitor.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/cib/document.h"

namespace mainstay::cib {

/// By resource: the entry of its last failure, as XML.
using Failures = std::map<std::string, std::string>;

/// The fail counts, their times and the marks of their causes, by the names of the attributes.
using FailureAttributes = std::map<std::string, std::string>;

/// By node, for the nodes that have any.
std::map<std::string, FailureAttributes> failure_attributes(const Document& document);
/// Those of the resources that have such an attribute on that node. It includes the kept ones.
Failures counted_failures(const Document& document, const std::string& node);
/// Marks these resources for a probe. Call it after the history of the node was erased.
void keep_failures(Document& document, const std::string& node, const Failures& failures);
bool has_kept_failure(const Document& document, const std::string& node,
                      const std::string& resource);
/// Call it after a probe was recorded. A failure that was not recovered becomes the latest entry
/// again, and any other the earliest. A probe that has failed itself replaces only a recovered
/// failure. Returns whether the history has changed.
bool restore_failure(Document& document, const std::string& node, const std::string& resource);

/// The exit reason of an action whose result has not arrived from that node. It is part of the
/// replica's digest, so all releases must write the same text.
std::string no_answer_from(const std::string& node);
/// Removes the failures with that reason and their counts, and makes their actions pending again.
/// Returns whether there were any. The caller must then erase the node's history.
bool forget_unanswered(Document& document, const std::string& node);

/// By resource: the exit code that its recurring monitor expects, if that has run since the last
/// action.
using MonitoredRoles = std::map<std::string, int>;

/// It includes the kept ones.
MonitoredRoles monitored_roles(const Document& document, const std::string& node);
/// Call it after these resources were marked for a probe. The role is kept until the next result.
void keep_roles(Document& document, const std::string& node, const MonitoredRoles& roles);
std::optional<int> kept_role(const Document& document, const std::string& node,
                             const std::string& resource);

}  // namespace mainstay::cib
