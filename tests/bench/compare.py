#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the downtime of moves and recoveries, and the idle CPU time, of Pacemaker and of one or more mainstay packages.

Each cluster manager has two booted hosts, with the same CIB, client and faults. The clusters take turns in each round, so that other
load affects all of them equally. Requires root and Debian's pacemaker. Exits with 77 if this machine cannot boot hosts.
"""

import argparse
import collections
import contextlib
import dataclasses
import os
import re
import statistics
import sys
import time
from collections.abc import Callable, Iterator

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "lab"))
from harness.errors import CannotRun, LabError  # noqa: E402
from harness.events import wait_for_answer  # noqa: E402
from harness.lab import Lab  # noqa: E402
from harness.running import built_package  # noqa: E402

VIP = "192.168.56.10"
REMOVE = f"ip addr del {VIP}/24 dev eth1"
KILL = "systemctl kill --signal=SIGKILL apache2"
MONITOR = '<operations><op id="{0}-monitor" name="monitor" interval="10s"/></operations>'
ADDRESS = f"""<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="VIP-ia">
<nvpair id="VIP-ip" name="ip" value="{VIP}"/><nvpair id="VIP-mask" name="cidr_netmask" value="24"/>
</instance_attributes>{MONITOR.format("VIP")}</primitive>"""
WEB = f'<primitive id="Web" class="systemd" type="apache2">{MONITOR.format("Web")}</primitive>'
TOGETHER = """<rsc_colocation id="with" rsc="Web" with-rsc="VIP" score="INFINITY"/>
<rsc_order id="then" first="VIP" then="Web"/>"""


def cib(epoch: int, resources: str, constraints: str) -> str:
    return f"""<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="{epoch}" num_updates="0">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="o-fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources>{resources}</resources><constraints>{constraints}</constraints>
<rsc_defaults><meta_attributes id="rsc-options"><nvpair id="r-s" name="resource-stickiness" value="100"/>
</meta_attributes></rsc_defaults></configuration><status/></cib>
"""


@dataclasses.dataclass(frozen=True)
class Manager:
    unit: str
    push: str
    status: str
    standby: str
    unstandby: str
    cleanup: str


PACEMAKER = Manager("pacemaker", "cibadmin --replace --xml-file", "crm_mon -1", "crm_standby -v on -N", "crm_standby -v off -N",
                    "crm_resource --cleanup")
MAINSTAY = Manager("mainstayd", "mainstay cib push", "mainstay status", "mainstay node standby", "mainstay node unstandby",
                   "mainstay resource cleanup")


class Cluster:
    """Two booted hosts that run one cluster manager. The methods that measure return milliseconds."""

    def __init__(self, name: str, manager: Manager, lab: Lab, rounds: int, totem: str) -> None:
        self.name, self.manager, self.lab, self.rounds = name, manager, lab, rounds
        self.resources: list[str] = []
        self.first = lab.hosts["node1"]
        lab.boot_all()
        self.first.run("mainstay cluster setup compare node1 node2" + (f" totem {totem}" if totem else ""))
        self.everywhere(f"systemctl start --no-block corosync {manager.unit}")

    def everywhere(self, command: str) -> list[str]:
        return [host.run(command).out for host in self.lab.hosts.values()]

    def await_status(self, condition: Callable[[str], object]) -> str:
        return str(wait_for_answer(self.first, self.manager.status, lambda answer: condition(answer.out), 120).out)

    def home(self) -> str:
        """Waits until all resources are started on one node, and returns that node."""
        def node_in(status: str) -> str:
            nodes = re.findall(rf"\* (?:{'|'.join(self.resources)})\s.*Started (\S+)", status)
            return nodes[0] if len(nodes) == len(self.resources) and len(set(nodes)) == 1 else ""

        return node_in(self.await_status(node_in))

    def push(self, text: str) -> None:
        with open(self.first.root + "/root/compare.xml", "w", encoding="utf-8") as file:
            file.write(text)
        self.await_status(lambda status: "Online: [ node1 node2 ]" in status)
        self.first.run(f"{self.manager.push} /root/compare.xml")

    def configure(self, text: str) -> None:
        self.resources = re.findall(r'<primitive id="(\w+)"', text)
        self.push(text)
        self.await_status(lambda status: "Web" in self.resources or "Web" not in status)
        self.home()

    @contextlib.contextmanager
    def client(self) -> Iterator[float]:
        """Yields the time of the first response. The client runs only meanwhile, so that it does not slow down the other clusters."""
        self.lab.client.start(VIP)
        try:
            self.lab.client.wait_answer(time.monotonic())
            yield time.monotonic()
        finally:
            self.lab.client.stop()
            os.remove(self.lab.client.record)

    def downtime(self, begin: float, node: str) -> float:
        self.lab.client.wait_answer(time.monotonic(), node)
        if self.home() != node:
            raise LabError(f"{self.name}: the resources are not on {node}")
        return 1000 * float(self.lab.client.longest_gap(begin, settle=0.2))

    def command(self, node: str, command: str) -> None:
        """Polling would take CPU time from the recovery, so it begins when a quick one is over."""
        self.lab.hosts[node].run(f"{command} && sleep 0.5")

    def move(self) -> float:
        source = self.home()
        target, = set(self.lab.hosts) - {source}
        with self.client() as begin:
            self.command(source, f"{self.manager.standby} {source}")
            result = self.downtime(begin, target)
        self.first.run(f"{self.manager.unstandby} {source}")
        return result

    def recover(self, resource: str, fault: str) -> float:
        node = self.home()
        with self.client() as begin:
            self.command(node, fault)
            self.await_status(lambda status: re.search(rf"\* {resource}[ _].*monitor.* on {node}", status))
            self.home()
            result = self.downtime(begin, node)
        self.first.run(self.manager.cleanup)
        self.await_status(lambda status: "Failed Resource Actions" not in status)
        return result

    def restart_by_hand(self) -> float:
        node = self.home()
        with self.client() as begin:
            self.command(node, "systemctl stop apache2 && systemctl start apache2")
            return self.downtime(begin, node)

    def start_by_hand(self) -> float:
        script = "systemctl stop apache2; sleep 0.3; begin=$EPOCHREALTIME; systemctl start apache2 && echo $begin $EPOCHREALTIME"
        begin, end = self.lab.hosts[self.home()].run(script).out.split()
        return 1000 * (float(end) - float(begin))

    def cpu_time(self) -> float:
        texts = self.everywhere(f"cat /sys/fs/cgroup/system.slice/{self.manager.unit}.service/cpu.stat")
        return sum(int(text.split()[1]) for text in texts) / 1000


WITH_APACHE: dict[str, Callable[[Cluster], float]] = {
    "Planned move of the address and Apache": Cluster.move,
    "Apache is killed": lambda cluster: cluster.recover("Web", KILL),
    "The address is removed, and Apache restarts with it": lambda cluster: cluster.recover("VIP", REMOVE)}
ADDRESS_ALONE: dict[str, Callable[[Cluster], float]] = {
    "Planned move of the address alone": Cluster.move,
    "The address is removed, as the only resource": lambda cluster: cluster.recover("VIP", REMOVE),
    "Apache is stopped and started by hand": Cluster.restart_by_hand,
    "Duration of `systemctl start apache2`": Cluster.start_by_hand}


class Comparison:
    def __init__(self, clusters: list[Cluster]) -> None:
        self.clusters = clusters
        self.figures: dict[str, dict[str, list[float]]] = collections.defaultdict(lambda: collections.defaultdict(list))

    def record(self, row: str, cluster: Cluster, value: float) -> None:
        self.figures[row][cluster.name].append(value)
        print(f"{cluster.name}: {row}: {value:.3f}", flush=True)

    def idle(self, minutes: int) -> None:
        time.sleep(15)  # The daemons compact their state some seconds after a change.
        for _ in range(minutes):
            before = [(cluster.cpu_time(), time.monotonic()) for cluster in self.clusters]
            time.sleep(60)
            for cluster, (used, begin) in zip(self.clusters, before):
                self.record("CPU time of both nodes in an idle second", cluster, (cluster.cpu_time() - used) / (time.monotonic() - begin))

    def take_turns(self, events: dict[str, Callable[[Cluster], float]]) -> None:
        for number in range(max(cluster.rounds for cluster in self.clusters)):
            for row, measure in events.items():
                for cluster in self.clusters:
                    if number < cluster.rounds:
                        cluster.everywhere("systemctl reset-failed")  # systemd allows five starts in 10 s.
                        self.record(row, cluster, measure(cluster))

    def run(self, idle_minutes: int) -> None:
        for cluster in self.clusters:
            cluster.configure(cib(1000, ADDRESS + WEB, TOGETHER))
        self.idle(idle_minutes)
        self.take_turns(WITH_APACHE)
        for cluster in self.clusters:
            cluster.configure(cib(1_000_000, ADDRESS, ""))
            cluster.everywhere("systemctl start apache2")
        self.take_turns(ADDRESS_ALONE)

    def print_table(self) -> None:
        print("| Milliseconds | " + " | ".join(f"{cluster.name}: median | maximum" for cluster in self.clusters) + " |")
        print("|---|" + "--:|--:|" * len(self.clusters))
        for row, values in self.figures.items():
            cells = [summary(values[cluster.name]) for cluster in self.clusters for summary in (statistics.median, max)]
            print(f"| {row} | " + " | ".join(f"{cell:.{2 if cell < 10 else 0}f}" for cell in cells) + " |")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("baselines", nargs="*", metavar="DEB", help="other mainstay packages, besides the newest in out/")
    parser.add_argument("--rounds", type=int, default=50, help="the number of times that each event occurs")
    parser.add_argument("--other-rounds", type=int, default=12, help="the same for other packages and for --totem")
    parser.add_argument("--pacemaker-rounds", type=int, default=3, help="the same for Pacemaker; 0 omits it")
    parser.add_argument("--idle-minutes", type=int, default=2, help="the number of measurements of the idle CPU time")
    parser.add_argument("--totem", default="", help="adds a cluster with this option of corosync, such as seqno_unchanged_const=2")
    options = parser.parse_args()
    try:
        current = built_package("mainstay_*.deb")
        peers = [("mainstay", MAINSTAY, current, options.rounds, "")]
        peers += [(os.path.basename(package), MAINSTAY, package, options.other_rounds, "") for package in options.baselines]
        peers.append((options.totem, MAINSTAY, current, options.other_rounds if options.totem else 0, options.totem))
        peers.append(("Pacemaker", PACEMAKER, current, options.pacemaker_rounds, ""))
        with contextlib.ExitStack() as labs:
            comparison = Comparison([Cluster(name, manager, labs.enter_context(Lab(["node1", "node2"], debs=[package])), rounds, totem)
                                     for name, manager, package, rounds, totem in peers if rounds > 0])
            comparison.run(options.idle_minutes)
            comparison.print_table()
            return 0
    except CannotRun as reason:
        print(f"skipped: cannot boot hosts here: {reason}")
        return 77
    except LabError as error:
        print(f"FAILED: {error}")
        return 1


if __name__ == "__main__":
    sys.exit(main())
