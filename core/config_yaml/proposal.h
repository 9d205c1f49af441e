// SPDX-License-Identifier: Apache-2.0
// The change that makes a CIB match a configuration file.
#pragma once

#include <map>
#include <set>
#include <string>

#include "core/cib_edit/cib_change.h"
#include "core/config_yaml/agents.h"
#include "core/config_yaml/difference.h"
#include "core/config_yaml/import.h"
#include "core/ipc/protocol.h"

namespace mainstay::config_yaml {

struct ProposalOptions {
  bool force = false;                           ///< errors that --force overrides are warnings
  bool may_add_nodes = false;                   ///< see check_values()
  bool may_be_partial = false;                  ///< see edits_between()
  std::string restricted_user = {};             ///< this user, if ACLs hide a part of the CIB
  const ipc::ClusterStatus* cluster = nullptr;  ///< null for a file
};

struct Proposal {
  cib_edit::CibChange change = {};  ///< has no edits if the CIB matches the file
  Differences differences = {};
  cib::Document result = {};  ///< the changed CIB, if there are edits
  Strings lost_state = {};    ///< see lost_state()
  // The IDs of primitives.
  Strings created = {};
  Strings deleted = {};
  std::map<std::string, int> redefined = {};  ///< with their lines; see has_new_definition()
};

/// Pure, apart from `lookup`. The time is linear in the sizes of the file and the CIB.
/// Errors: Errc::invalid_input with the lines of the file; those of check_instance_limits().
Result<Proposal> propose(const cib::Document& cib, const ConfigFile& file,
                         const AgentLookup& lookup, const ProposalOptions& options);

}  // namespace mainstay::config_yaml
