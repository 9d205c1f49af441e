// SPDX-License-Identifier: Apache-2.0
// Codec of the messages: one CBOR map per message with version, session, time, type and body.
#include "core/controller/wire/messages.h"

#include <array>

#include "core/controller/wire/codec.h"

namespace mainstay::controller {

// Argument-dependent lookup would not find these in an unnamed namespace.

static void fields(Codec& codec, cib::Version& version) {
  codec.list(version.admin_epoch, version.epoch, version.num_updates);
}

static void fields(Codec& codec, cib::Origin& origin) {
  codec.list(origin.client, origin.user, origin.node);
}

static void fields(Codec& codec, cib::Edit& edit) {
  codec("kind", Numbered{edit.kind, cib::Edit::Kind::unset_attributes});
  codec("path", edit.path);
  codec("xml", Bytes{edit.xml});
  codec("attributes", edit.attributes);
  codec("before", edit.before);
}

static void fields(Codec& codec, Offer& offer) {
  codec("ballot", offer.ballot);
  codec("view", offer.view);
  codec("name", offer.name);
  codec("session", offer.session);
  codec("standing", offer.seniority);
  codec("quorate", offer.quorate);
  codec("version", offer.version);
  codec("digest", offer.state_digest);
  codec.optional("level", offer.level);
  codec.optional("cluster_level", offer.cluster_level, offer.cluster_level > kOldestLevel);
  codec.optional("all_nodes", offer.has_all_nodes);
  codec.optional("refusal", offer.is_refusal);
  cib::Accepted accepted = offer.accepted;
  accepted.ring |= offer.cluster_level > kOldestLevel ? kOutranksPrevious : 0;
  codec.added("accepted", accepted);
  if (codec.is_reading()) {
    offer.accepted = {accepted.ring & ~kOutranksPrevious, accepted.version};
  }
  codec.optional("store_lost", offer.store_lost);
  codec.optional("fenced", offer.fenced);
  codec.optional("uses_remotes", offer.uses_remotes);
  codec.optional("started", offer.started);
  codec.optional("has_been_member", offer.has_been_member);
  codec.optional("idle_remotes", offer.idle_remotes, !offer.idle_remotes.nodes.empty());
  codec.optional("migrations", offer.migrations);
  codec.optional("lineage", offer.lineage);
  codec.optional("forced", offer.is_forced);
  std::optional<std::string> restart;
  if (offer.restart) {
    restart = encode(*offer.restart);
  }
  codec.optional("restart", Bytes{restart}, restart.has_value());
  if (codec.is_reading() && restart) {
    offer.restart = decode_restart_record(*restart);
  }
}

static void fields(Codec& codec, EndRound& end) {
  codec("ballot", end.ballot);
}

static void fields(Codec& codec, Snapshot& snapshot) {
  codec("round", snapshot.round);
  codec("replica", Bytes{snapshot.replica});
  codec.optional("owed", snapshot.owed, !snapshot.owed.empty());
}

static void fields(Codec& codec, EditCib& edit) {
  codec("request", edit.request);
  codec("edits", edit.change);
  codec("origin", edit.origin);
  codec.optional("once", Bytes{edit.once}, !edit.once.empty());
}

static void fields(Codec& codec, SwapCib& swap) {
  codec("request", swap.request);
  codec("xml", Bytes{swap.xml});
  codec("origin", swap.origin);
}

static void fields(Codec& codec, RunActions& run) {
  codec("actions", run.actions);
  codec.optional("reasons", run.reasons);
}

static void fields(Codec& codec, OweNotifications& owed) {
  codec("notifications", owed.notifications);
}

static void fields(Codec& codec, OperationResult& result) {
  codec("action", result.action);
  codec("call_id", result.call_id);
  codec("rc", result.rc);
  codec("status", Numbered{result.status, model::OperationStatus::not_installed});
  codec("exit_reason", Bytes{result.exit_reason});
  codec("took", result.took);
  codec("queued", result.queued);
  codec("watched", result.watched);
  codec.optional("failure_kind", Numbered{result.failure_kind, model::FailureKind::impaired},
                 result.failure_kind != model::FailureKind::ordinary);
  if (codec.is_reading() && codec.has("secret")) {
    result.kinds.emplace();
  }
  if (result.kinds) {
    codec("secret", result.kinds->secret);
    codec.optional("restart", result.kinds->restart);
  }
}

static void fields(Codec& codec, OperationCancelled& cancelled) {
  codec("key", cancelled.key);
  codec("node", cancelled.node);
  codec("resource", cancelled.resource);
  codec("operation", cancelled.operation);
  codec("interval", cancelled.interval);
}

static void fields(Codec& codec, OperationLost& lost) {
  codec("key", lost.key);
}

static void fields(Codec& codec, NodeAttribute& attribute) {
  codec("node", attribute.node);
  codec("name", Bytes{attribute.name});
  codec.optional("value", Bytes{attribute.value}, attribute.value.has_value());
  codec("request", attribute.request);
  codec("private", attribute.is_private);
  codec.optional("dampening", attribute.dampening, attribute.dampening > Duration{0});
  if (codec.is_reading()) {  // All releases keep 32 bits of it.
    attribute.dampening = Duration{static_cast<std::uint32_t>(attribute.dampening.count())};
  }
}

static void fields(Codec& codec, WriteDampened& write) {
  codec("name", Bytes{write.name});
  codec("serial", write.serial);
}

static void fields(Codec& codec, ShutdownNode& /*request*/) {
  codec.no_fields();
}

static void fields(Codec& codec, Leaving& /*leaving*/) {
  codec.no_fields();
}

static void fields(Codec& codec, Witnessed& witnessed) {
  codec("node", witnessed.node);
}

static void fields(Codec& codec, GiveUp& given_up) {
  codec("node", given_up.node);
  codec.optional("tolerated", given_up.is_tolerated);
}

static void fields(Codec& codec, MemberSilent& silent) {
  codec("node", silent.node);
  codec("session", silent.session);
}

static void fields(Codec& codec, AdoptConfiguration& adoption) {
  codec("xml", Bytes{adoption.xml});
  codec("lineage", adoption.lineage);
  codec("replaces", adoption.replaces);
}

static void fields(Codec& codec, Stored& stored) {
  codec("version", stored.version);
  codec("ring", stored.ring);
  codec.optional("error", Bytes{stored.error}, !stored.error.empty());
}

static void fields(Codec& codec, Barrier& barrier) {
  codec("number", barrier.number);
}

static void fields(Codec& codec, FenceRequested& asked) {
  codec("id", asked.id);
  codec("target", asked.target);
  codec("action", asked.action);
  codec("client", asked.client);
  codec("origin", asked.origin);
  codec("timing", asked.timing);
}

static void fields(Codec& codec, FenceStep& step) {
  codec("id", step.id);
  codec("number", step.number);
  codec("attempt", step.attempt);
}

static void fields(Codec& codec, FenceStepEnded& ended) {
  codec("id", ended.id);
  codec("number", ended.number);
  codec("outcome", Numbered{ended.outcome, fencing::Outcome::lost});
  codec("reason", Bytes{ended.reason});
  codec("declined", ended.declined);
}

static void fields(Codec& codec, FenceEnded& ended) {
  codec("id", ended.id);
  codec("result", ended.result);
}

static void fields(Codec& codec, PowerOnEnded& ended) {
  codec("id", ended.id);
  codec("failure", Bytes{ended.failure});
}

static void fields(Codec& codec, ForgetPast& forget) {
  codec("request", forget.request);
  codec("target", forget.target);
}

static void fields(Codec& codec, Returned& returned) {
  codec("survived", returned.survived);
}

static void fields(Codec& codec, RemoteConnected& connected) {
  codec("node", connected.node);
  codec("welcome", connected.welcome);
}

static void fields(Codec& codec, RemoteUnreachable& unreachable) {
  codec("node", unreachable.node);
  codec("round", unreachable.round);
  codec("fault", unreachable.fault);
  codec("reason", unreachable.reason);
}

static void fields(Codec& codec, RemoteLost& lost) {
  codec("node", lost.node);
  codec("round", lost.round);
}

static void fields(Codec& codec, RemoteReturned& returned) {
  codec("node", returned.node);
  codec("round", returned.round);
}

static void fields(Codec& codec, RemoteReport& report) {
  codec.list(report.node, report.round, report.number, Bytes{report.envelope});
}

static void fields(Codec& codec, Envelope& envelope) {
  // clang-format off
  static constexpr std::array kTypes{
      "offer", "snapshot", "edit", "swap", "run", "result", "cancel", "lost", "attribute",
      "shutdown", "leaving", "facts", "report", "give_up", "stored", "end_round", "echo", "fence",
      "fence_step", "fence_step_ended", "fence_ended", "forget_past", "write_dampened", "returned",
      "power_on_ended", "remote_connected", "remote_unreachable", "remote_lost", "remote_returned",
      "remote_report", "owe", "silent", "adopt", "witnessed", "record"};
  // clang-format on
  codec("s", envelope.session);
  codec("w", envelope.sent);
  codec.alternative("t", envelope.message, kTypes);
  std::visit([&](auto& body) { codec("b", body); }, envelope.message);
}

namespace {

/// It is read first, because another version may have other fields.
struct WireVersion {
  int number = kWireVersion;
};

void fields(Codec& codec, WireVersion& version) {
  codec("v", version.number);
}

}  // namespace

std::string encode(const Envelope& envelope) {
  Json json = Codec::write(envelope);
  json.update(Codec::write(WireVersion{}));
  return to_cbor(json);
}

Result<Envelope> decode(std::string_view bytes) {
  return decode_cbor(bytes, "cannot decode the message", [](const Json& json) -> Result<Envelope> {
    if (const int version = Codec::read<WireVersion>(json).number; version != kWireVersion) {
      return fail(Errc::unsupported, "the message has wire protocol version " +
                                         std::to_string(version) + ", but this node uses version " +
                                         std::to_string(kWireVersion) +
                                         ". Upgrade the node with the older release");
    }
    return Codec::read<Envelope>(json);
  });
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
