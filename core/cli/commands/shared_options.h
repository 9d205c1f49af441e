// SPDX-License-Identifier: Apache-2.0
// Options that the commands of several files take.
#pragma once

#include <array>

#include "core/cli/context/command.h"

namespace mainstay::cli {

inline constexpr OptionSpec kSkipOffline = {
    "--skip-offline", "Go on without hosts that do not answer", OptionSpec::Kind::flag};

inline constexpr OptionSpec kNoWatchdogValidation = {
    "--no-watchdog-validation", "It is never asked before sbd starts", OptionSpec::Kind::flag};
inline constexpr std::array kOfReached = {kSkipOffline};

inline constexpr auto kRunningOnly =
    std::to_array<OptionSpec>({{"--hide-inactive", "Only what runs", OptionSpec::Kind::flag}});

inline constexpr auto kListSwitches =
    std::to_array<OptionSpec>({{"--nodesc", "Names alone, as always", OptionSpec::Kind::flag}});

inline constexpr OptionSpec kAgentValidation = {
    "--agent-validation",
    "Refuse whatever the agent complains of, and ask scripts, too; without it "
    "only what could not "
    "be started on any node is refused",
    OptionSpec::Kind::flag};

inline constexpr auto kVerbose =
    std::to_array<OptionSpec>({{"--full", "All is described anyhow", OptionSpec::Kind::flag}});
inline constexpr OptionSpec kPromotedOnly = {"--master,--promoted", "Only what is promoted",
                                             OptionSpec::Kind::flag};
inline constexpr auto kShowOptions =
    std::to_array<OptionSpec>({{"--full", "All is shown anyhow", OptionSpec::Kind::flag}});
inline constexpr OptionSpec kJson = {"--json", "For programs", OptionSpec::Kind::flag};
inline constexpr OptionSpec kVia = {
    "--via",
    "Reach other hosts by their gate or over ssh: gate, ssh; by the gate "
    "where its key is known, unless given"};
inline constexpr OptionSpec kOtherConf = {"--corosync_conf",
                                          "Work on this file instead of the hosts' own"};
inline constexpr OptionSpec kYes = {"--yes", "Do not ask for confirmation on a terminal",
                                    OptionSpec::Kind::flag};
inline constexpr auto kVerifyAll =
    std::to_array<OptionSpec>({{"--full", "All is told anyhow", OptionSpec::Kind::flag}});

}  // namespace mainstay::cli
