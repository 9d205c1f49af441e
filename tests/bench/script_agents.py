#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Monitor CPU time and recovery time of Debian's OCF scripts, under Pacemaker and under mainstay in one run.

Each cluster manager has a one-node cluster on a host of its own. Requires root, the packages in out/ and Debian's pacemaker.
Prints a table in Markdown. With --drbd, the hosts are emulated machines and the only resource is DRBD.
"""

import argparse
import os
import shlex
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "lab"))
from harness import packages, script_runs  # noqa: E402
from harness.host import Host  # noqa: E402
from harness.lab import Lab  # noqa: E402
from harness.narrator import Narrator  # noqa: E402
from harness.process import call  # noqa: E402
from harness.running import built_package, run_lab, script_options  # noqa: E402
from harness.virtual_host import VirtualHost  # noqa: E402
from nightly import partial_agent_list as partial  # noqa: E402
from nightly.fencing_parity import MANAGERS, Manager, nvpairs  # noqa: E402
from nightly.script_events import BY_TYPE, PACKAGES, SERVES, kill_script  # noqa: E402
from nightly.shell_agent_list import Agent  # noqa: E402

AGENTS = (*(BY_TYPE[name] for name in SERVES), partial.VIRTUAL_DOMAIN)
DRBD = Agent("drbd", parameters="drbd_resource=data", shape="promotable", standard="ocf:linbit")
INTERVAL_S = 10
PATIENCE_S = 300
WARM_UP_MONITORS, MEASURED_MONITORS = 4, 10
# Prints the seconds of CPU time of a cluster manager's processes and of their finished children.
CPU_TIME = """
import glob, os, sys, time
total = 0
for path in glob.glob("/proc/[0-9]*/stat"):
    try:
        head, _, tail = open(path).read().rpartition(") ")
        pid, name = head.split(" (", 1)
        if name.startswith(sys.argv[1]):
            process_clock = ~int(pid) << 3 | 2
            total += time.clock_gettime(process_clock) + sum(map(int, tail.split()[13:15])) / os.sysconf("SC_CLK_TCK")
    except OSError:
        pass
print(total, time.monotonic())
"""


def resource_xml(agent: Agent, interval: int | None, role: str) -> str:
    """A promotable clone is kept in `role`."""
    name, provider = agent.type, agent.standard.split(":")[1]
    in_role = f'role="{role}"' if agent.shape else ""
    monitor = f'<op id="{name}-monitor-{interval}" name="monitor" interval="{interval}s" {in_role}/>' if interval else ""
    parameters = dict(word.split("=", 1) for word in agent.parameters.split())
    utilization = ""
    if agent is partial.VIRTUAL_DOMAIN:  # The script would otherwise add this during a measurement.
        utilization = nvpairs("utilization", name, {"cpu": 1, "host_memory": 32, "hv_memory": 32}).replace("_attributes", "")
    primitive = (f'<primitive id="{name}" class="ocf" provider="{provider}" type="{name}">{nvpairs("instance", name, parameters)}'
                 f'{utilization}<operations>{monitor}</operations></primitive>')
    meta = nvpairs("meta", f"{name}-clone", {"promotable": "true", "notify": "true", "target-role": role})
    return f'<clone id="{name}-clone">{meta}{primitive}</clone>' if agent.shape else primitive


class Cluster:
    def __init__(self, host: Host, manager: Manager, agents: tuple[Agent, ...], role: str):
        self.host, self.manager, self.agents, self.role = host, manager, agents, role

    def run(self, command: str) -> str:
        return self.host.run(f"PATH={self.manager.tools}:$PATH; {command}", timeout=PATIENCE_S + 30).out

    def start(self) -> None:
        script_runs.record(self.host)
        self.run(f"mainstay cluster setup bench {self.host.name} && systemctl start corosync {self.manager.daemon}")
        self.run("until crm_mon -1 | grep -q 'Online:'; do sleep 1; done; crm_attribute -t crm_config -n stonith-enabled -v false")
        self.run("crm_attribute -t op_defaults -n timeout -v 120s")
        self.monitor_only(None)
        self.run("sync")

    def monitor_only(self, chosen: Agent | None, interval: int = INTERVAL_S) -> None:
        resources = "".join(resource_xml(agent, interval if agent is chosen else None, self.role) for agent in self.agents)
        self.run(f"cibadmin --replace --scope resources --xml-text '<resources>{resources}</resources>'")
        self.settle()

    def settle(self) -> None:
        self.run(f"crm_resource --wait --timeout={PATIENCE_S}s")

    def sample(self, agent: Agent) -> list[float]:
        """The number of the script's monitors, the CPU time, and the time of the sample."""
        command = f"{script_runs.count_command(agent.type)}; python3 -c {shlex.quote(CPU_TIME)} {self.manager.name.lower()}"
        return [float(word) for word in self.run(command).split()]

    def await_monitor(self, agent: Agent) -> None:
        count = script_runs.count_command(agent.type)
        self.run(f"before=$({count}); until [ $({count}) != $before ]; do sleep 0.05; done")

    def monitor_cpu(self, agent: Agent, interval: int) -> str:
        """Each sample of a polling script lies between two monitors."""
        self.monitor_only(agent, interval)
        runs = script_runs.count(self.host, agent.type)
        time.sleep(WARM_UP_MONITORS * interval)
        is_skipped = script_runs.count(self.host, agent.type) - runs < WARM_UP_MONITORS - 1 and self.manager.name == "mainstay"
        samples = []
        for pause in (MEASURED_MONITORS * interval, 0):
            if not is_skipped:
                self.await_monitor(agent)
                time.sleep(interval * 0.8)
            samples.append(self.sample(agent))
            time.sleep(pause)
        scripts, cpu, seconds = (last - first for first, last in zip(*samples))
        return f"{cpu * 1000 / (seconds // interval if is_skipped else scripts):.2f} ms"

    def in_mid_interval(self, agent: Agent, script: str) -> float | None:
        """Runs a script that prints two times, and returns their difference. Half an interval is the average wait for a monitor."""
        if self.manager.name == "Pacemaker":
            self.await_monitor(agent)
        time.sleep(INTERVAL_S / 2)
        times = self.run(f"timeout {3 * INTERVAL_S} bash -c {shlex.quote(script)} || :").split()
        return float(times[1]) - float(times[0]) if len(times) == 2 else None

    def reaction(self, agent: Agent, script: str, repair: str, rounds: int) -> str:
        self.monitor_only(agent)
        seconds = []
        for _ in range(rounds):
            if (took := self.in_mid_interval(agent, script)) is None:
                self.agents = tuple(other for other in self.agents if other is not agent)
                return f"not within {3 * INTERVAL_S} s"
            seconds.append(took)
            self.run(repair)
            self.settle()
        return f"{statistics.median(seconds):.2f} s"


def on_both(clusters: list[Cluster], work: Callable[[Cluster], list[str]]) -> list[list[str]]:
    with ThreadPoolExecutor() as workers:
        return list(workers.map(work, clusters))


def print_table(agents: tuple[Agent, ...], event: str, columns: list[list[str]]) -> None:
    names = [f"{what}, {manager.name}" for what in ("Monitor CPU", event) for manager in MANAGERS]
    print(f"| Agent | {' | '.join(names)} |\n|---|--:|--:|--:|--:|")
    for agent, *cells in zip(agents, *columns):
        print(f"| {agent.type} | {' | '.join(map(str, cells))} |", flush=True)


def measure_services(lab: Lab, rounds: int) -> None:
    names = sorted({name for agent in AGENTS for name in agent.packages})
    packages.fetch(names, PACKAGES)
    lab.boot_all()
    clusters = [Cluster(host, manager, AGENTS, "Promoted") for host, manager in zip(lab.hosts.values(), MANAGERS)]

    def cpu(cluster: Cluster) -> list[str]:
        return [cluster.monitor_cpu(agent, 1) for agent in AGENTS]

    def recovery(cluster: Cluster) -> list[str]:
        return [cluster.reaction(agent, kill_script(agent, SERVES.get(agent.type, agent.alive)), "sync", rounds) for agent in AGENTS]

    def set_up(cluster: Cluster) -> list[str]:
        packages.install(cluster.host, names, PACKAGES)
        for agent in AGENTS:
            cluster.run(agent.prepare)
        cluster.start()
        return []

    on_both(clusters, set_up)
    print_table(AGENTS, "Recovery", on_both(clusters, cpu) + on_both(clusters, recovery))


def measure_drbd(lab: Lab, rounds: int) -> None:
    """The loss of the peer counts as detected when the script's monitor begins."""
    clusters = [Cluster(host, manager, (DRBD,), "Unpromoted") for host, manager in zip(lab.hosts.values(), MANAGERS)]
    for cluster in clusters:
        cluster.host.disks = [f"{cluster.host.folder}/{number}.disk" for number in range(partial.DRBD_DISKS)]
        call("truncate", "--size=16M", *cluster.host.disks)
        if cluster.manager.name == "Pacemaker":
            packages.install_before_boot(cluster.host, ["pacemaker", "pacemaker-cli-utils"])
    lab.boot_all()
    lose_peer = (f"exec 3<{script_runs.RECORD}; cat <&3 >/dev/null; echo $EPOCHREALTIME; {partial.DRBD_LOSE_PEER} & "
                 "until read -r <&3; do sleep 0.05; done; echo $EPOCHREALTIME")

    def both_figures(cluster: Cluster) -> list[str]:
        cluster.run(partial.DRBD_PREPARE)
        cluster.start()
        return [cluster.monitor_cpu(DRBD, 5), cluster.reaction(DRBD, lose_peer, partial.DRBD_RESTORE_PEER, rounds)]

    print_table((DRBD,), "Detection", [[cell] for cells in zip(*on_both(clusters, both_figures)) for cell in cells])


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--drbd", action="store_true", help="measure DRBD on emulated machines")
    parser.add_argument("--rounds", type=int, default=1, help="the number of faults of each resource; the table has the median")


def main() -> int:
    options = script_options(__doc__, add_options)
    debs = [options.package or built_package("mainstay_*.deb")]
    if not options.drbd:
        debs += [built_package(f"{name}_*.deb") for name in partial.PLUGIN_PACKAGES]

    def measure(lab: Lab, _: Narrator) -> None:
        (measure_drbd if options.drbd else measure_services)(lab, options.rounds)

    return run_lab(["node1", "node2"], measure, debs, options.keep, VirtualHost if options.drbd else Host)


if __name__ == "__main__":
    sys.exit(main())
