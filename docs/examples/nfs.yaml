# yaml-language-server: $schema=../reference/config.schema.json
# LVM and NFS. Prepare the nodes as described in ../howto/storage.md.
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  Service:
    group:
      Volume:
        agent: ocf:heartbeat:LVM-activate
        parameters: {vgname: shared, vg_access_mode: system_id}
      Files:
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /dev/shared/data, directory: /srv/data, fstype: ext4}
      NFS:
        agent: ocf:heartbeat:nfsserver
        parameters: {nfs_shared_infodir: /srv/data/state, nfs_no_notify: true}
      Export:
        agent: ocf:heartbeat:exportfs
        parameters: {clientspec: 192.168.56.0/24, directory: /srv/data/export, fsid: 0, options: "rw,sync,no_root_squash"}
      VIP:
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.168.56.10, cidr_netmask: 24}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
format: 1
