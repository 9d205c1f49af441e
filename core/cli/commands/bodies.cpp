// SPDX-License-Identifier: Apache-2.0
#include "core/cli/commands/bodies.h"

namespace mainstay::cli {

Body find_body(std::string_view command) {
  for (const auto topic :
       {agent_bodies,      agent_list_bodies, booth_bodies,         checkpoint_bodies,
        cib_bodies,        cluster_bodies,    cluster_setup_bodies, completion_bodies,
        config_bodies,     corosync_bodies,   host_bodies,          import_bodies,
        plan_bodies,       qdevice_bodies,    quorum_device_bodies, recovery_bodies,
        relocation_bodies, resource_bodies,   sbd_bodies,           secret_bodies,
        status_bodies,     stonith_bodies,    uidgid_bodies}) {
    for (const NamedBody& named : topic()) {
      if (named.command == command) {
        return named.body;
      }
    }
  }
  return nullptr;
}

}  // namespace mainstay::cli
