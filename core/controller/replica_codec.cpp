// SPDX-License-Identifier: Apache-2.0
// The replica as bytes: what a joiner is sent, and what equality of replicas is judged by.
#include "core/controller/fence_wire.h"
#include "core/controller/remote_wire.h"
#include "core/controller/replica.h"
#include "core/controller/wire.h"

namespace mainstay::controller {

namespace {

Json members_to_json(const std::map<std::uint32_t, Member>& members) {
  Json json = Json::array();
  for (const auto& [id, member] : members) {
    json.push_back({id, member.name, member.session, member.leaving});
  }
  return json;
}

std::map<std::uint32_t, Member> read_members(const Json& json) {
  std::map<std::uint32_t, Member> members;
  for (const Json& entry : json) {
    members[entry.at(0).get<std::uint32_t>()] = {.name = entry.at(1).get<std::string>(),
                                                 .session = entry.at(2).get<std::string>(),
                                                 .leaving = entry.at(3).get<bool>()};
  }
  return members;
}

Json dampened_to_json(const std::map<std::string, DampenedAttribute>& dampened) {
  Json json = Json::array();
  for (const auto& [name, held] : dampened) {
    Json values = Json::object();
    for (const auto& [node, value] : held.values) {
      values[node] = value ? bytes_to_json(*value) : Json();
    }
    json.push_back({bytes_to_json(name), held.delay.count(), held.serial, std::move(values)});
  }
  return json;
}

std::map<std::string, DampenedAttribute> read_dampened(const Json& json) {
  std::map<std::string, DampenedAttribute> dampened;
  for (const Json& entry : json) {
    DampenedAttribute& held = dampened[read_bytes(entry.at(0))];
    held.delay = Duration{entry.at(1).get<std::uint32_t>()};
    held.serial = entry.at(2).get<std::uint64_t>();
    for (const auto& [node, value] : entry.at(3).items()) {
      held.values[node] = value.is_null() ? std::nullopt : std::optional(read_bytes(value));
    }
  }
  return dampened;
}

Json fencings_to_json(const std::map<std::string, fencing::Fencing>& fencings) {
  Json list = Json::array();
  for (const auto& [target, fencing] : fencings) {
    list.push_back(to_json(fencing));
  }
  return list;
}

std::map<std::string, fencing::Fencing> read_fencings(const Json& list) {
  std::map<std::string, fencing::Fencing> fencings;
  for (const Json& entry : list) {
    const fencing::Fencing fencing = read_fencing(entry);
    fencings[fencing.target] = fencing;
  }
  return fencings;
}

}  // namespace

std::string Replica::encode() const {
  Json actions = Json::array();
  for (const auto& [key, action] : in_flight_) {
    actions.push_back(to_json(action));
  }
  Json private_attributes = Json::array();
  for (const auto& [node, attributes] : private_) {
    for (const auto& [name, value] : attributes) {
      private_attributes.push_back({node, bytes_to_json(name), bytes_to_json(value)});
    }
  }
  Json past = Json::array();
  for (const PastConfiguration& entry : past_) {
    past.push_back({entry.admin_epoch, entry.epoch, entry.digest});
  }
  Json json = {{"cib", bytes_to_json(document_.compact_text())},
               {"standing", standing_},
               {"members", members_to_json(members_)},
               {"in_flight", actions},
               {"private", private_attributes},
               {"facts", to_json(facts_)},
               {"report", to_json(report_)},
               {"known", known_},
               {"position", position_},
               {"past", past}};
  if (supports(
          Feature::lost_daemon_grace)) {  // the first release compares digests of the form above
    json["level"] = level_;
    json["lost"] = members_to_json(lost_);
  }
  if (supports(Feature::fencing)) {
    json["accepted"] = to_json(accepted_);
    Json past_fencings = Json::array();
    for (const fencing::PastFencing& past_fencing : past_fencings_) {
      past_fencings.push_back(to_json(past_fencing));
    }
    json["fencings"] = fencings_to_json(fencings_);
    json["past_fencings"] = std::move(past_fencings);
    json["done"] = done_;
  }
  if (supports(Feature::deferred_power_on)) {
    json["power_ons"] = fencings_to_json(power_ons_);
  }
  if (supports(Feature::seamless_restart)) {
    json["fenced"] = fenced_;
    json["restarted"] = restarted_;
    json["configured"] = configured_;
    json["dampened"] = dampened_to_json(dampened_);
    json["dampened_changes"] = dampened_changes_;
  }
  if (supports(Feature::remote_nodes)) {
    json["remotes"] = Json::array(
        {remotes_, guests_, connection_calls_, remotes_time_.time_since_epoch().count()});
  }
  return to_cbor(json);
}

Result<Replica> Replica::decode(const std::string& bytes) {
  try {
    const Json json = parse_cbor(bytes);
    Result<cib::Document> document =
        cib::Document::parse(read_bytes(json.at("cib")), "the cluster's CIB");
    if (!document) {
      return document.error();
    }
    Replica replica(std::move(*document));
    replica.standing_ = json.at("standing").get<std::vector<std::uint32_t>>();
    replica.members_ = read_members(json.at("members"));
    for (const Json& entry : json.at("in_flight")) {
      OrderedAction action = read_ordered_action(entry);
      const std::string key = action.key;
      replica.in_flight_[key] = std::move(action);
    }
    for (const Json& entry : json.at("private")) {
      replica.private_[entry.at(0).get<std::string>()][read_bytes(entry.at(1))] =
          read_bytes(entry.at(2));
    }
    replica.facts_ = read_facts(json.at("facts"));
    replica.report_ = read_plan_report(json.at("report"));
    replica.known_ = json.at("known").get<std::set<std::uint32_t>>();
    replica.position_ = json.at("position").get<std::uint64_t>();
    replica.level_ = json.value("level", 0);
    if (replica.supports(Feature::lost_daemon_grace)) {
      replica.lost_ = read_members(json.at("lost"));
    }
    if (replica.supports(Feature::fencing)) {
      replica.accepted_ = read_accepted(json.at("accepted"));
      replica.done_ = json.value("done", std::vector<std::uint64_t>());
      replica.fencings_ = read_fencings(json.at("fencings"));
      for (const Json& entry : json.at("past_fencings")) {
        replica.past_fencings_.push_back(read_past_fencing(entry));
      }
    }
    if (replica.supports(Feature::deferred_power_on)) {
      replica.power_ons_ = read_fencings(json.at("power_ons"));
    }
    if (replica.supports(Feature::seamless_restart)) {
      replica.fenced_ = json.at("fenced").get<std::set<std::string>>();
      replica.restarted_ = json.at("restarted").get<std::set<std::uint32_t>>();
      replica.configured_ = json.at("configured").get<std::set<std::uint32_t>>();
      replica.dampened_ = read_dampened(json.at("dampened"));
      replica.dampened_changes_ = json.at("dampened_changes").get<std::uint64_t>();
    }
    if (replica.supports(Feature::remote_nodes)) {
      const Json& remotes = json.at("remotes");
      remotes.at(0).get_to(replica.remotes_);
      remotes.at(1).get_to(replica.guests_);
      remotes.at(2).get_to(replica.connection_calls_);
      replica.remotes_time_ = WallTime{Duration{remotes.at(3).get<std::int64_t>()}};
    }
    replica.note_down_nodes();
    replica.past_.clear();
    for (const Json& entry : json.at("past")) {
      replica.past_.push_back({entry.at(0).get<std::uint64_t>(), entry.at(1).get<std::uint64_t>(),
                               entry.at(2).get<std::string>()});
    }
    if (replica.past_.empty()) {
      replica.configuration_changed();
    }
    return replica;
  } catch (const std::exception& error) {
    return fail(Errc::invalid_input,
                std::string("cannot decode the cluster state: ") + error.what());
  }
}

}  // namespace mainstay::controller
