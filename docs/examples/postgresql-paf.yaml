# yaml-language-server: $schema=../reference/config.schema.json
# PostgreSQL with PAF. Prepare the nodes as described in ../howto/postgresql-paf.md.
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  pgsql-clone:
    meta: {promotable: true, notify: true}
    clone:
      pgsql:
        agent: ocf:heartbeat:pgsqlms
        parameters:
          bindir: /usr/lib/postgresql/15/bin
          pgdata: /etc/postgresql/15/main
          datadir: /var/lib/postgresql/15/main
        exact-operations:
          monitor:
            - {interval: 4s, timeout: 30s, role: Unpromoted}
            - {interval: 3s, timeout: 30s, role: Promoted}
          start: {timeout: 60s}
          stop: {timeout: 60s}
          promote: {timeout: 60s}
          demote: {timeout: 120s}
          notify: {timeout: 60s}
  pgsql-addresses:
    group:
      pgsql-vip:
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.168.56.10, cidr_netmask: 24}
      pgsql-replication-vip:
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 172.16.0.10, cidr_netmask: 24}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {colocation: pgsql-addresses, with: pgsql-clone, with-role: Promoted}
  - {order: pgsql-clone, action: promote, then: pgsql-addresses, symmetrical: false}
  - {order: pgsql-clone, action: demote, then: pgsql-addresses, then-action: stop, kind: Optional, symmetrical: false}
format: 1
