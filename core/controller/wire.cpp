// SPDX-License-Identifier: Apache-2.0
// See wire.h.
#include "core/controller/wire.h"

#include <utility>
#include <vector>

namespace mainstay::controller {
namespace {

/// Takes what the library's reader finds, and ends it at deep nesting: it calls itself for each
/// level. Json::from_cbor() has no such limit.
class ShallowJson final : public nlohmann::json_sax<Json> {
 public:
  explicit ShallowJson(Json& whole) : next_(&whole) {}

  bool null() override { return put(nullptr); }
  bool boolean(bool value) override { return put(value); }
  bool number_integer(number_integer_t value) override { return put(value); }
  bool number_unsigned(number_unsigned_t value) override { return put(value); }
  bool number_float(number_float_t value, const string_t&) override { return put(value); }
  bool string(string_t& value) override { return put(std::move(value)); }
  bool binary(binary_t& value) override { return put(Json::binary(std::move(value))); }
  bool key(string_t& name) override {
    next_ = &open_.back()->get_ref<Json::object_t&>()[std::move(name)];
    return true;
  }
  bool start_object(std::size_t) override { return enter(Json::value_t::object); }
  bool start_array(std::size_t) override { return enter(Json::value_t::array); }
  bool end_object() override { return leave(); }
  bool end_array() override { return leave(); }
  bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception&) override {
    return false;
  }

 private:
  Json& place() {
    return !open_.empty() && open_.back()->is_array() ? open_.back()->emplace_back() : *next_;
  }
  bool put(Json value) {
    place() = std::move(value);
    return true;
  }
  bool enter(Json::value_t kind) {
    open_.push_back(&(place() = Json(kind)));
    return open_.size() <= kMaxWireDepth;
  }
  bool leave() {
    open_.pop_back();
    return true;
  }

  std::vector<Json*> open_;
  Json* next_;  ///< where a value goes that is in no array
};

/// Whether the bytes contain only items that this module writes: none has an indefinite length or a
/// tag. The library recurses into nested indefinite-length strings without calling ShallowJson, so
/// they must be refused first. Items follow each other in prefix order, so one flat scan sees all.
bool has_definite_lengths(std::string_view bytes) {
  constexpr unsigned kByteString = 2;
  constexpr unsigned kTextString = 3;
  constexpr unsigned kTag = 6;
  constexpr unsigned kOneByteFollows = 24;
  constexpr unsigned kEightBytesFollow = 27;
  while (!bytes.empty()) {
    const unsigned head = static_cast<unsigned char>(bytes.front());
    const unsigned major = head >> 5U;
    const unsigned minor = head & 0x1FU;
    if (major == kTag || minor > kEightBytesFollow) {
      return false;
    }
    const std::size_t width = minor < kOneByteFollows ? 0 : 1U << (minor - kOneByteFollows);
    if (width >= bytes.size()) {
      return false;
    }
    std::uint64_t length = width == 0 ? minor : 0;
    for (const char byte : bytes.substr(1, width)) {
      length = length << 8U | static_cast<unsigned char>(byte);
    }
    bytes.remove_prefix(1 + width);
    if (major == kByteString || major == kTextString) {
      if (length > bytes.size()) {
        return false;
      }
      bytes.remove_prefix(length);
    }
  }
  return true;
}

Json nodes_to_json(const std::vector<model::Node>& nodes) {
  Json list = Json::array();
  for (const model::Node& node : nodes) {
    list.push_back({{"id", node.id}, {"name", node.name}});
  }
  return list;
}

model::Values values_of(const Json& json) {
  const auto& given = json.get_ref<const Json::object_t&>();
  model::Values values;
  values.reserve(given.size());
  for (const auto& [name, value] : given) {
    values.try_emplace(name, value.get_ref<const std::string&>());
  }
  return values;
}

std::vector<model::Node> read_nodes(const Json& json) {
  std::vector<model::Node> nodes;
  for (const Json& entry : json) {
    nodes.push_back({entry.at("id").get<std::uint32_t>(), entry.at("name").get<std::string>()});
  }
  return nodes;
}

}  // namespace

Json parse_cbor(std::string_view bytes) {
  Json json;
  ShallowJson reader(json);
  if (!has_definite_lengths(bytes) ||
      !Json::sax_parse(bytes, &reader, Json::input_format_t::cbor)) {
    throw WireError("malformed or too deeply nested CBOR");
  }
  return json;
}

std::string to_cbor(const Json& json) {
  std::string bytes;
  Json::to_cbor(json, bytes);
  return bytes;
}

Json bytes_to_json(const std::string& bytes) {
  return Json::binary(std::vector<std::uint8_t>(bytes.begin(), bytes.end()));
}

std::string read_bytes(const Json& json) {
  const auto& binary = json.get_binary();
  return {binary.begin(), binary.end()};
}

Json object_of(std::initializer_list<WireField> fields) {
  Json::object_t object;
  for (const WireField& field : fields) {
    object.emplace(field.name, std::move(field.value));
  }
  return object;
}

Json to_json(const OrderedAction& action) {
  Json json = object_of({{"key", action.key},
                         {"node", action.node},
                         {"resource", action.resource},
                         {"task", action.task},
                         {"class", action.agent.standard},
                         {"provider", action.agent.provider},
                         {"type", action.agent.type},
                         {"interval", action.interval.count()},
                         {"timeout", action.timeout.count()},
                         {"on_fail", action.on_fail},
                         {"parameters", action.parameters},
                         {"meta", action.meta}});
  if (action.own_parameters) {
    json["own"] = *action.own_parameters;
  }
  return json;
}

OrderedAction read_ordered_action(const Json& json) {
  OrderedAction action;
  action.key = json.at("key").get<std::string>();
  action.node = json.at("node").get<std::string>();
  action.resource = json.at("resource").get<std::string>();
  action.task = json.at("task").get<std::string>();
  action.agent.standard = json.at("class").get<std::string>();
  action.agent.provider = json.at("provider").get<std::string>();
  action.agent.type = json.at("type").get<std::string>();
  action.interval = Duration{json.at("interval").get<std::int64_t>()};
  action.timeout = Duration{json.at("timeout").get<std::int64_t>()};
  action.on_fail = json.at("on_fail").get<std::string>();
  action.parameters = values_of(json.at("parameters"));
  action.meta = values_of(json.at("meta"));
  if (const auto own = json.find("own"); own != json.end()) {
    action.own_parameters = own->get<std::vector<std::string>>();
  }
  return action;
}

Json to_json(const Facts& facts) {
  Json json = {{"dc", facts.dc},
               {"quorate", facts.quorate},
               {"hosts", nodes_to_json(facts.hosts)},
               {"configured", nodes_to_json(facts.configured)}};
  if (facts.ring) {
    json["ring"] = *facts.ring;
  }
  return json;
}

Facts read_facts(const Json& json) {
  return {.dc = json.at("dc").get<std::uint32_t>(),
          .quorate = json.at("quorate").get<bool>(),
          .hosts = read_nodes(json.at("hosts")),
          .configured = read_nodes(json.at("configured")),
          .ring = json.contains("ring") ? std::optional(json.at("ring").get<std::uint64_t>())
                                        : std::nullopt};
}

Json to_json(const cib::Accepted& accepted) {
  return {accepted.ring, accepted.version.admin_epoch, accepted.version.epoch};
}

cib::Accepted read_accepted(const Json& json) {
  return {.ring = json.at(0).get<std::uint64_t>(),
          .version = {json.at(1).get<std::uint64_t>(), json.at(2).get<std::uint64_t>(), 0}};
}

Json to_json(const PlanReport& report) {
  return {{"position", report.position}, {"idle", report.idle}, {"blocked", report.blocked}};
}

PlanReport read_plan_report(const Json& json) {
  return {.position = json.at("position").get<std::uint64_t>(),
          .idle = json.at("idle").get<bool>(),
          .blocked = json.at("blocked").get<std::vector<std::string>>()};
}

}  // namespace mainstay::controller
