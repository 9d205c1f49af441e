properties:
  stonith-enabled: false
resource-defaults:
  resource-stickiness: 7
nodes:
  node2: {attributes: {rack: 2}}
resources:
  Daemon:
    agent: ocf:lab:Daemon
    parameters: {colour: blue, password: {secret: cibsecret}}
    meta: {note: "Größe"}
    exact-operations: {monitor: {interval: 5s}, start: {timeout: 20s}, stop: {timeout: 20s}}
  Site:
    group:
      First:
        agent: ocf:heartbeat:Dummy
        exact-operations:
          migrate_from: {timeout: 20s}
          migrate_to: {timeout: 20s}
          monitor: {interval: 10s, timeout: 20s}
          reload: {timeout: 20s}
          reload-agent: {timeout: 20s}
          start: {timeout: 20s}
          stop: {timeout: 20s}
      Second:
        agent: ocf:heartbeat:Dummy
        exact-operations:
          migrate_from: {timeout: 20s}
          migrate_to: {timeout: 20s}
          monitor: {interval: 10s, timeout: 20s}
          reload: {timeout: 20s}
          reload-agent: {timeout: 20s}
          start: {timeout: 20s}
          stop: {timeout: 20s}
  Copies-clone:
    clone:
      Copies:
        agent: ocf:heartbeat:Dummy
        exact-operations:
          migrate_from: {timeout: 20s}
          migrate_to: {timeout: 20s}
          monitor: {interval: 10s, timeout: 20s}
          reload: {timeout: 20s}
          reload-agent: {timeout: 20s}
          start: {timeout: 20s}
          stop: {timeout: 20s}
  far1:
    agent: ocf:pacemaker:remote
    parameters: {server: far1}
    exact-operations:
      migrate_from: {timeout: 60s}
      migrate_to: {timeout: 60s}
      monitor: {interval: 60s, timeout: 30s}
      reload: {timeout: 60s}
      reload-agent: {timeout: 60s}
      start: {timeout: 60s}
      stop: {timeout: 60s}
constraints:
  - {location: Daemon, node: node1, score: INFINITY}
  - {order: First, then: Daemon, kind: Optional}
  - {colocation: Site, with: Copies-clone, score: 10}
  - {location: Daemon, resource-discovery: never, rule: {score: -INFINITY, when: "#kind ne cluster"}}
tags:
  Both: [First, Second]
alerts:
  log: {path: /bin/true}
acls:
  roles: {reader: {permissions: [{kind: read, xpath: /cib}]}}
missing-sections: delete
format: 1  # Keep this line last, so that a truncated file is refused.
