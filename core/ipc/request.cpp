// SPDX-License-Identifier: Apache-2.0
// Requests as JSON.
#include <algorithm>
#include <array>

#include "core/ipc/audited_command.h"
#include "core/ipc/codec.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {

// Argument-dependent lookup would not find these in an unnamed namespace.

static void fields(Codec& codec, cib::Origin& origin) {
  codec("client", origin.client);
  codec("user", origin.user);
  codec("node", origin.node);
}

static void fields(Codec& codec, cib::Edit& edit) {
  static constexpr std::array kKinds{"create",     "merge",          "replace",         "remove",
                                     "remove_all", "set_attributes", "unset_attributes"};
  codec("kind", Named{edit.kind, kKinds});
  codec("path", edit.path);
  codec("xml", edit.xml);
  codec("attributes", edit.attributes);
  codec("before", edit.before);
}

/// The scope of a later release is answered with everything.
static void fields(Codec& codec, QueryStatus& query) {
  static constexpr std::array kScopes{"everything", "all-attributes", "node-attributes",
                                      "membership"};
  codec("scope", Named{query.scope, kScopes, QueryStatus::Scope::everything});
  codec("node", query.node);
  bool raw_cib = true;  // The daemon of 0.5.0 requires this key.
  codec("raw_cib", raw_cib);
  codec.optional("last_known", query.accepts_last_known);
}

static void fields(Codec& /*codec*/, QueryTimes& /*query*/) {}
static void fields(Codec& /*codec*/, QueryCounters& /*query*/) {}
static void fields(Codec& /*codec*/, AwaitIdle& /*request*/) {}

static void fields(Codec& codec, QueryRole& query) {
  codec("resource", query.resource);
}

static void fields(Codec& codec, QueryRecord& query) {
  codec("resource", query.resource);
}

static void fields(Codec& codec, WriteRecord& write) {
  codec("resource", write.resource);
  codec("expected", write.expected);
  codec("value", write.value);
  codec("takeover", write.is_takeover);
}

static void key_field(Codec& codec, std::string& once) {
  codec("once", once);
  codec.require(once.size() <= kMaxKeySize,
                "'once' is longer than " + std::to_string(kMaxKeySize) + " bytes");
}

static void fields(Codec& codec, QueryDone& query) {
  key_field(codec, query.once);
}

static void fields(Codec& codec, ChangeCib& change) {
  constexpr std::size_t kMaxEdits = 100'000;
  key_field(codec, change.once);
  codec("origin", change.origin);
  codec("edits", change.change);
  codec.require(change.change.size() <= kMaxEdits,
                "the number of 'edits' exceeds the limit of " + std::to_string(kMaxEdits));
}

static void fields(Codec& codec, ReplaceCib& replace) {
  codec("xml", replace.xml);
  codec("origin", replace.origin);
}

static void fields(Codec& codec, ChangeAttribute& change) {
  model::AttributeUpdate& update = change.update;
  codec("node", change.node);
  codec("name", update.name);
  codec.optional("value", update.value);
  codec("dampening_ms", update.dampening);
  codec("private", update.is_private);
  if (codec.is_reading()) {
    codec.require(update.dampening >= Duration{0}, "'dampening_ms' is negative");
    update.dampening = std::min<Duration>(update.dampening, std::chrono::hours(24));
    const std::string defect = model::defect(update);
    codec.require(defect.empty(), defect);
  }
}

static void fields(Codec& codec, AwaitChange& request) {
  codec("seen", request.seen);
}

static void fields(Codec& codec, FenceNode& fence) {
  codec("node", fence.node);
  codec("action", fence.action);
  codec("client", fence.client);
  codec.require(fence.action == "reboot" || fence.action == "off" || fence.action == "on",
                "'action' is '" + fence.action + "', but must be reboot, off or on");
  const auto is_valid = [](Duration time) {
    return time >= Duration{0} && time <= std::chrono::hours(24);
  };
  codec("timeout", ZeroIfNone{fence.timing.timeout});
  codec.require(is_valid(fence.timing.timeout.value_or(Duration{0})),
                "'timeout' must be between 0 and 24 hours");
  codec("delay", fence.timing.delay);
  codec.require(is_valid(fence.timing.delay), "'delay' must be between 0 and 24 hours");
  codec("skips_device_delays", fence.timing.skips_device_delays);
  codec("allows_any_host", fence.allows_any_host);
}

static void fields(Codec& codec, ConfirmFenced& confirm) {
  codec("node", confirm.node);
  codec("client", confirm.client);
}

static void fields(Codec& codec, ForgetFencings& forget) {
  codec("node", forget.node);
}

static void fields(Codec& codec, Hold& hold) {
  static constexpr std::array kKinds{"resource", "procedure"};
  constexpr std::size_t kMaxProcedureName = 24;
  codec("kind", Named{hold.kind, kKinds});
  codec("name", hold.name);
  codec("limit_ms", hold.limit);
  codec.optional("action", hold.action);
  codec.require(hold.limit >= Duration{0} && hold.limit <= std::chrono::hours(24),
                "'limit_ms' must be between 0 and 24 hours");
  codec.require(
      hold.kind == Hold::Kind::resource ||
          (!hold.name.empty() && hold.name.size() <= kMaxProcedureName &&
           hold.name.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == std::string::npos),
      "'name' is not the name of a procedure");
}

static void fields(Codec& codec, Request& request) {
  static constexpr std::array kTypes{"status",       "times",   "counters",       "done",
                                     "change",       "replace", "attribute",      "await-idle",
                                     "await-change", "fence",   "confirm-fenced", "forget-fencings",
                                     "hold",         "role",    "record",         "write-record"};
  codec.alternative("request", request, kTypes);
  std::visit([&](auto& each) { fields(codec, each); }, request);
}

std::string encode(const Request& request) {
  return to_line(Codec::write(request));
}

// The request is not copied into an AuditedRequest, because it may hold a whole CIB.
constexpr const char* kCommandKey = "command";

std::string encode(const Request& request, const std::string& command) {
  Json json = Codec::write(request);
  json[kCommandKey] = command;
  return to_line(json);
}

static void fields(Codec& codec, AuditedRequest& audited) {
  fields(codec, audited.request);
  codec.added(kCommandKey, audited.command);
  audited.command = abbreviated(std::move(audited.command), kMaxAuditedCommand);
}

Result<AuditedRequest> decode_audited_request(std::string_view json) {
  return decode_message<AuditedRequest>(json, "request");
}

}  // namespace mainstay::ipc
