# yaml-language-server: $schema=../reference/config.schema.json
# Redis with replication. Prepare the nodes as described in ../howto/redis.md.
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  cache-clone:
    meta: {promotable: true, notify: true}
    clone:
      cache:
        agent: ocf:heartbeat:redis
        operations:
          monitor:
            - {interval: 4s}
            - {interval: 3s, role: Promoted}
  cache-vip:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.168.56.30, cidr_netmask: 24}
    meta: {resource-stickiness: 2000}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {colocation: cache-vip, with: cache-clone, with-role: Promoted}
  - {order: cache-clone, action: promote, then: cache-vip}
format: 1
