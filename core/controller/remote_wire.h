// SPDX-License-Identifier: Apache-2.0
// The JSON forms of the messages and the state of remote nodes. Reading throws, as in wire.h.
#pragma once

#include "core/controller/remote_node.h"
#include "core/controller/wire.h"

namespace mainstay::controller {

inline void to_json(Json& json, const OrderedAction& action) {
  json = to_json(action);
}
inline void from_json(const Json& json, OrderedAction& action) {
  action = read_ordered_action(json);
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Welcome, level, boot, life, session, history, acknowledged,
                                   actions, runs_resources)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RemoteConnected, node, welcome)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RemoteUnreachable, node, round, fault, reason)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RemoteLost, node, round)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RemoteReturned, node, round)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RemoteNode, state, round, owner, holder, start, monitor, stop,
                                   container, host, is_replica, boot, life, session, history,
                                   applied, is_clean, is_new, is_uncertain, was_fenced,
                                   may_have_survived, was_silent, faults, reason)

inline void to_json(Json& json, const RemoteReport& report) {
  json = Json::array({report.node, report.round, report.number, bytes_to_json(report.envelope)});
}
inline void from_json(const Json& json, RemoteReport& report) {
  report = {json.at(0).get<std::string>(), json.at(1).get<std::uint64_t>(),
            json.at(2).get<std::uint64_t>(), read_bytes(json.at(3))};
}

}  // namespace mainstay::controller
