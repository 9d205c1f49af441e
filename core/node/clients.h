// SPDX-License-Identifier: Apache-2.0
// The local programs that send requests to a node.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

#include "core/cib/access.h"
#include "core/ipc/protocol.h"

namespace mainstay::node {

struct Peer {
  cib::User user;
  pid_t process = 0;
  /// The user ID of the login session; empty for a service.
  std::string login = {};
  /// The command line that the client has sent with its request. The kernel does not confirm it.
  std::string command = {};
  /// The remote node that has relayed the request; empty for a local client.
  std::string remote_node = {};
};

/// The return path of the control socket. Requests arrive through Role::on_request().
class Clients {
 public:
  virtual ~Clients() = default;

  /// Ignores an ID that is unknown.
  virtual void answer(std::uint64_t id, ipc::Reply reply) = 0;
  /// Accepts no further clients. Replies that were given are still delivered.
  virtual void close() = 0;
};

}  // namespace mainstay::node
