// SPDX-License-Identifier: Apache-2.0
// The parts of commands(), a file for each. For core/cli/commands only.
#pragma once

#include <array>
#include <span>
#include <vector>

#include "core/cli/context/command.h"

namespace mainstay::cli {

Command status_command();
Command quorum_command();
Command cluster_command();
Command host_command();
Command resource_command();
Command constraint_command();
Command property_command();
Command node_command();
Command tag_command();
Command acl_command();
Command alert_command();
Command stonith_command();
Command pcsd_command();
Command client_command();
Command booth_command();
Command recovery_command();
Command qdevice_command();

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

/// Of resources, and the same of fencing devices, which are resources.
std::vector<Command> with_common_commands(std::span<const Command> own);

}  // namespace mainstay::cli
