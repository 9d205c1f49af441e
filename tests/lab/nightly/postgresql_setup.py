# SPDX-License-Identifier: Apache-2.0
"""The first start of ocf:mainstay:postgresql, with each kind of data and each layout."""

import os

import pytest

from harness import CannotRun
from harness.postgresql_cluster import DEBS, PostgresqlCluster
from harness.postgresql_layouts import DEBIAN, ENTERPRISE_LINUX, with_bindir
from harness.postgresql_writers import PostgresqlWriters

pytestmark = pytest.mark.hosts(debs=DEBS)


def newest_layout():
    if not os.path.exists(f"{(bindir := os.environ.get('MAINSTAY_NEWEST_POSTGRESQL', ''))}/postgres"):
        raise CannotRun("MAINSTAY_NEWEST_POSTGRESQL does not name the directory of another PostgreSQL's programs")
    return with_bindir(bindir)


@pytest.mark.parametrize("layout", [lambda: DEBIAN, lambda: ENTERPRISE_LINUX, newest_layout], ids=["debian", "el", "newest"])
def test_setup_switchover_crash_and_rewind(lab, layout):
    cluster = PostgresqlCluster(lab, layout())
    with cluster.diagnosed("setup"):
        assert cluster.set_up() == "node1"
        cluster.sql("node1", "ALTER SYSTEM SET work_mem = '11MB'")
        with PostgresqlWriters(cluster) as writers:
            writers.wait_for_writes("node1")
            cluster.mainstay("resource move db-clone node2 --promoted")
            assert cluster.wait_until_healthy() == "node2"
            cluster.signal_postmaster("node2")
            writers.wait_for_writes("node1")
            assert cluster.wait_until_healthy() == "node1"

            cluster.diverge()
            assert cluster.wait_until_healthy() == "node2"
            assert cluster.repairs("node1") == ["rewind"]
            assert cluster.sql("node1", "SHOW work_mem") == "11MB", "the rewind has replaced the node's configuration"
            assert cluster.sql("node1", "SELECT to_regclass('diverged')") == ""
            assert "diverged" in cluster.run("node1", f"grep -aoh diverged {cluster.layout.pgdata}.mainstay/wal-*/*").out
            writers.wait_for_writes("node2")
            writers.verify()
