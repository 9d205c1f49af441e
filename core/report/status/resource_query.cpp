// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/resource_query.h"

#include <algorithm>
#include <set>
#include <vector>

#include "core/base/format.h"
#include "core/base/text.h"
#include "core/cib/value_kind.h"
#include "core/report/status/status_printer.h"

namespace mainstay::report {
namespace {

using model::Resource;
using model::Variant;

const char* type_word(Variant variant) {
  return variant == Variant::primitive ? "primitive"
         : variant == Variant::group   ? "group"
         : variant == Variant::clone   ? "clone"
                                       : "bundle";
}

const std::string& configured_id(const Resource& resource) {
  return resource.base.empty() ? resource.id : resource.base;
}

Error malformed_query(const std::string& query) {
  return fail(Errc::invalid_input,
              "'" + query + "' is not a valid query. See 'mainstay status query --help'");
}

/// "STATE [NODE] [on-node NODE] [members QUANTIFIER] [instances QUANTIFIER]". Empty: not given.
struct StateQuery {
  std::string state;
  std::string lock_node;
  std::string node;
  std::string members;
  std::string instances;
};

std::optional<StateQuery> parse_state_query(const Strings& args) {
  StateQuery request;
  request.state = args.empty() ? "" : lower_case(args[0]);
  std::size_t next = 1;
  if (request.state == "locked_to" && args.size() % 2 == 0) {
    request.lock_node = args[next++];
  }
  for (; next + 1 < args.size(); next += 2) {
    const std::string& keyword = args[next];
    const std::string quantifier = lower_case(args[next + 1]);
    if (keyword == "on-node" && request.node.empty()) {
      request.node = args[next + 1];
      continue;
    }
    std::string& value = keyword == "members" ? request.members : request.instances;
    if (!cib::is_one_of(keyword, {"members", "instances"}) || !value.empty() ||
        !cib::is_one_of(quantifier, {"all", "any", "none"})) {
      return std::nullopt;
    }
    value = quantifier;
  }
  const bool is_state = cib::is_one_of(
      request.state,
      {"active",          "blocked",   "demoting",    "disabled",  "enabled",   "failed",
       "failure_ignored", "locked_to", "maintenance", "managed",   "migrating", "monitoring",
       "orphaned",        "pending",   "promoted",    "promoting", "started",   "starting",
       "stopped",         "stopping",  "unmanaged",   "unpromoted"});
  return is_state && next == args.size() ? std::optional(request) : std::nullopt;
}

/// Whether the resource itself has the state. Nothing: only its members or instances can have it.
std::optional<bool> has_own_state(const Resource& resource, const std::string& state) {
  const bool is_primitive = resource.variant == Variant::primitive;
  if (state == "managed" || state == "unmanaged") {
    return resource.managed == (state == "managed");
  }
  if (state == "maintenance") {
    return resource.maintenance;
  }
  if ((state == "enabled" || state == "disabled") && resource.variant != Variant::bundle) {
    return (is_primitive ? resource.target_role == model::Role::stopped : is_disabled(resource)) ==
           (state == "disabled");
  }
  if (state == "failed" && is_primitive) {
    return resource.failed;
  }
  return std::nullopt;
}

class ResourceQuery {
 public:
  ResourceQuery(const model::ClusterState& state, const std::string& id)
      : state_(state), printer_{state, options_}, id_(id) {
    for (int index = 0; index < static_cast<int>(state.resources.size()); ++index) {
      const Resource& each = state.resource(index);
      if ((each.id == id || each.base == id) && !(each.removed && each.parent >= 0)) {
        found_.push_back(index);
      }
    }
  }

  Result<QueryAnswer> answer(const std::string& name, const Strings& args) const {
    if (name == "exists" && args.empty()) {
      return QueryAnswer{!found_.empty()};
    }
    if (found_.empty()) {
      return fail(Errc::not_found, "Resource '" + id_ + "' does not exist");
    }
    if (name == "is-state") {
      return is_state(args);
    }
    if (name == "is-type") {
      return is_type(args);
    }
    for (const Variant container : {Variant::group, Variant::clone, Variant::bundle}) {
      if (name == formatted("is-in-{}", type_word(container)) && args.size() <= 1) {
        return is_in(container, args);
      }
    }
    return args.empty() ? answer(name) : malformed_query(name + " " + join(args, " "));
  }

 private:
  const Resource& first() const { return state_.resource(found_.front()); }

  Error wrong_type() const {
    return fail(Errc::invalid_input,
                formatted("Resource '{}' has unexpected type '{}'. This query does not apply to it",
                          id_, type_word(first().variant)));
  }

  Result<QueryAnswer> answer(const std::string& name) const {
    if (name == "is-stonith") {
      return QueryAnswer{first().agent.standard == "stonith"};
    }
    if (name == "get-type") {
      return QueryAnswer{.lines = {join(type_words(), " ")}};
    }
    if (name == "get-nodes") {
      std::set<std::string> nodes;
      for (const int index : found_) {
        nodes.merge(nodes_of(index));
      }
      return QueryAnswer{.lines = {nodes.begin(), nodes.end()}};
    }
    if (name == "get-members") {
      return members();
    }
    if (name != "get-index-in-group") {
      return malformed_query(name);
    }
    const Resource* const group = container_of(Variant::group);
    if (group == nullptr) {
      return fail(Errc::invalid_input, "Resource '" + id_ + "' is not in a group");
    }
    const auto place = std::ranges::find(group->children, found_.front());
    return QueryAnswer{.lines = {std::to_string(place - group->children.begin())}};
  }

  /// The members of a group, the instances of a clone or the replicas of a bundle.
  std::vector<int> parts_of(const Resource& resource) const {
    std::vector<int> parts;
    for (const model::BundleReplica& replica : resource.replicas) {
      parts.push_back(replica.child >= 0 ? replica.child : replica.container);
    }
    for (const int child : resource.children) {
      if (resource.variant != Variant::bundle && !state_.resource(child).removed) {
        parts.push_back(child);
      }
    }
    return parts;
  }

  Result<QueryAnswer> members() const {
    if (first().variant == Variant::primitive) {
      return wrong_type();
    }
    Strings ids;
    for (const int index : parts_of(first())) {
      const Resource& part = state_.resource(index);
      if (!part.is_bundle_container && std::ranges::count(ids, configured_id(part)) == 0) {
        ids.push_back(configured_id(part));
      }
    }
    return QueryAnswer{.lines = ids};
  }

  std::set<std::string> nodes_of(int index) const {
    const Resource& resource = state_.resource(index);
    std::set<std::string> nodes;
    for (const int part : parts_of(resource)) {
      nodes.merge(nodes_of(part));
    }
    for (const int node : resource.running_on) {
      if (resource.variant == Variant::primitive) {
        nodes.insert(printer_.node(node).name);
      }
    }
    return nodes;
  }

  /// Null if there is none. The clone inside of a bundle is not configured, so it does not count.
  const Resource* container_of(Variant variant) const {
    const Resource* found = nullptr;
    for (int index = first().parent; index >= 0; index = state_.resource(index).parent) {
      const Resource& each = state_.resource(index);
      found = each.variant == variant ? &each : each.variant == Variant::bundle ? nullptr : found;
    }
    return found;
  }

  Result<QueryAnswer> is_in(Variant variant, const Strings& args) const {
    const Variant own = first().variant;
    if (own != Variant::primitive && (own != Variant::group || variant != Variant::clone)) {
      return wrong_type();
    }
    const Resource* const container = container_of(variant);
    if (container == nullptr) {
      return QueryAnswer{false};
    }
    const std::string& id = configured_id(*container);
    return QueryAnswer{args.empty() || args[0] == id, {id}};
  }

  Strings type_words() const {
    const Resource& resource = first();
    Strings words = {type_word(resource.variant)};
    const bool is_clone = resource.variant == Variant::clone;
    if ((is_clone || resource.variant == Variant::bundle) && resource.unique) {
      words.emplace_back("unique");
    }
    if (is_clone && resource.promotable) {
      words.emplace_back("promotable");
    }
    return words;
  }

  Result<QueryAnswer> is_type(const Strings& args) const {
    const std::string request = lower_case(join(args, " "));
    if (!cib::is_one_of(
            request, {"primitive", "group", "bundle", "bundle unique", "clone", "clone unique",
                      "clone promotable", "clone unique promotable", "clone promotable unique"})) {
      return malformed_query("is-type " + request);
    }
    const Strings words = type_words();
    return QueryAnswer{std::ranges::all_of(args, [&words](const std::string& word) {
      return std::ranges::count(words, lower_case(word)) > 0;
    })};
  }

  Result<QueryAnswer> is_state(const Strings& args) const {
    const auto request = parse_state_query(args);
    if (!request) {
      return malformed_query("is-state " + join(args, " "));
    }
    const Resource& resource = first();
    const bool is_multiple =
        resource.variant == Variant::clone || resource.variant == Variant::bundle;
    const std::vector<int> instances = is_multiple ? parts_of(resource) : found_;
    if (!request->members.empty() &&
        (instances.empty() || state_.resource(instances.front()).variant != Variant::group)) {
      return fail(Errc::invalid_input,
                  "'members' quantifier can be used only on group resources or group instances of "
                  "cloned groups");
    }
    if (!request->instances.empty() && !is_multiple && resource.id == id_) {
      return fail(Errc::invalid_input,
                  "'instances' quantifier can be used only on clone resources and their instances, "
                  "or on bundle resources and their replicas");
    }
    if (const auto own = has_own_state(resource, request->state);
        own && is_multiple && request->instances.empty() && request->node.empty()) {
      return QueryAnswer{own};
    }
    return QueryAnswer{
        have_state(instances, request->instances.empty() ? "any" : request->instances, *request)};
  }

  bool have_state(const std::vector<int>& resources, const std::string& quantifier,
                  const StateQuery& request) const {
    const auto count =
        std::ranges::count_if(resources, [&](int index) { return has_state(index, request); });
    return !resources.empty() && (quantifier == "all"   ? count == std::ssize(resources)
                                  : quantifier == "any" ? count > 0
                                                        : count == 0);
  }

  /// Of a primitive or a group.
  bool has_state(int index, const StateQuery& request) const {
    const Resource& resource = state_.resource(index);
    const auto own = has_own_state(resource, request.state);
    if (resource.variant == Variant::group) {
      return own && request.members.empty() && request.node.empty()
                 ? *own
                 : have_state(parts_of(resource), request.members.empty() ? "all" : request.members,
                              request);
    }
    return (request.node.empty() || nodes_of(index).contains(request.node)) &&
           (own ? *own : primitive_states(index, request.lock_node).contains(request.state));
  }

  /// Those that has_own_state() does not decide.
  std::set<std::string> primitive_states(int index, const std::string& lock_node) const {
    const Resource& resource = state_.resource(index);
    const std::string pending = lower_case(printer_.pending_text(resource));
    const bool is_changing = !pending.empty() && pending != "monitoring";
    const bool is_locked =
        resource.lock_node >= 0 &&
        (lock_node.empty() || printer_.node(resource.lock_node).name == lock_node);
    return {pending,
            is_changing ? "" : lower_case(printer_.role_word(resource)),
            pending.empty() ? "" : "pending",
            printer_.active(index) ? "active" : "",
            resource.blocked ? "blocked" : "",
            resource.failure_ignored ? "failure_ignored" : "",
            resource.removed ? "orphaned" : "",
            is_locked ? "locked_to" : ""};
  }

  const model::ClusterState& state_;
  StatusOptions options_ = {};
  Printer printer_;
  std::string id_;
  std::vector<int> found_;  ///< one, or each instance of a resource in a clone
};

}  // namespace

Result<QueryAnswer> query_resource(const model::ClusterState& state, const std::string& resource,
                                   const Strings& query) {
  return query.empty()
             ? malformed_query("")
             : ResourceQuery(state, resource).answer(query[0], {query.begin() + 1, query.end()});
}

}  // namespace mainstay::report
