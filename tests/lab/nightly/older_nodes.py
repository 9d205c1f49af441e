# SPDX-License-Identifier: Apache-2.0
"""A node starts with a release that is too old for its cluster. It causes no second copy and no fencing, and `status` names it."""

import pytest

from harness.releases import PREVIOUS_RELEASE, REFUSED_RELEASE, apt_install, released_debs, running_version
from harness.remote_cluster import RemoteCluster
from scenarios.upgrade_limits import LOST_DAEMON_TIMEOUT_S, assert_nothing_happens, create_resource_on_each, online, role_changes, too_old

NODES = ("node1", "node2", "node3")
START = "systemctl start --no-block corosync mainstayd"


@pytest.fixture
def cluster(lab):
    made = RemoteCluster(lab)
    made.start()
    made.cli(f"property set lost-daemon-timeout={LOST_DAEMON_TIMEOUT_S}s")
    create_resource_on_each(made, made.nodes)
    return made


@pytest.fixture
def install(cluster, new_debs, pytestconfig):
    """Without a release, it installs the packages under test."""
    def install_on(node, release=None):
        debs = released_debs(pytestconfig.option.released, release) if release else new_debs
        cluster.type(node, apt_install(cluster.lab.hosts[node], debs), timeout=300)

    return install_on


@pytest.mark.hosts(*NODES, release=PREVIOUS_RELEASE)
def test_upgraded_node_withdraws_from_a_cluster_that_admits_an_older_node(cluster, install):
    cluster.cli("cluster stop node3")
    install("node3", REFUSED_RELEASE)
    install("node1")
    cluster.type_until("node1", running_version(), reject=PREVIOUS_RELEASE)
    cluster.shows(online(NODES[:2]), r"on-node1\s.*Started node1")
    before = role_changes(cluster, "on-node1")
    cluster.type("node3", START)
    cluster.type_until("node1", "mainstay status", code=None, expect=f"node3 runs a release of mainstay before {PREVIOUS_RELEASE}")
    assert_nothing_happens(cluster, before, "on-node1", seconds=LOST_DAEMON_TIMEOUT_S + 90)

    cluster.chapter("It rejoins when the older node has the previous release")
    install("node3", PREVIOUS_RELEASE)
    cluster.shows(online(NODES), *(rf"on-{node}\s.*Started {node}" for node in NODES))
    assert_nothing_happens(cluster, before, "on-node1", seconds=0)


@pytest.mark.hosts(*NODES)
def test_stopped_node_returns_with_an_older_release(cluster, install):
    cluster.cli("cluster stop node3")
    cluster.shows(r"on-node3\s.*Started node[12]")
    install("node3", REFUSED_RELEASE)
    before = role_changes(cluster)
    cluster.type("node3", START)
    cluster.type_until("node1", "mainstay status", expect=(too_old("node3"), online(NODES[:2])))
    assert_nothing_happens(cluster, before)
    cluster.type("node3", "timeout 10 mainstay status", code=None, reject=online(NODES))

    cluster.chapter("It joins after the upgrade of the stopped node")
    cluster.type("node3", "mainstay cluster stop")
    install("node3")
    cluster.cli("cluster start node3")
    cluster.shows(online(NODES), "Health: OK")
    cluster.claim(not cluster.lab.bmcs.switched, "no node was fenced")


@pytest.mark.parametrize("node_count", [2, 3])
@pytest.mark.parametrize("late", ["node1", "node2"])
def test_cold_start_with_the_previous_release(cluster, install, late):
    others = [node for node in cluster.nodes if node != late]
    cluster.shell = others[0]
    cluster.cli("cluster stop --all")
    install(late, PREVIOUS_RELEASE)
    for node in cluster.nodes:
        cluster.type(node, START)
    cluster.shows(too_old(late), online(others), *(rf"on-{node}\s.*Started (?!{late})" for node in cluster.nodes))
    assert_nothing_happens(cluster, role_changes(cluster))

    cluster.chapter("The whole cluster goes back while it is stopped")
    cluster.cli("cluster stop --all")
    for node in others:
        install(node, PREVIOUS_RELEASE)
    cluster.cli("cluster start --all")
    cluster.shows(online(cluster.nodes), "Health: OK", *(rf"on-{node}\s.*Started {node}" for node in cluster.nodes))
    cluster.claim(not cluster.lab.bmcs.switched, "no node was fenced")
