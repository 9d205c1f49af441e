// SPDX-License-Identifier: Apache-2.0
// `resource create`: its grammar, the checks against the agent's meta-data, and the XML, the same
// as pcs 0.11 writes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/agent/agent_info.h"
#include "core/cib_edit/operations.h"
#include "core/model/agent_name.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

struct CreateArguments {
  std::string id;
  std::string agent;
  Options parameters;
  std::vector<OperationArguments> operations;
  Options meta;
  bool clone = false;
  bool promotable = false;
  bool is_master = false;  ///< the keyword of pcs 0.9 made it promotable
  std::string clone_id;    ///< empty: ID-clone, or ID-master
  Options clone_meta;
  std::string group;
  std::string bundle;
  std::string before;
  std::string after;
  bool disabled = false;
  bool no_default_ops = false;
  bool force = false;
};

/// The words after "create": ID AGENT [k=v…] [op NAME k=v…]… [meta k=v…] [clone [ID] k=v… | bundle
/// ID]. The options of clones in a "meta" after "clone" belong to the clone. With `future`, as with
/// pcs's --future, all of that "meta" does, and "group ID [before|after ID]" is accepted.
Result<CreateArguments> parse_create(const Strings& words, bool future = false);

/// `metadata` is nothing when the agent could not be described and --force was given.
Result<CibChange> create_resource(const cib::Document& cib, const CreateArguments& arguments,
                                  const model::AgentName& agent,
                                  const std::optional<agent::AgentInfo>& metadata);

/// The operations that the agent advises, for the actions that `arguments` lacks. They always
/// include a monitor. `metadata` may be null.
std::vector<OperationArguments> default_operations(const CreateArguments& arguments,
                                                   const agent::AgentInfo* metadata);
/// Whether a fence device requires the meta attribute provides=unfencing. `metadata` may be null.
bool provides_unfencing(const model::AgentName& agent, const agent::AgentInfo* metadata);

/// Unknown and missing parameters: one message for each kind, as pcs words them.
Strings parameter_complaints(const agent::AgentInfo& metadata, const Options& parameters,
                             bool complete);
/// Required parameters that have no value under their current name or an older one.
Strings missing_parameters(const agent::AgentInfo& metadata, const Options& parameters);

/// A warning if another resource of the agent has the same values for all unique parameters in
/// `parameters` as the resource `id`.
Strings repeated_unique_values(const cib::Document& cib, const std::string& id,
                               const model::AgentName& agent, const agent::AgentInfo& metadata,
                               const Options& parameters);

model::AgentName agent_of(const pugi::xml_node& primitive);

}  // namespace mainstay::cib_edit
