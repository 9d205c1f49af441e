# SPDX-License-Identifier: Apache-2.0
"""`mainstay cluster rolling-reboot`: refusals, interruption and resumption, and the reboot of the node that runs it."""

import json
import time

import pytest

from harness import web_cluster

COMMAND = "mainstay cluster rolling-reboot"
LONGEST_GAP_S = 5
FAILS_ONCE = "/usr/local/sbin/systemd-run"


def pass_reboot(lab, admin, node, while_off=lambda: None):
    """Acts as the firmware of a node that reboots. No other node may be down at that time."""
    lab.hosts[node].wait_reset()
    admin.claim([name for name, host in lab.hosts.items() if not host.pid] == [node], f"only {node} is down")
    while_off()
    lab.hosts[node].boot()


def create(lab, admin, options):
    lab.boot_all()
    web_cluster.create(admin, list(lab.hosts), options)
    lab.client.start(web_cluster.VIP)
    lab.owners.start(web_cluster.VIP)
    return lab.client.wait_answer(time.monotonic())


def finish(lab, admin, begin, before):
    admin.type_until("node2", f"{COMMAND} --status", expect="No rolling reboot is in progress", timeout=180)
    assert web_cluster.configuration(admin, "node1") == before
    gap = lab.client.longest_gap(begin)
    admin.claim(gap < LONGEST_GAP_S, f"the longest outage took {gap:.2f} s")
    admin.claim(not lab.bmcs.switched and not lab.owners.doubles(0), "no node was fenced, and the address was never on two hosts")


@pytest.mark.hosts("node1", "node2", "node3")
def test_interruption_and_resumption(lab, admin):
    begin = create(lab, admin, "--start")

    admin.chapter("Refusals")
    admin.type("node1", COMMAND, code=1, expect="Use --yes in scripts")
    admin.type("node1", "mainstay cluster stop node2")
    admin.type("node1", f"{COMMAND} node3 --yes --force", code=1, expect="cannot reboot node3: the other nodes would have no quorum")
    admin.type("node1", "mainstay cluster start node2")
    admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 node3 \]")
    admin.type("node1", "mainstay node standby node1 node2 --wait=60")
    admin.type("node1", f"{COMMAND} --yes", code=1, expect="cannot reboot node3: no other node can run VIP, Web")
    admin.type("node1", "mainstay node unstandby node1 --wait=60")
    before = web_cluster.configuration(admin, "node1")

    admin.chapter("The process is killed while node2 is down")
    # The first order to reboot fails, as on a node that is already at the end of its shutdown.
    admin.type("node2", f"printf '#!/bin/sh\\nrm $0; exit 1\\n' >{FAILS_ONCE} && chmod +x {FAILS_ONCE}")
    admin.type("node1", f"systemd-run --unit=first {COMMAND} --yes")

    def kill():
        admin.type("node1", "systemctl kill --signal=KILL first")
        admin.type("node3", f"{COMMAND} --yes", code=1, expect="--resume")
        nodes = json.loads(admin.type("node3", f"{COMMAND} --status --json").out)["nodes"]
        assert {each["node"]: each["stage"] for each in nodes} == {"node2": "rebooting", "node1": "pending", "node3": "pending"}

    pass_reboot(lab, admin, "node2", kill)
    admin.type("node2", f"test ! -e {FAILS_ONCE}")

    admin.chapter("node3 resumes, reboots itself last, and node1 finishes the work")
    admin.type("node3", f"systemd-run --unit=second {COMMAND} --resume")
    pass_reboot(lab, admin, "node1")
    pass_reboot(lab, admin, "node3")
    finish(lab, admin, begin, before)
    admin.type("node1", "mainstay status", expect=("Node node2: standby", r"Online: \[ node1 node3 \]"))


def test_two_nodes_through_the_rest_api(lab, admin):
    create(lab, admin, "--start --enable")
    admin.chapter("A node is not rebooted if its resources do not start elsewhere")
    admin.type("node1", "echo Broken >/etc/apache2/conf-enabled/broken.conf")
    admin.type("node1", f"{COMMAND} --yes", code=1, expect=("Web did not start on another node", "not rebooted"))
    admin.type("node1", f"{COMMAND} --abort && rm /etc/apache2/conf-enabled/broken.conf")
    admin.type("node1", "mainstay resource cleanup && mainstay status wait")
    begin = lab.client.wait_answer(time.monotonic(), "node2")

    admin.chapter("The user must be allowed to fence the nodes")
    web_cluster.add_user(admin, "editor", "read xpath /cib write xpath /cib/configuration")
    web_cluster.add_user(admin, "writer", "write xpath /cib")
    before = web_cluster.configuration(admin, "node1")
    words = ["cluster", "rolling-reboot", "--yes"]
    assert web_cluster.request(admin, "editor", "/commands", words)[0] == 403
    assert web_cluster.configuration(admin, "node1") == before
    assert web_cluster.request(admin, "writer", "/commands", words)[0] == 200
    pass_reboot(lab, admin, "node2")
    pass_reboot(lab, admin, "node1")
    finish(lab, admin, begin, before)
