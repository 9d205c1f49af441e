// SPDX-License-Identifier: Apache-2.0
// A frame is one byte for the type, and a CBOR map. The two types that carry encoded data have a
// number of 8 bytes and that data instead, which may be a whole CIB.
#include "core/controller/wire/link_protocol.h"

#include <type_traits>

#include "core/controller/wire/codec.h"

namespace mainstay::controller {

static void fields(Codec& codec, model::ManagedUnit& unit) {
  codec("resource", unit.resource);
  codec("unit", unit.unit);
  codec("may_start_by_hand", unit.may_start_by_hand);
  codec("is_bypassed", unit.is_bypassed);
  codec("group", unit.group);
}

}  // namespace mainstay::controller

namespace mainstay::controller::link {

static void fields(Codec& codec, Open& open) {
  codec("level", open.level);
  codec("is_knock", open.is_knock);
}

static void fields(Codec& codec, Adopt& adopt) {
  codec("name", adopt.name);
  codec("has_value", adopt.has_value);
  codec("value", adopt.value);
  codec("is_private", adopt.is_private);
}

static void fields(Codec& codec, Resume& resume) {
  codec("history", resume.history);
  codec("applied", resume.applied);
  codec.optional("written", resume.written, !resume.written.empty());
}

static void fields(Codec& codec, Run& run) {
  codec("action", run.action);
}

static void fields(Codec& codec, Acknowledge& acknowledge) {
  codec("number", acknowledge.number);
}

static void fields(Codec& codec, Align& align) {
  codec("recurring", align.recurring);
  codec("failed", align.failed);
  codec("is_in_maintenance", align.is_in_maintenance);
  codec.optional("units", align.units, !align.units.empty());
}

static void fields(Codec& codec, Hint& hint) {
  codec("resource", hint.resource);
}

static void fields(Codec& codec, CheckPrimary& check) {
  codec("resource", check.resource);
  codec("number", check.number);
}

static void fields(Codec& codec, PrimaryWorks& works) {
  fields(codec, works.check);
}

static void fields(Codec& codec, Refusal& refusal) {
  codec("reason", refusal.reason);
}

static void fields(Codec& codec, Started& started) {
  codec("resources", started.resources);
}

namespace {

constexpr std::size_t kNumberSize = 8;

template <class Kind>
constexpr bool kCarriesData = std::is_same_v<Kind, Report> || std::is_same_v<Kind, Relay>;

template <class Kind>
void append_body(std::string& frame, const Kind& message) {
  if constexpr (kCarriesData<Kind>) {
    const auto& [number, data] = message;
    for (std::size_t byte = kNumberSize; byte > 0; --byte) {
      frame += static_cast<char>(number >> (8 * (byte - 1)));
    }
    frame += data;
  } else if constexpr (!std::is_empty_v<Kind>) {
    frame += encode_cbor(message);
  }
}

/// False if the body is malformed.
template <class Kind>
bool read_body(std::string_view body, Kind& message) {
  if constexpr (kCarriesData<Kind>) {
    auto& [number, data] = message;
    if (body.size() < kNumberSize) {
      return false;
    }
    for (const char byte : body.substr(0, kNumberSize)) {
      number = (number << 8U) | static_cast<std::uint8_t>(byte);
    }
    data = body.substr(kNumberSize);
  } else if constexpr (!std::is_empty_v<Kind>) {
    Result<Kind> decoded = decode_cbor<Kind>(body);
    if (!decoded) {
      return false;
    }
    message = std::move(*decoded);
  }
  return true;
}

}  // namespace

std::string to_frame(const Message& message) {
  std::string frame(1, static_cast<char>(message.index()));
  std::visit([&](const auto& each) { append_body(frame, each); }, message);
  return frame;
}

Result<Message> from_frame(std::string_view frame) {
  if (!frame.empty() && static_cast<std::uint8_t>(frame[0]) < std::variant_size_v<Message>) {
    auto message = variant_of_index<Message>(static_cast<std::uint8_t>(frame[0]));
    if (std::visit([&](auto& each) { return read_body(frame.substr(1), each); }, message)) {
      return message;
    }
  }
  return fail(Errc::invalid_input,
              "the peer sent a malformed message. Check that both nodes run compatible releases");
}

}  // namespace mainstay::controller::link
