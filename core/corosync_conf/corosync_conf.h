// SPDX-License-Identifier: Apache-2.0
// corosync.conf and its key as `cluster setup` and `cluster node` write them. Text and values only.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace mainstay::corosync_conf {

inline constexpr std::size_t kMaxCorosyncConf = std::size_t{1} << 20U;  // bytes
inline constexpr const char* kAuthkeyPath = "/etc/corosync/authkey";
inline constexpr std::size_t kMaxConfNodes = 128;  // CPG_MEMBERS_MAX

struct ConfNode {
  std::uint32_t id = 0;
  std::string name;
  std::string address;  ///< on the link with the lowest number
  bool operator==(const ConfNode&) const = default;
};

struct CorosyncConf {
  std::string cluster_name;
  std::vector<ConfNode> nodes;
  /// "ipv4" or "ipv6": what corosync is to make of addresses that are host names. Written only.
  std::string ip_version{};
  bool operator==(const CorosyncConf&) const = default;
};

/// "node1 addr=10.0.0.1 node2" of the command line as nodes with ids from 1; an address that is not
/// given stays empty.
Result<std::vector<ConfNode>> parse_node_arguments(const std::vector<std::string>& words);

/// The addresses of a host name by the system's resolver, in its order, as numbers; an address is
/// its own. Left out are loopback and link-local ones, which corosync cannot use; a name that has
/// no others is refused.
Result<std::vector<std::string>> resolve_addresses(const std::string& host_name);

/// Gives every node an address of one IP family, as corosync requires for one link: the family of
/// the first node's first address if all have it, else the other one. `candidates` are the
/// addresses of each node, in the order of the nodes; those of a node may be unknown if its address
/// is given. Errc::conflict if no family fits all; the message lists each node's addresses.
Status settle_addresses(CorosyncConf& conf,
                        const std::vector<std::vector<std::string>>& candidates);

/// Both: resolves names of nodes without an address, and addresses that are names, and settles
/// them. `force` keeps a given name that cannot be resolved here; other hosts may know it.
Status find_addresses(CorosyncConf& conf, bool force);

/// The text: knet, aes256/sha256, votequorum, two_node for two nodes. Errc::invalid_input for what
/// corosync would refuse or misread.
Result<std::string> render_corosync_conf(const CorosyncConf& conf);

/// Whether corosync takes a node of that name at that address.
Status check_node(const ConfNode& node);

/// Cluster name and nodes of any corosync.conf, read as corosync reads it; other sections are
/// skipped. Errors name the line. A node without a name goes by its address. There may be no nodes:
/// without a nodelist corosync finds them by multicast.
Result<CorosyncConf> parse_corosync_conf(std::string_view text);

/// Whether the text has only blank lines and comments.
bool is_blank_conf(std::string_view text);

/// 256 random bytes for kAuthkeyPath (mode 0400).
Result<std::string> make_authkey();

}  // namespace mainstay::corosync_conf
