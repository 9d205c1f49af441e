// SPDX-License-Identifier: Apache-2.0
// What administrators see of the native Filesystem, and its export.
#include <array>

#include "plugins/filesystem/filesystem_agent.h"

namespace {

using mainstay::agent::Action;
using mainstay::agent::Description;
using mainstay::agent::Parameter;
using mainstay::agent::ParameterType;

constexpr auto kParameters = std::to_array<Parameter>({
    {.name = "device",
     .shortdesc = "Device or other source to mount",
     .longdesc =
         "The source to mount: a block device (a path, UUID=..., LABEL=..., \"-U ...\" or \"-L "
         "...\"), HOST:/EXPORT of a file server, a directory for a bind mount, or \"tmpfs\".",
     .default_value = "",
     .required = true},
    {.name = "directory",
     .shortdesc = "Mount point",
     .longdesc = "The mount point. The start action creates the directory if it does not exist.",
     .default_value = "",
     .required = true},
    {.name = "fstype",
     .shortdesc = "Filesystem type",
     .longdesc = "The filesystem type as for mount(8), for example \"xfs\", \"ext4\", \"nfs4\" or "
                 "\"tmpfs\". Use \"none\" for a bind mount. By default, the type is detected.",
     .default_value = ""},
    {.name = "options",
     .shortdesc = "Mount options",
     .longdesc = "Mount options as for mount -o. Use \"bind\" for a bind mount.",
     .default_value = ""},
    {.name = "statusfile_prefix",
     .shortdesc = "Status file prefix for the depth 20 monitor",
     .longdesc = "The prefix of the status file's path, relative to the mount point. A monitor "
                 "with OCF_CHECK_LEVEL=20 writes and reads this file.",
     .default_value = ".Filesystem_status/"},
    {.name = "run_fsck",
     .shortdesc = "Run fsck before mounting",
     .longdesc = "\"auto\" runs fsck before mounting unless the filesystem type does not require "
                 "it. \"force\" always runs fsck. \"no\" never runs it.",
     .default_value = "auto"},
    {.name = "fast_stop",
     .shortdesc = "Fail early if the filesystem stays busy",
     .longdesc = "If true, the stop action tries to unmount for only six seconds instead of until "
                 "its timeout.",
     .default_value = "no",
     .type = ParameterType::boolean},
    {.name = "force_clones",
     .shortdesc = "Allow cloning a filesystem that is not cluster-aware",
     .longdesc = "If true, a local filesystem can run as a clone. If two nodes write to the same "
                 "device, they corrupt the filesystem.",
     .default_value = "false",
     .type = ParameterType::boolean},
    {.name = "force_unmount",
     .shortdesc = "Processes to terminate if the filesystem is busy",
     .longdesc = "Selects the processes that the stop action terminates if the filesystem is busy. "
                 "\"true\": all processes that use the filesystem. \"safe\": processes with open "
                 "files below the mount point, which the agent finds without accessing the "
                 "filesystem. \"false\": none. With \"move\" after a comma, the stop first moves "
                 "the mount to a hidden directory, so that no new process finds it.",
     .default_value = "true"},
    {.name = "term_signals",
     .shortdesc = "Signals for the first half of the stop timeout",
     .longdesc = "The signals to send, in order, to processes that use the filesystem during the "
                 "first half of the stop timeout.",
     .default_value = "TERM"},
    {.name = "kill_signals",
     .shortdesc = "Signals for the second half of the stop timeout",
     .longdesc = "The signals to send, in order, to processes that still use the filesystem during "
                 "the second half of the stop timeout.",
     .default_value = "KILL"},
    {.name = "signal_delay",
     .shortdesc = "Seconds between signals",
     .longdesc = "The maximum time in seconds to wait for processes to exit after each signal.",
     .default_value = "1",
     .type = ParameterType::integer},
});

constexpr auto kActions = std::to_array<Action>({
    {.name = "start", .timeout_ms = 60'000},
    {.name = "stop", .timeout_ms = 60'000},
    {.name = "status", .timeout_ms = 40'000, .interval_ms = 20'000},
    {.name = "monitor", .timeout_ms = 40'000, .interval_ms = 20'000},
    {.name = "validate-all", .timeout_ms = 5'000},
    {.name = "meta-data", .timeout_ms = 5'000},
});

constexpr Description kDescription{
    .type = "Filesystem",
    .version = "1.1",
    .shortdesc = "Manages filesystem mounts",
    .longdesc =
        "Mounts and unmounts a filesystem. The monitor checks that the filesystem is mounted. With "
        "OCF_CHECK_LEVEL=10 it also reads the device, and with OCF_CHECK_LEVEL=20 it writes and "
        "reads a status file. This native agent uses libmount and detects an unmount through "
        "kernel events.",
    .parameters = kParameters,
    .actions = kActions,
    // Mounts, the search for users of a filesystem and their end; and what mount's helpers need,
    // of which some (FUSE) stay and are the filesystem. mount.cifs refuses to run without
    // CAP_DAC_READ_SEARCH.
    .capabilities =
        "CAP_CHOWN CAP_DAC_OVERRIDE CAP_DAC_READ_SEARCH CAP_FOWNER CAP_FSETID CAP_KILL "
        "CAP_MKNOD CAP_NET_BIND_SERVICE CAP_SETGID CAP_SETPCAP CAP_SETUID CAP_SYS_ADMIN "
        "CAP_SYS_MODULE CAP_SYS_PTRACE CAP_SYS_RESOURCE",
    .leaves_processes = true,
    .tested_scripts = "4.12=1a96ff7e5a81 4.16=c7b3d3a50e15 4.18=b0b74377076e",
    .script_defaults = "",
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(mainstay::filesystem::FilesystemAgent, kDescription)
