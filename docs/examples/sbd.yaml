# yaml-language-server: $schema=../reference/config.schema.json
# A file system on a shared disk, with SBD fencing. Prepare the nodes as described in ../howto/storage.md.
resources:
  disk:
    agent: stonith:fence_sbd
    parameters: {devices: /dev/vdc, pcmk_delay_base: "node1:30s;node2:0s", power_timeout: 40}
  Service:
    group:
      Files:
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /dev/vdb, directory: /srv/data, fstype: ext4}
constraints: []
format: 1
