# SPDX-License-Identifier: Apache-2.0
"""`mainstay events`, `availability` and `audit`. The downtime that they report is compared with the outside client's."""

import contextlib
import json
import pathlib
import time

import jsonschema
import pytest

from harness import web_cluster
from harness.manual import typed_lines
from harness.releases import PREVIOUS_RELEASE, apt_install
from nightly.drills import OPENAPI, SHORTEST_GAP_S, TOLERANCE_S, nodes_and_client


def report(admin, node, command, schema):
    host = admin.lab.hosts[node]
    host.run(f"mainstay {command} --json >report.json")
    value = json.loads(host.run("cat report.json").out)
    components = json.loads(OPENAPI.read_text(encoding="utf-8"))["components"]
    jsonschema.validate(value, {"$ref": f"#/components/schemas/{schema}", "components": components})
    return value


def incidents(admin, node, since, options=""):
    return report(admin, node, f"events --incidents --since @{since:.3f} {options}", "Incidents")["incidents"]


def availability(admin, node, since):
    found = report(admin, node, f"availability --since @{since:.3f}", "Availability")
    return found, {row["resource"]: row for row in found["resources"]}


@contextlib.contextmanager
def measured(admin, node, fault):
    """The body causes one outage of Web. Yields a dict that receives the incident, as `node` reports it."""
    client, begin, since, incident = admin.lab.client, time.monotonic(), time.time(), {}
    yield incident
    admin.type_until(node, f"mainstay events --since @{since:.3f}", expect=r"Web started on", timeout=120)
    admin.type(node, "mainstay status wait")
    client.wait_answer(time.monotonic())
    stamps = [stamp for stamp, _ in client.answers(begin)]
    gap = max([SHORTEST_GAP_S] + [later - earlier for earlier, later in zip(stamps, stamps[1:])])
    found, = incidents(admin, node, since, "--resource Web")
    incident.update(found)
    admin.say(f"DOWNTIME {len(admin.lab.hosts)} nodes, {fault}: events {found['downtime_ms'] / 1000}, client {gap:.3f}")
    assert (found["status"], found["complete"]) == ("resolved", True)
    assert abs(found["downtime_ms"] / 1000 - gap) <= TOLERANCE_S[fault]


@pytest.mark.parametrize("node_count", [2, 3])
def test_downtime_agrees_with_client(lab, admin, node_count):
    nodes = nodes_and_client(lab, admin, "--start --enable")
    dc = admin.type("node1", r"mainstay status | grep -oP 'Current DC: \K\w+'").out.strip()
    other = next(node for node in nodes if node != dc)
    admin.type(other, f"mainstay resource move-with-constraint Site {other} --wait=60; mainstay resource clear Site --wait=60")
    since = time.time()
    admin.type(other, "systemd-run --unit=follow -p StandardOutput=file:/root/followed mainstay events --follow --json")

    with measured(admin, other, "resource") as killed:
        admin.type(other, "systemctl kill --signal=KILL apache2")
    assert killed["cause"].startswith(f"Web: monitor failed on {other}") and killed["severity"] == "critical"
    with measured(admin, other, "standby") as moved:
        admin.type(other, f"mainstay resource move Site {dc}")
    assert (moved["cause"], moved["severity"]) == (f"root: mainstay resource move Site {dc}", "info")
    assert [" because " in action["text"] for action in moved["actions"] if "began to stop" in action["text"]] == [True, True]
    with measured(admin, other, "fence") as lost:
        lab.hosts[dc].power_off()
    assert lost["cause"] == f"{dc} was lost" and any(f"{dc} was fenced" in action["text"] for action in lost["actions"])

    admin.chapter("The history survives a restart of mainstayd and the loss of the DC's journal")
    lab.bmcs.boot(dc)
    admin.type_until(other, "mainstay status", expect=rf"Online: \[ {' '.join(nodes)} \]", timeout=120)
    admin.type(other, "mainstay status wait && systemctl restart mainstayd")
    admin.type_until(other, "mainstay status wait")
    admin.type(other, f"mainstay resource move Site {dc}")
    with measured(admin, other, "fence") as fenced:
        admin.type(other, f"mainstay stonith fence {dc} --off")
    assert fenced["cause"].startswith(f"fencing (off) of {dc} was requested")
    assert [each["cause"] for each in incidents(admin, other, since, "Web")[:3]] == [each["cause"] for each in (killed, moved, lost)]
    found, rows = availability(admin, other, since)
    assert found["warnings"] and [each["node"] for each in found["fencing"]] == [dc, dc]
    assert [len(each["offline"]) for each in found["nodes"]] == [2 * (node == dc) for node in nodes]
    assert rows["Web"]["outage_count"] == 5
    assert rows["Web"]["unplanned_ms"] == pytest.approx(sum(each["downtime_ms"] for each in (killed, lost, fenced)), abs=200)
    assert sum(value for key, value in rows["Web"].items() if key.endswith("_ms")) == found["to"] - found["from"]
    admin.type(other, f"mainstay events --since @{since:.3f}; mainstay availability")
    followed = [json.loads(line)["text"] for line in lab.hosts[other].run("systemctl stop follow; cat followed").out.splitlines()]
    assert sum(text.startswith("Web started") for text in followed) == 5


def test_causes_and_audit(lab, admin):
    nodes_and_client(lab, admin, "--start --enable")

    def shows(command, *expect, reject=()):
        since = time.time()
        admin.type("node1", command)
        admin.type_until("node1", f"mainstay status wait >/dev/null && mainstay events --since @{since:.3f}", expect=expect, reject=reject)
        return since

    admin.chapter("Reasons")
    shows("systemctl start apache2 && mainstay resource refresh Web", r"Cause: +Web was active on node1 and node2",
          "because it is active on node1 and node2")
    shows("mainstay resource create DB ocf:pacemaker:Stateful promotable", "DB-clone was promoted")
    shows("mainstay resource move DB-clone --promoted", "began its demotion on .*, because", r"Downtime: +DB-clone:promoted \S+ s$")
    shows("mainstay resource defaults update resource-stickiness=0 && mainstay node standby node2 --wait && "
          "for r in A B C; do mainstay resource create $r ocf:heartbeat:Dummy state=/run/$r op monitor interval=1s --wait; done && "
          "mainstay node unstandby node2", "because node2 is in standby", "began to stop on node1, because .* same score")
    admin.type("node1", "mainstay resource defaults update resource-stickiness=100")

    admin.chapter("Unrelated failures, a restart and a disabled resource")
    since = shows("rm -f /run/A /run/B; ssh node2 rm -f /run/A /run/B", "A started", "B started")
    assert sorted(each["resources"] for each in incidents(admin, "node1", since)) == [["A"], ["B"]]
    _, rows = availability(admin, "node1", shows("mainstay resource restart Web && mainstay resource disable C", "C is disabled"))
    assert [[each["kind"] for each in rows[name]["outages"]] for name in ("Web", "C")] == [["planned"], ["disabled"]]

    admin.chapter("A resource that never starts")
    shows("mainstay resource create ip ocf:heartbeat:IPaddr2 ip=203.0.113.9 --group tunnel --disabled && "
          "mainstay resource create vpn ocf:heartbeat:Dummy --group tunnel --wait; mainstay resource enable ip",
          "critical, ongoing", "ip: start failed", reject="vpn:? [Ss]tart")
    assert availability(admin, "node1", time.time())[1]["vpn"]["outages"][0]["kind"] == "unplanned"

    admin.chapter("The DC restarts during a move")
    admin.type("node1", "mainstay resource create Slow ocf:heartbeat:Delay startdelay=4 stopdelay=0 mondelay=0 --group Site --wait=60")
    since = shows("mainstay resource ban Site && systemctl restart mainstayd", "Slow is running|and Web are running")
    move, = incidents(admin, "node2", since, "Slow")
    assert (move["severity"], move["status"], move["complete"]) == ("info", "resolved", True) and move["downtime_ms"] >= 4000

    admin.chapter("Maintenance mode and a stopped cluster are not uptime")
    admin.type("node1", "mainstay property set maintenance-mode=true && mainstay status wait")
    assert availability(admin, "node1", time.time())[1]["Web"]["availability_percent"] is None
    admin.type("node1", "mainstay property set maintenance-mode=false && mainstay resource clear Site --wait")
    since = shows("mainstay cluster stop --all && mainstay cluster start --all --wait=90", "began to shut down", "Slow started")
    found, rows = availability(admin, "node1", since)
    assert found["unknown"] and rows["Web"]["unplanned_ms"] == 0
    shows("rm -f /run/A; ssh node2 rm -f /run/A", "A started")

    admin.chapter("Audit")
    since = time.time()
    admin.type("node1", "mainstay resource cleanup A && mainstay resource move B && mainstay resource update A passwd=hunter1 --force && "
                        "mainstay resource update A state=/run/A2 passwd=hunter2 --force --wait && "
                        "/usr/libexec/mainstay/crm/crm_resource -r A -p passwd -v hunter3")
    admin.type("node2", f"mainstay audit --since @{since:.3f}", expect="primitive A: state: /run/A -> /run/A2")
    assert len(report(admin, "node2", f"audit --since @{since:.3f}", "Audit")) == 5
    assert not any("hunter" in host.run("journalctl -a -u mainstayd").out for host in lab.hosts.values())
    for heading in ("Incidents", "Availability", "Audit log"):
        for line in typed_lines("docs/events.md", heading):
            lab.hosts["node1"].run(line)

    admin.chapter("The REST API and ACLs")
    for user, permissions in (("reader", "read xpath /cib"), ("tenant", "read xpath /cib deny id VIP deny id tunnel")):
        web_cluster.add_user(admin, user, permissions)
        admin.type("node1", f"usermod -aG systemd-journal {user}")
        for path in ("/incidents?severity=info", "/availability", "/history", "/audit"):
            status, body = web_cluster.request(admin, user, path)
            text = json.dumps(body)
            assert status == 200 and ("Web" in text or path == "/audit")
            assert any(word in text for word in ("VIP", "vpn", "tunnel", "203.0.113")) == (user == "reader")
    assert web_cluster.request(admin, "reader", "/commands", ["events", "--follow"])[0] == 403
    assert web_cluster.request(admin, "reader", "/availability?since=soon")[0] == 400


def test_thousand_resources(lab, admin):
    nodes_and_client(lab, admin, "--start --enable")
    many = "".join(f'<primitive id="R{number}" class="ocf" provider="heartbeat" type="Dummy"/>' for number in range(1000))
    cib = lab.hosts["node1"].run("mainstay cib").out.replace("</resources>", many + "</resources>")
    pathlib.Path(lab.hosts["node1"].root, "root/many.xml").write_text(cib, encoding="utf-8")
    admin.type("node1", "mainstay cib push many.xml && mainstay node standby node1 --wait=300 && mainstay node unstandby node1 --wait",
               timeout=400)
    since = time.time()
    admin.type("node1", "mainstay node standby node2 --wait=300", timeout=400)
    drained, = incidents(admin, "node1", since)
    assert len(drained["outages"]) == 1002 and drained["omitted_actions"] > 0
    assert not availability(admin, "node1", since)[0]["unknown"]
    admin.type("node1", f"mainstay events R999 --since @{since:.3f}", expect="R999 began to stop on node2, because node2 is in standby")
    admin.type("node1", f"journalctl -u mainstayd --since @{since:.3f} -g event=history | wc; bash -c 'time mainstay availability' | tail")


@pytest.mark.hosts(release=PREVIOUS_RELEASE)
def test_with_a_member_of_the_previous_release(lab, admin, new_debs):
    nodes_and_client(lab, admin, "--start --enable")
    admin.type("node1", apt_install(lab.hosts["node1"], new_debs), timeout=300)
    admin.type_until("node1", "mainstay status wait && mainstay status", expect="Current DC: node2")
    with measured(admin, "node1", "resource") as killed:
        admin.type("node2", "systemctl kill --signal=KILL apache2")
    assert killed["cause"].startswith("Web: monitor failed on node2")

    admin.chapter("The earlier release accepts actions with reasons")
    admin.type("node2", "systemctl restart mainstayd")
    admin.type_until("node1", "mainstay status wait && mainstay status", expect=("Current DC: node1", r"Online: \[ node1 node2 \]"))
    with measured(admin, "node1", "standby") as moved:
        admin.type("node2", "mainstay node standby node2")
    assert any("because node2 is in standby" in action["text"] for action in moved["actions"])
