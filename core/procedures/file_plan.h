// SPDX-License-Identifier: Apache-2.0
// Reads a configuration file and plans its change, for `plan FILE` and `apply`.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/client/invocation.h"
#include "core/config_yaml/proposal.h"
#include "core/forecast/assumptions.h"
#include "core/report/plan/change_plan.h"

namespace mainstay::cli {

struct FilePlan {
  config_yaml::Proposal proposal;
  /// The digest also covers the differences and the version of the configuration.
  report::ChangePlan actions = {};
  Strings stopped_first = {};  ///< active primitives that must stop before they are deleted

  bool has_edits() const { return !proposal.change.edits.empty(); }
  /// The differences, the actions and the warnings.
  std::string text() const;
  std::string text_with_id() const;
  /// The keys of --plan=json, and "changed" and "differences".
  OrderedJson json() const;
};

/// Queries each agent once, however often the plan is made.
class FilePlanner {
 public:
  /// Reads the file that the only argument names, and its secrets. `invocation` must outlive the
  /// result. A remote session may only read its standard input, without external secrets.
  static Result<FilePlanner> open(const Invocation& invocation);

  /// Errors: those of config_yaml::propose() and of the agents' validation; Errc::conflict if the
  /// file deletes an active resource that the cluster cannot stop.
  Result<FilePlan> plan(const Snapshot& at, const forecast::Assumptions& events = {});

  /// Whether ACLs may hide parts of the CIB from this user.
  bool may_be_restricted() const;

 private:
  FilePlanner(const Invocation& invocation, config_yaml::ConfigFile file);
  Result<Strings> validate_on_this_node(const config_yaml::Proposal& proposal) const;
  Status plan_stops(const Snapshot& at, FilePlan& plan) const;

  const Invocation* invocation_;
  config_yaml::ConfigFile file_;
  std::map<model::AgentName, Result<agent::AgentInfo>> agents_;
  std::optional<Result<Strings>> validation_;
};

}  // namespace mainstay::cli
