# yaml-language-server: $schema=../reference/config.schema.json
# HAProxy with a virtual IP address. Prepare the nodes as described in ../howto/haproxy.md.
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  haproxy-clone:
    clone:
      haproxy:
        agent: systemd:haproxy
        operations: {monitor: {interval: 10s}}
  haproxy-vip:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.168.56.10, cidr_netmask: 24}
    meta: {resource-stickiness: 100}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {colocation: haproxy-vip, with: haproxy-clone}
  - {order: haproxy-clone, then: haproxy-vip, kind: Optional}
format: 1
