#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Compares two mainstay packages: the downtime of a planned move of a virtual IP address and Apache.

Each package runs its own cluster of two booted hosts. The clusters move in turn, so that other load affects both equally.
Requires root. Exits with 77 if this machine cannot boot hosts.
"""

import argparse
import contextlib
import copy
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

    def move(self, agent: str) -> None:
        """The client runs only during the move, so that it does not slow down the other cluster."""
        client = self.comparison.lab.client
        client.start(compare.VIP)
        client.wait_answer(time.monotonic())  # The pause of the client must not count as downtime.
        self.comparison.moves(agent, self.peer, RESOURCES)
        client.stop()

    def downtimes(self, agent: str) -> list[float]:
        return list(self.comparison.figures[agent][self.peer.name])


def measure(clusters: list[Cluster], rounds: int) -> None:
    for number, agent in enumerate(AGENTS, start=1):
        for cluster in clusters:
            cluster.configure(1000 * number, agent)
        for _ in range(rounds):
            for cluster in clusters:
                cluster.move(agent)


def print_table(baseline: Cluster, current: Cluster) -> None:
    print("| Agent | Baseline: median | maximum | Current: median | maximum | Ratio of the medians |\n|---|--:|--:|--:|--:|--:|")
    for agent in AGENTS:
        old, new = baseline.downtimes(agent), current.downtimes(agent)
        cells = " | ".join(f"{statistics.median(times):.3f} s | {max(times):.3f} s" for times in (old, new))
        print(f"| `{agent}` | {cells} | {100 * statistics.median(new) / statistics.median(old):.0f} % |")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("baseline", help="the mainstay_*.deb to compare with")
    parser.add_argument("--package", help="the mainstay_*.deb to measure; by default the newest in out/")
    parser.add_argument("--rounds", type=int, default=20, help="the number of moves for each package and agent")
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
