// SPDX-License-Identifier: Apache-2.0
// The processes of a resource that a script manages, and the decisions about them. Pure.
//
// A root is a process of the resource whose parent does not belong to the resource, or the process
// of a PID file if its parent is init. Only roots are watched. A leftover is a process in the
// resource's cgroups that no living root accounts for, such as the worker of a killed master.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/agent/agent_call.h"
#include "core/agent/agent_info.h"
#include "core/base/result.h"
#include "core/executor/host/process_table.h"

namespace mainstay::executor::host {

struct Root {
  ProcessId id = {};
  bool is_own = true;  ///< false: only a PID file names it, so it may be unrelated to the resource
  bool operator==(const Root&) const = default;
};

struct ServiceRecord {
  static constexpr std::size_t kMaxRoots = 64;

  std::vector<Root> roots = {};
  std::vector<std::string> cgroups = {};  ///< directories that hold only this resource's processes
  std::vector<std::string> pid_files = {};
  bool is_incomplete = false;  ///< there are more roots than kMaxRoots, so nothing is signalled
  bool has_failed = false;     ///< the last monitor failed

  /// Does nothing if the process is a root already.
  void add(const Root& root);
  bool operator==(const ServiceRecord&) const = default;
};

/// The members whose parent is not a member, the oldest first.
std::vector<ProcessId> roots_among(const std::vector<ProcessEntry>& members);

/// The members that are neither roots nor descendants of a root that is a member, and that are not
/// older than `dead_root`. Empty if the record is incomplete.
std::vector<ProcessId> leftovers_among(const std::vector<ProcessEntry>& members,
                                       const ServiceRecord& record, const ProcessId& dead_root);

/// The paths in the parameters whose names contain "pid". `agent` provides defaults and may be
/// null.
std::vector<std::string> pid_files_of(const agent::AgentCall& call, const agent::AgentInfo* agent);

/// Format version 1: one JSON object.
std::string record_text(const ServiceRecord& record);
Result<ServiceRecord> parse_record(std::string_view text);

}  // namespace mainstay::executor::host
