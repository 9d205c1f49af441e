// SPDX-License-Identifier: Apache-2.0
// Requests as JSON.
#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

#include "core/ipc/audited_command.h"
#include "core/ipc/json_fields.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {
namespace {

constexpr std::size_t kMaxEdits = 100'000;
constexpr std::uint64_t kLongestDampening = 86'400'000;  // a day

constexpr std::array<std::pair<cib::Edit::Kind, const char*>, 7> kKinds{
    {{cib::Edit::Kind::create, "create"},
     {cib::Edit::Kind::merge, "merge"},
     {cib::Edit::Kind::replace, "replace"},
     {cib::Edit::Kind::remove, "remove"},
     {cib::Edit::Kind::remove_all, "remove_all"},
     {cib::Edit::Kind::set_attributes, "set_attributes"},
     {cib::Edit::Kind::unset_attributes, "unset_attributes"}}};

Json to_json(const cib::Origin& origin) {
  return {{"client", origin.client}, {"user", origin.user}, {"node", origin.node}};
}

cib::Origin origin_from(const Json& json) {
  return {.client = text(json, "client"), .user = text(json, "user"), .node = text(json, "node")};
}

Json to_json(const cib::Edit& edit) {
  const char* kind = "";
  for (const auto& [value, name] : kKinds) {
    if (value == edit.kind) {
      kind = name;
    }
  }
  return {{"kind", kind},
          {"path", edit.path},
          {"xml", edit.xml},
          {"attributes", edit.attributes},
          {"before", edit.before}};
}

cib::Edit edit_from(const Json& json) {
  cib::Edit edit;
  const std::string kind = text(json, "kind");
  bool known = false;
  for (const auto& [value, name] : kKinds) {
    if (kind == name) {
      edit.kind = value;
      known = true;
    }
  }
  if (!known) {
    throw Malformed{"'kind' is '" + kind + "', which is not a known kind of edit"};
  }
  edit.path = text(json, "path");
  edit.xml = text(json, "xml");
  edit.before = text(json, "before");
  const Json& attributes = member(json, "attributes");
  if (!attributes.is_object()) {
    throw Malformed{"'attributes' is not an object"};
  }
  for (const auto& item : attributes.items()) {
    edit.attributes[item.key()] = text(attributes, item.key().c_str());
  }
  return edit;
}

ChangeAttribute attribute_from(const Json& json) {
  ChangeAttribute change{
      .node = text(json, "node"),
      .update = {.name = text(json, "name"),
                 .value = std::nullopt,
                 .dampening = Duration(static_cast<std::int64_t>(
                     std::min<std::uint64_t>(number(json, "dampening_ms"), kLongestDampening))),
                 .is_private = flag(json, "private")}};
  if (json.contains("value")) {
    change.update.value = text(json, "value");
  }
  if (const std::string wrong = model::defect(change.update); !wrong.empty()) {
    throw Malformed{wrong};
  }
  return change;
}

Json to_json(const ChangeAttribute& change) {
  Json json{{"request", "attribute"},
            {"node", change.node},
            {"name", change.update.name},
            {"dampening_ms", static_cast<std::uint64_t>(change.update.dampening.count())},
            {"private", change.update.is_private}};
  if (change.update.value) {
    json["value"] = *change.update.value;
  }
  return json;
}

std::string key_from(const Json& json) {
  std::string key = json.contains("once") ? text(json, "once") : "";
  if (key.size() > kLongestKey) {
    throw Malformed{"'once' is longer than " + std::to_string(kLongestKey) + " bytes"};
  }
  return key;
}

FenceNode fence_from(const Json& json) {
  FenceNode fence{text(json, "node"), text(json, "action"), text(json, "client")};
  if (fence.action != "reboot" && fence.action != "off" && fence.action != "on") {
    throw Malformed{"'action' is '" + fence.action + "', but must be reboot, off or on"};
  }
  const auto limited = [&](const char* name) {
    const Duration value = milliseconds(json, name);
    if (value < Duration{0} || value > std::chrono::hours(24)) {
      throw Malformed{std::string("'") + name + "' must be between 0 and 24 hours"};
    }
    return value;
  };
  if (json.contains("delay")) {  // 0.2.0 sends none of these fields.
    const Duration timeout = limited("timeout");
    fence.timing = {.timeout = timeout > Duration{0} ? std::optional(timeout) : std::nullopt,
                    .delay = limited("delay"),
                    .skips_device_delays = flag(json, "skips_device_delays")};
    fence.allows_any_host = flag(json, "allows_any_host");
  }
  return fence;
}

Json to_json(const FenceNode& fence) {
  return {{"request", "fence"},
          {"node", fence.node},
          {"action", fence.action},
          {"client", fence.client},
          {"timeout", fence.timing.timeout.value_or(Duration{0}).count()},
          {"delay", fence.timing.delay.count()},
          {"skips_device_delays", fence.timing.skips_device_delays},
          {"allows_any_host", fence.allows_any_host}};
}

constexpr std::array<const char*, 4> kScopes{"everything", "all-attributes", "node-attributes",
                                             "membership"};

/// 0.2.0 sends none of the fields. The scope of a later release is answered with everything.
QueryStatus status_query_from(const Json& json) {
  if (!json.contains("scope")) {
    return {.accepts_raw_cib = false};
  }
  const auto* const scope = std::find(kScopes.begin(), kScopes.end(), text(json, "scope"));
  return {static_cast<QueryStatus::Scope>(scope == kScopes.end() ? 0 : scope - kScopes.begin()),
          text(json, "node"), flag(json, "raw_cib")};
}

Request request_from(const Json& json) {
  const std::string kind = text(json, "request");
  if (kind == "status") {
    return status_query_from(json);
  }
  if (kind == "times") {
    return QueryTimes{};
  }
  if (kind == "counters") {
    return QueryCounters{};
  }
  if (kind == "done") {
    return QueryDone{key_from(json)};
  }
  if (kind == "await-idle") {
    return AwaitIdle{};
  }
  if (kind == "await-change") {
    return AwaitChange{text(json, "seen")};
  }
  if (kind == "replace") {
    return ReplaceCib{text(json, "xml"), origin_from(member(json, "origin"))};
  }
  if (kind == "fence") {
    return fence_from(json);
  }
  if (kind == "confirm-fenced") {
    return ConfirmFenced{text(json, "node"), text(json, "client")};
  }
  if (kind == "forget-fencings") {
    return ForgetFencings{text(json, "node")};
  }
  if (kind == "attribute") {
    return attribute_from(json);
  }
  if (kind != "change") {
    throw Malformed{"'request' is '" + kind + "', which is not a known request"};
  }
  ChangeCib change;
  change.once = key_from(json);
  change.origin = origin_from(member(json, "origin"));
  const Json& edits = list(json, "edits");
  if (edits.size() > kMaxEdits) {
    throw Malformed{"the number of 'edits' exceeds the limit of " + std::to_string(kMaxEdits)};
  }
  for (const Json& edit : edits) {
    change.change.push_back(edit_from(edit));
  }
  return change;
}

Json request_json(const Request& request) {
  return std::visit(
      [](const auto& asked) -> Json {
        using Asked = std::decay_t<decltype(asked)>;
        if constexpr (std::is_same_v<Asked, QueryStatus>) {
          return {{"request", "status"},
                  {"scope", kScopes.at(static_cast<std::size_t>(asked.scope))},
                  {"node", asked.node},
                  {"raw_cib", asked.accepts_raw_cib}};
        } else if constexpr (std::is_same_v<Asked, QueryTimes>) {
          return {{"request", "times"}};
        } else if constexpr (std::is_same_v<Asked, QueryCounters>) {
          return {{"request", "counters"}};
        } else if constexpr (std::is_same_v<Asked, QueryDone>) {
          return {{"request", "done"}, {"once", asked.once}};
        } else if constexpr (std::is_same_v<Asked, AwaitIdle>) {
          return {{"request", "await-idle"}};
        } else if constexpr (std::is_same_v<Asked, AwaitChange>) {
          return {{"request", "await-change"}, {"seen", asked.seen}};
        } else if constexpr (std::is_same_v<Asked, FenceNode> ||
                             std::is_same_v<Asked, ChangeAttribute>) {
          return to_json(asked);
        } else if constexpr (std::is_same_v<Asked, ConfirmFenced>) {
          return {{"request", "confirm-fenced"}, {"node", asked.node}, {"client", asked.client}};
        } else if constexpr (std::is_same_v<Asked, ForgetFencings>) {
          return {{"request", "forget-fencings"}, {"node", asked.node}};
        } else if constexpr (std::is_same_v<Asked, ReplaceCib>) {
          return {{"request", "replace"}, {"xml", asked.xml}, {"origin", to_json(asked.origin)}};
        } else {
          Json edits = Json::array();
          for (const cib::Edit& edit : asked.change) {
            edits.push_back(to_json(edit));
          }
          return {{"request", "change"},
                  {"edits", edits},
                  {"origin", to_json(asked.origin)},
                  {"once", asked.once}};
        }
      },
      request);
}

AuditedRequest audited_request_from(const Json& json) {
  return {request_from(json),
          json.contains("command") ? abbreviated(text(json, "command"), kMaxAuditedCommand) : ""};
}

}  // namespace

std::string encode(const Request& request) {
  return to_line(request_json(request));
}

std::string encode(const Request& request, const std::string& command) {
  Json json = request_json(request);
  json["command"] = command;
  return to_line(json);
}

Result<AuditedRequest> decode_audited_request(std::string_view json) {
  return decode<AuditedRequest>(json, "request", audited_request_from);
}

Result<Request> decode_request(std::string_view json) {
  return decode<Request>(json, "request", request_from);
}

}  // namespace mainstay::ipc
