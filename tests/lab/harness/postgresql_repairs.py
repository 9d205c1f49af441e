# SPDX-License-Identifier: Apache-2.0
"""Makes the PostgreSQL agent rewind or copy, so that a test can interrupt it. Each function returns the node with the job."""

from concurrent.futures import ThreadPoolExecutor
from typing import Callable

from .errors import LabError
from .postgresql_cluster import NOTE, PostgresqlCluster

REPAIRS = ("rewinding", "moving", "copying")


def add_ballast(cluster: PostgresqlCluster, primary: str) -> None:
    """A table of 10 MB. The jobs take longer with it."""
    cluster.sql(primary, "CREATE TABLE ballast AS SELECT n, repeat('x', 1000) AS filler FROM generate_series(1, 10000) AS n")


def is_repairing(cluster: PostgresqlCluster, node: str) -> bool:
    return cluster.note(node).get("repair") in REPAIRS


def crash_with_diverged_data(cluster: PostgresqlCluster, primary: str) -> None:
    """Stops the WAL senders, changes the ballast without waiting for a replica, and kills the postmaster."""
    cluster.run(primary, f"kill -STOP {' '.join(cluster.sql(primary, 'SELECT pid FROM pg_stat_replication').split())}")
    cluster.sql(primary, "SET synchronous_commit = local; UPDATE ballast SET n = -n WHERE n % 10 = 0")
    cluster.signal_postmaster(primary)


def begin_rewind(cluster: PostgresqlCluster, primary: str) -> str:
    return _begin(cluster, primary, "rewinding", lambda: crash_with_diverged_data(cluster, primary))


def begin_copy(cluster: PostgresqlCluster, replica: str) -> str:
    """Each reinit keeps the old data, so the administrator first deletes the data that the last one has kept."""
    cluster.run(replica, f"rm -rf {cluster.layout.pgdata}.mainstay/kept-*")
    return _begin(cluster, replica, "moving|copying", lambda: cluster.mainstay(f"resource action db reinit --node {replica} --yes"))


def _begin(cluster: PostgresqlCluster, node: str, repairs: str, cause: Callable[[], object]) -> str:
    """A job may take less than a second, so the node itself watches the note."""
    with ThreadPoolExecutor() as watcher:
        watch = f"until [[ $(<{NOTE}) =~ repair=({repairs}) ]]; do ((SECONDS < {cluster.timeout / 2:.0f})) || exit 1; sleep 0.02; done"
        begun = watcher.submit(cluster.run, node, watch, check=False, timeout=cluster.timeout)
        cause()
        if begun.result().code != 0:
            raise LabError(f"{node} has not begun {repairs}: {cluster.note(node)}")
    return node
