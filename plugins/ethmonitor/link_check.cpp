// SPDX-License-Identifier: Apache-2.0
#include "plugins/ethmonitor/link_check.h"

#include <net/if.h>
#include <poll.h>

#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>

#include "core/base/process.h"
#include "netlink/kernel_netlink.h"
#include "plugins/shared/process/program.h"

namespace mainstay::ethmonitor {
namespace {

Result<bool> has_carrier(const std::string& interface) {
  const auto kernel = netlink::KernelNetlinkPool().borrow();
  if (!kernel) {
    return kernel.error();
  }
  const auto index = (*kernel)->link_index(interface);
  const auto link = index ? (*kernel)->find_link(*index) : index.error();
  if (!link) {
    return link.error().code == std::errc::no_such_device ? Result<bool>(false) : link.error();
  }
  return (link->flags & IFF_RUNNING) != 0;
}

/// The counter as text; empty if the interface is missing.
std::string received_packets(const std::string& interface) {
  std::ifstream table("/proc/net/dev");
  for (std::string line; std::getline(table, line);) {
    std::string name;
    std::string bytes;
    std::string packets;
    std::istringstream(line) >> name >> bytes >> packets;
    if (name == interface + ":") {
      return packets;
    }
  }
  return "";
}

/// The kernel has no event for a change of the counter.
bool receives_traffic(const std::string& interface, Clock::time_point until) {
  constexpr std::chrono::milliseconds kPollInterval{100};
  const std::string before = received_packets(interface);
  while (Clock::now() < until) {
    wait_until(Clock::now() + kPollInterval);
    if (const std::string now = received_packets(interface); now != before) {
      return !now.empty();
    }
  }
  return false;
}

/// The IPv4 neighbors by the seconds since their last confirmation.
Result<std::multimap<long, std::string>> neighbors_by_age(const std::string& interface) {
  const auto listed = run_captured({"ip", "-4", "-s", "neighbour", "show", "dev", interface});
  if (!listed) {
    return listed.error();
  }
  std::multimap<long, std::string> neighbors;
  std::istringstream lines(listed->output);
  // A line is "ADDRESS ... used USED/CONFIRMED/UPDATED ...".
  for (std::string line; std::getline(lines, line);) {
    neighbors.emplace(std::strtol(line.c_str() + (line.find('/') + 1), nullptr, 10),
                      line.substr(0, line.find(' ')));
  }
  return neighbors;
}

Result<bool> neighbor_answers(const LinkCheck& check, Clock::time_point deadline) {
  const auto neighbors = neighbors_by_age(check.interface);
  if (!neighbors) {
    return neighbors.error();
  }
  long left = check.neighbors;
  for (auto next = neighbors->begin(); next != neighbors->end() && left > 0; ++next, --left) {
    const auto end = process::run_program(
        {"arping", "-q", "-c", std::to_string(check.arping_count), "-w",
         std::to_string(check.arping_timeout), "-I", check.interface, next->second},
        deadline);
    if (!end || end->code == 0) {
      return end ? Result<bool>(true) : end.error();
    }
  }
  return false;
}

}  // namespace

Result<bool> link_works(const LinkCheck& check, Clock::time_point deadline) {
  auto carrier = has_carrier(check.interface);
  if (!carrier || !*carrier || check.link_status_only) {
    return carrier;
  }
  if (receives_traffic(check.interface, Clock::now() + check.traffic_timeout)) {
    return true;
  }
  return neighbor_answers(check, deadline);
}

void wait_until(Clock::time_point time) {
  for (auto now = Clock::now(); now < time; now = Clock::now()) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(time - now);
    ::poll(nullptr, 0, static_cast<int>(left.count()));
  }
}

}  // namespace mainstay::ethmonitor
