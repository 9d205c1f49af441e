// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/import.h"

namespace mainstay::cli {
Procedure take_over(const Strings& hosts, const HostFile& cib) {
  return {{.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"check-takeover"},
           .failure = "unable to take over from Pacemaker (nothing was changed)"},
          {.announced = {"Putting Pacemaker into maintenance mode..."},
           .hosts = {hosts.front()},
           .action = NodeCommand{"calm-pacemaker"},
           .failure = "unable to put Pacemaker into maintenance mode"},
          {.announced = {"Stopping Pacemaker (resources keep running)..."},
           .hosts = hosts,
           .action = NodeCommand{"stop-pacemaker"},
           .failure = "unable to stop Pacemaker"},
          {.announced = {"Starting mainstay..."},
           .hosts = hosts,
           .action = cib,
           .failure = "unable to write '" + cib.label + "'"},
          {.announced = {},
           .hosts = hosts,
           .action = NodeCommand{"start-for-good"},
           .done = "mainstay has taken over",
           .failure = "unable to start mainstayd"}};
}

}  // namespace mainstay::cli
