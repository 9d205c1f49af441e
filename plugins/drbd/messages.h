// SPDX-License-Identifier: Apache-2.0
// The generic netlink messages of DRBD's kernel module. These functions are pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mainstay::drbd {

struct Message {
  std::uint16_t type = 0;    ///< a family ID, NLMSG_DONE or NLMSG_ERROR
  std::string_view payload;  ///< follows the netlink header
};

/// The complete messages of a datagram.
std::vector<Message> split_datagram(std::string_view datagram);
/// Whether the message ends a complete dump.
bool is_successful_end(const Message& message);

struct Family {
  std::uint16_t id = 0;
  std::uint32_t version = 0;  ///< 1 for DRBD 8.4, 2 for DRBD 9
  std::uint32_t event_group = 0;
};

std::string family_request();
std::optional<Family> parse_family(std::string_view payload);

/// The state of a resource, device, connection or peer device. It contains no statistics.
struct ObjectState {
  std::string resource;
  std::string object;                  ///< identifies the object; binary
  std::string state;                   ///< binary; empty if the object was destroyed
  std::optional<std::uint32_t> minor;  ///< only for a device
};

/// Requests the state of all objects, as `drbdsetup events2 --now` does.
std::string state_request(const Family& family);
/// Parses a reply or an event. Returns nothing for other messages.
std::optional<ObjectState> parse_state(std::string_view payload);

}  // namespace mainstay::drbd
