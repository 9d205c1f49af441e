# SPDX-License-Identifier: Apache-2.0
"""The commands of an administrator. `which` is a node, BOTH, ALL or ACTIVE."""

import shlex
import time
from concurrent.futures import ThreadPoolExecutor

from .. import files
from ..errors import LabError
from .services import UNITS
from .situation import ACTIVE, ALL, step


def on_each(cluster, which, function):
    """Calls function(node) for the nodes at the same time."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(function, cluster.nodes(which)))


def run_on(cluster, which, command):
    on_each(cluster, which, lambda node: cluster.run(node, command))


@step
def sleep(_, seconds):
    time.sleep(seconds)


@step
def run(cluster, which, command):
    run_on(cluster, which, command)


@step
def attempt(cluster, which, command):
    """For a command that the cluster's reaction may cause to fail."""
    on_each(cluster, which, lambda node: cluster.attempt(node, command))


@step
def background(cluster, which, command):
    run_on(cluster, which, f"setsid --fork bash -c {shlex.quote(command)} >/dev/null 2>&1")


@step
def admin(cluster, command):
    if not cluster.admin(command):
        raise LabError(f"no node accepted: {command}")


@step
def kill_main(cluster, which, unit):
    """Kills one process, as a crash or the OOM killer does."""
    run_on(cluster, which, f"pid=$(systemctl show -P MainPID {unit}) && [ $pid != 0 ] && kill -KILL $pid")


@step
def drop_in(cluster, which, service, text):
    for node in cluster.nodes(which):
        files.write(cluster.lab.hosts[node].root, f"{UNITS}/{service}.service.d/situation.conf", text + "\n")
    run_on(cluster, which, "systemctl daemon-reload")


@step
def start_at_boot(cluster):
    run_on(cluster, ALL, "systemctl enable corosync $MANAGER")


@step
def standby(cluster, which):
    for node in cluster.nodes(which):
        if not cluster.set_standby(node, "on"):
            raise LabError(f"no node accepted the standby of {node}")


@step
def unstandby(cluster, which):
    for node in cluster.nodes(which):
        cluster.set_standby(node, "off")


@step
def await_service(cluster, node):
    cluster.await_service([node], cluster.timing.move_limit)


@step
def move(cluster):
    """A planned move through standby. An administrator takes the standby back if no other node takes over."""
    node, = cluster.nodes(ACTIVE)
    standby(node).perform(cluster)
    cluster.await_service(cluster.others(node), cluster.timing.move_limit)
    cluster.set_standby(node, "off")
