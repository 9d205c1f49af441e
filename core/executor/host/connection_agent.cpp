// SPDX-License-Identifier: Apache-2.0
#include "core/executor/host/connection_agent.h"

#include <chrono>

namespace mainstay::executor::host {

agent::AgentInfo describe_connection_agent() {
  using std::chrono::seconds;
  agent::AgentInfo info{.standard = "ocf",
                        .provider = "pacemaker",
                        .type = "remote",
                        .version = "1.1",
                        .shortdesc = "Connection to a remote node",
                        .longdesc =
                            "Connects the cluster to mainstay-remoted on another host. The ID of "
                            "the resource is the name of the remote node."};
  info.parameters = {{.name = "server",
                      .type = "string",
                      .shortdesc = "Address of the host",
                      .longdesc = "IP address or host name. The default is the name of the node."},
                     {.name = "port",
                      .type = "integer",
                      .default_value = "3121",
                      .shortdesc = "TCP port",
                      .longdesc = "TCP port on which mainstay-remoted listens."},
                     {.name = "reconnect_interval",
                      .type = "string",
                      .default_value = "0",
                      .reloadable = true,
                      .shortdesc = "Time between connection attempts",
                      .longdesc = "Time between attempts to connect to a node that is offline. "
                                  "With 0, the cluster tries every few seconds."}};
  info.actions = {{"start", seconds(60)},        {"stop", seconds(60)},
                  {"monitor", seconds(30)},      {"migrate_to", seconds(60)},
                  {"migrate_from", seconds(60)}, {"reload", seconds(60)},
                  {"reload-agent", seconds(60)}, {"meta-data", seconds(5)}};
  return info;
}

}  // namespace mainstay::executor::host
