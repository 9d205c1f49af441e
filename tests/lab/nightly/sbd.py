# SPDX-License-Identifier: Apache-2.0
"""Fencing by a shared disk: Debian's sbd and fence_sbd, unmodified, on two hosts that see one block device.

There is no watchdog here, so that a host is reset by its sbd alone.
"""

import time

from harness import files, packages
from harness.errors import CannotRun
from harness.running import ROOT
from harness.shared_disk import DISK, SharedDisk

VIP = "192.168.56.10"
PACKAGES = f"{ROOT}/out/lab/packages"
ONLINE = r"\* Online: \[ node1 node2 \]"
SETTINGS = f"""SBD_DEVICE={DISK}
SBD_PACEMAKER=no
SBD_SYNC_RESOURCE_STARTUP=no
SBD_WATCHDOG_DEV=/dev/null
"""


def started(resource, node):
    return rf"\* {resource}\s+\(\S+\):\s+Started {node}\s*$"


def set_up(lab, admin):
    admin.chapter("sbd watches a disk that both hosts see")
    for host in lab.hosts.values():
        packages.install(host, ["sbd"], PACKAGES)
        files.write(host.root, "/etc/default/sbd", SETTINGS)
        if host.run("test -w /proc/sysrq-trigger", check=False).code == 0:
            raise CannotRun("sbd could reset this machine instead of its host")
    admin.type("node1", f"sbd -d {DISK} -1 5 -4 10 create")
    for node in lab.hosts:
        admin.type(node, "systemctl enable sbd corosync mainstayd", code=0)
    admin.type("node1", "mainstay cluster setup testcluster node1 node2 --start")
    admin.type_until("node1", "mainstay status", expect=ONLINE)
    for node in lab.hosts:
        admin.type_until("node1", f"sbd -d {DISK} list", expect=rf"\s{node}\s+clear")
    admin.type("node1", f"mainstay stonith create disk fence_sbd devices={DISK} pcmk_delay_base='node1:5s;node2:0s'")
    admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=10s")
    admin.type("node1", "mainstay resource create Web systemd:apache2 op monitor interval=10s")
    admin.type("node1", "mainstay constraint colocation add Web with VIP INFINITY")
    admin.type("node1", "mainstay constraint order VIP then Web")
    admin.type("node1", "mainstay constraint location VIP prefers node2=50")
    lab.client.start(VIP)
    lab.owners.start(VIP)
    all_is_well(lab, admin)
    admin.type("node1", "mainstay verify")


def failed_sbd(lab, admin):
    admin.chapter("sbd cannot start on node2: mainstayd does not start there either")
    admin.type("node2", "grep -ac SBD_DEVICE= /proc/$(pidof mainstayd)/environ", expect="^1$")
    admin.type("node1", "mainstay stonith sbd enable device=/dev/nothing", code=1, expect="/dev/nothing is not an sbd device")
    admin.type("node2", "mainstay cluster stop")
    files.write(lab.hosts["node2"].root, "/etc/systemd/system/sbd.service.d/fail.conf", "[Service]\nExecStartPre=/bin/false\n")
    admin.type("node2", "systemctl daemon-reload; systemctl start mainstayd", code=1, expect="dependency job")
    admin.type("node2", "systemctl is-active mainstayd", code=3)


def all_is_well(lab, admin):
    admin.type_until("node1", "mainstay status", timeout=120,
                     expect=(ONLINE, started("disk", "node."), started("VIP", "node2"), started("Web", "node2")))
    admin.claim(not lab.owners.doubles(0), "the address was never on two hosts")


def cable(lab, admin):
    admin.chapter("node2 is cut off and lives: it reads on the disk that it has to go")
    begin = time.monotonic()
    lab.network.set_cables("node2", "down", ("eth0",))
    lab.hosts["node2"].wait_reset()
    lab.client.wait_answer(begin, "node1")
    admin.say(f"the longest time without a page: {lab.client.longest_gap(begin):.1f} s")
    admin.type("node1", "mainstay stonith history", expect="reboot of node2 by node1 for mainstayd@node1 successful")
    lab.hosts["node2"].boot()
    all_is_well(lab, admin)


def power(lab, admin):
    admin.chapter("node2 has no power, and cannot read: it counts as off after the time that the disk's header names")
    begin = time.monotonic()
    lab.hosts["node2"].power_off()
    lab.client.wait_answer(begin, "node1")
    admin.say(f"the longest time without a page: {lab.client.longest_gap(begin):.1f} s")
    admin.type("node1", f"sbd -d {DISK} list", expect=r"\snode2\s+reset")
    lab.hosts["node2"].boot()
    all_is_well(lab, admin)


def test_sbd(lab, admin):
    packages.fetch(["sbd"], PACKAGES)
    disk = SharedDisk(lab)
    try:
        for host in lab.hosts.values():
            disk.plug_into(host)
        lab.boot_all()
        for step in (set_up, cable, power, failed_sbd):
            step(lab, admin)
    finally:
        disk.close()
