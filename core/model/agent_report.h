// SPDX-License-Identifier: Apache-2.0
// A node's reports about its agents, other than results. They are replicated as private node
// attributes, so they never change the CIB or start a transition.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/attribute.h"

namespace mainstay::model {

struct AgentReport {
  enum class Kind {
    build,     ///< subject: a plugin's file name; lines: agent, version, digest
    progress,  ///< subject: a resource with a running action
    output,    ///< subject: output_subject(); lines: the error output of its last failure
    details,   ///< subject: an instance, named as in its history; lines: see agent_details.h
    shared,    ///< subject: a resource; one line for its instances on the other nodes
  };
  Kind kind = Kind::build;
  std::string subject;
  std::vector<std::string> lines;  ///< empty: the report is withdrawn
  bool operator==(const AgentReport&) const = default;
};

std::string output_subject(std::string_view resource, std::string_view action);

/// The attribute that holds the report. Lines are made printable. If they exceed the size of an
/// attribute, they are shortened and the first ones are replaced with "...".
AttributeUpdate to_attribute(const AgentReport& report);

bool is_agent_report(std::string_view attribute);
bool is_agent_report(std::string_view attribute, AgentReport::Kind kind);

/// The reports of one kind from one node, sorted by subject.
std::vector<AgentReport> reports_of(const PrivateAttributes& attributes, const std::string& node,
                                    AgentReport::Kind kind);

/// Removes the reports that contain an agent's own text, for users whom ACLs restrict.
void remove_agent_text(PrivateAttributes& attributes);

}  // namespace mainstay::model
