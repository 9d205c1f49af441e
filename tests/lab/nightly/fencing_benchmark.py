# SPDX-License-Identifier: Apache-2.0
"""Client downtime after a power loss, with fence_ipmilan: Pacemaker and mainstay on the same two hosts, with both profiles."""

import statistics
import time

from nightly.fencing_parity import MANAGERS, VIP, Trial, service
import pytest

from harness.process import poll

NODES = ["node1", "node2"]
ROUNDS = 3
SERVICES = ('<group id="Site">' + service("VIP", 'class="ocf" provider="heartbeat" type="IPaddr2"', ip=VIP, cidr_netmask="24") +
            service("Web", 'class="systemd" type="apache2"') + "</group>")


def prefer(trial, node, score):
    constraints = f'<constraints><rsc_location id="home" rsc="Site" node="{node}" score="{score}"/></constraints>'
    trial.do(f"cibadmin --replace --scope constraints --xml-text '{constraints}'")


def downtime(trial, victim, survivor):
    lab = trial.lab
    prefer(trial, victim, "INFINITY")
    trial.until("crm_mon -1", expect=(r"Online: \[ node1 node2 \]", rf"Web\s.*Started {victim}"))
    trial.do("crm_resource --wait")
    lab.client.wait_answer(time.monotonic(), victim)
    prefer(trial, survivor, 1)  # below the stickiness; it decides if the victim is back before the start
    begin, before = time.monotonic(), len(lab.bmcs.switched)
    lab.hosts[victim].power_off()
    lab.client.wait_answer(begin, survivor, timeout=120)
    gap = lab.client.longest_gap(begin)
    poll(f"{victim} to be switched on", lambda: (victim, "on") in lab.bmcs.switched[before:], 60)
    lab.bmcs.boot(victim)
    trial.until("crm_mon -1", expect=r"Online: \[ node1 node2 \]")
    return gap


def measure(trial):
    """Returns a table row for each profile."""
    lab, admin, daemon = trial.lab, trial.admin, trial.manager.daemon
    for node in NODES:
        admin.type(node, f"systemctl enable --now corosync {daemon}", code=0)
    trial.until("crm_mon -1", expect=r"Online: \[ node1 node2 \]")
    trial.do("crm_attribute -t rsc_defaults -n resource-stickiness -v 100")
    trial.do(f"cibadmin --replace --scope resources --xml-text '<resources>{lab.bmcs.devices_xml(NODES)}{SERVICES}</resources>'")
    rows = []
    for profile in ("default", "fast"):
        admin.chapter(f"{trial.manager.name}, profile {profile}")
        admin.type("node1", f"mainstay cluster profile {profile}")
        cells = []
        for victim, survivor in (NODES[::-1], NODES):
            gaps = [downtime(trial, victim, survivor) for _ in range(ROUNDS)]
            cells.append(f"{statistics.median(gaps):.2f} s ({min(gaps):.2f} to {max(gaps):.2f})")
        rows.append(f"| {trial.manager.name} | {profile} | {' | '.join(cells)} |")
    trial.stop()
    return rows


@pytest.mark.requires("pacemakerd")
def test_fencing_benchmark(lab, admin):
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup field node1 node2")
    lab.client.start(VIP)
    rows = [row for manager in MANAGERS for row in measure(Trial(lab, admin, lab.bmcs, manager))]
    print("| manager | profile | device without a delay | device with a delay of 5 s |\n|---|---|--:|--:|", *rows, sep="\n", flush=True)
