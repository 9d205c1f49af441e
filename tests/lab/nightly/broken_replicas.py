# SPDX-License-Identifier: Apache-2.0
"""The details of a script agent on fenced nodes: status, metrics, checks of load balancers, and the operations that promote a replica."""

import json

import pytest

from harness import files
from harness.remote_cluster import DEBS, FAR, RemoteCluster

NODES = ("node1", "node2", "node3")
AGENT = """#!/bin/sh
if [ "$1" = monitor ]; then
  [ -e /run/broken ] && fit=false || fit=true
  printf 'mainstay-detail:%s\\n' "summary=<b>private</b> words" fit_for_promotion=$fit lag_seconds=1.5 >&2
fi
while [ "$1" = start ] && [ -e /run/slow ]; do sleep 0.1; done
exec /usr/lib/ocf/resource.d/pacemaker/Stateful "$@"
"""
REFUSAL = r"broken replica of db-clone on node2 \(<b>private</b> words\) would be promoted"
MOVE = "mainstay resource move db-clone {} --promoted 2>&1"
CHECK = "curl -s -o /dev/null -w '%{{http_code}}' http://{}:9664/resources/db-clone/unpromoted"


def set_up(lab, admin):
    lab.boot_all()
    for node in NODES:
        files.write(lab.hosts[node].root, "/usr/lib/ocf/resource.d/site/Db", AGENT, 0o755)
        admin.type(node, "systemctl start mainstay-metrics.socket")
    admin.type("node1", f"mainstay cluster setup field {' '.join(NODES)} --start --wait=100")
    admin.configure_fencing(NODES)
    # With this interval, only the check of an operation notices a fault.
    admin.type("node1", "mainstay resource create db ocf:site:Db op monitor interval=1h op monitor interval=2h role=Promoted "
                        "promotable --wait && mainstay constraint location db-clone prefers node2=1")
    admin.type("node1", f"{MOVE.format('node1')} || true")
    admin.type_until("node1", "mainstay status", expect=("^Health: OK", r"Promoted: \[ node1 \]", "db on node2: .*; fit for promotion"))


@pytest.mark.hosts(*NODES)
def test_broken_replicas(lab, admin):
    set_up(lab, admin)
    admin.type("node1", CHECK.format("node2"), expect="200")

    admin.chapter("Two moves at once notice the fault")
    admin.type("node2", "touch /run/broken")
    admin.type("node3", f"{MOVE.format('node2')} & ssh node1 '{MOVE.format('node2')}'; wait", expect=f"(?s){REFUSAL}.*{REFUSAL}")
    admin.type_until("node3", "mainstay plan --node-down node1", expect="db to promote on node3")

    admin.chapter("Every view shows the replica, also after restarts of mainstayd")
    for node in ("", "node2", "node1"):
        if node:
            admin.type(node, "systemctl restart mainstayd")
        admin.type("node3", "mainstay status wait 60")
        admin.type_until("node3", "mainstay status --check", code=1, expect="A replica of db-clone is broken")
        admin.type("node1", CHECK.format("node2"), expect="503")
        admin.type_until("node1", CHECK.format("node3"), expect="200")
    admin.type("node1", "curl -s http://node1:9664/metrics", expect=(
        'mainstay_instance_fit_for_promotion{node="node2",resource="db"} 0', 'mainstay_resource_degraded{resource="db-clone"} 1',
        r'mainstay_instance_detail{name="lag_seconds",node="node3",resource="db"} 1\.5'))
    details = json.loads(admin.type("node1", "mainstay status --json").out)["details"]
    common = {"resource": "db", "summary": "<b>private</b> words", "values": {"lag_seconds": "1.5"}}
    expected = [{**common, "node": node, "fit_for_promotion": node != "node2"} for node in NODES]
    assert sorted(details, key=lambda each: each["node"]) == expected

    admin.chapter("ACLs hide the agent's text, and the reports of hidden resources")
    admin.type("node1", "useradd -G haclient reader && useradd -G haclient stranger && mainstay acl role create all read xpath /cib && "
                        "mainstay acl role create nodes read xpath //nodes && mainstay acl user create reader all && "
                        "mainstay acl user create stranger nodes && mainstay acl enable")
    admin.type("node1", "runuser -u reader -- mainstay status", expect="db on node2: NOT fit for promotion$", reject="private|lag_seconds")
    query = "/usr/libexec/mainstay/crm/attrd_updater -Q -N node2 -n '#mainstay-details-db' 2>&1"
    admin.type("node1", f"runuser -u reader -- {query}", expect="fit_for_promotion=false", reject="private")
    admin.type("node1", f"runuser -u stranger -- {query}", code=None, reject="fit_for_promotion")

    admin.chapter("A healthy replica may be promoted")
    admin.type("node1", MOVE.format("node3"), expect="is promoted on node 'node3'")

    admin.chapter("A command that needs the broken replica is refused")
    admin.type("node1", "mainstay node standby node1 --wait")
    for command in ("node standby node3", "resource ban db-clone node3"):
        admin.type("node1", f"mainstay {command} 2>&1", code=1, expect=REFUSAL)

    admin.chapter("The cluster waits for the last primary, until the loss is accepted")
    admin.type("node1", "mainstay cluster stop node3 2>&1", code=1, expect="leaves no primary, because the broken replica .* on node2")
    for words, cause in (("db node2", "promoted on node3"), ("db node9", "no node 'node9'"), ("ipmi-node1 node2", "no promotable clone")):
        admin.type("node1", f"mainstay resource accept-loss {words} 2>&1", code=1, expect=cause)
    admin.type("node1", "mainstay cluster stop node3 --force 2>&1", expect="Warning: the stop leaves no primary")
    admin.type_until("node1", "mainstay status wait 30 && mainstay status", expect="accept-loss db-clone node2", reject="Promoted: ")
    admin.type("node1", "mainstay resource accept-loss db-clone node2 --wait", expect="is promoted on node 'node2'")

    admin.chapter("--force accepts the loss, too")
    admin.type("node1", "touch /run/broken && mainstay node unstandby node1 --wait")
    admin.type("node1", "mainstay node standby node2 --force --wait 2>&1", expect="Warning: the broken replica of db-clone on node1")
    admin.type_until("node1", "mainstay status", expect=r"Promoted: \[ node1 \]")

    admin.chapter("A command that needs a replica that is still starting is refused")
    admin.type("node2", "touch /run/slow")
    admin.type("node1", "mainstay node unstandby node2")
    for command in ("node standby node1", "cluster stop node1"):
        admin.type("node1", f"mainstay {command} 2>&1", code=1, expect=r"on node2 \(not started yet\)")
    admin.type("node2", "rm /run/slow && mainstay status wait")

    admin.chapter("A stop of all nodes that misses one leaves no standby")
    admin.type("node1", "rm /run/broken && mainstay node unstandby --all && mainstay cluster start --all --wait")
    admin.type("node3", "systemctl stop ssh")
    admin.type("node1", "mainstay cluster stop --all", code=1)
    admin.type("node3", "systemctl start ssh && mainstay cluster start --all --wait && mainstay status", reject="standby")

    admin.chapter("A stop of the last nodes by name promotes no replica")
    admin.type_until("node1", "mainstay status wait 30 && mainstay status", expect="Promoted: ")
    admin.type("node1", "mainstay cluster stop node3 && mainstay status wait 30")
    since = admin.type("node1", "date +%s.%N").out.strip()
    admin.type("node1", "mainstay cluster stop node2 node1 --yes")
    for node in ("node1", "node2"):
        admin.type(node, f"journalctl -u mainstayd --since=@{float(since):.6f}", reject="action=promote")


@pytest.mark.hosts("node1", "node2", FAR, debs=DEBS)
def test_primary_on_a_remote_node(lab):
    cluster = RemoteCluster(lab)
    for host in lab.hosts.values():
        files.write(host.root, "/usr/lib/ocf/resource.d/site/Db", AGENT, 0o755)
    cluster.start()
    cluster.add_remote()
    cluster.cli("resource create db ocf:site:Db op monitor interval=2s op monitor interval=1h role=Promoted promotable --disabled")
    cluster.cli(f"constraint location db-clone rule role=Promoted score=1000 '#uname' eq {FAR}")
    cluster.cli("resource enable db-clone")
    cluster.shows(rf"Promoted: \[ {FAR} \]", "Health: OK")

    cluster.chapter("The record follows the replicas, also after the connection has moved")
    cluster.type_until("node1", f"mainstay node attribute {FAR}", expect="mainstay-data-db=primary")
    cluster.cli(f"resource move {FAR}")
    for node in cluster.nodes:
        cluster.type(node, "touch /run/broken")
        cluster.type_until("node1", f"mainstay node attribute {node}", expect="mainstay-data-db=outdated")

    cluster.chapter("The cluster waits for the last primary")
    cluster.cli(f"stonith fence {FAR} --off")
    cluster.shows("accept-loss db-clone", reject="Promoted: ")
