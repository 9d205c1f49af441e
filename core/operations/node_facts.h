// SPDX-License-Identifier: Apache-2.0
// The questions that `mainstay check` sends to each node, and the facts that the node returns.
// Both travel as JSON between releases, so a later release must keep every member.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/words.h"

namespace mainstay::operations {

struct HostQuery {
  Strings nodes = {};           ///< names to resolve as for managing those nodes
  Strings link_addresses = {};  ///< names or addresses to resolve as corosync does
};

struct HostFacts {
  std::string host_name = {};
  std::string version = {};
  std::string corosync_version = {};  ///< empty: corosync is not installed
  std::int64_t began_ms = 0;          ///< the node's wall clock before and after it gathered this
  std::int64_t ended_ms = 0;
  std::int64_t utc_offset_s = 0;
  Strings own_addresses = {};
  /// The answers to the question. Loopback and link-local addresses are left out.
  std::map<std::string, Strings> nodes = {};
  std::map<std::string, Strings> link_addresses = {};
  std::string conf_digest = {};    ///< of the settings, without comments; empty: no cluster
  std::string key_digest = {};     ///< empty: no key
  std::string secret_digest = {};  ///< empty: no secret for remote nodes
  bool runs_corosync = false;
  bool starts_at_boot = false;
  std::vector<int> bound_udp_ports = {};
};

/// A direction of a corosync link. The addresses are numeric.
struct Path {
  std::string from = {};
  std::string to = {};
  int port = 0;
  auto operator<=>(const Path&) const = default;
};

/// Each node sends on the paths that begin at it, and listens on those that end at it.
struct PortQuery {
  struct Link {
    int port = 0;
    Strings addresses = {};
  };
  std::vector<Link> links = {};
  bool sends_from_port = true;  ///< as knet does, which matters to stateful firewalls
  std::int64_t timeout_ms = 0;
};

struct PortFacts {
  std::vector<Path> received = {};
};

struct AgentFact {
  std::string resource = {};
  std::string agent = {};
  bool is_installed = true;
  int exit_code = 0;  ///< of validate-all
  std::string reason = {};
};

struct UnitFact {
  std::string unit = {};
  std::string resource = {};
  bool is_enabled = false;
  Strings triggers = {};  ///< enabled or active socket, timer and path units
};

struct DeviceFact {
  std::string device = {};
  std::string target = {};   ///< empty: the result of the device's monitor
  std::string failure = {};  ///< empty: the query succeeded
  bool is_off = false;
};

struct ResourceFacts {
  bool has_configuration = false;
  std::vector<AgentFact> agents = {};
  std::int64_t agents_left_out = 0;  ///< because the time limit was reached
  std::vector<UnitFact> units = {};
  std::vector<DeviceFact> devices = {};
  Strings untested_scripts = {};  ///< a sentence for each script that its plugin does not know
  Strings hazards = {};           ///< sentences with remedies; several nodes may send the same
};

/// For the questions and the three kinds of facts. Errors: Errc::invalid_input.
template <class Value>
std::string to_wire(const Value& value);
template <class Value>
Result<Value> from_wire(const std::string& json);

}  // namespace mainstay::operations
