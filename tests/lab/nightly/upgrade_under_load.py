# SPDX-License-Identifier: Apache-2.0
"""The rolling upgrade from the previous release while clients write: to the configuration, and to a PostgreSQL pair."""

import time

import pytest

from harness import postgresql_cluster
from harness.postgresql_writers import PostgresqlWriters
from harness.releases import PREVIOUS_RELEASE, apt_install, running_version
from harness.remote_cluster import FAR, RemoteCluster
from scenarios.upgrade import Upgrade
from scenarios.upgrade_limits import create_resource_on_each, role_changes


@pytest.mark.hosts("node1", "node2", "node3", debs=["mainstay", "libmainstay-dev"], release=PREVIOUS_RELEASE)
def test_active_node_first(lab, admin, debs, package):
    Upgrade(lab, admin, debs[0], package).tell(active_first=True, with_writers=True)


@pytest.mark.hosts("node1", "node2", FAR, debs=[*postgresql_cluster.DEBS, "mainstay-remote"], release=PREVIOUS_RELEASE)
@pytest.mark.parametrize("order", [("node1", "node2", FAR), (FAR, "node2", "node1")], ids=["primary_first", "remote_first"])
def test_postgresql_and_remote_node(lab, new_debs, order):
    cluster, database = RemoteCluster(lab), postgresql_cluster.PostgresqlCluster(lab)
    database.nodes = cluster.nodes
    database.set_up()
    for resource in ("db-clone", "db-vip"):
        cluster.cli(f"constraint location {resource} rule resource-discovery=never score=-INFINITY '#kind' ne cluster")
    cluster.add_remote()
    create_resource_on_each(cluster, [FAR])

    def state():
        servers = [database.sql(node, "SELECT pg_postmaster_start_time(), pg_is_in_recovery()") for node in database.nodes]
        return database.wait_until_healthy(), servers, role_changes(cluster)

    before = state()
    with database.diagnosed("upgrade"), PostgresqlWriters(database) as writers:
        writers.wait_for_writes()
        begin = time.monotonic()
        for node in order:
            cluster.chapter(f"{node} is upgraded")
            cluster.type(node, apt_install(lab.hosts[node], new_debs), timeout=300)
            cluster.type_until(node, running_version("mainstay-remoted" if node == FAR else "mainstayd"), reject=PREVIOUS_RELEASE)
            cluster.shows(r"\* Online: \[ node1 node2 \]", rf"RemoteOnline: \[ {FAR} \]", rf"on-{FAR}\s.*Started {FAR}", reject="Failed")
            cluster.claim(state() == before, "no server or resource was restarted, and the primary is the same")
        cluster.shows("Health: OK")
        writers.wait_for_writes()
        cluster.say(f"longest time without a commit: {writers.longest_gap(begin):.2f} s")
        cluster.claim(not lab.bmcs.switched, "no node was fenced")

        cluster.chapter("The record of the previous release permits a failover")
        cluster.cli("node standby node1 --wait")
        writers.wait_for_writes("node2")
        cluster.cli("node unstandby node1")
        database.wait_until_healthy()
        writers.verify()
