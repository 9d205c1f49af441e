# SPDX-License-Identifier: Apache-2.0
"""Makes the PostgreSQL agent rewind or copy, so that a test can interrupt it.

A job may take less time than a test needs to cause a fault. begin_rewind() and begin_copy() therefore pause the job after `seconds`,
until resume_job() is called. They return whether the job was still unfinished.
"""

import contextlib
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

from .errors import LabError
from .postgresql_cluster import NOTE, PostgresqlCluster

JOB_PROCESSES = "$(cat /sys/fs/cgroup/*/mainstay-postgresql-db-repair-*.scope/cgroup.procs)"
NOT_BEGUN = 3


def add_ballast(cluster: PostgresqlCluster, primary: str) -> None:
    """A table of 10 MB. The jobs take longer with it."""
    cluster.sql(primary, "CREATE TABLE ballast AS SELECT n, repeat('x', 1000) AS filler FROM generate_series(1, 10000) AS n")


def crash_with_diverged_data(cluster: PostgresqlCluster, primary: str) -> None:
    """Stops the WAL senders, changes the ballast without waiting for a replica, and kills the postmaster.

    One session does all that, because a replica leaves the synchronous set if its sender is stopped for 5 s."""
    senders = " ".join(cluster.sql(primary, "SELECT pid FROM pg_stat_replication").split())
    cluster.sql(primary, "SET synchronous_commit = local; BEGIN; UPDATE ballast SET n = -n WHERE n % 10 = 0;\n"
                         f"\\! kill -STOP {senders}\nUPDATE ballast SET n = -n WHERE n % 100 = 1; COMMIT;\n"
                         "\\! kill -KILL $(head -1 $PGDATA/postmaster.pid)")


def begin_rewind(cluster: PostgresqlCluster, primary: str, seconds: float) -> bool:
    return _begin(cluster, primary, "rewinding", seconds, lambda: crash_with_diverged_data(cluster, primary))


def begin_copy(cluster: PostgresqlCluster, replica: str, seconds: float) -> bool:
    """Each reinit keeps the old data, so the administrator first deletes the data that the last one has kept."""
    cluster.run(replica, f"rm -rf {cluster.layout.pgdata}.mainstay/kept-*")
    return _begin(cluster, replica, "moving|copying", seconds,
                  lambda: cluster.mainstay(f"resource action db reinit --node {replica} --yes"))


def resume_job(cluster: PostgresqlCluster, node: str) -> None:
    with contextlib.suppress(LabError):  # The node may have lost its power.
        cluster.run(node, f"kill -CONT {JOB_PROCESSES}")


def _begin(cluster: PostgresqlCluster, node: str, repairs: str, seconds: float, cause: Callable[[], object]) -> bool:
    watch = (f"until [[ $(<{NOTE}) =~ repair=({repairs}) ]]; do ((SECONDS < {cluster.timeout / 2:.0f})) || exit {NOT_BEGUN}; sleep 0.02; "
             f"done; sleep {seconds:.3f}; kill -STOP {JOB_PROCESSES}; grep -Eq 'repair=(rewinding|moving|copying)' {NOTE}")
    with ThreadPoolExecutor() as watcher:
        paused = watcher.submit(cluster.run, node, watch, check=False, timeout=cluster.timeout)
        cause()
        if paused.result().code == NOT_BEGUN:
            raise LabError(f"{node} has not begun {repairs}: {cluster.note(node)}")
    return paused.result().code == 0
