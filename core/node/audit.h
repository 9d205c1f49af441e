// SPDX-License-Identifier: Apache-2.0
// The audit log: one line for each request that changes something, with its user and result.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "core/base/audit.h"
#include "core/cib/value_changes.h"
#include "core/ipc/protocol.h"
#include "core/node/clients.h"

namespace mainstay::node {

class Audit {
 public:
  void record_request(std::uint64_t id, const ipc::Request& request, const Peer& peer,
                      WallTime now);
  void record_values(std::uint64_t id, const std::vector<cib::ValueChange>& changes);
  void answered(std::uint64_t id, const ipc::Reply& reply);
  /// Its client did not wait for the answer.
  void abandoned(std::uint64_t id);

 private:
  void finish(std::uint64_t id, const std::string& result, const std::string& reason = {},
              const std::string& cib = {});
  std::map<std::uint64_t, AuditEntry> open_;  ///< one for each client at most
};

}  // namespace mainstay::node
