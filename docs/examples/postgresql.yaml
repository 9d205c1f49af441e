# yaml-language-server: $schema=../reference/config.schema.json
# PostgreSQL with the native agent. One node has the database, as described in ../howto/postgresql.md.
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  db-clone:
    meta: {promotable: true}
    clone:
      db:
        agent: ocf:mainstay:postgresql
        parameters: {pgdata: /var/lib/postgresql/15/main}
  db-vip:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.168.56.10, cidr_netmask: 24}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {colocation: db-vip, with: db-clone, with-role: Promoted}
  - {order: db-clone, action: promote, then: db-vip}
format: 1
