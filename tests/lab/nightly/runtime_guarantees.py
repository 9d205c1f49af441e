# SPDX-License-Identifier: Apache-2.0
"""The assumptions in core/controller/GUARANTEES.md, on booted hosts with fencing. The agent's log is the evidence."""

import pytest

from harness.gated_cluster import GATED, LOG, GatedCluster
from harness.remote_cluster import DEBS, FAR

pytestmark = pytest.mark.hosts(debs=DEBS)
both_sizes = pytest.mark.parametrize("node_count", [2, 3])
with_remote = pytest.mark.parametrize("remotes", [[FAR]], ids=["remote"])


@pytest.fixture
def remotes():
    return []


@pytest.fixture
def host_names(node_count, remotes):
    return [f"node{number + 1}" for number in range(node_count)] + remotes


@pytest.fixture
def fenced():
    return set()


@pytest.fixture
def cluster(lab, remotes, fenced):
    made = GatedCluster(lab)
    made.start()
    if remotes:
        made.add_remote()
    yield made
    assert {host for host, _ in lab.bmcs.switched} == fenced


def hide(cluster, node):
    """Db stays on a node that is not probed, although node1 has the higher score."""
    cluster.configure(f"resource create Db {GATED} meta resource-stickiness=1000",
                      f"constraint location add hidden Db {node} 10 resource-discovery=never")
    cluster.configure("constraint location Db prefers node1=50")
    cluster.shows(f"Db.*Started {node}")


@pytest.mark.parametrize("node_count, command", [
    (2, "systemctl restart mainstayd"), (3, "systemctl kill --kill-who=main -s KILL mainstayd"), (2, "mainstay resource refresh")])
def test_resource_without_discovery_stays_known(cluster, command):
    hide(cluster, "node2")
    cluster.type("node2", command)
    cluster.await_action("node2", "probe", "Db", "end")
    cluster.shows("Db.*Started node2", "Health: OK")
    assert cluster.events() == []


def restart_all_daemons(cluster):
    for node in cluster.nodes:
        cluster.type(node, "systemctl restart --no-block mainstayd")


def test_resource_without_probes_survives_restart_of_all_daemons(cluster):
    hide(cluster, "node2")
    cluster.configure("property set enable-startup-probes=false")
    restart_all_daemons(cluster)
    cluster.await_action("node2", "probe", "Db", "end")
    cluster.shows("Db.*Started node2", "Health: OK")
    assert cluster.events() == []


def kill_daemons(cluster, nodes):
    """systemd restarts none of them until revive_daemons()."""
    for node in nodes:
        cluster.type(node, "mkdir -p /run/systemd/system/mainstayd.service.d && cd $_ && printf '[Service]\\nRestartSec=1h\\n' >late.conf"
                           " && systemctl daemon-reload")
    for node in nodes:
        cluster.type(node, "systemctl kill --kill-who=main -s KILL mainstayd")


def revive_daemons(cluster, nodes):
    for node in nodes:
        cluster.type(node, "rm /run/systemd/system/mainstayd.service.d/late.conf && systemctl daemon-reload"
                           " && systemctl restart --no-block mainstayd")


@with_remote
@pytest.mark.parametrize("meta", ["is-managed=true", "is-managed=false"])
def test_remote_node_survives_restart_of_all_daemons(cluster, meta):
    hide(cluster, FAR)
    cluster.configure(f"resource meta {FAR} {meta}")
    kill_daemons(cluster, cluster.nodes)
    revive_daemons(cluster, cluster.nodes)
    cluster.await_action(FAR, "probe", "Db", "end")
    cluster.shows(f"Db.*Started {FAR}")
    assert cluster.events() == []


@with_remote
@both_sizes
def test_live_migration_outlives_all_daemons(cluster):
    cluster.configure("resource op defaults update timeout=120s", f"resource create Vm {GATED} meta allow-migrate=true",
                      f"constraint location Vm prefers {FAR}=100 node2=50", f"resource create Other {GATED} --disabled")
    cluster.hold(FAR, "migrate_to", "Vm")
    cluster.cli(f"resource ban Vm {FAR}")
    cluster.await_action(FAR, "migrate_to", "Vm")
    kill_daemons(cluster, cluster.nodes)
    revive_daemons(cluster, cluster.nodes)
    for host in ("node2", FAR):
        cluster.await_action(host, "probe", "Other", "end")
    cluster.type("node2", f"cat {LOG}", reject="probe Vm")
    cluster.type("node2", "mkdir -p /run/gated && echo started >/run/gated/state-Vm")  # The virtual machine arrives.
    cluster.release(FAR)
    cluster.shows("Vm.*Started node2")
    cluster.settle()
    assert cluster.events() == [f"begin migrate_to Vm {FAR}", f"end migrate_to Vm {FAR}"]


@pytest.mark.parametrize("node_count, fenced", [(3, {"node3"})])
def test_live_migration_ends_before_its_source_is_fenced(cluster):
    cluster.configure("resource op defaults update timeout=120s", f"resource create Vm {GATED} meta allow-migrate=true",
                      "constraint location Vm prefers node3=100 node2=50", "stonith update ipmi-node3 pcmk_delay_base=20s")
    cluster.hold("node3", "migrate_to", "Vm")
    cluster.cli("resource ban Vm node3")
    cluster.await_action("node3", "migrate_to", "Vm")
    cluster.cli("resource ban Vm node2")
    cluster.lab.network.set_cables("node3", "down", ("eth0",))
    cluster.type_until("node1", "mainstay stonith history", expect="reboot of node3 pending")
    cluster.type("node2", "mkdir -p /run/gated && echo started >/run/gated/state-Vm")  # The virtual machine arrives.
    cluster.type("node2", f"cat {LOG}", reject="stop Vm")
    cluster.await_action("node1", "start", "Vm", "end")
    cluster.type("node2", "test ! -e /run/gated/state-Vm")


@pytest.mark.parametrize("node_count, fenced", [(2, {"node2"}), (3, {"node2"})])
def test_failed_stop_outlives_corosync(cluster):
    cluster.configure(f"resource create Db {GATED} op stop timeout=120s", "constraint location Db prefers node2=100 node1=50")
    cluster.hold("node2", "stop", "Db")
    cluster.type("node2", "touch /run/gated/fail-stop-Db")  # The stop removes what the probe looks for.
    cluster.cli("resource ban Db node2")
    cluster.await_action("node2", "stop", "Db")
    cluster.type("node2", "systemctl kill -s KILL corosync")
    cluster.type_until("node2", "journalctl -u mainstayd -o cat | sed -n '/lost the connection to corosync/,$p'", expect="is synchronized")
    cluster.release("node2")
    cluster.await_action("node1", "start", "Db")
    cluster.type("node1", "mainstay stonith history", expect="reboot of node2 by .* successful")


@with_remote
def test_disabled_remote_node_is_not_fenced_after_restart_of_all_daemons(cluster):
    cluster.configure(f"resource disable {FAR}")
    kill_daemons(cluster, cluster.nodes)
    revive_daemons(cluster, cluster.nodes)
    cluster.shows(r"Online: \[ node1 node2 \]", reject="UNCLEAN")
    cluster.pass_a_transition()


@both_sizes
def test_unrecorded_promotion_outlives_its_daemon(cluster):
    cluster.configure("resource op defaults update record-pending=false", f"resource create Db {GATED} promotable target-role=Unpromoted",
                      "constraint location Db-clone prefers node2=50")
    cluster.hold("node2", "promote", "Db")
    cluster.cli("resource meta Db-clone target-role=Started")
    cluster.await_action("node2", "promote", "Db")
    kill_daemons(cluster, ["node2"])
    cluster.type_until("node1", "mainstay status", expect="its mainstayd is not running")
    cluster.type_until("node1", "mainstay status wait 5", code=None, expect="mainstayd")
    assert "begin promote Db node1" not in cluster.events()
    cluster.release("node2")
    revive_daemons(cluster, ["node2"])
    cluster.shows(r"Promoted: \[ node\d \]")


EDITS = {"update": "resource update Db size=2", "delete": "resource delete Db --force", "ungroup": "resource ungroup G",
         "unmanage": "resource unmanage Db", "refresh": "resource refresh Db"}


@pytest.mark.parametrize("edit", EDITS)
def test_edit_during_stop_keeps_the_order(cluster, edit):
    cluster.configure(f"resource create Fs {GATED} --group G", f"resource create Db {GATED} size=1 --group G",
                      "constraint location G prefers node1=50")
    cluster.hold("node1", "stop", "Db")
    cluster.cli("node standby node1")
    cluster.await_action("node1", "stop", "Db")
    cluster.cli(EDITS[edit])
    cluster.pass_a_transition()
    assert "begin stop Fs node1" not in cluster.events()
    cluster.release("node1")
    cluster.shows("Fs.*Started node2")
    cluster.assert_in_order("end stop Db node1", "begin stop Fs node1", "end stop Fs node1", "begin start Fs node2")


SLOW_ACTIONS = {"probe": "resource refresh Slow", "start": "resource enable Slow-clone", "promote": "resource enable Slow-clone",
                "demote": "resource disable Slow-clone", "stop": "resource disable Slow-clone"}


@pytest.mark.parametrize("action", SLOW_ACTIONS)
def test_slow_action_delays_no_unrelated_resource(cluster, action):
    """Other is recovered on the node of the slow action, and then moves away from it."""
    cluster.configure(f"resource create Slow {GATED} promotable" + (" --disabled" if "enable" in SLOW_ACTIONS[action] else ""),
                      f"resource create Other {GATED} op monitor interval=1s",
                      "constraint location Slow-clone avoids node2", "constraint location Other prefers node1=50")
    cluster.hold("node1", action, "Slow")
    cluster.cli(SLOW_ACTIONS[action])
    cluster.await_action("node1", action, "Slow")
    cluster.type("node1", "rm /run/gated/state-Other")
    cluster.await_action("node1", "start", "Other", "end")
    cluster.cli("resource ban Other node1")
    cluster.await_action("node2", "start", "Other", "end")
    cluster.type("node1", f"cat {LOG}", reject=f" end {action} Slow$")
    cluster.release("node1")
    cluster.await_action("node1", action, "Slow", "end")
    cluster.shows("Other.*Started node2", reject=rf"Slow.*{action} on")


@both_sizes
def test_optional_order_holds_during_demotion(cluster):
    cluster.configure(f"resource create Db {GATED} promotable notify=true", f"resource create Ip {GATED}",
                      "constraint location Db-clone prefers node1=50", "constraint colocation add Ip with Promoted Db-clone",
                      "constraint order promote Db-clone then start Ip symmetrical=false",
                      "constraint order demote Db-clone then stop Ip symmetrical=false score=0")
    cluster.shows(r"Promoted: \[ node1 \]")
    cluster.hold("node1", "demote", "Db")
    cluster.cli("resource ban Db-clone node1 --promoted")
    cluster.await_action("node1", "demote", "Db")
    cluster.type_until("node1", "mainstay cib", expect='name="master-Db" value="5"')
    cluster.pass_a_transition()
    assert "begin stop Ip node1" not in cluster.events()
    cluster.release("node1")
    cluster.shows(r"Promoted: \[ node[23] \]", r"Ip.*Started node[23]")
    cluster.assert_in_order("end demote Db node1", "end post-demote Db node1", "begin stop Ip node1")


@pytest.mark.parametrize("first, constraints", [
    ("Ip", ["order Ip then Db", "colocation add Db with Ip"]),
    ("Ip-clone", ["order promote Ip-clone then start Db", "colocation add Db with Promoted Ip-clone"])], ids=["primitive", "promotable"])
def test_refresh_in_maintenance_leaves_dependents_alone(cluster, first, constraints):
    cluster.configure(f"resource create Ip {GATED}" + (" promotable" if first != "Ip" else ""), f"resource create Db {GATED}",
                      *(f"constraint {each}" for each in constraints))
    cluster.configure(f"resource meta {first} maintenance=true")
    for node in cluster.nodes:
        cluster.hold(node, "probe", "Ip")
    cluster.cli("resource refresh Ip")
    cluster.await_action("node1", "probe", "Ip")
    cluster.pass_a_transition()
    for node in cluster.nodes:
        cluster.release(node)
    cluster.shows("Db.*Started")
    assert cluster.events() == []


@pytest.mark.parametrize("change, actions", [("size=2", []), ("instance=new", ["begin stop", "end stop", "begin start", "end start"])])
def test_refresh_in_maintenance_adopts_parameters(cluster, change, actions):
    cluster.configure(f"resource create Db {GATED} size=1 instance=old", "constraint location Db prefers node1=50")
    for line in ("resource meta Db maintenance=true", f"resource update Db {change}", "resource refresh Db",
                 "resource meta Db maintenance="):
        cluster.cli(line)
        cluster.settle()
    assert cluster.events() == [f"{action} Db node1" for action in actions]
    cluster.type("node1", "ls /run/gated", expect="state-new" if actions else "state-old", reject="state-old" if actions else "state-new")


@pytest.mark.parametrize("refresh", ["resource refresh", "resource refresh Db"])
def test_refresh_in_maintenance_releases_a_deleted_resource(cluster, refresh):
    cluster.configure(f"resource create Db {GATED} instance=old", "constraint location Db prefers node1=50")
    for line in ("property set maintenance-mode=true", "resource delete Db --force", refresh, "property set maintenance-mode=false",
                 "resource refresh"):
        cluster.cli(line)
        cluster.settle()
    cluster.shows("Health: OK", reject=("Db",))
    assert cluster.events() == []
    cluster.type("node1", "ls /run/gated", expect="state-old")


@with_remote
def test_absent_remote_node_delays_no_new_resource(lab, cluster):
    hide(cluster, FAR)
    cluster.cli(f"node maintenance {FAR} --wait")
    lab.hosts[FAR].power_off()
    cluster.pass_a_transition()
    cluster.shows(f"Db.*Started {FAR}", f"no connection to remote node {FAR}", reject=("Recovery in progress", "3 of 3 nodes"))
    assert cluster.events() == []


def test_node_in_maintenance_without_daemon_delays_no_new_resource(cluster):
    hide(cluster, "node2")
    cluster.cli("node maintenance node2 --wait")
    kill_daemons(cluster, ["node2"])
    cluster.pass_a_transition(code=6)  # Only one disk has the change.
    revive_daemons(cluster, ["node2"])
    cluster.type_until("node2", "mainstay status", expect="Unrelated.*Started")
    cluster.cli("node unmaintenance node2")
    cluster.shows("Db.*Started node2", "Health: OK")
    assert cluster.events() == []


def test_start_fails_if_it_cannot_be_recorded(cluster):
    cluster.type("node1", "mount -t tmpfs -o ro none /run/mainstay/started && nsenter -m -t $(pidof mainstayd) sh -c"
                          " 'mountpoint -q /run/mainstay/started || mount -t tmpfs -o ro none /run/mainstay/started'")
    cluster.configure(f"resource create Db {GATED} --disabled", "constraint location Db prefers node1=50")
    cluster.cli("resource enable Db")
    cluster.shows("Db.*Started node2", "cannot record the action")
    assert "begin start Db node1" not in cluster.events()
