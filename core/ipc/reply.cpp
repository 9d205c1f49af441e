// SPDX-License-Identifier: Apache-2.0
// Replies as JSON.
#include <array>
#include <utility>

#include "core/base/number.h"
#include "core/ipc/codec.h"
#include "core/ipc/protocol.h"

namespace mainstay::ipc {

// Argument-dependent lookup would not find these in an unnamed namespace.

static void fields(Codec& codec, model::Node& node) {
  codec("id", node.id);
  codec("name", node.name);
}

static void fields(Codec& codec, fencing::Attempt& attempt) {
  static constexpr std::array kOutcomes{"running", "succeeded", "failed", "timed_out", "lost"};
  codec("device", attempt.device);
  codec("action", attempt.action);
  codec("node", attempt.executor);
  codec("delay_ms", attempt.delay);
  codec("timeout_ms", attempt.timeout);
  codec("outcome", Named{attempt.outcome, kOutcomes, fencing::Outcome::lost});
  codec("reason", attempt.reason);
}

static void fields(Codec& codec, fencing::Fencing& fencing) {
  codec("target", fencing.target);
  codec("action", fencing.action);
  codec("client", fencing.client);
  codec("origin", fencing.origin);
  codec("attempts", fencing.attempts);
}

static void fields(Codec& codec, fencing::PastFencing& past) {
  codec("target", past.target);
  codec("action", past.action);
  codec("client", past.client);
  codec("origin", past.origin);
  codec("delegate", past.delegate);
  codec("succeeded", past.succeeded);
  codec("reason", past.reason);
  codec("ended_ms", past.ended);
}

/// The keys of a JSON object are texts.
static void votes_field(Codec& codec, std::map<std::uint32_t, std::uint32_t>& votes) {
  std::map<std::string, std::uint32_t> by_text;
  for (const auto& [id, count] : votes) {
    by_text[std::to_string(id)] = count;
  }
  codec.optional("votes", by_text);
  for (const auto& [id, count] : by_text) {
    votes[parse_number<std::uint32_t>(id).value_or(0)] = count;
  }
}

static void fields(Codec& codec, ClusterStatus& status) {
  codec("self", status.self);
  codec("membership", status.membership);
  codec("connected", status.connected);
  codec("synced", status.synced);
  codec("ring_seq", status.view.ring_seq);
  codec("quorate", status.view.quorate);
  codec("hosts", status.view.hosts);
  codec("members", status.view.members);
  codec("configured", status.view.configured);
  codec("device_votes", status.view.quorum.device_votes);
  codec("quorum_shrinks", status.view.quorum.shrinks);
  codec.optional("had_quorum", status.has_had_quorum);
  codec.optional("too_old", status.too_old);
  codec.optional("two_node", status.view.quorum.two_node);
  codec.optional("tie_breaker", status.view.quorum.tie_breaker);
  votes_field(codec, status.view.votes);
  codec.optional("device_silent", status.is_device_silent);
  codec("dc", status.dc);
  codec("idle", status.idle);
  codec("stale", status.stale);
  codec.optional("last_known", status.is_last_known);
  codec("in_flight", status.in_flight);
  codec("blocked", status.blocked);
  codec.optional("waiting", status.waiting);
  codec("notices", status.notices);
  codec("daemon_version", status.daemon_version);
  codec("private_attributes", status.private_attributes);
  codec("fencings", status.fencings);
  codec("past_fencings", status.past_fencings);
}

static void fields(Codec& codec, model::MonitorTimes& times) {
  codec("resource", times.resource);
  codec("operation", times.operation);
  codec("interval_ms", times.interval);
  codec("timeout_ms", times.timeout);
  codec("runs", times.runs);
  codec("last_ms", times.last);
  codec("recent_ms", times.recent);
  codec("usual_ms", times.usual);
  codec("longest_ms", times.longest);
  codec("samples_ms", times.samples_ms);
}

/// Errors of the system keep their number, ours their meaning.
static void fields(Codec& codec, Error& error) {
  bool ours = error.code.category() == make_error_code(Errc::internal).category();
  int code = error.code.value();
  codec("ours", ours);
  codec("code", code);
  codec("context", error.context);
  if (codec.is_reading()) {
    codec.require(!ours || (code >= static_cast<int>(Errc::invalid_input) &&
                            code <= static_cast<int>(Errc::internal)),
                  "'code' is not a known error code");
    error.code = ours ? make_error_code(static_cast<Errc>(code))
                      : std::error_code(code, std::generic_category());
  }
}

namespace {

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

}  // namespace

static void fields(Codec& codec, model::RecordView::Node& node) {
  static constexpr std::array kStates{"offline", "online", "unattended"};
  codec("name", node.name);
  codec("state", Named{node.state, kStates, agent::NodeState::unattended});
  codec("shared", node.shared);
}

static void fields(Codec& codec, model::RecordView& record) {
  codec("value", record.value);
  codec("version", record.version);
  codec("durable", record.is_durable);
  codec("managed", record.is_managed);
  codec("idle", record.is_idle);
  codec("obstacle", record.obstacle);
  codec("limitation", record.limitation);
  codec("nodes", record.nodes);
}

static void fields(Codec& codec, Reply& reply) {
  std::string none;
  codec("cib", has_raw_cib(reply) ? none : reply.cib);
  codec("detail", reply.detail);
  codec.optional("error", reply.error, reply.error.has_value());
  codec.optional("status", reply.status, reply.status.has_value());
  codec.optional("times", reply.times);
  codec.optional("record", reply.record, reply.record.has_value());
}

/// All that precedes a raw CIB.
static std::string encode_head(const Reply& reply) {
  return to_line(Codec::write(reply)) + (has_raw_cib(reply) ? "\n" : "");
}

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
  Result<Reply> reply = decode_message<Reply>(std::string_view(json).substr(0, end), "reply");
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
