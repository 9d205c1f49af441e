// SPDX-License-Identifier: Apache-2.0
// Replies as JSON.
#include <limits>
#include <utility>

#include "core/ipc/fencing_json.h"
#include "core/ipc/json_fields.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {
namespace {

constexpr int kFirstErrc = static_cast<int>(Errc::invalid_input);
constexpr int kLastErrc = static_cast<int>(Errc::internal);

Json to_json(const model::Node& node) {
  return {{"id", node.id}, {"name", node.name}};
}

model::Node node_from(const Json& json) {
  const std::uint64_t id = number(json, "id");
  if (id > std::numeric_limits<std::uint32_t>::max()) {
    throw Malformed{"'id' is not a valid node ID"};
  }
  return {.id = static_cast<std::uint32_t>(id), .name = text(json, "name")};
}

template <class NodeOrMember>
Json to_json(const std::vector<NodeOrMember>& nodes) {
  Json out = Json::array();
  for (const model::Node& node : nodes) {
    out.push_back(to_json(node));
  }
  return out;
}

std::vector<model::Node> nodes_from(const Json& object, const char* name) {
  std::vector<model::Node> out;
  for (const Json& node : list(object, name)) {
    out.push_back(node_from(node));
  }
  return out;
}

template <class Fencing>
Json fencings_to_json(const std::vector<Fencing>& fencings) {
  Json out = Json::array();
  for (const Fencing& fencing : fencings) {
    out.push_back(ipc::to_json(fencing));
  }
  return out;
}

Json to_json(const ClusterStatus& status) {
  return {{"self", to_json(status.self)},
          {"membership", status.membership},
          {"connected", status.connected},
          {"synced", status.synced},
          {"ring_seq", status.view.ring_seq},
          {"quorate", status.view.quorate},
          {"hosts", to_json(status.view.hosts)},
          {"members", to_json(status.view.members)},
          {"configured", to_json(status.view.configured)},
          {"dc", status.dc},
          {"idle", status.idle},
          {"stale", status.stale},
          {"in_flight", status.in_flight},
          {"blocked", status.blocked},
          {"notices", status.notices},
          {"daemon_version", status.daemon_version},
          {"private_attributes", status.private_attributes},
          {"fencings", fencings_to_json(status.fencings)},
          {"past_fencings", fencings_to_json(status.past_fencings)}};
}

model::PrivateAttributes attributes_from(const Json& by_node) {
  model::PrivateAttributes all;
  for (const auto& [node, attributes] : by_node.items()) {
    for (const auto& item : attributes.items()) {
      all[node][item.key()] = text(attributes, item.key().c_str());
    }
  }
  return all;
}

ClusterStatus status_from(const Json& json) {
  ClusterStatus status;
  status.self = node_from(member(json, "self"));
  status.membership = text(json, "membership");
  status.connected = flag(json, "connected");
  status.synced = flag(json, "synced");
  status.view.ring_seq = number(json, "ring_seq");
  status.view.quorate = flag(json, "quorate");
  status.view.hosts = nodes_from(json, "hosts");
  for (model::Node& member : nodes_from(json, "members")) {
    status.view.members.push_back({std::move(member)});
  }
  status.view.configured = nodes_from(json, "configured");
  status.dc = text(json, "dc");
  status.idle = flag(json, "idle");
  status.stale = json.contains("stale") && flag(json, "stale");  // 0.2.0 does not send it
  status.in_flight = texts(json, "in_flight");
  status.blocked = texts(json, "blocked");
  status.notices = texts(json, "notices");
  status.daemon_version = text(json, "daemon_version");
  status.private_attributes = attributes_from(member(json, "private_attributes"));
  if (json.contains("fencings")) {  // not before a daemon that can fence was started
    for (const Json& fencing : list(json, "fencings")) {
      status.fencings.push_back(fencing_from(fencing));
    }
    for (const Json& fencing : list(json, "past_fencings")) {
      status.past_fencings.push_back(past_fencing_from(fencing));
    }
  }
  return status;
}

Json to_json(const model::MonitorTimes& times) {
  return {{"resource", times.resource},
          {"operation", times.operation},
          {"interval_ms", times.interval.count()},
          {"timeout_ms", times.timeout.count()},
          {"runs", times.runs},
          {"last_ms", times.last.count()},
          {"recent_ms", times.recent.count()},
          {"usual_ms", times.usual.count()},
          {"longest_ms", times.longest.count()},
          {"samples_ms", times.samples_ms}};
}

model::MonitorTimes times_from(const Json& json) {
  return {.resource = text(json, "resource"),
          .operation = text(json, "operation"),
          .interval = milliseconds(json, "interval_ms"),
          .timeout = milliseconds(json, "timeout_ms"),
          .runs = number(json, "runs"),
          .last = milliseconds(json, "last_ms"),
          .recent = milliseconds(json, "recent_ms"),
          .usual = milliseconds(json, "usual_ms"),
          .longest = milliseconds(json, "longest_ms"),
          .samples_ms = json.value("samples_ms", std::vector<std::uint32_t>())};
}

/// Errors of the system keep their number, ours their meaning.
Json to_json(const Error& error) {
  const bool ours = error.code.category() == make_error_code(Errc::internal).category();
  return {{"ours", ours},
          {"code", static_cast<std::uint64_t>(error.code.value())},
          {"context", error.context}};
}

Error error_from(const Json& json) {
  const std::uint64_t code = number(json, "code");
  const bool ours = flag(json, "ours");
  if (ours && (code < kFirstErrc || code > kLastErrc)) {
    throw Malformed{"'code' is not a known error code"};
  }
  const int value = static_cast<int>(code & 0xFFFFU);
  return {ours ? make_error_code(static_cast<Errc>(value))
               : std::error_code(value, std::generic_category()),
          text(json, "context")};
}

Reply reply_from(const Json& json) {
  Reply reply;
  if (json.contains("error")) {
    reply.error = error_from(json.at("error"));
  }
  reply.detail = text(json, "detail");
  reply.cib = text(json, "cib");
  if (json.contains("status")) {
    reply.status = status_from(json.at("status"));
  }
  if (json.contains("times")) {
    for (const Json& times : list(json, "times")) {
      reply.times.push_back(times_from(times));
    }
  }
  return reply;
}

bool has_raw_cib(const Reply& reply) {
  return reply.is_cib_raw && reply.cib.starts_with('<');
}

std::string frame_header(std::size_t length) {
  std::string header;
  for (const unsigned shift : {24U, 16U, 8U, 0U}) {
    header += static_cast<char>((length >> shift) & 0xFFU);
  }
  return header;
}

/// All that precedes a raw CIB.
std::string encode_head(const Reply& reply) {
  const bool is_raw = has_raw_cib(reply);
  Json json{{"detail", reply.detail}, {"cib", is_raw ? std::string() : reply.cib}};
  if (reply.error) {
    json["error"] = to_json(*reply.error);
  }
  if (reply.status) {
    json["status"] = to_json(*reply.status);
  }
  for (const model::MonitorTimes& times : reply.times) {
    json["times"].push_back(to_json(times));
  }
  return is_raw ? to_line(json) + '\n' : to_line(json);
}

}  // namespace

std::string encode(const Reply& reply) {
  return has_raw_cib(reply) ? encode_head(reply) + reply.cib : encode_head(reply);
}

std::array<std::string, 2> framed_parts(Reply reply) {
  const std::string head = encode_head(reply);
  std::string cib = has_raw_cib(reply) ? std::move(reply.cib) : std::string();
  return {frame_header(head.size() + cib.size()) + head, std::move(cib)};
}

Result<Reply> decode_reply(std::string json) {
  const std::size_t end = json.find("\n<");  // Valid JSON cannot contain this.
  Result<Reply> reply = decode<Reply>(std::string_view(json).substr(0, end), "reply", reply_from);
  if (reply && end != std::string_view::npos) {
    reply->cib = std::move(json.erase(0, end + 1));
    reply->is_cib_raw = true;
  }
  return reply;
}

std::size_t frame_length(std::string_view header) {
  std::size_t length = 0;
  for (const char c : header) {
    length = (length << 8U) | static_cast<unsigned char>(c);
  }
  return length;
}

std::string frame(std::string_view body) {
  std::string out = frame_header(body.size());
  out += body;
  return out;
}

}  // namespace mainstay::ipc
