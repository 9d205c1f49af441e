// SPDX-License-Identifier: Apache-2.0
// `mainstay booth …`, `dr` and `qdevice`: what lies beyond one cluster's hosts.
#include <array>

#include "core/cib_edit/tickets.h"
#include "core/cli/commands/groups.h"

namespace mainstay::cli {
namespace {

Result<CommandResult> one_ticket(const CommandArgs& asked, const Options& values) {
  return asked.words.size() == 1 ? answer(cib_edit::change_ticket(asked.words[0], values))
                                 : usage_error("which ticket?");
}
Result<CommandResult> ticket_standby(const Snapshot& /*at*/, const CommandArgs& asked) {
  return one_ticket(asked, {{"standby", "true"}});
}
Result<CommandResult> ticket_unstandby(const Snapshot& /*at*/, const CommandArgs& asked) {
  return one_ticket(asked, {{"standby", "false"}});
}
Result<CommandResult> ticket_cleanup(const Snapshot& at, const CommandArgs& asked) {
  if (asked.words.size() != 1) {
    return usage_error("which ticket?");
  }
  return cib_edit::is_granted(at.cib, asked.words[0]) && !asked.force
             ? fail(Errc::conflict,
                    "ticket '" + asked.words[0] +
                        "' is granted here, and what needs it would lose it; first: "
                        "mainstay booth ticket revoke, or use --force")
             : answer(cib_edit::forget_ticket(asked.words[0]));
}

constexpr OptionSpec kBoothName = {"--name",
                                   "Of this configuration in /etc/booth; booth unless given"};
constexpr std::array kOfBooth = {kBoothName};
constexpr std::array kBoothSyncSwitches = {kBoothName, kSkipOffline};

constexpr auto kBoothTicketCommands = std::to_array<Command>({
    {"add", "Add one to this host's configuration", "TICKET [NAME=VALUE]…", nullptr, kOfBooth},
    {"delete,remove", "Take it out", "TICKET", nullptr, kOfBooth},
    {"grant", "Give it to a site, this one unless named", "TICKET [ADDRESS]", nullptr, kOfBooth},
    {"revoke", "Take it from the site that has it", "TICKET [ADDRESS]", nullptr, kOfBooth},
    {"standby",
     "Stop in order what needs it here, before it is revoked",
     "TICKET",
     ticket_standby,
     {},
     true},
    {"unstandby", "Use it again", "TICKET", ticket_unstandby, {}, true},
    {"cleanup", "Forget what this cluster knows of it", "TICKET", ticket_cleanup},
});

constexpr auto kBoothCommands = std::to_array<Command>({
    {"setup", "Write a configuration and its key on this host",
     "sites ADDRESS ADDRESS… [arbitrators ADDRESS…]", nullptr, kOfBooth},
    {"destroy", "Remove both", "", nullptr, kOfBooth},
    {"config", "Show that of this host or another", "[NODE]", nullptr, kOfBooth},
    {"sync", "Send it to all nodes of this cluster", "", nullptr, kBoothSyncSwitches},
    {"pull", "Fetch it from a host", "NODE", nullptr, kOfBooth},
    {.names = "ticket", .text = "What one site has at a time", .commands = kBoothTicketCommands},
    {"create", "Let this cluster run Booth, on the address of its site", "ip ADDRESS", nullptr,
     kOfBooth, true},
    {"delete,remove", "Delete those resources", "", nullptr, kOfBooth, true},
    {"restart", "Restart them, so that they read the configuration", "", nullptr, kOfBooth, true},
    {"status", "Show tickets, peers and this host's daemon", "", nullptr, kOfBooth},
    {"start", "Start the arbitrator on this host", "", nullptr, kOfBooth},
    {"stop", "Stop it", "", nullptr, kOfBooth},
    {"enable", "Start it at boot", "", nullptr, kOfBooth},
    {"disable", "Do not start it at boot", "", nullptr, kOfBooth},
});

constexpr auto kSitesSwitches = std::to_array<OptionSpec>({
    {"--full", "Fail counts and actions in progress, too", OptionSpec::Kind::flag},
    kRunningOnly[0],
});
constexpr auto kRecoveryCommands = std::to_array<Command>({
    {"set-recovery-site", "Make this cluster the primary site, and that of a host the other",
     "NODE"},
    {"config", "Show the sites"},
    {"status", "Show the status of each", "", nullptr, kSitesSwitches},
    {"destroy", "Let all hosts of both forget each other's site", "", nullptr, kOfReached},
});

constexpr auto kServerSetupSwitches = std::to_array<OptionSpec>({
    {"--start", "Start it afterwards", OptionSpec::Kind::flag},
    {"--enable", "Start it at boot", OptionSpec::Kind::flag},
});
constexpr auto kServerStatusSwitches =
    std::to_array<OptionSpec>({{"--full", "With details", OptionSpec::Kind::flag}});
constexpr auto kServerCommands = std::to_array<Command>({
    {"setup", "Make its certificates", "model net", nullptr, kServerSetupSwitches},
    {"status", "Show it, and the clusters that use it", "net [CLUSTER]", nullptr,
     kServerStatusSwitches},
    {"start", "Start it", "net"},
    {"stop", "Stop it", "net"},
    {"kill", "End it at once", "net"},
    {"enable", "Start it at boot", "net"},
    {"disable", "Do not start it at boot", "net"},
    {"destroy", "Stop it and remove its certificates", "net"},
});

}  // namespace

Command booth_command() {
  return {.names = "booth",
          .text = "Tickets between sites, by the package booth",
          .commands = kBoothCommands};
}

Command recovery_command() {
  return {.names = "dr",
          .text = "See this cluster and the one of a recovery site together",
          .commands = kRecoveryCommands};
}

Command qdevice_command() {
  return {.names = "qdevice",
          .text = "Be the quorum device of clusters, on a host outside of them",
          .commands = kServerCommands};
}

}  // namespace mainstay::cli
