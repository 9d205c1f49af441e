# yaml-language-server: $schema=../reference/config.schema.json
# Apache with a virtual IP address. Prepare the nodes as described in ../getting-started.md.
properties:
  self-healing: true
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  VIP:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.168.56.10, cidr_netmask: 24}
    operations: {monitor: {interval: 10s}}
  Web:
    agent: systemd:apache2
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {colocation: Web, with: VIP}
  - {order: VIP, then: Web}
format: 1
