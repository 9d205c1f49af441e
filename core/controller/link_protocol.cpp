// SPDX-License-Identifier: Apache-2.0
// A frame is one byte for the type, and a CBOR map. The two types that carry encoded data have a
// number of 8 bytes and that data instead, which may be a whole CIB.
#include "core/controller/link_protocol.h"

#include <type_traits>

#include "core/controller/remote_wire.h"

namespace mainstay::controller::link {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Open, level, is_knock)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Resume, history, applied)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Run, action)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Acknowledge, number)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Align, recurring, failed, is_in_maintenance)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Adopt, name, has_value, value, is_private)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Hint, resource)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Refusal, reason)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Started, resources)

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
    frame += to_cbor(message);
  }
}

template <class Kind>
Kind read_body(std::string_view body) {
  if constexpr (kCarriesData<Kind>) {
    std::uint64_t number = 0;
    for (std::size_t byte = 0; byte < kNumberSize; ++byte) {
      number = (number << 8U) | static_cast<std::uint8_t>(body.at(byte));
    }
    return {number, std::string(body.substr(kNumberSize))};
  } else if constexpr (std::is_empty_v<Kind>) {
    return {};
  } else {
    return parse_cbor(body).get<Kind>();
  }
}

template <std::size_t kType = 0>
Message read_typed(std::size_t type, std::string_view body) {
  if constexpr (kType < std::variant_size_v<Message>) {
    return type == kType ? Message(read_body<std::variant_alternative_t<kType, Message>>(body))
                         : read_typed<kType + 1>(type, body);
  } else {
    throw WireError("unknown type");
  }
}

}  // namespace

std::string to_frame(const Message& message) {
  std::string frame(1, static_cast<char>(message.index()));
  std::visit([&](const auto& each) { append_body(frame, each); }, message);
  return frame;
}

Result<Message> from_frame(std::string_view frame) {
  try {
    return read_typed(static_cast<std::uint8_t>(frame.at(0)), frame.substr(1));
  } catch (const std::exception&) {
    return fail(Errc::invalid_input,
                "the peer sent a malformed message. Check that both nodes run compatible releases");
  }
}

}  // namespace mainstay::controller::link
