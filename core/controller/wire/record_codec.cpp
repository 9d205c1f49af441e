// SPDX-License-Identifier: Apache-2.0
// The records of resources in messages, in the restart record and on disk.
#include <array>

#include "core/controller/wire/codec.h"

namespace mainstay::controller {

// Argument-dependent lookup would not find these in an unnamed namespace.

static void fields(Codec& codec, records::Version& version) {
  codec.list(version.term, version.serial);
}

void fields(Codec& codec, records::Copy& copy) {
  codec.member("records").rows(copy.records, [](Codec row, auto& resource, auto& record) {
    row.list(Bytes{resource}, Bytes{record.value}, record.version, record.takeovers, record.origin);
  });
  codec("opened", copy.opened);
  codec("promised", copy.promised);
  codec("witness", copy.is_witness);
}

void fields(Codec& codec, records::Standing& standing) {
  codec("was_open", standing.was_open);
  codec("forced_members", standing.forced_members);
  codec.member("takeovers").rows(standing.takeovers, [](Codec row, auto& resource, auto& origin) {
    row.list(Bytes{resource}, origin);
  });
}

static void fields(Codec& codec, records::Offer& offer) {
  codec("copy", offer.copy);
  codec("standing", offer.standing);
  codec.member("votes").rows(offer.votes,
                             [](Codec row, auto& node, auto& votes) { row.list(node, votes); });
}

static void fields(Codec& codec, records::Stored& stored) {
  codec("serial", stored.serial);
}

static void fields(Codec& /*codec*/, records::Open& /*open*/) {}

static void fields(Codec& codec, records::Write& write) {
  codec("resource", Bytes{write.resource});
  codec("expected", write.expected);
  codec("value", Bytes{write.value});
  codec.optional("origin", write.origin);
}

void fields(Codec& codec, RecordMessage& message) {
  static constexpr std::array kKinds{"offer", "stored", "open", "write"};
  codec("round", message.message.round);
  codec.optional("request", message.request);
  codec.alternative("kind", message.message.body, kKinds);
  std::visit([&](auto& body) { fields(codec, body); }, message.message.body);
}

}  // namespace mainstay::controller
