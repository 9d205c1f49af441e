// SPDX-License-Identifier: Apache-2.0
// Codec of the messages: one CBOR map per message with version, session, time, type and body.
#include "core/controller/messages.h"

#include <array>

#include "core/controller/fence_wire.h"
#include "core/controller/remote_wire.h"
#include "core/controller/wire.h"

namespace mainstay::controller {
namespace {

constexpr std::array<const char*, std::variant_size_v<Message>> kTypes = {"offer",
                                                                          "snapshot",
                                                                          "edit",
                                                                          "swap",
                                                                          "run",
                                                                          "result",
                                                                          "cancel",
                                                                          "lost",
                                                                          "attribute",
                                                                          "shutdown",
                                                                          "leaving",
                                                                          "facts",
                                                                          "report",
                                                                          "give_up",
                                                                          "stored",
                                                                          "end_round",
                                                                          "echo",
                                                                          "fence",
                                                                          "fence_step",
                                                                          "fence_step_ended",
                                                                          "fence_ended",
                                                                          "forget_past",
                                                                          "write_dampened",
                                                                          "returned",
                                                                          "power_on_ended",
                                                                          "remote_connected",
                                                                          "remote_unreachable",
                                                                          "remote_lost",
                                                                          "remote_returned",
                                                                          "remote_report"};

Json version_to_json(const cib::Version& version) {
  return Json::array({version.admin_epoch, version.epoch, version.num_updates});
}

cib::Version read_version(const Json& json) {
  return {json.at(0).get<std::uint64_t>(), json.at(1).get<std::uint64_t>(),
          json.at(2).get<std::uint64_t>()};
}

Json origin_to_json(const cib::Origin& origin) {
  return Json::array({origin.client, origin.user, origin.node});
}

cib::Origin read_origin(const Json& json) {
  return {json.at(0).get<std::string>(), json.at(1).get<std::string>(),
          json.at(2).get<std::string>()};
}

Json edit_to_json(const cib::Edit& edit) {
  return {{"kind", static_cast<int>(edit.kind)},
          {"path", edit.path},
          {"xml", bytes_to_json(edit.xml)},
          {"attributes", edit.attributes},
          {"before", edit.before}};
}

cib::Edit read_edit(const Json& json) {
  const int kind = json.at("kind").get<int>();
  if (kind < 0 || kind > static_cast<int>(cib::Edit::Kind::unset_attributes)) {
    throw WireError("unknown type of CIB edit");
  }
  return {.kind = static_cast<cib::Edit::Kind>(kind),
          .path = json.at("path").get<std::string>(),
          .xml = read_bytes(json.at("xml")),
          .attributes = json.at("attributes").get<std::map<std::string, std::string>>(),
          .before = json.at("before").get<std::string>()};
}

struct BodyWriter {
  Json operator()(const Offer& offer) const {
    Json body = {{"ballot", offer.ballot},       {"view", offer.view},
                 {"name", offer.name},           {"session", offer.session},
                 {"standing", offer.standing},   {"quorate", offer.quorate},
                 {"digest", offer.state_digest}, {"version", version_to_json(offer.version)}};
    if (offer.level > 0) {
      body["level"] = offer.level;
    }
    if (offer.restart) {
      body["restart"] = bytes_to_json(encode(*offer.restart));
    }
    if (!offer.fenced.empty()) {
      body["fenced"] = offer.fenced;
    }
    if (offer.uses_remotes) {
      body["uses_remotes"] = true;
    }
    if (!offer.started.empty()) {
      body["started"] = offer.started;
    }
    if (offer.has_been_member) {
      body["has_been_member"] = true;
    }
    if (!offer.idle_remotes.nodes.empty()) {
      body["idle_remotes"] = offer.idle_remotes;
    }
    if (!offer.migrations.empty()) {
      body["migrations"] = offer.migrations;
    }
    if (offer.store_lost) {
      body["store_lost"] = true;
    }
    if (supports(offer.level, Feature::store_reports)) {
      body["accepted"] = to_json(offer.accepted);
    }
    return body;
  }
  Json operator()(const Snapshot& snapshot) const {
    return {{"round", snapshot.round}, {"replica", bytes_to_json(snapshot.replica)}};
  }
  Json operator()(const EditCib& edit) const {
    Json edits = Json::array();
    for (const cib::Edit& entry : edit.change) {
      edits.push_back(edit_to_json(entry));
    }
    Json body = {{"request", edit.request},
                 {"edits", std::move(edits)},
                 {"origin", origin_to_json(edit.origin)}};
    if (!edit.once.empty()) {
      body["once"] = bytes_to_json(edit.once);
    }
    return body;
  }
  Json operator()(const SwapCib& swap) const {
    return {{"request", swap.request},
            {"xml", bytes_to_json(swap.xml)},
            {"origin", origin_to_json(swap.origin)}};
  }
  Json operator()(const RunActions& run) const {
    Json actions = Json::array();
    for (const OrderedAction& action : run.actions) {
      actions.push_back(to_json(action));
    }
    Json body = object_of({{"actions", std::move(actions)}});
    if (!run.reasons.empty()) {
      body["reasons"] = run.reasons;
    }
    return body;
  }
  Json operator()(const OperationResult& result) const {
    Json body = object_of({{"action", to_json(result.action)},
                           {"call_id", result.call_id},
                           {"rc", result.rc},
                           {"status", static_cast<int>(result.status)},
                           {"exit_reason", bytes_to_json(result.exit_reason)},
                           {"took", result.took.count()},
                           {"queued", result.queued.count()},
                           {"watched", result.watched}});
    if (result.kinds) {
      body["secret"] = result.kinds->secret;
      if (result.kinds->restart) {
        body["restart"] = *result.kinds->restart;
      }
    }
    return body;
  }
  Json operator()(const OperationCancelled& cancelled) const {
    return {{"key", cancelled.key},
            {"node", cancelled.node},
            {"resource", cancelled.resource},
            {"operation", cancelled.operation},
            {"interval", cancelled.interval.count()}};
  }
  Json operator()(const OperationLost& lost) const { return {{"key", lost.key}}; }
  Json operator()(const NodeAttribute& attribute) const {
    Json body = {{"node", attribute.node},
                 {"name", bytes_to_json(attribute.name)},
                 {"request", attribute.request},
                 {"private", attribute.is_private}};
    if (attribute.dampening > Duration{0}) {
      body["dampening"] = attribute.dampening.count();
    }
    if (attribute.value) {
      body["value"] = bytes_to_json(*attribute.value);
    }
    return body;
  }
  Json operator()(const ShutdownNode&) const { return Json::object(); }
  Json operator()(const Leaving&) const { return Json::object(); }
  Json operator()(const Facts& facts) const { return to_json(facts); }
  Json operator()(const PlanReport& report) const { return to_json(report); }
  Json operator()(const GiveUp& given_up) const {
    Json body = {{"node", given_up.node}};
    if (given_up.is_tolerated) {
      body["tolerated"] = true;
    }
    return body;
  }
  Json operator()(const Stored& stored) const {
    Json body = {{"version", version_to_json(stored.version)}};
    if (stored.ring) {
      body["ring"] = *stored.ring;
    }
    if (!stored.error.empty()) {
      body["error"] = bytes_to_json(stored.error);
    }
    return body;
  }
  Json operator()(const WriteDampened& write) const {
    return {{"name", bytes_to_json(write.name)}, {"serial", write.serial}};
  }
  Json operator()(const Returned& returned) const { return {{"survived", returned.survived}}; }
  Json operator()(const EndRound& end) const { return {{"ballot", end.ballot}}; }
  Json operator()(const Echo& echo) const { return {{"number", echo.number}}; }
  Json operator()(const FenceAsked& asked) const { return to_json(asked); }
  Json operator()(const FenceStep& step) const { return to_json(step); }
  Json operator()(const FenceStepEnded& ended) const { return to_json(ended); }
  Json operator()(const FenceEnded& ended) const { return to_json(ended); }
  Json operator()(const PowerOnEnded& ended) const { return to_json(ended); }
  Json operator()(const RemoteConnected& message) const { return message; }
  Json operator()(const RemoteUnreachable& message) const { return message; }
  Json operator()(const RemoteLost& message) const { return message; }
  Json operator()(const RemoteReturned& message) const { return message; }
  Json operator()(const RemoteReport& message) const { return message; }
  Json operator()(const ForgetPast& forget) const {
    return {{"request", forget.request}, {"target", forget.target}};
  }
};

std::optional<model::ParameterKinds> read_kinds(const Json& body) {
  const auto secret = body.find("secret");
  if (secret == body.end()) {
    return std::nullopt;
  }
  model::ParameterKinds kinds{.restart = std::nullopt, .secret = secret->get<std::string>()};
  if (const auto restart = body.find("restart"); restart != body.end()) {
    kinds.restart = restart->get<std::string>();
  }
  return kinds;
}

OperationResult read_result(const Json& body) {
  const int status = body.at("status").get<int>();
  if (status < 0 || status > static_cast<int>(model::OperationStatus::not_installed)) {
    throw WireError("unknown operation status");
  }
  return {.action = read_ordered_action(body.at("action")),
          .call_id = body.at("call_id").get<std::int64_t>(),
          .rc = body.at("rc").get<int>(),
          .status = static_cast<model::OperationStatus>(status),
          .exit_reason = read_bytes(body.at("exit_reason")),
          .took = Duration{body.at("took").get<std::int64_t>()},
          .queued = Duration{body.at("queued").get<std::int64_t>()},
          .watched = body.at("watched").get<bool>(),
          .kinds = read_kinds(body)};
}

Offer read_offer(const Json& body) {
  return {
      .ballot = body.at("ballot").get<std::uint64_t>(),
      .view = body.at("view").get<std::uint64_t>(),
      .name = body.at("name").get<std::string>(),
      .session = body.at("session").get<std::string>(),
      .standing = body.at("standing").get<std::vector<std::uint32_t>>(),
      .quorate = body.at("quorate").get<bool>(),
      .version = read_version(body.at("version")),
      .state_digest = body.at("digest").get<std::uint64_t>(),
      .level = body.value("level", 0),
      .accepted = body.contains("accepted") ? read_accepted(body.at("accepted")) : cib::Accepted(),
      .restart = body.contains("restart")
                     ? std::optional(decode_restart_record(read_bytes(body.at("restart"))))
                     : std::nullopt,
      .store_lost = body.value("store_lost", false),
      .fenced = body.value("fenced", std::set<std::string>()),
      .uses_remotes = body.value("uses_remotes", false),
      .started = body.value("started", std::vector<std::string>()),
      .has_been_member = body.value("has_been_member", false),
      .idle_remotes = body.value("idle_remotes", IdleRemotes()),
      .migrations = body.value("migrations", Migrations())};
}

Stored read_stored(const Json& body) {
  return {.version = read_version(body.at("version")),
          .ring = body.contains("ring") ? std::optional(body.at("ring").get<std::uint64_t>())
                                        : std::nullopt,
          .error = body.contains("error") ? read_bytes(body.at("error")) : ""};
}

EditCib read_edit_cib(const Json& body) {
  EditCib edit{.request = body.at("request").get<std::uint64_t>(),
               .change = {},
               .origin = read_origin(body.at("origin")),
               .once = body.contains("once") ? read_bytes(body.at("once")) : ""};
  for (const Json& entry : body.at("edits")) {
    edit.change.push_back(read_edit(entry));
  }
  return edit;
}

RunActions read_run_actions(const Json& body) {
  RunActions run;
  for (const Json& entry : body.at("actions")) {
    run.actions.push_back(read_ordered_action(entry));
  }
  run.reasons = body.value("reasons", run.reasons);
  return run;
}

NodeAttribute read_attribute(const Json& body) {
  NodeAttribute attribute{.node = body.at("node").get<std::string>(),
                          .name = read_bytes(body.at("name")),
                          .value = std::nullopt,
                          .request = body.at("request").get<std::uint64_t>(),
                          .is_private = body.at("private").get<bool>(),
                          .dampening = Duration{body.value("dampening", std::uint32_t{0})}};
  if (const auto value = body.find("value"); value != body.end()) {
    attribute.value = read_bytes(*value);
  }
  return attribute;
}

Message read_remote_message(const std::string& type, const Json& body) {
  if (type == "remote_connected") {
    return body.get<RemoteConnected>();
  }
  if (type == "remote_unreachable") {
    return body.get<RemoteUnreachable>();
  }
  if (type == "remote_lost") {
    return body.get<RemoteLost>();
  }
  if (type == "remote_returned") {
    return body.get<RemoteReturned>();
  }
  if (type == "remote_report") {
    return body.get<RemoteReport>();
  }
  throw WireError("unknown message type '" + type + "'");
}

Message read_fencing_message(const std::string& type, const Json& body) {
  if (type == "fence") {
    return read_fence_asked(body);
  }
  if (type == "fence_step") {
    return read_fence_step(body);
  }
  if (type == "fence_step_ended") {
    return read_fence_step_ended(body);
  }
  if (type == "fence_ended") {
    return read_fence_ended(body);
  }
  if (type == "power_on_ended") {
    return read_power_on_ended(body);
  }
  if (type == "forget_past") {
    return ForgetPast{body.at("request").get<std::uint64_t>(),
                      body.at("target").get<std::string>()};
  }
  return read_remote_message(type, body);
}

Message read_message(const std::string& type, const Json& body) {
  if (type == "offer") {
    return read_offer(body);
  }
  if (type == "snapshot") {
    return Snapshot{body.at("round").get<std::uint64_t>(), read_bytes(body.at("replica"))};
  }
  if (type == "edit") {
    return read_edit_cib(body);
  }
  if (type == "swap") {
    return SwapCib{body.at("request").get<std::uint64_t>(), read_bytes(body.at("xml")),
                   read_origin(body.at("origin"))};
  }
  if (type == "run") {
    return read_run_actions(body);
  }
  if (type == "result") {
    return read_result(body);
  }
  if (type == "cancel") {
    return OperationCancelled{body.at("key").get<std::string>(), body.at("node").get<std::string>(),
                              body.at("resource").get<std::string>(),
                              body.at("operation").get<std::string>(),
                              Duration{body.at("interval").get<std::int64_t>()}};
  }
  if (type == "lost") {
    return OperationLost{body.at("key").get<std::string>()};
  }
  if (type == "attribute") {
    return read_attribute(body);
  }
  if (type == "shutdown") {
    return ShutdownNode{};
  }
  if (type == "leaving") {
    return Leaving{};
  }
  if (type == "facts") {
    return read_facts(body);
  }
  if (type == "report") {
    return read_plan_report(body);
  }
  if (type == "give_up") {
    return GiveUp{body.at("node").get<std::uint32_t>(), body.value("tolerated", false)};
  }
  if (type == "stored") {
    return read_stored(body);
  }
  if (type == "end_round") {
    return EndRound{body.at("ballot").get<std::uint64_t>()};
  }
  if (type == "echo") {
    return Echo{body.value("number", std::uint64_t{0})};
  }
  if (type == "write_dampened") {
    return WriteDampened{read_bytes(body.at("name")), body.at("serial").get<std::uint64_t>()};
  }
  if (type == "returned") {
    return Returned{body.at("survived").get<bool>()};
  }
  return read_fencing_message(type, body);
}

}  // namespace

std::string encode(const Envelope& envelope) {
  return to_cbor(object_of({{"v", kWireVersion},
                            {"s", envelope.session},
                            {"w", envelope.sent.time_since_epoch().count()},
                            {"t", kTypes.at(envelope.message.index())},
                            {"b", std::visit(BodyWriter{}, envelope.message)}}));
}

Result<Envelope> decode(std::string_view bytes) {
  try {
    const Json json = parse_cbor(bytes);
    const int version = json.at("v").get<int>();
    if (version != kWireVersion) {
      return fail(Errc::unsupported, "the message has wire protocol version " +
                                         std::to_string(version) + ", but this node uses version " +
                                         std::to_string(kWireVersion) +
                                         ". Upgrade the node with the older release");
    }
    return Envelope{.session = json.at("s").get<std::string>(),
                    .sent = WallTime{Duration{json.at("w").get<std::int64_t>()}},
                    .message = read_message(json.at("t").get<std::string>(), json.at("b"))};
  } catch (const std::exception& error) {
    return fail(Errc::invalid_input, std::string("cannot decode the message: ") + error.what());
  }
}

std::uint64_t fingerprint(std::string_view bytes, std::uint64_t seed) {
  std::uint64_t hash = seed;
  for (const char byte : bytes) {
    hash ^= static_cast<unsigned char>(byte);
    hash *= 1099511628211ULL;
  }
  return hash;
}

}  // namespace mainstay::controller
