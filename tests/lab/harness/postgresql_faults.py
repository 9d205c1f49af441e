# SPDX-License-Identifier: Apache-2.0
"""The faults of a PostgreSQL cluster. Each one strikes a node, and returns the function that ends it if it lasts."""

import contextlib
import os
import time
from functools import partial
from typing import Callable

from .errors import LabError
from .faults import KINDS, STORE
from .postgresql_cluster import NOTE, PostgresqlCluster
from .postgresql_servers import DATABASE_DISK
from .process import call, poll

End = Callable[[], object] | None
Fault = Callable[[PostgresqlCluster, str], End]

SYSTEM_DISKS = (STORE, os.path.dirname(os.path.dirname(NOTE)))
HEALING_S = 300  # longer than the longest pause of self-healing
FENCING_S = 5  # a host that is off for longer is not in the middle of a fencing operation
DETECTION_S = {2: 1.0, 3: 2.6}  # the timeouts for the token and the consensus in the fast profile, by the number of nodes
# Patterns for the titles of the user postgres's processes.
BACKEND, REPLICATION, JOB = "postgres: .*writer postgres", "postgres: .*wal(sender|receiver)", "pg_rewind|pg_basebackup"
SERVER = "^postgres: |/postgres "


def _signal(pattern: str, signal: str, cluster: PostgresqlCluster, node: str) -> End:
    """A job may have ended, or may be between two programs. All other processes must exist."""
    pids = " ".join(cluster.run(node, f"pgrep -u postgres -f '{pattern}'", check=pattern != JOB).out.split())
    cluster.run(node, f"kill -{signal} {pids}", check=False)
    return partial(cluster.run, node, f"kill -CONT {pids}", check=False) if signal == "STOP" else None


def _lose_power(cluster: PostgresqlCluster, node: str) -> End:
    cluster.lab.bmcs.switch_off(node)
    return partial(cluster.lab.bmcs.switch_on, node)


def _lose_all_power(cluster: PostgresqlCluster, node: str) -> End:
    """The node is the first to lose its power, and the last to return."""
    others = [other for other in cluster.nodes if other != node]
    ends = [_lose_power(cluster, each) for each in (node, *others)]
    return lambda: [end() for end in reversed(ends) if end]


def _pull_cable(interface: str, cluster: PostgresqlCluster, node: str) -> End:
    cluster.lab.network.set_cables(node, "down", (interface,))
    return partial(cluster.lab.network.set_cables, node, "up", (interface,))


def _drop_packets(interface: str, cluster: PostgresqlCluster, node: str) -> End:
    cluster.lab.network.set_forwarding(node, interface, False)
    return partial(cluster.lab.network.set_forwarding, node, interface, True)


def _fill(directories: tuple[str, ...], cluster: PostgresqlCluster, node: str) -> End:
    """New WAL segments make the servers notice a full disk."""
    fillers = [f"{cluster.lab.hosts[node].root}{directory}/filler" for directory in directories]
    for filler in fillers:
        call("sh", "-c", 'cat /dev/zero >"$0"', filler, check=False)
    with contextlib.suppress(LabError):
        switch = "SELECT pg_logical_emit_message(false, 'lab', ''), pg_switch_wal();"
        cluster.sql(cluster.primary(), f"SET synchronous_commit = local; {switch * 3}", timeout=5)
    return lambda: [os.unlink(filler) for filler in fillers]


def _command(arguments: str, undo: str, cluster: PostgresqlCluster, node: str) -> End:
    cluster.mainstay(arguments, node)
    return partial(cluster.mainstay, undo, node) if undo else None


def _move(cluster: PostgresqlCluster, node: str) -> End:
    """To the node, or away from it if it is the primary. An earlier fault bans the address until self-healing clears its failure."""
    poll("the end of the bans", lambda: "db-vip cannot run on" not in cluster.mainstay("status"), HEALING_S, 1)
    return _command(f"resource move db-clone {'' if node == cluster.primary() else node} --promoted", "", cluster, node)


def _of_host(strike: Callable, lasts: bool, cluster: PostgresqlCluster, node: str) -> End:
    end = strike(cluster.lab.hosts[node])
    return end if lasts else None


COMMANDS: dict[str, Fault] = {
    "move": _move,
    "standby": partial(_command, "node standby", "node unstandby"),
    "cluster stopped": partial(_command, "cluster stop --force", "cluster start"),
}
FAULTS: dict[str, Fault] = {
    **{kind.name: partial(_of_host, kind.strike, kind.lasts) for kind in KINDS if kind.name not in ("power lost", "disk of the CIB full")},
    "postmaster killed": partial(_signal, "/postgres ", "KILL"),
    "backends killed": partial(_signal, BACKEND, "KILL"),
    "replication killed": partial(_signal, REPLICATION, "KILL"),
    "replication terminated": partial(_signal, REPLICATION, "TERM"),
    "postmaster paused": partial(_signal, "/postgres ", "STOP"),
    "replication paused": partial(_signal, REPLICATION, "STOP"),
    "checkpointer paused": partial(_signal, "postgres: .*checkpointer", "STOP"),
    "server paused": partial(_signal, SERVER, "STOP"),
    "power lost": _lose_power,
    "all power lost": _lose_all_power,
    "service cable pulled": partial(_pull_cable, "eth1"),
    "heartbeat network drops packets": partial(_drop_packets, "eth0"),
    "service network drops packets": partial(_drop_packets, "eth1"),
    "BMC network drops packets": partial(_drop_packets, "eth2"),
    "database disk full": partial(_fill, (DATABASE_DISK,)),
    "system disk full": partial(_fill, SYSTEM_DISKS),
}
# After any other fault, a fencing is an error.
CAUSES_OF_FENCING = {*(kind.name for kind in KINDS if kind.cuts), "mainstayd paused", "mainstay-corosync paused", "power lost",
                     "all power lost", "heartbeat network drops packets"}
# These also strike during a rewind or a copy.
INTERRUPTIONS: dict[str, Fault] = {
    "job killed": partial(_signal, JOB, "KILL"),
    **{name: FAULTS[name] for name in ("postmaster killed", "power lost", "all power lost", "mainstayd killed", "mainstayd restarted",
                                       "agent hosts killed", "heartbeat network drops packets", "database disk full")},
}


def mount_small_disks(cluster: PostgresqlCluster) -> None:
    """The faults that fill a disk require this call before the boot."""
    cluster.mount_small_disks(1000)
    for directory in SYSTEM_DISKS:
        cluster.mount_small_disks(16, directory)


def wait_until_healed(cluster: PostgresqlCluster, timeout: float = HEALING_S, fencing_seconds: float = FENCING_S) -> str:
    """Returns the primary. It only restores the power of hosts that stay off, as two nodes do if they fence each other at once.

    corosync may react to a short fault after its end, so the health must outlast its timeouts."""
    steady_seconds, last_problem = DETECTION_S[len(cluster.nodes)], time.monotonic()
    last_on = dict.fromkeys(cluster.nodes, time.monotonic())
    problems = []

    def look() -> str | None:
        nonlocal last_problem
        is_steady = time.monotonic() > last_problem + steady_seconds
        for node in cluster.nodes:
            if cluster.lab.bmcs.is_on(node):
                last_on[node] = time.monotonic()
            elif time.monotonic() > last_on[node] + fencing_seconds:
                cluster.lab.bmcs.switch_on(node)
        try:
            primary = cluster.check_health(cluster.nodes)
            for node in cluster.nodes:
                _check_membership(cluster, node)
            if is_steady:
                return primary
            time.sleep(max(0, last_problem + steady_seconds - time.monotonic()))
        except LabError as error:
            last_problem = time.monotonic()
            problems.append(error)
        return None

    try:
        return poll("the cluster to heal", look, timeout, cluster.poll_interval)
    except LabError as error:
        raise LabError(f"{error}: {problems[-1]}") from None


def _check_membership(cluster: PostgresqlCluster, node: str) -> None:
    status = cluster.status(node)
    is_current = status["cluster"]["synced"] and status["cluster"]["quorate"] and not status["cluster"]["stale"]
    if not is_current or any(each["unclean"] or not each["online"] for each in status["nodes"]):
        raise LabError(f"{node} has no complete membership: {status['cluster']}, {status['nodes']}")
