# yaml-language-server: $schema=../reference/config.schema.json
# GFS2. Prepare the nodes as described in ../howto/storage.md.
properties:
  no-quorum-policy: freeze
resources:
  ipmi-node1:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.1, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node1, pcmk_delay_base: 5s}
  ipmi-node2:
    agent: stonith:fence_ipmilan
    parameters: {ip: 10.0.0.2, username: fencer, password: {env: IPMI_PASSWORD}, lanplus: 1, pcmk_host_list: node2}
  DLM-clone:
    meta: {interleave: true}
    clone:
      DLM:
        agent: ocf:pacemaker:controld
        operations: {monitor: {interval: 30s, on-fail: fence}}
  Files-clone:
    meta: {interleave: true}
    clone:
      Files:
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /dev/vdb, directory: /srv/data, fstype: gfs2, options: noatime}
        operations: {monitor: {interval: 30s, on-fail: fence}}
constraints:
  - {location: ipmi-node1, node: node1, score: -INFINITY}
  - {location: ipmi-node2, node: node2, score: -INFINITY}
  - {order: DLM-clone, then: Files-clone}
  - {colocation: Files-clone, with: DLM-clone}
format: 1
