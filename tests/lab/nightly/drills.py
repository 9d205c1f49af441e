# SPDX-License-Identifier: Apache-2.0
"""`mainstay drill` on two and three nodes. The downtime that it reports is compared with the outside client's."""

import json
import pathlib
import time

import jsonschema
import pytest

from harness import web_cluster
from harness.running import ROOT

OPENAPI = pathlib.Path(ROOT, "docs/reference/openapi.json")
SHORTEST_GAP_S = 0.05
# The cluster sees an outage from the start of an agent's action to its end, and the client only while no page arrives.
TOLERANCE_S = {"resource": 1.0, "standby": 1.0, "fence": 2.0}


def nodes_and_client(lab, admin, options):
    lab.boot_all()
    web_cluster.create(admin, list(lab.hosts), options)
    lab.client.start(web_cluster.VIP)
    lab.owners.start(web_cluster.VIP)
    lab.client.wait_answer(time.monotonic())
    return list(lab.hosts)


def measured_drill(lab, admin, target, resource="Web"):
    """Runs one drill, and compares the downtime of `resource`, with its failback, with the gaps that the client saw."""
    before, begin = web_cluster.configuration(admin, "node1"), time.monotonic()
    admin.type("node1", f"mainstay drill {target} --yes --json --report report.json >/dev/null", timeout=400)
    report = json.loads(admin.type("node1", "cat report.json").out)
    jsonschema.validate(report, json.loads(OPENAPI.read_text(encoding="utf-8"))["components"]["schemas"]["Drills"])
    drill, = report["drills"]
    lab.client.wait_answer(time.monotonic())
    stamps = [stamp for stamp, _ in lab.client.answers(begin)]
    gaps = [later - earlier for earlier, later in zip(stamps, stamps[1:]) if later - earlier > SHORTEST_GAP_S]
    reported = [outage["downtime_ms"] / 1000 for outage in drill["outages"] + drill["restore_outages"] if outage["resource"] == resource]
    admin.say(f"DOWNTIME {len(lab.hosts)} nodes, {target}: drill {reported}, client {[round(gap, 3) for gap in gaps]}")
    assert (drill["result"], drill["not_restored"]) == ("passed", [])
    assert reported and abs(sum(reported) - sum(gaps)) <= TOLERANCE_S[drill["fault"]]
    assert web_cluster.configuration(admin, "node1") == before
    return drill


@pytest.mark.parametrize("node_count", [2, 3])
def test_downtime_agrees_with_client(lab, admin, node_count):
    """On three nodes the cluster does not start at boot, so the drill must start it."""
    active = nodes_and_client(lab, admin, "--start --enable" if node_count == 2 else "--start")[-1]
    assert not measured_drill(lab, admin, "resource Web")["simulated"]
    assert measured_drill(lab, admin, "resource VIP")["simulated"]
    measured_drill(lab, admin, f"standby {active}")
    measured_drill(lab, admin, f"fence {active}")
    assert lab.bmcs.switched == [(active, "off"), (active, "on")]

    admin.chapter("The default series")
    admin.type("node1", "mainstay drill --yes", timeout=900,
               expect=(r"Fence node1: skipped", rf"Drain {active}: passed", rf"^{node_count + 2} passed, 1 skipped$"))
    admin.type("node1", "mainstay check --strict")
    admin.claim(not lab.owners.doubles(0), "the address was never on two hosts")


def test_refusals_and_interruptions(lab, admin):
    nodes_and_client(lab, admin, "--start --enable")

    admin.chapter("Refusals change nothing")
    admin.type("node1", "mainstay drill", code=1, expect=("Drain node2: planned", "Use --yes in scripts"))
    admin.type("node1", "echo n | script -qec 'mainstay drill' /dev/null", code=1, expect=("Are you sure", "not confirmed"))
    admin.type("node1", "mainstay drill fence node1 --yes", code=1, expect="cannot fence the node on which it runs")
    for fault, repair, target, reason in (
            ("node standby node1", "node unstandby node1", "resource Web", "degraded cluster: node1 is in standby"),
            ("resource ban Site node1", "resource clear Site", "standby node2", "no recovery of VIP, Web"),
            ("stonith disable ipmi-node2", "stonith enable ipmi-node2", "fence node2", "no device can fence node2")):
        admin.type("node1", f"mainstay {fault} --wait=60")
        admin.type("node1", f"mainstay drill {target} --yes", code=1, expect=reason)
        admin.type("node1", f"mainstay {repair} --wait=60")
    assert not lab.bmcs.switched

    admin.chapter("A monitor that polls is part of the downtime")
    admin.type("node1", "mainstay resource create Slow ocf:heartbeat:Delay startdelay=5 stopdelay=0 mondelay=0 --group Site --wait=60")
    before = web_cluster.configuration(admin, "node1")
    admin.type("node1", "mainstay drill resource Slow --yes", expect=r"Slow: ([5-9]|\d\d)\.\d\d s \(node2\)")

    start = "systemd-run --unit={} -p StandardOutput=file:/root/{} mainstay drill standby node2 --yes"
    moving = r"Slow\s.*Starting node1"
    admin.chapter("An interrupted drill restores the previous state")
    admin.type("node1", start.format("first", "first"))
    admin.type_until("node1", "mainstay status", expect=moving)
    admin.type("node2", "mainstay drill resource Web --yes", code=1, expect="another drill is running")
    admin.type("node1", "systemctl stop first && cat first", expect=("Drain node2: failed", "Reason: interrupted"), reject="Not restored")
    assert web_cluster.configuration(admin, "node1") == before

    admin.chapter("A drill continues through a restart of the daemon")
    admin.type("node1", start.format("second", "second"))
    admin.type_until("node1", "mainstay status", expect=r"Slow\s.*Started node1|Slow\s.*Starting node2")
    admin.type("node1", "systemctl restart mainstayd")
    admin.type_until("node1", "cat second", expect="^1 passed", timeout=120)

    admin.chapter("Another node undoes a killed drill")
    admin.type("node1", "mainstay resource move-with-constraint Site node2 --wait=60 && mainstay resource clear Site --wait=60")
    admin.type("node1", start.format("third", "third"))
    admin.type_until("node1", "mainstay status", expect=moving)
    admin.type("node1", "systemctl kill --signal=KILL third")
    admin.type("node2", "mainstay check", code=78, expect="a drill on node2 is running or was interrupted")
    admin.type("node2", "mainstay drill restore && mainstay resource move Site node2")
    assert web_cluster.configuration(admin, "node1") == before

    admin.chapter("A failover that does not work fails the drill, and the service returns")
    admin.type("node1", "mainstay resource delete Slow && echo Broken >/etc/apache2/conf-enabled/broken.conf")
    admin.type("node1", "mainstay drill standby node2 --yes", code=1, expect=("did not recover Web", "still down"))
    lab.client.wait_answer(time.monotonic(), "node2")
    admin.type("node1", "rm /etc/apache2/conf-enabled/broken.conf && mainstay resource cleanup && mainstay status wait")

    admin.chapter("The REST API and ACLs")
    web_cluster.add_user(admin, "reader", "read xpath /cib")
    web_cluster.add_user(admin, "writer", "write xpath /cib")
    assert web_cluster.request(admin, "reader", "/plan", ["drill"])[1]["drills"][0]["result"] == "planned"
    words = ["drill", "resource", "Web", "--yes", "--json"]
    for user, result in (("reader", "refused"), ("writer", "passed")):
        drill, = json.loads(web_cluster.request(admin, user, "/commands", words)[1]["output"])["drills"]
        assert (drill["result"], drill["simulated"]) == (result, True)


def test_promoted_role_returns(lab, admin):
    nodes_and_client(lab, admin, "--start --enable")
    admin.type("node1", "mainstay resource create DB ocf:pacemaker:Stateful promotable --wait=60")
    promoted = admin.type_until("node1", "mainstay status | grep -oP ' Promoted: \\[ \\K\\w+'").out.strip()
    admin.type("node1", "mainstay drill resource DB-clone --yes", expect=rf"Fail DB on {promoted} \(simulated failure\): passed")
    admin.type("node1", f"mainstay drill standby {promoted} --yes",
               expect=rf"DB-clone:promoted: \S+ s \({promoted} -> ", reject="Not restored")
