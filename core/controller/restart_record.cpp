// SPDX-License-Identifier: Apache-2.0
// See restart_record.h.
#include "core/controller/restart_record.h"

#include "core/controller/fence_wire.h"
#include "core/controller/remote_wire.h"
#include "core/controller/wire.h"

namespace mainstay::controller {

std::string encode(const RestartRecord& record) {
  Json attributes = Json::array();
  for (const auto& [name, value] : record.attributes) {
    attributes.push_back(Json::array({bytes_to_json(name), bytes_to_json(value)}));
  }
  Json power_ons = Json::array();
  for (const fencing::Fencing& reboot : record.power_ons) {
    power_ons.push_back(to_json(reboot));
  }
  return to_cbor({{"attributes", std::move(attributes)},
                  {"ring", record.ring},
                  {"down", record.down},
                  {"idle_remotes", record.idle_remotes},
                  {"shared_idle_remotes", record.shared_idle_remotes},
                  {"arriving", record.arriving},
                  {"migrations", record.migrations},
                  {"fenced", record.fenced},
                  {"power_ons", std::move(power_ons)},
                  {"tickets", bytes_to_json(record.tickets)}});
}

RestartRecord decode_restart_record(const std::string& bytes) {
  try {
    const Json json = parse_cbor(bytes);
    RestartRecord record{.fenced = json.at("fenced").get<std::set<std::string>>(),
                         .ring = json.at("ring").get<std::uint64_t>(),
                         .down = json.at("down").get<std::set<std::uint32_t>>(),
                         .tickets = read_bytes(json.at("tickets"))};
    for (const Json& entry : json.at("attributes")) {
      record.attributes[read_bytes(entry.at(0))] = read_bytes(entry.at(1));
    }
    for (const Json& reboot : json.value("power_ons", Json::array())) {
      record.power_ons.push_back(read_fencing(reboot));
    }
    record.idle_remotes = json.value("idle_remotes", record.idle_remotes);
    record.shared_idle_remotes = json.value("shared_idle_remotes", record.shared_idle_remotes);
    record.arriving = json.value("arriving", record.arriving);
    record.migrations = json.value("migrations", record.migrations);
    return record;
  } catch (const std::exception&) {
    return {};
  }
}

}  // namespace mainstay::controller
