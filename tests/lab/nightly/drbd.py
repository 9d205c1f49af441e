# SPDX-License-Identifier: Apache-2.0
"""DRBD's handlers of drbd-utils, unmodified, keep a cluster of two from promoting old data: crm-fence-peer places a constraint,
crm-unfence-peer takes it away. The kernel's part is not there: a stand-in for drbdsetup says how the disks are.
"""

import pytest

from harness import files, packages
from harness.running import ROOT

PACKAGES = f"{ROOT}/out/lab/packages"
NODES = ("node1", "node2")
CONSTRAINT = "drbd-fence-by-handler-r0-Data-clone"
DISKS = "/srv/disks"
EVENTS = """exists resource name:r0 role:{role} suspended:no
exists connection name:r0 peer-node-id:{peer} conn-name:{name} connection:{connection} role:Secondary
exists device name:r0 volume:0 minor:0 disk:UpToDate client:no quorum:yes
exists peer-device name:r0 peer-node-id:{peer} conn-name:{name} volume:0 replication:Off peer-disk:{disk} peer-client:no
exists -
"""


class Story:
    def __init__(self, lab, admin):
        self.lab, self.admin = lab, admin

    def disks(self, node, peer_disk, role="Primary"):
        """What DRBD knows on that node."""
        peer = 1 - NODES.index(node)
        connection = "Connected" if peer_disk == "UpToDate" else "Connecting"
        files.write(self.lab.hosts[node].root, DISKS,
                    EVENTS.format(role=role, peer=peer, name=NODES[peer], connection=connection, disk=peer_disk))

    def handler(self, node, name, up_to_date, code):
        """As DRBD calls it, which knows no other PATH than the kernel's; `up_to_date` are the nodes that have all data."""
        mask = sum(1 << NODES.index(each) for each in up_to_date)
        variables = (f"DRBD_RESOURCE=r0 DRBD_MY_NODE_ID={NODES.index(node)} DRBD_NODE_ID_0=node1 DRBD_NODE_ID_1=node2 "
                     f"UP_TO_DATE_NODES=0x{mask:08X}")
        self.admin.type(node, f"env -i PATH=/sbin:/usr/sbin:/bin:/usr/bin {variables} /usr/lib/drbd/crm-{name}-peer.9.sh --timeout 5",
                        code=code)

    def constraints(self, expect=(), reject=()):
        self.admin.type("node2", "mainstay constraint location config --full", expect=expect, reject=reject)

    def tell(self):
        self.set_up()
        self.admin.chapter("The connection is lost: node2's data grows old")
        self.disks("node1", "DUnknown")
        self.handler("node1", "fence", ["node1"], 4)  # "the peer is fenced"
        self.constraints(expect=CONSTRAINT)
        self.admin.type("node1", "crm_mon -1L", expect=rf"{CONSTRAINT}\s+prevents Data-clone from running as Promoted on node2")
        self.handler("node1", "fence", ["node1"], 4)  # it is there already
        self.disks("node2", "DUnknown", role="Secondary")
        self.handler("node2", "fence", ["node2"], 1)  # whose data is old may not turn it round
        self.constraints(expect="#uname ne node1", reject="#uname ne node2")

        self.admin.chapter("It is back, and node2 has all data again")
        self.disks("node1", "UpToDate")
        self.handler("node1", "unfence", NODES, 0)
        self.constraints(reject=CONSTRAINT)

        self.admin.chapter("node2 loses its power")
        self.lab.hosts["node2"].power_off()
        self.disks("node1", "DUnknown")
        self.admin.type_until("node1", "mainstay status", expect=r"OFFLINE: \[ node2 \]")
        self.handler("node1", "fence", ["node1"], 7)  # "the peer was fenced by the cluster"
        self.admin.type("node1", "mainstay constraint location config --full", expect=CONSTRAINT)

    def set_up(self):
        self.admin.chapter("Two hosts with drbd-utils, and a promotable resource r0")
        packages.fetch(["drbd-utils"], PACKAGES)
        self.lab.boot_all()
        for host in self.lab.hosts.values():
            packages.install(host, ["drbd-utils"], PACKAGES)
            files.write(host.root, "/usr/sbin/drbdsetup", f"#!/bin/sh\ncat {DISKS}\n", 0o755)
        self.admin.type("node1", "mainstay cluster setup storage node1 node2")
        self.admin.type("node1", "mainstay cluster start --all")
        self.admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 \]", timeout=120)
        self.admin.configure_fencing(NODES)
        self.admin.type("node1", "mainstay property set no-quorum-policy=ignore stonith-action=off")
        self.admin.type("node1", "mainstay resource create Data ocf:linbit:drbd drbd_resource=r0 promotable notify=true --disabled")


@pytest.mark.hosts(*NODES, debs=["mainstay", "mainstay-pacemaker-compat"])
def test_drbd(lab, admin):
    Story(lab, admin).tell()
