// SPDX-License-Identifier: Apache-2.0
#include "core/node/relayed_requests.h"

#include <utility>

#include "core/controller/wire/link_protocol.h"
#include "core/ipc/audited_command.h"

namespace mainstay::node {

void RelayedRequests::receive(const controller::Relayed& relayed) {
  loop_.post(while_alive_([this, relayed] { take_request(relayed); }));
}

void RelayedRequests::remove_link(std::uint64_t link) {
  if (const auto closed = by_link_.extract(link)) {
    for (const auto& [remote_id, id] : closed.mapped()) {
      withdraw(id);
    }
  }
}

void RelayedRequests::withdraw(std::uint64_t id) {
  requests_.erase(id);
  loop_.post(while_alive_([this, id] { role_.on_client_gone(id); }));
}

/// As in Pacemaker, the ACLs apply with the node's name as the user.
void RelayedRequests::take_request(const controller::Relayed& relayed) {
  const auto link = by_link_.find(relayed.link);
  if (link == by_link_.end()) {
    return;
  }
  if (const auto earlier = link->second.extract(relayed.id)) {
    withdraw(earlier.mapped());
  }
  if (relayed.body.empty()) {
    return;
  }
  const Origin origin{relayed.link, relayed.id};
  auto request =
      link->second.size() < controller::link::kWindow
          ? ipc::decode_audited_request(relayed.body)
          : fail(Errc::limit_exceeded, "this node has too many pending requests. Try again later");
  if (!request) {
    reply_on(origin, {.error = request.error()});
    return;
  }
  Peer peer{.user = {.name = relayed.node, .privileged = false, .is_remote_node = true},
            .command = request->command,
            .remote_node = relayed.node};
  if (auto* set = std::get_if<ipc::ChangeAttribute>(&request->request);
      set != nullptr && (set->node.empty() || set->node == relayed.node)) {
    set->node = relayed.node;
    // Its native agents set its attributes without ACLs, too.
    peer.user = {.name = relayed.node};
  }
  link->second[relayed.id] = ++last_request_;
  requests_[last_request_] = origin;
  role_.on_request(last_request_, std::move(request->request), peer);
}

void RelayedRequests::answer(std::uint64_t id, const ipc::Reply& reply) {
  if (const auto request = requests_.extract(id)) {
    by_link_.at(request.mapped().link).erase(request.mapped().id);
    reply_on(request.mapped(), reply);
  }
}

void RelayedRequests::reply_on(const Origin& origin, const ipc::Reply& reply) {
  links_.send(origin.link,
              controller::link::to_frame(controller::link::Relay{origin.id, ipc::encode(reply)}));
}

}  // namespace mainstay::node
