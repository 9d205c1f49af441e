// SPDX-License-Identifier: Apache-2.0
// The replica as bytes: what a joiner is sent, and what equality of replicas is judged by. A level
// adds its keys only when the cluster has it, because the previous release compares the digests.
#include <array>
#include <utility>

#include "core/controller/replica/replica.h"
#include "core/controller/wire/codec.h"

namespace mainstay::controller {
namespace {

void code_members(Codec codec, std::map<std::uint32_t, Member>& members) {
  codec.rows(members, [](Codec row, std::uint32_t& id, Member& member) {
    row.list(id, member.name, member.session, member.leaving);
  });
}

/// A list of values, each of which contains its key.
template <class Value>
void code_values(Codec codec, std::map<std::string, Value>& map, std::string Value::*key_field) {
  codec.rows(map, [key_field](Codec row, std::string& key, Value& value) {
    row.whole(value);
    key = value.*key_field;
  });
}

/// The state of a remote node, as the independent fields that a snapshot has.
struct FlatState {
  std::size_t state = 0;
  remote_state::Searching searching;
  remote_state::Connected connected;
  bool is_clean = false;
  bool is_new = false;
};

FlatState flat_state_of(const RemoteNode& node) {
  FlatState flat{.state = node.state.index(),
                 .searching = {},
                 .connected = {},
                 .is_clean = node.is_clean(),
                 .is_new = node.resources == RemoteNode::Resources::never_used};
  std::visit(Overloaded{[&](const remote_state::Searching& state) { flat.searching = state; },
                        [&](const remote_state::Connected& state) { flat.connected = state; },
                        [](const auto& /*empty*/) {}},
             node.state);
  return flat;
}

void restore_state(RemoteNode& node, const FlatState& flat) {
  using Resources = RemoteNode::Resources;
  node.state = variant_of_index<RemoteState>(flat.state);
  std::visit(Overloaded{[&](remote_state::Searching& state) { state = flat.searching; },
                        [&](remote_state::Connected& state) { state = flat.connected; },
                        [](auto& /*empty*/) {}},
             node.state);
  node.resources = !flat.is_clean ? Resources::possible
                   : flat.is_new  ? Resources::never_used
                                  : Resources::none;
}

struct BytesByKey {
  std::map<std::string, std::optional<std::string>>& values;
};

void fields(Codec& codec, BytesByKey field) {
  codec.object(field.values, [](Codec each, auto& value) { each.whole(Bytes{value}); });
}

/// It is read first, because the other parts are built on it.
struct CibText {
  std::string text;
};

void fields(Codec& codec, CibText& cib) {
  codec("cib", Bytes{cib.text});
}

template <class Parts>
Json as_json(const Parts& parts) {
  Json json = Codec::write(CibText{parts.cib.document().compact_text()});
  json.update(Codec::write(parts));
  return json;
}

}  // namespace

static void fields(Codec& codec, RemoteNode& node) {
  FlatState flat = flat_state_of(node);
  codec("state", flat.state);
  codec("is_uncertain", flat.searching.is_uncertain);
  codec("was_silent", flat.searching.was_silent);
  codec("holder", flat.connected.holder);
  codec("is_clean", flat.is_clean);
  codec("is_new", flat.is_new);
  if (codec.is_reading()) {
    codec.require(flat.state < std::variant_size_v<RemoteState>, "unknown state of a remote node");
    restore_state(node, flat);
  }
  codec("round", node.round);
  codec("faults", node.faults);
  codec("reason", node.reason);
  codec("owner", node.owner);
  codec("start", node.start);
  codec("monitor", node.monitor);
  codec("stop", node.stop);
  codec("container", node.container);
  codec("host", node.host);
  codec("is_replica", node.is_replica);
  codec("boot", node.boot);
  codec("life", node.life);
  codec("session", node.session);
  codec("history", node.history);
  codec("applied", node.applied);
  codec("was_fenced", node.was_fenced);
  codec("may_have_survived", node.may_have_survived);
}

void ReplicatedCib::code(Codec& codec) {
  codec("position", position_);
  codec("level", level_);
  codec.optional("time", time_);
  codec.optional("utc_offset", utc_offset_);
}

void fields(Codec& codec, Configurations::Past& past) {
  codec.list(past.admin_epoch, past.epoch, past.digest);
}

void Configurations::code(Codec& codec) {
  codec("past", past_);
  codec.require(!past_.empty(), "'past' is empty");
  codec("accepted", accepted_);
  codec("done", done_);
  codec("lineage", lineage_);
  codec("author", last_author_);
}

void ClusterNodes::code(Codec& codec) {
  codec("standing", seniority_);
  code_members(codec.member("members"), members_);
  codec("known", known_);
  codec("facts", quorum_info_);
  code_members(codec.member("lost"), lost_);
  codec("fenced", fenced_);
  codec("restarted", restarted_);
  codec("configured", configured_);
  codec.optional("admissions", admissions_);
  if (codec.is_reading()) {
    note_down_nodes();
  }
}

static void fields(Codec& codec, ForeignValue& foreign) {
  codec.list(Bytes{foreign.value}, foreign.is_private, foreign.written, foreign.is_current);
}

void Attributes::code(Codec& codec) {
  codec.member("foreign").object(foreign_, [](Codec of_node, ForeignValues& values) {
    of_node.rows(values, [](Codec row, auto& name, auto& value) { row.list(Bytes{name}, value); });
  });
  std::map<std::pair<std::string, std::string>, std::string> flat;
  for (const auto& [node, values] : private_) {
    for (const auto& [name, text] : values) {
      flat[{node, name}] = text;
    }
  }
  codec.member("private").rows(flat, [&](Codec row, auto& key, std::string& text) {
    row.list(key.first, Bytes{key.second}, Bytes{text});
    if (row.is_reading()) {
      private_[key.first][key.second] = text;
    }
  });
  codec("dampened_changes", dampened_changes_);
  codec.member("dampened").rows(dampened_, [](Codec row, auto& name, DampenedAttribute& held) {
    row.list(Bytes{name}, held.delay, held.serial, BytesByKey{held.values});
  });
}

void FencingRecords::code(Codec& codec) {
  code_values(codec.member("fencings"), running_, &fencing::Fencing::target);
  codec("past_fencings", past_);
  code_values(codec.member("power_ons"), power_ons_, &fencing::Fencing::target);
}

void Actions::code(Codec& codec) {
  code_values(codec.member("in_flight"), in_flight_, &DispatchedAction::key);
}

void RemoteNodes::code(Codec& codec) {
  const auto [calls, time] = connections_.state();
  codec.member("remotes").list(all_, guests_, calls, time);
  codec.optional("remote_failures", inherited_);
}

void fields(Codec& codec, Replica::Parts& parts) {
  parts.cib.code(codec);
  parts.configurations.code(codec);
  parts.nodes.code(codec);
  parts.attributes.code(codec);
  parts.fencings.code(codec);
  parts.actions.code(codec);
  parts.remotes.code(codec);
  codec("report", parts.report);
}

std::string Replica::encode() const {
  return to_cbor(as_json(*parts_));
}

/// Nodes that start with equal configurations need no snapshot, because a round agrees on the rest.
std::uint64_t Replica::digest() const {
  constexpr std::array kKeysAtStart{"cib",   "position", "past",    "standing",  "members",
                                    "known", "facts",    "private", "in_flight", "report"};
  Json json = as_json(*parts_);
  if (position() == 0) {
    Json all = std::exchange(json, Json::object());
    for (const char* key : kKeysAtStart) {
      json[key] = std::move(all[key]);
    }
    if (level() > kOldestLevel) {
      json["level"] = level();
    }
  }
  return fingerprint(to_cbor(json));
}

Result<Replica> Replica::decode(const std::string& bytes) {
  const auto read = [](const Json& json) -> Result<Replica> {
    Result<cib::Document> document =
        cib::Document::parse(Codec::read<CibText>(json).text, "the cluster's CIB");
    if (!document) {
      return document.error();
    }
    Replica replica(std::move(*document));
    Codec::read_into(json, *replica.parts_);
    return replica;
  };
  return decode_cbor(bytes, "cannot decode the cluster state", read);
}

}  // namespace mainstay::controller
