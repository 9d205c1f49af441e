// SPDX-License-Identifier: Apache-2.0
// Options that the commands of several files take.
#pragma once

#include <array>

#include "core/client/command.h"

namespace mainstay::cli {

inline constexpr OptionSpec kSkipOffline = {"--skip-offline", "Skip nodes that are unreachable",
                                            OptionSpec::Kind::flag};

inline constexpr OptionSpec kNoWatchdogValidation = {
    "--no-watchdog-validation", "Accepted for compatibility with pcs; has no effect",
    OptionSpec::Kind::flag};
inline constexpr std::array kOfReached = {kSkipOffline};

inline constexpr auto kRunningOnly = std::to_array<OptionSpec>(
    {{"--hide-inactive", "Show only active resources", OptionSpec::Kind::flag}});

inline constexpr auto kListSwitches = std::to_array<OptionSpec>(
    {{"--nodesc", "Accepted for compatibility with pcs; has no effect", OptionSpec::Kind::flag}});

inline constexpr OptionSpec kAgentValidation = {
    "--agent-validation",
    "Reject the change on any error from the agent's validate-all action, and also validate with "
    "script agents. By default, only a configuration that cannot start on any node is rejected",
    OptionSpec::Kind::flag};

inline constexpr auto kVerbose = std::to_array<OptionSpec>(
    {{"--full", "Accepted for compatibility with pcs; has no effect", OptionSpec::Kind::flag}});
inline constexpr OptionSpec kPromotedOnly = {
    "--master,--promoted", "Apply only to the promoted role of a promotable clone",
    OptionSpec::Kind::flag};
inline constexpr auto kShowOptions = std::to_array<OptionSpec>(
    {{"--full", "Accepted for compatibility with pcs; has no effect", OptionSpec::Kind::flag}});
inline constexpr OptionSpec kJson = {"--json", "Output JSON", OptionSpec::Kind::flag};
inline constexpr OptionSpec kVia = {
    "--via",
    "How to reach other nodes: api (their API server; gate is an alias) or ssh. Default: api if "
    "the node's key is known, otherwise ssh"};
inline constexpr OptionSpec kOtherConf = {
    "--corosync_conf", "Use this file instead of the corosync.conf of the nodes"};
inline constexpr OptionSpec kYes = {"--yes", "Do not prompt for confirmation on a terminal",
                                    OptionSpec::Kind::flag};
inline constexpr auto kYesAsForce = std::to_array<OptionSpec>(
    {{"--yes", "Confirm the command, like --force", OptionSpec::Kind::flag}});
inline constexpr OptionSpec kFuture = {
    "--future", "Accepted for compatibility with pcs; has no effect", OptionSpec::Kind::flag};
inline constexpr OptionSpec kNoDefaultOps = {
    "--no-default-ops", "Of the default operations in the agent's metadata, add only the monitors",
    OptionSpec::Kind::flag};
inline constexpr OptionSpec kNoStop = {"--no-stop",
                                       "Do not wait for the resources to stop before deleting them",
                                       OptionSpec::Kind::flag};
inline constexpr OptionSpec kStopIfForced = {
    "--future", "Wait for the resources to stop even with --force", OptionSpec::Kind::flag};
inline constexpr std::array kDeleteOptions = {kNoStop, kStopIfForced};
inline constexpr OptionSpec kShowSecrets = {
    "--show-secrets", "Show the secrets that this node stores instead of their placeholders",
    OptionSpec::Kind::flag};
inline constexpr OptionSpec kUnusedConf = {"--corosync_conf",
                                           "Accepted for compatibility with pcs; has no effect"};
inline constexpr auto kVerifyAll = std::to_array<OptionSpec>(
    {{"--full", "Accepted for compatibility with pcs; has no effect", OptionSpec::Kind::flag}});

}  // namespace mainstay::cli
