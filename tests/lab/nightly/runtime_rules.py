# SPDX-License-Identifier: Apache-2.0
"""On booted hosts with fencing: a restart is invisible, a wait causes no damage, and the right configuration wins."""

import pytest

from harness.gated_cluster import GATED, LOG, GatedCluster
from harness.remote_cluster import DEBS, FAR, TOOLS

FREEZER = "/sys/fs/cgroup/system.slice/mainstayd.service/cgroup.freeze"


@pytest.fixture
def fenced():
    return set()


@pytest.fixture
def cluster(lab, fenced):
    made = GatedCluster(lab)
    made.start()
    yield made
    assert {host for host, _ in lab.bmcs.switched} == fenced


def restart(cluster, *nodes):
    """Returns when each of the new daemons has probed Db."""
    for node in nodes:
        cluster.type(node, f": >{LOG} && systemctl restart --no-block mainstayd")
    for node in nodes:
        cluster.await_action(node, "probe", "Db", "end")
    cluster.settle()


def test_waiting_restart_withholds_no_stop(cluster):
    cluster.configure(f"resource create Slow {GATED}", f"resource create Db {GATED}",
                      "constraint location Slow prefers node2=50", "constraint location Db prefers node2=50")
    cluster.hold("node2", "stop", "Slow")
    cluster.cli("resource ban Slow node2")
    cluster.await_action("node2", "stop", "Slow")
    cluster.type("node2", "systemctl restart --no-block mainstayd")
    cluster.type_until("node2", "systemctl is-active mainstayd", code=3, expect="deactivating")
    cluster.cli("node standby node2")
    cluster.await_action("node1", "start", "Db", "end")
    cluster.release("node2")
    cluster.shows("Slow.*Started node1", "Db.*Started node1")


@pytest.mark.parametrize("node_count, restarted", [(2, ["node2"]), (3, ["node1", "node2", "node3"])], ids=["one", "all"])
def test_blocked_resource_stays_blocked(cluster, restarted):
    cluster.configure(f"resource create Db {GATED} op monitor interval=1s on-fail=block", "constraint location Db prefers node2=50")
    cluster.type("node2", "rm /run/gated/state-Db")
    cluster.shows("Db.*FAILED node2.*blocked")
    restart(cluster, *restarted)
    cluster.shows("Db.*FAILED node2.*blocked")
    assert cluster.events() == []


def test_stopped_peer_stays_known(cluster):
    cluster.configure(f"resource create Db {GATED} op monitor interval=1s")
    cluster.type("node2", "systemctl stop mainstayd")
    restart(cluster, "node1")
    cluster.type("node1", "rm /run/gated/state-Db")
    cluster.await_action("node1", "start", "Db", "end")
    cluster.shows("Db.*Started node1", reject="UNCLEAN")


def test_stop_does_not_wait_for_hung_monitor(cluster):
    cluster.configure(f"resource create Db {GATED} op monitor interval=1s timeout=600s op stop timeout=10s",
                      "constraint location Db prefers node2=50")
    cluster.hold("node2", "monitor", "Db")
    cluster.type_until("node2", "pgrep -f '^sleep 0.05'")
    cluster.cli("resource ban Db node2")
    cluster.type_until("node2", f"cat {LOG}", expect=" end stop Db$", timeout=30)
    cluster.shows("Db.*Started node1", reject="Failed")


def test_attribute_write_returns_without_membership(lab, cluster):
    cluster.cli("cluster config update totem token=60000")
    cluster.type_until("node1", "corosync-cmapctl -g runtime.config.totem.token", expect="60000")
    cluster.type("node1", f"{TOOLS}/crm_attribute -l reboot -n lag -v 0")
    lab.hosts["node2"].pull_cables()
    cluster.type("node1", f"for n in 1 2 3; do timeout 10 {TOOLS}/crm_attribute -l reboot -n lag -v $n || exit; done")
    cluster.type("node1", f"timeout 10 {TOOLS}/crm_attribute -l reboot -n lag -G -q", expect="^[0-3]$")
    lab.hosts["node2"].plug_cables()
    cluster.type_until("node2", f"{TOOLS}/crm_attribute -N node1 -l reboot -n lag -G -q", expect="^3$")


@pytest.mark.hosts("node1", "node2", FAR, debs=DEBS)
def test_remote_monitor_outlasts_a_silent_cluster(lab, cluster):
    cluster.add_remote()
    cluster.configure(f"resource create Db {GATED} op monitor interval=1s timeout=5s", f"constraint location Db prefers {FAR}")
    cluster.cli("cluster config update totem token=60000")
    cluster.type_until("node1", "corosync-cmapctl -g runtime.config.totem.token", expect="60000")
    cluster.type(FAR, "echo 'crm_attribute -l forever -n runs -v $$' >/run/gated/monitor")
    holder = lab.hosts[cluster.node_of(FAR)]
    holder.pull_cables()
    cluster.type(FAR, f"for n in 1 2 3; do timeout 10 {TOOLS}/crm_attribute -l reboot -n lag -v $n || exit; done")
    cluster.type_until(FAR, "journalctl -u mainstay-remoted", expect="may have waited for the cluster")
    holder.plug_cables()
    cluster.type_until("node2", f"{TOOLS}/crm_attribute -N {FAR} -l reboot -n lag -G -q", expect="^3$")
    cluster.shows(f"Db.*Started {FAR}", reject="Failed")
    assert cluster.events() == []


@pytest.mark.parametrize("host_names", [["node1", "node2", FAR], ["node1", "node2", "node3", FAR]], ids=["2", "3"])
@pytest.mark.hosts(debs=DEBS)
def test_remote_tools_return_without_membership(lab, cluster):
    cluster.add_remote()
    cluster.cli("resource create Db ocf:pacemaker:Dummy clone --wait")  # Only a node with a clone may write other nodes' attributes.
    cluster.cli("cluster config update totem token=60000")
    cluster.type_until("node1", "corosync-cmapctl -g runtime.config.totem.token", expect=r"60\d{3}")
    holder = lab.hosts[cluster.node_of(FAR)]
    other = next(node for node in cluster.nodes if node != holder.name)
    lag = f"timeout 10 {TOOLS}/crm_attribute -N {other} -l reboot -n lag"
    cluster.type(FAR, f"{lag} -v 0")
    cluster.settle()
    reads = f"{lag} -G -q && timeout 10 {TOOLS}/crm_node -l && OCF_RESOURCE_INSTANCE=Db timeout 10 {TOOLS}/crm_mon -1"
    cluster.type(FAR, f"{reads} && {reads}")
    holder.pull_cables()
    cluster.type(FAR, f"for n in 1 2 3; do {lag} -v $n && {reads} || exit; done", expect="^0$")
    holder.plug_cables()
    cluster.type_until(other, f"{lag} -G -q", expect="^3$")


def test_systemd_kills_a_traced_daemon(lab, cluster):
    """The tracer stops the daemon, and waits until it has ended."""
    pid = lab.hosts["node2"].run("systemctl show -P MainPID mainstayd").out.strip()
    trace = f"import ctypes, os; ctypes.CDLL(None).ptrace(16, {pid}, 0, 0); os.waitpid({pid}, 0); print(os.waitpid({pid}, 0)[1])"
    assert lab.hosts["node2"].run(f"/usr/bin/python3 -c '{trace}'", timeout=60).out.strip() == "9"
    cluster.shows(r"\* Online: \[ node1 node2 \]", "Health: OK")


@pytest.mark.parametrize("node_count", [2, 3])
def test_frozen_dc_blocks_no_recovery(cluster):
    dc = cluster.status()["cluster"]["dc"]
    cluster.shell = next(node for node in cluster.nodes if node != dc)
    cluster.configure(f"resource create Db {GATED} op monitor interval=1s", f"constraint location Db prefers {cluster.shell}")
    cluster.type(dc, f"echo 1 >{FREEZER}")
    cluster.type(cluster.shell, "rm /run/gated/state-Db")
    cluster.await_action(cluster.shell, "start", "Db", "end")
    cluster.type(dc, f"echo 0 >{FREEZER}")
    cluster.shows(rf"\* Online: \[ {' '.join(cluster.nodes)} \]", f"Db.*Started {cluster.shell}")


@pytest.mark.parametrize("node_count", [2, 3])
def test_stalled_daemon_applies_new_parameters(cluster):
    cluster.shell = cluster.status()["cluster"]["dc"]
    stalled = next(node for node in cluster.nodes if node != cluster.shell)
    cluster.configure(f"resource create Db {GATED} op monitor interval=10s", f"constraint location Db prefers {stalled}")
    cluster.type(stalled, f"echo 1 >{FREEZER}")
    cluster.type(cluster.shell, "systemd-run mainstay resource update Db instance=new")
    cluster.type_until(cluster.shell, "journalctl -u mainstayd", expect="waiting for nodes to write the configuration")
    cluster.type(stalled, f"echo 0 >{FREEZER}")
    cluster.type_until(stalled, "ls /run/gated", expect="state-new", reject="state-Db")
    cluster.shows(f"Db.*Started {stalled}", "Health: OK")


@pytest.mark.parametrize("node_count, fenced", [(2, {"node1"}), (3, {"node1"}), (2, set())], ids=["2", "3", "resumes"])
def test_join_continues_without_a_daemon_that_cannot_be_killed(cluster, fenced):
    cluster.shell = "node2"
    cluster.configure(f"resource create Db {GATED}", "constraint location Db prefers node1=100 node2=50",
                      f"resource create Web {GATED}", "constraint location Web prefers node2=50")
    # Without its watchdog, systemd leaves the frozen daemon in place, like one that waits in the kernel.
    cluster.type("node1", f"systemctl service-watchdogs no && echo 1 >{FREEZER}")
    for node in cluster.nodes[1:]:
        cluster.type(node, "systemctl restart mainstayd")
    cluster.type_until("node2", f"cat {LOG}", expect=" end probe Web$", timeout=90)
    if fenced:
        cluster.shows("Db.*Started node2", "Web.*Started node2", timeout=120)
    else:
        cluster.type("node1", f"echo 0 >{FREEZER}")
        cluster.await_action("node1", "probe", "Db", "end")
        cluster.shows("Db.*Started node1", "Web.*Started node2", "Health: OK")
    cluster.type("node2", f"cat {LOG}", reject=" stop " if fenced else " (start|stop) ")


@pytest.mark.parametrize("is_diverged", [False, True], ids=["ancestor", "diverged"])
def test_forced_survivor_keeps_its_configuration(cluster, is_diverged):
    cluster.type("node2", "mainstay cluster stop")
    if is_diverged:
        for number in range(5):
            cluster.cli(f"resource create Lost{number} {GATED}")
    cluster.cli("cluster disable && mainstay cluster stop --force")
    cluster.shell = "node2"
    cluster.cli("cluster start")
    cluster.type_until("node2", "mainstay status", expect="WITHOUT quorum")
    cluster.cli("quorum unblock --force")
    cluster.cli(f"resource create Db {GATED}", code=6)
    cluster.await_boot("node1")
    cluster.shows("Db.*Started node2", "may be outdated")
    cluster.type("node1", "mainstay cluster start")
    status = cluster.shows(r"\* Online: \[ node1 node2 \]", "Db.*Started", reject=("Lost0", "may be outdated"))
    assert ("have diverged" in status) == is_diverged
    if is_diverged:
        cluster.type("node1", "grep -l Lost4 /var/lib/mainstay/cib/cib-aside-*.xml")
        cluster.cli("node attribute node1 mainstay-saved-configuration=")
        cluster.shows("Health: OK")


@pytest.mark.parametrize("node_count", [3])
def test_empty_nodes_do_not_erase_the_configuration(cluster):
    cluster.configure(f"resource create Db {GATED}")
    cluster.cli("cluster stop --all")
    for node in ("node1", "node2"):
        cluster.type(node, "rm -r /var/lib/mainstay/cib/* && mainstay cluster start")
    cluster.type_until("node1", "mainstay status", expect="partition with quorum")
    cluster.type("node3", "mainstay cluster start")
    cluster.shows(r"\* Online: \[ node1 node2 node3 \]", "Db.*Started")
