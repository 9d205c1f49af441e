# SPDX-License-Identifier: Apache-2.0
"""pcs's words that need a running cluster of several hosts: roles and instances that move and restart, earlier configurations, a change
that is repeated through another host, two sites that see each other.
"""

import pytest


def set_up(admin):
    admin.chapter("A cluster, in the words of ten years ago")
    admin.type("node1", "mainstay cluster setup --start --name old node1 node2 --token 4000 --wait=60", expect="node2: Started")
    admin.type("node2", "mainstay cluster config", expect=("token: 4000", "Cluster UUID: [0-9a-f]{32}"))
    admin.configure_fencing(["node1", "node2"])
    admin.type_until("node1", "mainstay status nodes both",
                     expect=r"Corosync Nodes:\n Online: node1 node2\n Offline:\n.*\n Online: node1 node2")
    admin.type("node1", "mainstay resource defaults resource-stickiness=100")
    admin.type("node1", "mainstay resource create Db ocf:pacemaker:Stateful --master --wait", expect="running on nodes 'node1', 'node2'")
    admin.type("node1", "mainstay resource create Mail ocf:heartbeat:Dummy --wait")
    admin.type("node1", "mainstay status xml", expect='<resource id="Mail"')


def move_and_restart(admin):
    admin.chapter("What would come back is not moved")
    admin.type("node1", "mainstay constraint location Mail prefers node1")
    admin.type_until("node1", "mainstay resource show", expect=r"Mail\s.*Started node1")
    admin.type("node1", "mainstay resource move Mail", code=1, expect="nothing was changed")
    admin.type("node1", "mainstay constraint remove location-Mail-node1-INFINITY")
    admin.type("node1", "mainstay resource move Mail --strict", expect="is running on node 'node2'")

    admin.chapter("A role moves, an instance restarts")
    here = admin.type_until("node1", "mainstay resource status Db", expect=r"Promoted: \[ node. \]").out.split("Promoted: [ ")[1][:5]
    other = "node2" if here == "node1" else "node1"
    admin.type("node1", "mainstay resource move Db --promoted", expect=f"is promoted on node '{other}'")
    admin.type("node1", f"mainstay resource restart Db {here}", expect="successfully restarted")
    admin.type("node1", "mainstay resource status Db", expect=(rf"Promoted: \[ {other} \]", rf"Unpromoted: \[ {here} \]"))
    admin.type("node1", "mainstay constraint", reject="cli-")


def go_back(admin):
    admin.chapter("An earlier configuration")
    admin.type("node1", "mainstay resource delete Mail")
    numbers = [line.split()[1].rstrip(":") for line in admin.type("node2", "mainstay config checkpoint").out.splitlines()]
    before = numbers[-2]  # it was stopped first
    admin.type("node2", f"mainstay config checkpoint view {before}", expect="Resource: Mail")
    admin.type("node2", f"mainstay config checkpoint diff {before} live", expect=(r"^- +Resource: Mail", r"^  +Clone: Db-master"))
    admin.type("node2", f"mainstay config checkpoint restore {before} --wait")
    admin.type("node1", "mainstay resource status Mail", expect="Started")
    admin.type("node2", "mainstay config checkpoint view 9999", code=1, expect="checkpoint '9999' does not exist")


def repeat(admin):
    admin.chapter("The answer is lost, and so is the host: the change is repeated through the other")
    admin.type("node1", "mainstay --once 5d0c resource create Once ocf:heartbeat:Dummy")
    admin.type("node1", "mainstay cluster stop")
    admin.type("node2", "mainstay --once 5d0c resource create Once ocf:heartbeat:Dummy", expect="already applied")
    admin.type("node2", "mainstay --once 5d0d resource create Once ocf:heartbeat:Dummy", code=1, expect="already exists")
    admin.type("node1", "mainstay cluster start --wait=60")
    admin.type("node1", "mainstay --once 5d0c resource create Once ocf:heartbeat:Dummy", expect="already applied")


def see_two_sites(lab, admin):
    admin.chapter("A recovery site")
    admin.type("far", "mainstay cluster setup recovery far --start --wait=60")
    admin.type("node1", "mainstay dr set-recovery-site node2", code=1, expect="part of local cluster")
    admin.type("node1", "mainstay dr set-recovery-site far")
    admin.type("far", "mainstay dr config", expect=r"Role: Recovery\nRemote site:\n  Role: Primary\n  Nodes:\n    node1\n    node2")
    admin.type("far", "mainstay dr status",
               expect=r"(?s)Local cluster - Recovery site.*name: recovery.*Remote cluster - Primary.*name: old")
    lab.hosts["far"].power_off()
    admin.type("node2", "mainstay dr status", code=1, expect=("name: old", "Unable to get status of the cluster from any node"))
    admin.type("node2", "mainstay dr destroy --skip-offline", expect="Warning: far: .*Skipping this node")
    admin.type("node1", "mainstay dr config", code=1, expect="not configured")


@pytest.mark.hosts("node1", "node2", "far")
def test_everyday(lab, admin):
    lab.boot_all()
    set_up(admin)
    move_and_restart(admin)
    go_back(admin)
    repeat(admin)
    see_two_sites(lab, admin)
