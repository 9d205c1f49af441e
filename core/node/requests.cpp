// SPDX-License-Identifier: Apache-2.0
#include "core/node/requests.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "core/cib/excerpt.h"
#include "core/cib/query.h"
#include "core/ipc/audited_command.h"
#include "core/model/agent_details.h"
#include "core/model/agent_report.h"

namespace mainstay::node {
namespace {

struct EventOf {
  using Event = std::optional<controller::Event>;

  std::uint64_t id;
  const cib::User& user;

  cib::Origin checked(cib::Origin origin) const {
    origin.user = user.name == "root" ? origin.user : user.name;
    return origin;
  }

  Event operator()(ipc::ChangeCib& request) const {
    return controller::ChangeCib{id, std::move(request.change), checked(request.origin), user,
                                 key_of(user, request.once)};
  }
  Event operator()(ipc::ReplaceCib& request) const {
    return controller::ReplaceCib{id, std::move(request.xml), checked(request.origin), user};
  }
  Event operator()(ipc::ChangeAttribute& request) const {
    return controller::ChangeAttribute{id, request.node, request.update, user};
  }
  Event operator()(ipc::FenceNode& request) const {
    return controller::RequestFencing{id,   request.node,   request.action,         request.client,
                                      user, request.timing, request.allows_any_host};
  }
  Event operator()(ipc::ConfirmFenced& request) const {
    return controller::ConfirmFencing{id, request.node, request.client, user};
  }
  Event operator()(ipc::ForgetFencings& request) const {
    return controller::ForgetFencings{id, request.node, user};
  }
  Event operator()(ipc::WriteRecord& request) const {
    return controller::WriteRecord{
        id, request.resource, request.expected, request.value, request.is_takeover, user};
  }
  Event operator()(ipc::AwaitIdle& /*request*/) const { return controller::AwaitIdle{id}; }
  template <class Query>
  Event operator()(Query& /*request*/) const {
    return std::nullopt;
  }
};

/// Grows with each element and attribute. Masking a password does not change it.
std::ptrdiff_t count_markup(const std::string& xml) {
  return std::ranges::count_if(xml, [](char c) { return c == '<' || c == '"'; });
}

}  // namespace

std::optional<controller::Event> event_of(std::uint64_t id, ipc::Request& request,
                                          const cib::User& user) {
  return std::visit(EventOf{id, user}, request);
}

std::optional<std::uint64_t> request_of(const controller::Event& event) {
  return std::visit(
      []<class Kind>(const Kind& what) -> std::optional<std::uint64_t> {
        if constexpr (requires { what.request; } && !std::is_same_v<Kind, controller::ClientGone>) {
          return what.request;
        } else {
          return std::nullopt;
        }
      },
      event);
}

std::string key_of(const cib::User& user, const std::string& key) {
  return key.empty() ? key : user.name + " " + key;
}

model::PrivateAttributes attributes_outside_cib(const controller::ClusterInfo& info,
                                                bool is_restricted) {
  model::PrivateAttributes attributes = info.private_attributes;
  for (auto& [node, of_node] : attributes) {
    std::erase_if(of_node, [](const auto& attribute) {
      return model::is_agent_report(attribute.first, model::AgentReport::Kind::shared);
    });
  }
  if (is_restricted) {
    model::remove_agent_text(attributes);
    model::keep_only_fitness(attributes);
    return attributes;
  }
  for (const auto& [node, values] : info.dampened_attributes) {
    for (const auto& [name, value] : values) {
      attributes[node][name] = value;
    }
  }
  return attributes;
}

namespace {

/// The name of a report would disclose a resource that ACLs hide.
void remove_hidden_details(model::PrivateAttributes& attributes, const std::string& readable_cib) {
  for (auto& [node, of_node] : attributes) {
    for (const auto& [resource, details] : model::details_on(attributes, node)) {
      const std::string id = resource.substr(0, resource.find(':'));
      if (!readable_cib.contains("id=\"" + id + "\"")) {
        of_node.erase(model::to_attribute({model::AgentReport::Kind::details, resource, {}}).name);
      }
    }
  }
}

}  // namespace

ipc::Reply status_reply(const ipc::QueryStatus& query, const Peer& peer, const cib::Document& cib,
                        ipc::ClusterStatus status) {
  const bool is_restricted = cib::is_restricted(cib, peer.user);
  if (!peer.remote_node.empty()) {
    status.self = {0, peer.remote_node};
  }
  ipc::Reply reply{.status = std::move(status), .is_cib_raw = true};
  using Scope = ipc::QueryStatus::Scope;
  if (query.scope == Scope::membership) {
    reply.status->private_attributes.clear();
    reply.cib = "<cib/>";
    return reply;
  }
  std::string node;
  if (query.scope == Scope::node_attributes) {
    node = query.node.empty() ? reply.status->self.name : query.node;
    std::erase_if(reply.status->private_attributes,
                  [&](const auto& each) { return each.first != node; });
  }
  reply.cib = is_restricted || query.scope == Scope::everything ? cib::readable_text(cib, peer.user)
                                                                : cib::attributes_text(cib, node);
  if (!is_restricted || count_markup(reply.cib) == count_markup(cib.compact_text())) {
    reply.detail = ipc::kNothingHidden;
  } else {
    remove_hidden_details(reply.status->private_attributes, reply.cib);
  }
  return reply;
}

}  // namespace mainstay::node
