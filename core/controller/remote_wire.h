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

inline void to_json(Json& json, const Welcome& welcome) {
  json = {{"level", welcome.level},     {"boot", welcome.boot},
          {"life", welcome.life},       {"session", welcome.session},
          {"history", welcome.history}, {"acknowledged", welcome.acknowledged},
          {"actions", welcome.actions}, {"runs_resources", welcome.runs_resources},
          {"started", welcome.started}};
}
inline void from_json(const Json& json, Welcome& welcome) {
  json.at("level").get_to(welcome.level);
  json.at("boot").get_to(welcome.boot);
  json.at("life").get_to(welcome.life);
  json.at("session").get_to(welcome.session);
  json.at("history").get_to(welcome.history);
  json.at("acknowledged").get_to(welcome.acknowledged);
  json.at("actions").get_to(welcome.actions);
  json.at("runs_resources").get_to(welcome.runs_resources);
  welcome.started = json.value("started", std::vector<std::string>());
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(IdleRemotes, hosts, nodes)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Migration, resource, source, target)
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
