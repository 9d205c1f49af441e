// SPDX-License-Identifier: Apache-2.0
// Commands that need more than values: other hosts, agents, files, a wait for the cluster. The
// others are functions of core/cib_edit.
#pragma once

#include <array>
#include <span>
#include <string_view>

#include "core/cli/context/invocation.h"

namespace mainstay::cli {

/// Gives the exit code.
using Body = int (*)(const Invocation&);

struct NamedBody {
  std::string_view command;  ///< "resource create"
  Body body;
};

// By topic, each beside its functions.
std::span<const NamedBody> agent_bodies();
std::span<const NamedBody> agent_list_bodies();
std::span<const NamedBody> booth_bodies();
std::span<const NamedBody> checkpoint_bodies();
std::span<const NamedBody> cib_bodies();
std::span<const NamedBody> cluster_bodies();
std::span<const NamedBody> cluster_setup_bodies();
std::span<const NamedBody> completion_bodies();
std::span<const NamedBody> config_bodies();
std::span<const NamedBody> corosync_bodies();
std::span<const NamedBody> host_bodies();
std::span<const NamedBody> import_bodies();
std::span<const NamedBody> plan_bodies();
std::span<const NamedBody> qdevice_bodies();
std::span<const NamedBody> quorum_device_bodies();
std::span<const NamedBody> recovery_bodies();
std::span<const NamedBody> relocation_bodies();
std::span<const NamedBody> resource_bodies();
std::span<const NamedBody> sbd_bodies();
std::span<const NamedBody> secret_bodies();
std::span<const NamedBody> status_bodies();
std::span<const NamedBody> stonith_bodies();
std::span<const NamedBody> uidgid_bodies();

/// Null: it is not one of these.
Body find_body(std::string_view command);

}  // namespace mainstay::cli
