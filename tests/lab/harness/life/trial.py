# SPDX-License-Identifier: Apache-2.0
"""One situation under one cluster manager, on hosts of its own."""

import contextlib
import time
from dataclasses import dataclass
from datetime import datetime

from ..host import Host
from ..lab import Lab
from ..process import call
from .cluster import Cluster
from .verdict import Outcome, outages

POLL_S = 0.5


@dataclass(frozen=True)
class Timing:
    """In seconds."""

    lead: float = 4  # The first step falls about in the middle of a monitor interval.
    stable: float = 12  # The service has returned if it answers for longer than a monitor interval.
    limit: float = 70  # An idle cluster gets this long after the last step to bring the service back.
    move_limit: float = 30  # An idle cluster gets this long for a planned move.
    busy_limit: float = 240  # A cluster with pending actions gets this long for either.


def _outages(cluster, begin):
    end = time.monotonic()
    return outages([stamp for stamp, _ in cluster.lab.client.answers(begin)], begin, end)


def _await_outcome(cluster):
    """Returns whether the service is back, as soon as that is known."""
    timing, begin = cluster.timing, time.monotonic()

    def stable_for():
        return time.monotonic() - max([begin, *(end for _, end in _outages(cluster, begin))])

    while time.monotonic() - begin < timing.busy_limit:
        if stable_for() >= timing.stable:
            if not cluster.is_busy() and stable_for() >= timing.stable:
                return True
        elif time.monotonic() - begin > timing.limit and stable_for() < POLL_S and not cluster.is_busy() and stable_for() < POLL_S:
            return False
        time.sleep(POLL_S)
    return stable_for() >= timing.stable


def _can_move(cluster):
    """A node that the situation left banned or out of the cluster is a manual step, although the client sees nothing of it."""
    node = cluster.copies.last_address_holder
    for other in cluster.others(node):
        state = cluster.attempt(other, "systemctl is-active $MANAGER")
        if state is None or state.out.strip() in ("inactive", "failed"):
            return False
        cluster.set_standby(other, "off")
    return cluster.set_standby(node, "on") and cluster.await_service(cluster.others(node), cluster.timing.move_limit)


def _measure(cluster, situation, note):
    time.sleep(cluster.timing.lead)
    begin = time.monotonic()
    for step in situation.steps:
        note(step)
        step.perform(cluster)
    note("the last step has ended")
    returned = _await_outcome(cluster)
    periods, lasting = _outages(cluster, begin), cluster.copies.current()
    note("outages, in seconds after the first step: " + ", ".join(f"{start - begin:.1f} to {end - begin:.1f}" for start, end in periods))
    note("status:\n" + "".join(answer.out for node in cluster.all if (answer := cluster.attempt(node, "timeout 10 crm_mon -1rf"))))
    can_move = _can_move(cluster) if returned and situation.spare_node else None
    note(f"the BMCs switched: {cluster.lab.bmcs.switched}")
    return Outcome(round(sum(end - start for start, end in periods), 2), returned, cluster.fencings(), sorted(cluster.copies.seen),
                   sorted(lasting), can_move)


def run_trial(situation, manager, image, timing, log_path):
    """Returns the Outcome. `image` is a root directory with mainstay installed. The log gets the steps and the journals of all nodes."""
    class ImageHost(Host):
        def base_directory(self):
            return image

    with (open(log_path, "w", encoding="utf-8", buffering=1) as log, Lab(situation.hosts(), kind=ImageHost) as lab,
          contextlib.ExitStack() as cleanup):
        def note(text):
            print(f"{datetime.now():%H:%M:%S.%f} {text}", file=log)

        cluster = Cluster(lab, manager, timing, cleanup)
        try:
            note("the hosts boot")
            cluster.set_up(situation)
            return _measure(cluster, situation, note)
        finally:
            journals = [f"--file={host.root}/var/log/journal/*/*" for host in lab.hosts.values()]
            note("journals:\n" + call("journalctl", "--merge", "-o", "short-precise", *journals, check=False).out)
