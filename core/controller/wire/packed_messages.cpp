// SPDX-License-Identifier: Apache-2.0
#include "core/controller/wire/packed_messages.h"

#include <utility>

#include "core/base/variants.h"
#include "core/controller/wire/packing.h"

namespace mainstay::controller {
namespace {

// The first byte of a packed message. No CBOR map begins with these.
constexpr char kPackedRun = 1;
constexpr char kPackedResult = 2;
constexpr char kEmbedded = 3;  ///< a message of encode() follows its length

template <class Body>
std::string pack_as(char type, const Envelope& envelope, const Body& body) {
  std::string bytes;
  packing::Packer{bytes}(type, envelope.session, envelope.sent.time_since_epoch(), body);
  return bytes;
}

/// The receiver applies all messages of a payload before it acts on them. Those about members,
/// fencing or the configuration therefore travel alone.
bool may_embed(const Message& message) {
  return holds_one_of<OperationResult, OperationCancelled, OweNotifications, PlanReport,
                      NodeAttribute, RecordMessage, Stored>(message);
}

void unpack_into(Envelope& envelope, packing::Unpacker& unpack) {
  const std::uint64_t type = unpack.number();
  if (type == kEmbedded) {
    Result<Envelope> embedded = decode(unpack.text());
    if (!embedded) {
      throw std::runtime_error(embedded.error().context);
    }
    envelope = std::move(*embedded);
    return;
  }
  Duration sent{0};
  unpack(envelope.session, sent);
  envelope.sent = WallTime{sent};
  if (type == kPackedRun) {
    unpack(envelope.message.emplace<RunActions>());
    return;
  }
  if (type != kPackedResult) {
    throw std::runtime_error("unknown message type");
  }
  OperationResult& result = envelope.message.emplace<OperationResult>();
  unpack(result);
  if (result.status < model::OperationStatus{} ||
      result.status > model::OperationStatus::not_installed) {
    throw std::runtime_error("unknown operation status");
  }
}

}  // namespace

std::optional<std::string> pack(const Envelope& envelope) {
  if (const auto* run = std::get_if<RunActions>(&envelope.message)) {
    return pack_as(kPackedRun, envelope, *run);
  }
  if (const auto* result = std::get_if<OperationResult>(&envelope.message);
      result != nullptr && result->failure_kind == model::FailureKind::ordinary) {
    return pack_as(kPackedResult, envelope, *result);
  }
  if (!may_embed(envelope.message)) {
    return std::nullopt;
  }
  std::string bytes;
  packing::Packer{bytes}(kEmbedded, encode(envelope));
  return bytes;
}

Result<std::vector<Envelope>> decode_all(std::string_view bytes) {
  std::vector<Envelope> all;
  const bool is_packed = bytes.starts_with(kPackedRun) || bytes.starts_with(kPackedResult) ||
                         bytes.starts_with(kEmbedded);
  if (!is_packed) {
    Result<Envelope> one = decode(bytes);
    if (!one) {
      return one.error();
    }
    all.push_back(std::move(*one));
    return all;
  }
  try {
    for (packing::Unpacker unpack(bytes); !unpack.at_end();) {
      unpack_into(all.emplace_back(), unpack);
    }
    return all;
  } catch (const std::exception& error) {
    return fail(Errc::invalid_input, std::string("cannot decode the message: ") + error.what());
  }
}

}  // namespace mainstay::controller
