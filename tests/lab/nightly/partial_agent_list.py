# SPDX-License-Identifier: Apache-2.0
"""The services of the partial plugins that shell_agent_list.py lacks."""

from harness import libvirt_hosts
from nightly.shell_agent_list import Agent

PLUGIN_PACKAGES = ("mainstay-agent-postgresql", "mainstay-agent-mariadb", "mainstay-agent-libvirt")

# The guest has no disk and halts in its firmware.
VIRTUAL_DOMAIN = Agent("VirtualDomain", libvirt_hosts.PACKAGES,
                       "config=/etc/guest.xml hypervisor=qemu:///system force_stop=true", "/run/libvirt/qemu/guest.pid",
                       alive="virsh domstate guest | grep -q running", prepare="""
cat >/etc/guest.xml <<EOF
<domain type='qemu'>
  <name>guest</name>
  <memory unit='MiB'>32</memory>
  <vcpu>1</vcpu>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <devices><controller type='usb' model='none'/><memballoon model='none'/></devices>
</domain>
EOF
""" + libvirt_hosts.START_LIBVIRT)

# Two resources of one virtual machine mirror each other over loopback: the cluster manages `data`, and `peer` is its peer.
DRBD_DISKS = 2
DRBD_PREPARE = """set -e
resource() {
  echo "resource $1 { device /dev/drbd$2; disk $3; meta-disk internal;
    on $(uname -n) { address 127.0.0.1:$4; } on other { address 127.0.0.1:$5; } }" >/etc/drbd.d/$1.res
}
resource data 0 /dev/vdb 7788 7789
resource peer 1 /dev/vdc 7789 7788
sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
modprobe drbd
drbdadm create-md all
drbdadm up all
drbdadm wait-connect data
drbdadm new-current-uuid --clear-bitmap data/0"""
DRBD_LOSE_PEER = "drbdsetup disconnect --force ipv4:127.0.0.1:7789 ipv4:127.0.0.1:7788"
DRBD_RESTORE_PEER = "drbdadm adjust all && drbdadm wait-connect data"
