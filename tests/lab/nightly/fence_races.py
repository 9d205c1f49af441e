# SPDX-License-Identifier: Apache-2.0
"""Partitions of the README's cluster, which has no fencing delay and no constraints for its devices. The BMCs take up to 3 s."""

import os
import random

import pytest

from harness.process import poll

NODES = ("node1", "node2")
PARTITIONS = int(os.environ.get("MAINSTAY_PARTITIONS", "30"))
SETTLED = (r"Online: \[ node1 node2 \]", *(rf"ipmi-{node}\s.*Started" for node in NODES))


@pytest.mark.hosts(*NODES)
def test_every_partition_has_one_survivor(lab, admin):
    draw = random.Random(1)
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup race node1 node2 --start --enable --wait")
    for node in NODES:
        admin.type("node1", f"mainstay stonith create ipmi-{node} fence_ipmilan {lab.bmcs.parameters(node)} pcmk_host_list={node}")
    admin.type("node1", "mainstay resource create Service ocf:heartbeat:Delay startdelay=0 stopdelay=1 mondelay=0 --wait")
    for number in range(PARTITIONS):
        owner, other = NODES[number % 2], NODES[1 - number % 2]
        is_moving = number % 3 == 2
        admin.chapter(f"Partition {number + 1}: the service {'leaves' if is_moving else 'runs on'} {owner}")
        admin.type("node1", f"mainstay resource clear Service && mainstay resource ban Service {other} --wait")
        admin.type_until("node1", "mainstay status", expect=(*SETTLED, rf"Service\s.*Started {owner}"))
        lab.bmcs.off_seconds = {node: draw.choice((0, 3, draw.uniform(0, 3))) for node in NODES}
        before = len(lab.bmcs.switched)
        if is_moving:
            admin.type("node1", f"mainstay resource clear Service && mainstay resource ban Service {owner}")
        lab.network.set_cables("node1", "down", ("eth0",))
        poll("a node to be switched off and on", lambda: "on" in [state for _, state in lab.bmcs.switched[before:]], 60)
        loser = lab.bmcs.switched[before][0]
        lab.bmcs.boot(loser)
        lab.network.set_cables("node1", "up", ("eth0",))
        admin.claim(lab.bmcs.switched[before:] == [(loser, "off"), (loser, "on")], f"only {loser} was switched off")
        admin.claim(is_moving or loser == other, "the node with the service has survived")
        admin.type_until("node1", "mainstay resource cleanup && mainstay status", expect=SETTLED[0], timeout=120)
