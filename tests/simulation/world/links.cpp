// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/links.h"

#include "core/controller/wire/link_protocol.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {

using controller::LinkClosed;
using controller::LinkFault;

Links::End& Links::peer_of(Connection& connection, const Node& node) {
  return connection.ends[0].node == &node ? connection.ends[1] : connection.ends[0];
}

bool Links::can_reach(const Node& member, const Node& remote) const {
  const Node* host = remote.host();
  return !remote.suffers(Fault::unreachable, member.name) &&
         (host == nullptr || can_reach(member, *host));
}

void Links::open(Node& from, const controller::OpenLink& request) {
  Node& to = world_.node(node_id(request.key_host.empty() ? request.address : request.node));
  const auto refuse = [&](Duration delay, LinkFault fault, const char* reason) {
    from.daemon->after(delay, [&from, closed = LinkClosed{request.link, fault, reason}] {
      from.daemon->handle(closed);
    });
  };
  if (!can_reach(from, to) || (!to.is_up() && to.id != kReplicaNode)) {
    refuse(controller::link::kSilence, LinkFault::silent, "the host does not respond");
  } else if (!to.daemon || to.daemon->has_exited()) {
    refuse(Duration{1}, LinkFault::refused, "connection refused");
  } else if (to.suffers(Fault::wrong_key) ||
             (to.id == kReplicaNode && to.host()->name != request.key_host)) {
    refuse(Duration{2}, LinkFault::rejected, "wrong key");
  } else {
    const auto connection = std::make_shared<Connection>(
        Connection{{End{&from, request.link}, End{&to, ++accepted_}}, request.node});
    open_[from.id][request.link] = open_[to.id][accepted_] = connection;
    connected_.insert(to.id);
    watch(connection);
  }
}

/// Stands in for the heartbeats of the remote node.
void Links::watch(const Shared& connection) {
  world_.loop.after(controller::link::kHeartbeat, [this, connection] {
    const End& member = connection->ends[0];
    const End& remote = connection->ends[1];
    const bool responds = remote.is_open && can_reach(*member.node, *remote.node) &&
                          !remote.node->suffers(Fault::daemon_hang);
    connection->silence =
        responds ? Duration{0} : connection->silence + controller::link::kHeartbeat;
    if (member.is_open && connection->silence < controller::link::kSilence) {
      watch(connection);
    } else if (member.is_open) {
      Daemon& daemon = *member.node->daemon;
      daemon.after(Duration{0}, [&daemon, link = member.link] {
        daemon.handle(LinkClosed{link, LinkFault::silent, "the host does not respond"});
      });
      close(*member.node, member.link);
    }
  });
}

void Links::push(const Shared& connection, End& to, controller::Event event) {
  to.inbox.push_back(std::move(event));
  if (to.inbox.size() == 1) {
    world_.loop.after(world_.random.milliseconds(0, 3),
                      [this, connection, &to] { deliver(connection, to); });
  }
}

void Links::deliver(const Shared& connection, End& to) {
  if (to.is_open && !can_reach(*connection->ends[0].node, *connection->ends[1].node)) {
    world_.loop.after(world_.random.milliseconds(200, 3'000),
                      [this, connection, &to] { deliver(connection, to); });
  } else if (to.is_open) {
    for (controller::Event& event : std::exchange(to.inbox, {})) {
      to.node->daemon->after(Duration{0}, [connection, &to, event = std::move(event)] {
        if (to.is_open) {
          to.node->daemon->handle(event);
        }
      });
    }
  }
}

void Links::send(const Node& from, std::uint64_t link, const std::string& frame) {
  if (const auto found = open_[from.id].find(link); found != open_[from.id].end()) {
    End& to = peer_of(*found->second, from);
    push(found->second, to, controller::LinkFrame{to.link, frame, found->second->identity});
  }
}

void Links::beat(const Node& from) {
  if (from.is_remote()) {
    return;  // See watch().
  }
  for (const auto& [link, connection] : open_[from.id]) {
    send(from, link, {});
  }
}

void Links::close(const Node& from, std::uint64_t link) {
  if (const auto found = open_[from.id].extract(link)) {
    End& to = peer_of(*found.mapped(), from);
    peer_of(*found.mapped(), *to.node).is_open = false;
    push(found.mapped(), to,
         LinkClosed{to.link, LinkFault::closed, "the peer closed the connection"});
  }
}

void Links::close_all(const Node& of, bool has_kernel) {
  for (const auto& [link, connection] : std::map(open_[of.id])) {
    close(of, link);
    if (!has_kernel) {
      peer_of(*connection, of).inbox.clear();
    }
  }
}

}  // namespace mainstay::simulation
