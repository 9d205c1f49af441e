# SPDX-License-Identifier: Apache-2.0
"""ocf:mainstay:postgresql on three virtual machines whose only fencing is the watchdog."""

import time

import pytest

from harness import postgresql_machines
from harness.postgresql_cluster import DEBS
from harness.postgresql_machines import TIMEOUT_S
from harness.postgresql_writers import PostgresqlWriters

NODES = ("node1", "node2", "node3")
WATCHDOG_S = 20


@pytest.fixture
def lab(request, open_lab, debs):
    with postgresql_machines.opened(open_lab, request.node, NODES, debs) as lab:
        yield lab


@pytest.mark.hosts(debs=DEBS)
def test_isolated_primary_is_reset_before_the_promotion(lab, admin):
    cluster, primary = postgresql_machines.with_databases(lab), lab.hosts["node1"]
    cluster.on_each(lambda node: cluster.run(
        node, "echo softdog >/etc/modules-load.d/watchdog.conf && modprobe softdog && "
              f"printf 'watchdog = \"/dev/watchdog\"\\nwatchdog-timeout = {WATCHDOG_S}\\n' >>/etc/mainstay/mainstay.conf"))
    admin.chapter("The cluster")
    cluster.mainstay(f"cluster setup field {' '.join(NODES)} totem token=8000 --start --enable --wait={TIMEOUT_S}")
    cluster.mainstay(f"property set stonith-watchdog-timeout={2 * WATCHDOG_S}s")
    cluster.mainstay("resource op defaults update timeout=120s")
    cluster.on_each(lambda node: cluster.run(node, "sync"))
    admin.chapter("The database")
    cluster.create_resource()
    with cluster.diagnosed("watchdog"), PostgresqlWriters(cluster, pause=0.1) as writers:
        assert cluster.wait_until_healthy() == "node1"
        writers.wait_for_writes("node1", timeout=TIMEOUT_S)
        admin.chapter("The primary loses its cluster network")
        # Clients and replicas still reach the primary, so it acknowledges commits until its reset.
        begin = time.monotonic()
        lab.network.set_cables("node1", "down", ("eth0",))
        successor = cluster.wait_until_healthy(NODES[1:])
        writers.wait_for_writes(successor, timeout=TIMEOUT_S)
        assert primary.reset_at < min(commit.begin for commit in writers.commits(begin) if commit.server == successor)
        admin.chapter("The former primary returns")
        primary.boot()
        cluster.wait_until_healthy()
        writers.verify(timeout=TIMEOUT_S / 10)
