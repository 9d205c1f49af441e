// SPDX-License-Identifier: Apache-2.0
#include "core/controller/wire/restart_record.h"

#include "core/controller/wire/codec.h"

namespace mainstay::controller {

void fields(Codec& codec, FailuresOfRemote& failures) {
  const auto text_by_name = [](Codec row, auto& name, auto& text) {
    row.list(Bytes{name}, Bytes{text});
  };
  codec("boot", failures.boot);
  codec.member("counts").rows(failures.counts, text_by_name);
  codec.member("entries").rows(failures.entries, text_by_name);
}

static void fields(Codec& codec, Resumable& resumable) {
  codec("position", resumable.position);
  codec("knows_all", resumable.knows_all);
  codec("members", resumable.members);
  codec.member("sessions").rows(resumable.sessions, [](Codec row, auto& id, auto& session) {
    row.list(id, session);
  });
}

static void fields(Codec& codec, SavedState& state) {
  codec("snapshot", Bytes{state.snapshot});
  codec("configuration", Bytes{state.configuration});
  codec("owed", Bytes{state.owed});
  codec("written_at", state.written_at);
}

static void fields(Codec& codec, RestartRecord& record) {
  codec.member("attributes").rows(record.attributes, [](Codec row, auto& name, auto& value) {
    row.list(Bytes{name}, Bytes{value});
  });
  codec("fenced", record.fenced);
  codec("ring", record.ring);
  codec("down", record.down);
  codec("tickets", Bytes{record.tickets});
  codec.added("power_ons", record.power_ons);
  codec.added("idle_remotes", record.idle_remotes);
  codec.added("shared_idle_remotes", record.shared_idle_remotes);
  codec.added("arriving", record.arriving);
  codec.added("migrations", record.migrations);
  codec.optional("node", record.node, !record.node.name.empty());
  codec.optional("session", record.session);
  if (codec.is_reading() ? codec.has("failures") : !record.failures.empty()) {
    codec.member("failures").rows(record.failures, [](Codec row, auto& resource, auto& text) {
      row.list(resource, Bytes{text});
    });
  }
  codec.optional("remote_failures", record.remote_failures);
  codec.optional("shutdown_locks", Bytes{record.shutdown_locks}, !record.shutdown_locks.empty());
  codec.optional("records", record.standing);
  codec.optional("resumable", record.resumable);
  codec.optional("state", record.state, !record.state.snapshot.empty());
}

std::string encode(const RestartRecord& record) {
  return encode_cbor(record);
}

RestartRecord decode_restart_record(const std::string& bytes) {
  return decode_cbor<RestartRecord>(bytes).value_or(RestartRecord{});
}

}  // namespace mainstay::controller
