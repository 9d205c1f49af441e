# SPDX-License-Identifier: Apache-2.0
"""A node goes back to the previous release too late, and a cluster is too old for a rolling upgrade."""

import os
import time

import pytest

from harness.releases import PREVIOUS_RELEASE, REFUSED_RELEASE, apt_install, released_debs, running_version
from harness.remote_cluster import ACTIONS, FAR, RemoteCluster

ALL_DEBS = ["mainstay", "mainstay-agent-libvirt", "mainstay-agent-mariadb", "mainstay-agent-postgresql", "mainstay-pacemaker-compat",
            "mainstay-pcs", "mainstay-remote"]
BOTH_WAYS = (f"Upgrade all nodes to {PREVIOUS_RELEASE} first", "Stop the cluster on all nodes")
PACKAGE_STATES = "dpkg-query --show --showformat='${Package} ${Version} ${db:Status-Status}\\n' 'mainstay*' | grep -v not-installed"
LOST_DAEMON_TIMEOUT_S = 15  # With a much shorter one, a restart of the daemon moves its resources.


def online(nodes):
    return rf"\* Online: \[ {' '.join(nodes)} \]"


def too_old(node):
    return f"{node} cannot join, because its release of mainstay is too old.*Upgrade {node}"


def role_changes(cluster, resource=""):
    """The starts and stops of the agent `Logged` on all hosts."""
    return [f"{line} on {name}" for name, host in cluster.lab.hosts.items()
            for line in host.run(f"grep -sE '^(start|stop) {resource}' {ACTIONS}", check=False).out.splitlines()]


def assert_nothing_happens(cluster, before, resource="", seconds=2 * LOST_DAEMON_TIMEOUT_S):
    """No event shows that a fencing does not happen, so this waits beyond lost-daemon-timeout and dc-deadtime."""
    time.sleep(seconds)
    cluster.claim(not cluster.lab.bmcs.switched, "no node was fenced")
    now = role_changes(cluster, resource)
    cluster.claim(before and now == before, f"no resource was started or stopped: {now}")


def create_resource_on_each(cluster, nodes):
    for node in nodes:
        cluster.cli(f"resource create on-{node} ocf:lab:Logged op monitor interval=2s --disabled")
        cluster.cli(f"constraint location on-{node} prefers {node}=100")
        cluster.cli(f"resource enable on-{node} --wait", expect=node)


def assert_refused(admin, node, debs, daemon):
    """The packages keep their versions and states, and the daemon its process."""
    host = admin.lab.hosts[node]
    state = f"{PACKAGE_STATES}; pidof {daemon}; find /usr/*bin/mainstay* /usr/lib/*/mainstay /usr/libexec/mainstay -type f -printf '%i\\n'"
    before = host.run(state).out
    admin.type(node, apt_install(host, debs), code=100, expect=(f"{daemon} {REFUSED_RELEASE} is running", *BOTH_WAYS), timeout=300)
    admin.claim(host.run(state).out == before, f"nothing has changed on {node}")


@pytest.mark.parametrize("node_count", [2, 3])
def test_node_goes_back_after_the_upgrade(lab, debs, pytestconfig):
    old = released_debs(pytestconfig.option.released, PREVIOUS_RELEASE)
    cluster = RemoteCluster(lab)
    cluster.start()
    *others, late = cluster.nodes
    cluster.cli(f"property set lost-daemon-timeout={LOST_DAEMON_TIMEOUT_S}s")
    create_resource_on_each(cluster, cluster.nodes)

    def assert_excluded_without_harm():
        before = role_changes(cluster)
        cluster.type_until(late, running_version(), expect=PREVIOUS_RELEASE)
        cluster.type_until(cluster.shell, "mainstay status", expect=(too_old(late), online(others)))
        assert_nothing_happens(cluster, before)
        cluster.cli("status", expect=(too_old(late), online(others)))
        cluster.type(late, "timeout 10 mainstay status", code=None, reject=online(cluster.nodes))

    def upgrade_again():
        cluster.type(late, apt_install(lab.hosts[late], debs), timeout=300)
        cluster.shows(online(cluster.nodes), "Health: OK")

    cluster.chapter(f"{late} goes back while it runs a resource")
    cluster.type(late, apt_install(lab.hosts[late], old), timeout=300)
    cluster.shows(rf"on-{late}\s.*Started (?!{late})")
    assert_excluded_without_harm()
    cluster.type(cluster.shell, f"mainstay cluster stop {' '.join(others)}", code=1, expect=f"too old runs on {late}")

    cluster.chapter(f"{late} stops and starts with that release")
    cluster.cli(f"cluster stop {late}")
    cluster.type(late, "systemctl start --no-block corosync mainstayd")
    assert_excluded_without_harm()
    upgrade_again()

    cluster.chapter(f"{late} is removed, and cannot be added with that release")
    cluster.cli(f"cluster node remove {late} --force")
    cluster.type(late, apt_install(lab.hosts[late], old), timeout=300)
    cluster.type(cluster.shell, f"mainstay cluster node add {late}", code=1, expect=f"it has mainstay {PREVIOUS_RELEASE}")
    cluster.claim(not lab.bmcs.switched, "no node was fenced")


@pytest.mark.hosts("node1", "node2", FAR, debs=ALL_DEBS, release=REFUSED_RELEASE)
def test_older_cluster_is_upgraded_only_when_stopped(lab, new_debs):
    cluster = RemoteCluster(lab)
    cluster.start()
    cluster.add_remote()
    create_resource_on_each(cluster, lab.hosts)
    running = (online(cluster.nodes), "Health: OK", *(rf"on-{node}\s.*Started {node}" for node in lab.hosts))
    cluster.shows(*running)
    before = role_changes(cluster)

    cluster.chapter("The packages refuse to replace the running daemons")
    assert_refused(cluster, "node1", new_debs, "mainstayd")
    assert_refused(cluster, FAR, new_debs, "mainstay-remoted")
    cluster.type("node1", "apt-get check && dpkg --audit")
    cluster.shows(*running)
    cluster.claim(role_changes(cluster) == before, "no resource was started or stopped")
    cluster.cli("resource create Later ocf:heartbeat:Dummy --wait")
    configuration = "cluster cib scope=configuration"
    saved = cluster.cli(configuration)

    cluster.chapter("The stopped cluster is upgraded")
    cluster.cli("cluster stop --all")
    cluster.type(FAR, "systemctl stop mainstay-remoted")
    for node, host in lab.hosts.items():
        cluster.type(node, apt_install(host, new_debs), timeout=300)
        cluster.type(node, "pidof mainstayd mainstay-remoted", code=1)
    cluster.type(FAR, "systemctl start mainstay-remoted")
    cluster.cli("cluster start --all --wait")
    cluster.shows(*running, r"Later\s.*Started")
    for node in cluster.nodes:
        cluster.claim(lab.hosts[node].run(f"mainstay {configuration}").out == saved, f"{node} has the whole configuration")
    cluster.claim(not lab.bmcs.switched, "no node was fenced")


@pytest.mark.hosts("alone", release=REFUSED_RELEASE)
def test_the_running_process_decides(lab, admin, new_debs, pytestconfig):
    host = lab.hosts["alone"]
    lab.boot_all()

    admin.chapter("A daemon outside systemd outlasts the installation of the previous release")
    admin.type("alone", "setsid mainstayd </dev/null >daemon.log 2>&1 & echo $! >daemon.pid")
    admin.type_until("alone", "mainstay status", expect=online(["alone"]))
    admin.type("alone", apt_install(host, released_debs(pytestconfig.option.released, PREVIOUS_RELEASE)), timeout=300)
    assert_refused(admin, "alone", new_debs, "mainstayd")

    admin.chapter("That daemon does not concern a chroot")
    admin.type("alone", f"dpkg-deb --control {os.path.basename(new_debs[0])} other && cd other && cp -P /bin /lib* . && unshare --mount "
                        "sh -c 'for d in usr proc dev; do mkdir $d && mount --rbind /$d $d; done && chroot . /preinst upgrade'")

    admin.chapter("The restarted daemon can be upgraded")
    admin.type("alone", "kill $(cat daemon.pid) && tail --pid=$(cat daemon.pid) -f /dev/null && systemctl start mainstayd")
    admin.type("alone", apt_install(host, new_debs), timeout=300)
    admin.type_until("alone", running_version(), reject=PREVIOUS_RELEASE)
