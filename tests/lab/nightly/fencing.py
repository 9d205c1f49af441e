# SPDX-License-Identifier: Apache-2.0
"""Every step of scenarios/fencing.py, on two hosts and on three, and the fencing of the only node."""

import pytest

from harness.process import poll
from scenarios.fencing import INSTALL_STUBBORN, Story, StoryOfThree, started


def test_fencing_two_hosts(lab, admin):
    Story(lab, admin).tell(everything=True)


@pytest.mark.hosts("node1", "node2", "node3")
def test_fencing_three_hosts(lab, admin):
    StoryOfThree(lab, admin).tell(everything=True)


@pytest.mark.hosts("node1")
def test_only_node_fences_itself(lab, admin):
    bmcs = lab.bmcs
    lab.boot_all()
    admin.type("node1", INSTALL_STUBBORN)
    admin.type("node1", "mainstay cluster setup testcluster node1 --start --enable --wait=60")
    admin.type("node1", bmcs.device_commands(["node1"])[0])
    admin.type("node1", "mainstay resource create Other ocf:heartbeat:Dummy --wait=60")
    admin.type("node1", "mainstay resource create Stubborn stubborn state=/run/stubborn.state op monitor interval=1s --wait=60")
    admin.chapter("The node does not use a device that would leave it off")
    admin.type("node1", "touch /run/stubborn && rm /run/stubborn.state")
    admin.type_until("node1", "mainstay status", expect=("would leave this node off", started("Other", "node1")))
    admin.claim(not bmcs.switched, "node1 was not switched")
    admin.chapter("A power cycle recovers the resource")
    admin.type("node1", "mainstay stonith update ipmi-node1 method=cycle --force", code=None)
    poll("node1 to be switched off and on", lambda: len(bmcs.switched) == 2, 90)
    bmcs.boot("node1")
    admin.type_until("node1", "mainstay status", expect=(started("Stubborn", "node1"), started("Other", "node1")), timeout=90)
    admin.claim(bmcs.switched == [("node1", "off"), ("node1", "on")], "node1 was fenced once")
