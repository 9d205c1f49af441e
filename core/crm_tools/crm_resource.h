// SPDX-License-Identifier: Apache-2.0
// The actions of crm_resource, by topic. Each is a small function with its own option.
#pragma once

#include <span>
#include <string>

#include "core/crm_tools/answer.h"

namespace mainstay::cli::crm {

struct ResourceRequest {
  std::string subject;  ///< the value of the option that has chosen the action
  std::string resource;
  std::string node;
  std::string value;
  std::string lifetime;
  std::string timeout;
  std::string set_id;     ///< of the set of parameters
  std::string pair_id;    ///< of the parameter
  std::string element;    ///< the resource's type: "primitive", "group", …
  std::string operation;  ///< of --cleanup
  std::string interval;
  model::AgentName agent;  ///< of --validate without a resource
  Options parameters;
  Strings args;  ///< NAME=VALUE, of --digests
  bool meta = false;
  bool utilization = false;
  bool on_element = false;  ///< the parameter is an XML attribute of the resource
  bool promoted = false;
  bool expired = false;
  bool force = false;
  bool recursive = false;
};

struct ResourceAction {
  const char* names;  ///< "-M,--move"
  const char* text;
  int (*run)(Run&, const ResourceRequest&);
  bool has_subject = false;
  bool of_resource = false;  ///< --resource must be given
  bool may_lack_subject = false;
};

/// The installed agents and their metadata.
std::span<const ResourceAction> agent_actions();
/// Queries of resources.
std::span<const ResourceAction> query_actions();
/// Where resources run.
std::span<const ResourceAction> change_actions();
/// The parameters, meta attributes and utilization of resources.
std::span<const ResourceAction> attribute_actions();

/// Records a failure of an active resource in its history and fail count, without calling its
/// agent.
int fail_resource(Run& run, const ResourceRequest& request);

}  // namespace mainstay::cli::crm
