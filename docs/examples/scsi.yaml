# yaml-language-server: $schema=../reference/config.schema.json
# A file system with SCSI reservations. Prepare the nodes as described in ../howto/storage.md.
resources:
  scsi:
    agent: stonith:fence_scsi
    parameters:
      devices: &disk /dev/disk/by-path/ip-192.168.56.3:3260-iscsi-iqn.2026-01.org.example:data-lun-0
      pcmk_host_list: node1 node2
      pcmk_delay_base: node1:30s;node2:0s
    meta: {provides: unfencing}
  Service:
    group:
      Files:
        agent: ocf:heartbeat:Filesystem
        parameters: {device: *disk, directory: /srv/data, fstype: ext4}
constraints: []
format: 1
