// SPDX-License-Identifier: Apache-2.0
#include "plugins/drbd/messages.h"

#include <linux/genetlink.h>
#include <linux/netlink.h>

#include <algorithm>
#include <cstring>

namespace mainstay::drbd {
namespace {

// The kernel does not install the header with these numbers.
constexpr std::uint8_t kResourceState = 34;
constexpr std::uint8_t kDeviceState = 35;
constexpr std::uint8_t kPeerDeviceState = 37;
constexpr std::uint8_t kGetInitialState = 38;
constexpr int kContextAttribute = 2;
constexpr int kResourceNameAttribute = 2;
constexpr int kResourceInfoAttribute = 15;  // The other objects follow in the order of commands.

struct DrbdHeader {
  genlmsghdr generic;
  std::uint32_t minor;
  std::uint32_t flags;
};

/// Missing bytes are zero.
template <class Plain>
Plain read_as(std::string_view bytes) {
  Plain value{};
  if (!bytes.empty()) {
    std::memcpy(&value, bytes.data(), std::min(bytes.size(), sizeof value));
  }
  return value;
}

template <class Plain>
std::string bytes_of(const Plain& value) {
  std::string bytes(sizeof value, '\0');
  std::memcpy(bytes.data(), &value, sizeof value);
  return bytes;
}

/// Skips a size and its padding.
std::string_view after(std::string_view bytes, std::size_t size) {
  return bytes.substr(std::min<std::size_t>(NLMSG_ALIGN(size), bytes.size()));
}

/// The value of an attribute, which is empty if the attribute is missing.
std::string_view attribute(std::string_view attributes, int type) {
  while (true) {
    const auto header = read_as<nlattr>(attributes);
    if (header.nla_len < sizeof header || header.nla_len > attributes.size()) {
      return {};
    }
    if ((header.nla_type & NLA_TYPE_MASK) == type) {
      return attributes.substr(sizeof header, header.nla_len - sizeof header);
    }
    attributes = after(attributes, header.nla_len);
  }
}

std::string request(std::uint16_t type, std::uint16_t flags, const std::string& payload) {
  nlmsghdr header{};
  header.nlmsg_len = static_cast<std::uint32_t>(sizeof header + payload.size());
  header.nlmsg_type = type;
  header.nlmsg_flags = flags;
  return bytes_of(header) + payload;
}

}  // namespace

std::vector<Message> split_datagram(std::string_view datagram) {
  std::vector<Message> messages;
  while (true) {
    const auto header = read_as<nlmsghdr>(datagram);
    if (header.nlmsg_len < sizeof header || header.nlmsg_len > datagram.size()) {
      return messages;
    }
    messages.push_back(
        {header.nlmsg_type, datagram.substr(sizeof header, header.nlmsg_len - sizeof header)});
    datagram = after(datagram, header.nlmsg_len);
  }
}

bool is_successful_end(const Message& message) {
  return message.type == NLMSG_DONE && read_as<int>(message.payload) == 0;
}

std::string family_request() {
  const std::string padded_name("drbd\0\0\0\0", 8);
  return request(GENL_ID_CTRL, NLM_F_REQUEST,
                 bytes_of(genlmsghdr{CTRL_CMD_GETFAMILY, 1, 0}) +
                     bytes_of(nlattr{sizeof(nlattr) + sizeof "drbd", CTRL_ATTR_FAMILY_NAME}) +
                     padded_name);
}

std::optional<Family> parse_family(std::string_view payload) {
  const std::string_view attributes = after(payload, sizeof(genlmsghdr));
  const std::string_view only_group = attribute(attribute(attributes, CTRL_ATTR_MCAST_GROUPS), 1);
  const Family family{read_as<std::uint16_t>(attribute(attributes, CTRL_ATTR_FAMILY_ID)),
                      read_as<std::uint32_t>(attribute(attributes, CTRL_ATTR_VERSION)),
                      read_as<std::uint32_t>(attribute(only_group, CTRL_ATTR_MCAST_GRP_ID))};
  return family.id != 0 && family.event_group != 0 ? std::optional(family) : std::nullopt;
}

std::string state_request(const Family& family) {
  const genlmsghdr generic{kGetInitialState, static_cast<std::uint8_t>(family.version), 0};
  return request(family.id, NLM_F_REQUEST | NLM_F_DUMP,
                 bytes_of(DrbdHeader{generic, UINT32_MAX, 0}));
}

std::optional<ObjectState> parse_state(std::string_view payload) {
  const auto header = read_as<DrbdHeader>(payload);
  const std::uint8_t command = header.generic.cmd;
  if (command < kResourceState || command > kPeerDeviceState) {
    return std::nullopt;
  }
  const std::string_view attributes = after(payload, sizeof header);
  const std::string_view context = attribute(attributes, kContextAttribute);
  const std::string_view name = attribute(context, kResourceNameAttribute);
  return ObjectState{.resource = std::string(name.substr(0, name.find('\0'))),
                     .object = bytes_of(command).append(context),
                     .state = std::string(
                         attribute(attributes, kResourceInfoAttribute + command - kResourceState)),
                     .minor = command == kDeviceState ? std::optional(header.minor) : std::nullopt};
}

}  // namespace mainstay::drbd
