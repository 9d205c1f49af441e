# yaml-language-server: $schema=../reference/config.schema.json
# DRBD and Apache. Prepare the nodes as described in ../howto/storage.md.
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  Data-clone:
    meta: {promotable: true, notify: true}
    clone:
      Data:
        agent: ocf:linbit:drbd
        parameters: {drbd_resource: web}
        operations:
          monitor:
            - {interval: 20s, role: Promoted}
            - {interval: 30s, role: Unpromoted}
  Service:
    group:
      Files:
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /dev/drbd0, directory: /var/www/html, fstype: ext4}
      VIP:
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.168.56.10, cidr_netmask: 24}
      Web:
        agent: ocf:heartbeat:apache
        parameters: {configfile: /etc/apache2/apache2.conf}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {colocation: Service, with: Data-clone, with-role: Promoted}
  - {order: Data-clone, action: promote, then: Service}
format: 1
