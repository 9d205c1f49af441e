// SPDX-License-Identifier: Apache-2.0
// The actions of the native IPaddr2.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <variant>

#include "core/agent/mainstay_agent.h"
#include "netlink/rtnetlink.h"
#include "plugins/ipaddr2/announcer.h"
#include "plugins/ipaddr2/settings.h"
#include "plugins/shared/network/interface_choice.h"
#include "plugins/shared/network/kernel_watch.h"

namespace mainstay::ipaddr2 {

/// Waits until then for another machine's hardware address.
using HolderAnswer =
    std::function<std::optional<std::string>(std::chrono::steady_clock::time_point)>;

/// The kernel as the agent uses it; tests put a fake in its place.
struct Kernel {
  std::function<Result<std::shared_ptr<netlink::Netlink>>()> open;
  std::function<Status(const netlink::Link&, const netlink::IpAddress&)> announce;
  /// Asks the neighbours which other machine has the address.
  std::function<Result<HolderAnswer>(const netlink::Link&, const netlink::IpAddress&)> ask_holder;
  std::function<agent::WatchStart(const netlink::Interest&, const agent::Watcher&)> watch = {};
};

/// Its sockets and its watch are shared by all agents of the process.
Kernel real_kernel();

class Ipaddr2Agent : public agent::ResourceAgent {
 public:
  Ipaddr2Agent() : Ipaddr2Agent(real_kernel()) {}
  explicit Ipaddr2Agent(Kernel kernel) : kernel_(std::move(kernel)) {}

  agent::ActionResult start(const agent::ActionContext& context) override;
  agent::ActionResult stop(const agent::ActionContext& context) override;
  agent::ActionResult monitor(const agent::ActionContext& context) override;
  agent::ActionResult validate_all(const agent::ActionContext& context) override;
  agent::ActionResult check_node(const agent::ActionContext& context) override;
  agent::WatchStart watch(const agent::ActionContext& context,
                          const agent::Watcher& watcher) override;

 private:
  /// Everything that an action knows before it looks at the address.
  struct Target {
    Settings settings;
    network::Choice choice;
    std::optional<netlink::Link> link;  ///< a glance at it; none: the nic does not exist
    std::string label;                  ///< "eth0:web", empty for none
    std::shared_ptr<netlink::Netlink> netlink;
  };
  enum class Served : std::uint8_t { no, ok, down, label_missing };

  std::variant<Target, agent::ActionResult> prepare(const agent::ActionContext& context);
  static Result<network::Surroundings> look_around(netlink::Netlink& netlink,
                                                   const Settings& settings, bool judging);
  static std::optional<agent::ActionResult> choose_label(const agent::ActionContext& context,
                                                         Target& target);
  static Status find_sources(netlink::Netlink& netlink, network::Surroundings& around);
  static Result<Served> served(const Target& target);
  static Result<std::optional<netlink::Address>> find_address(const Target& target);
  /// The address at the place of its start, if the routes or the interface's name lead elsewhere
  /// now.
  Result<std::optional<netlink::Address>> find_displaced(const agent::ActionContext& context) const;
  /// Unless it is where `kept` wants it.
  Status remove_displaced(const agent::ActionContext& context, const Target* kept) const;
  void record_place(const agent::ActionContext& context, const Target& target);
  agent::ActionResult remove(const agent::ActionContext& context);
  void remove_selection_label(const agent::ActionContext& context) const;
  agent::ActionResult check(const agent::ActionContext& context);
  /// The address is in place, but its link is down.
  agent::ActionResult without_link(agent::OcfExitCode code, const netlink::Link& link);
  static netlink::Address wanted_address(const Target& target);
  /// The hardware address of another machine that has the address; none, too, if nobody can be
  /// asked.
  std::optional<std::string> find_other_machine(const agent::ActionContext& context,
                                                const Target& target,
                                                std::chrono::milliseconds patience) const;
  void look_for_other_machine(const agent::ActionContext& context, const Target& target);
  agent::ActionResult add(const agent::ActionContext& context, Target& target);
  agent::ActionResult announce(const agent::ActionContext& context, const Target& target,
                               int rounds, bool background);
  agent::ActionResult await_unique(const agent::ActionContext& context, const Target& target,
                                   netlink::AddressWatch& watch);

  Kernel kernel_;
  Announcer announcer_;
  HolderAnswer other_machine_;     ///< asked by one monitor, heard by the next
  std::string told_;               ///< the log, of another machine
  bool knows_neighbours_ = false;  ///< nobody else had the address
  bool lacked_link_ = false;
  std::string recorded_place_;
};

}  // namespace mainstay::ipaddr2
