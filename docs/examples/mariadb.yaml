# yaml-language-server: $schema=../reference/config.schema.json
# MariaDB with GTID replication. Prepare the nodes as described in ../howto/mariadb.md.
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  db-clone:
    meta: {promotable: true, notify: true}
    clone:
      db:
        agent: ocf:heartbeat:mariadb
        parameters:
          binary: /usr/sbin/mariadbd
          node_list: node1 node2
          replication_user: replicator
          replication_passwd: {env: REPLICATION_PASSWORD}
        operations:
          monitor:
            - {interval: 4s, timeout: 30s}
            - {interval: 3s, timeout: 30s, role: Promoted}
  db-vip:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.168.56.20, cidr_netmask: 24}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {colocation: db-vip, with: db-clone, with-role: Promoted}
  - {order: db-clone, action: promote, then: db-vip}
format: 1
