// SPDX-License-Identifier: Apache-2.0
#include "core/operations/node_facts.h"

#include "core/base/json.h"
#include "core/ipc/json_fields.h"

namespace mainstay::operations {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HostQuery, nodes, link_addresses)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HostFacts, host_name, version, corosync_version, began_ms,
                                   ended_ms, utc_offset_s, own_addresses, nodes, link_addresses,
                                   conf_digest, key_digest, secret_digest, runs_corosync,
                                   starts_at_boot, bound_udp_ports)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Path, from, to, port)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PortQuery::Link, port, addresses)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PortQuery, links, sends_from_port, timeout_ms)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PortFacts, received)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(AgentFact, resource, agent, is_installed, exit_code, reason)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(UnitFact, unit, resource, is_enabled, triggers)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(DeviceFact, device, target, failure, is_off)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ResourceFacts, has_configuration, agents, agents_left_out, units,
                                   devices, untested_scripts, hazards)

template <class Value>
std::string to_wire(const Value& value) {
  return to_line(Json(value));
}

template <class Value>
Result<Value> from_wire(const std::string& json) {
  return ipc::decode<Value>(json, "check data", [](const Json& read) { return read.get<Value>(); });
}

template std::string to_wire(const HostQuery&);
template std::string to_wire(const HostFacts&);
template std::string to_wire(const PortQuery&);
template std::string to_wire(const PortFacts&);
template std::string to_wire(const ResourceFacts&);
template Result<HostQuery> from_wire(const std::string&);
template Result<HostFacts> from_wire(const std::string&);
template Result<PortQuery> from_wire(const std::string&);
template Result<PortFacts> from_wire(const std::string&);
template Result<ResourceFacts> from_wire(const std::string&);

}  // namespace mainstay::operations
