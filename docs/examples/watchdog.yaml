# yaml-language-server: $schema=../reference/config.schema.json
# A file system on a shared disk, with watchdog fencing. Prepare the nodes as described in ../howto/storage.md.
properties:
  stonith-watchdog-timeout: 30s
resources:
  Service:
    group:
      Files:
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /dev/vdb, directory: /srv/data, fstype: ext4}
constraints: []
format: 1
