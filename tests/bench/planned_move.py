#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Compares two mainstay packages: the downtime of a planned move of a virtual IP address and Apache, and of a killed Apache.

Each package runs its own cluster of two booted hosts. The clusters take turns in each round, so that other load affects both equally.
Requires root. Exits with 77 if this machine cannot boot hosts.
"""

import argparse
import contextlib
import copy
import itertools
import os
import statistics
import sys
import time

sys.dont_write_bytecode = True
import compare  # noqa: E402
from harness.errors import CannotRun, LabError  # noqa: E402
from harness.lab import Lab  # noqa: E402
from harness.running import built_package  # noqa: E402

RESOURCES = ("VIP", "Web")
AGENTS = {"systemd:apache2": compare.WEB,
          "ocf:heartbeat:apache": compare.WEB.replace('class="systemd" type="apache2"',
                                                      'class="ocf" provider="heartbeat" type="apache"')}
KILL = "systemctl kill --signal=SIGKILL apache2"  # The native apache agent also runs this unit.
EVENTS = {"Planned move": lambda comparison, name, peer: comparison.moves(name, peer, RESOURCES),
          "Apache is killed": lambda comparison, name, peer: comparison.faults(name, peer, RESOURCES, "Web", KILL)}


class Cluster:
    """Two booted hosts that run one package."""

    def __init__(self, name: str, lab: Lab) -> None:
        self.peer = copy.copy(compare.PEERS[1])
        self.peer.name = name
        self.comparison = compare.Comparison(lab, rounds=1)
        lab.boot_all()
        lab.hosts["node1"].run("mainstay cluster setup move node1 node2")
        self.comparison.everywhere("systemctl start --no-block corosync mainstayd")

    def configure(self, epoch: int, agent: str) -> None:
        self.comparison.configure(self.peer, compare.cib(epoch, compare.ADDRESS + AGENTS[agent], compare.TOGETHER), RESOURCES)

    def measure(self, event: str, agent: str) -> None:
        """The client runs only during the event, so that it does not slow down the other cluster."""
        client = self.comparison.lab.client
        client.start(compare.VIP)
        client.wait_answer(time.monotonic())  # The pause of the client must not count as downtime.
        EVENTS[event](self.comparison, f"{event}, {agent}", self.peer)
        client.stop()
        os.remove(client.record)  # Each poll reads the whole record, which would add load in later rounds.

    def downtimes(self, event: str, agent: str) -> list[float]:
        return list(self.comparison.figures[f"{event}, {agent}"][self.peer.name])


def measure(clusters: list[Cluster], rounds: int) -> None:
    for number, agent in enumerate(AGENTS, start=1):
        for cluster in clusters:
            cluster.configure(1000 * number, agent)
        for _, event, cluster in itertools.product(range(rounds), EVENTS, clusters):
            cluster.measure(event, agent)


def print_table(baseline: Cluster, current: Cluster) -> None:
    print("| Event | Agent | Baseline: median | maximum | Current: median | maximum | Ratio of the medians |")
    print("|---|---|--:|--:|--:|--:|--:|")
    for event, agent in itertools.product(EVENTS, AGENTS):
        old, new = baseline.downtimes(event, agent), current.downtimes(event, agent)
        cells = " | ".join(f"{statistics.median(times):.3f} s | {max(times):.3f} s" for times in (old, new))
        print(f"| {event} | `{agent}` | {cells} | {100 * statistics.median(new) / statistics.median(old):.0f} % |")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("baseline", help="the mainstay_*.deb to compare with")
    parser.add_argument("--package", help="the mainstay_*.deb to measure; by default the newest in out/")
    parser.add_argument("--rounds", type=int, default=20, help="the number of moves and of kills for each package and agent")
    options = parser.parse_args()
    try:
        packages = {"baseline": options.baseline, "current": options.package or built_package("mainstay_*.deb")}
        with contextlib.ExitStack() as labs:
            clusters = [Cluster(name, labs.enter_context(Lab(["node1", "node2"], debs=[package])))
                        for name, package in packages.items()]
            measure(clusters, options.rounds)
            print_table(*clusters)
            return 0
    except CannotRun as reason:
        print(f"skipped: cannot boot hosts here: {reason}")
        return 77
    except LabError as error:
        print(f"FAILED: {error}")
        return 1


if __name__ == "__main__":
    sys.exit(main())
