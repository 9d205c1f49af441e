#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures a remote node and a bundle under Pacemaker and under mainstay, on two cluster nodes and one remote node.

Both get the same CIB, commands and faults. Requires root. Exits with 77 if this machine cannot boot hosts.
"""

import argparse
import collections
import datetime
import os
import re
import statistics
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "lab"))
from harness import containers  # noqa: E402
from harness.managed_cluster import MAINSTAY, PACEMAKER, WITNESS, ManagedCluster  # noqa: E402
from harness.process import poll  # noqa: E402
from harness.running import built_package, run_lab  # noqa: E402

FAR, VIP = "far1", "192.168.56.50"
ADDRESS = f"""<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="VIP-values">
<nvpair id="VIP-ip" name="ip" value="{VIP}"/><nvpair id="VIP-mask" name="cidr_netmask" value="24"/></instance_attributes>
<operations><op id="VIP-monitor" name="monitor" interval="10s"/></operations></primitive>"""
SCRIPT = """<primitive id="A" class="ocf" provider="lab" type="Witness">
<operations><op id="A-monitor" name="monitor" interval="1s"/></operations></primitive>"""
BUNDLE = f"""<bundle id="db"><meta_attributes id="db-meta"><nvpair id="db-role" name="target-role" value="Stopped"/></meta_attributes>
<podman image="{containers.IMAGE}" replicas="2" promoted-max="1"/>
<network ip-range-start="192.168.56.60" host-interface="eth1" host-netmask="24"/>
<primitive id="inner" class="ocf" provider="pacemaker" type="Stateful"/></bundle>"""
DELETE_ADDRESS = f"""coproc timeout 60 ip -ts -o monitor address
sleep 0.5; ip address del {VIP}/24 dev eth1; grep -m2 {VIP} <&"$COPROC"; kill $COPROC_PID"""


class Benchmark(ManagedCluster):
    fence_agent = "fence_ipmilan"  # Pacemaker runs the script, and mainstay its native agent.

    def __init__(self, lab, manager, figures):
        super().__init__(lab, manager)
        self.figures = figures

    def record(self, row, value):
        print(f"{self.manager.name}: {row}: {value:.3f}", flush=True)
        self.figures[row][self.manager].append(value)

    def until(self, row, begin, condition, interval=0.002):
        poll(row, condition, 150, interval)
        now = time.monotonic()
        self.record(row + " (s)", now - begin)
        return now

    def create(self, name, xml, score):
        self.run(f"cibadmin --create --scope resources --xml-text '{xml}'")
        self.run(f"""cibadmin --create --scope constraints --xml-text '<rsc_location id="{name}-far" rsc="{name}" node="{FAR}"
                 score="{score}"/>'""")
        self.settle()

    def set_role(self, resource, role):
        self.run(f"crm_resource --meta -r {resource} -p target-role -v {role}")

    def holder(self):
        return self.run(f"crm_resource --locate -Q -r {FAR}").out.strip()

    def has_address(self, node):
        with open(f"/proc/{self.lab.hosts[node].pid}/net/fib_trie", encoding="ascii") as routes:
            return VIP in routes.read()

    def runs_script(self):
        return f"A started on {FAR}" in self.places()

    def roles(self):
        return sorted(re.findall(r"db-\d.*\s(Promoted|Unpromoted) ", self.run("crm_mon -1").out))

    def memory(self):
        pids = self.run("pidof pacemaker-remoted mainstay-remoted mainstay-agent-host", FAR).out.split()
        text = self.run("cat " + " ".join(f"/proc/{pid}/smaps_rollup" for pid in pids), FAR).out
        resident, own = ([int(size) / 1024 for size in re.findall(rf"^{key}: +(\d+)", text, re.M)] for key in ("Rss", "Anonymous"))
        self.record("Resident memory of the daemon (MB)", resident[0])
        self.record("Resident memory of the daemon and its agent hosts (MB)", sum(resident))
        self.record("Anonymous memory of the daemon and its agent hosts (MB)", sum(own))

    def deleted_address(self):
        lines = self.run(DELETE_ADDRESS, FAR).out
        deleted, added = map(datetime.datetime.fromisoformat, re.findall(r"^\[(.*?)\]", lines, re.M))
        self.record("Address deleted on the remote node, until it is back (s)", (added - deleted).total_seconds())

    def connect(self):
        self.set_role(FAR, "Stopped")
        self.wait("the address to move", lambda: not self.has_address(FAR))
        self.settle()
        begin = time.monotonic()
        self.set_role(FAR, "Started")
        self.until("Command that enables the connection, until the address has moved there", begin, lambda: self.has_address(FAR))

    def move(self):
        target, = set(self.cluster_nodes) - {self.holder()}
        begin = time.monotonic()
        self.run(f"crm_resource --move -r {FAR} -N {target}")
        self.until("Command that moves the connection, until crm_resource reports the new node", begin, lambda: self.holder() == target)
        self.settle()
        self.run(f"crm_resource --clear -r {FAR}")

    def lost_holder(self):
        self.run(f"crm_resource --ban -r {FAR} -N node1")  # node2 has no fencing delay
        self.wait("the connection to move", lambda: self.holder() == "node2")
        self.settle()
        self.run(f"crm_resource --clear -r {FAR}")
        self.settle()
        begin = time.monotonic()
        self.lab.hosts["node2"].power_off()
        self.run(f"rm {WITNESS}/state-A", FAR)
        self.until("The connection's node and a resource fail together, until the resource runs again", begin, self.runs_script)
        self.await_fencing("node2")
        self.start("node2")

    def cut_off(self):
        self.lab.bmcs.switched.clear()
        begin = time.monotonic()
        self.lab.network.set_cables(FAR, "down", ("eth0",))
        off = self.until("Remote node cut off, until its BMC gets the command to power off", begin, lambda: self.lab.bmcs.switched)
        self.until("From that command, until the address is on another node", off, lambda: any(map(self.has_address, self.cluster_nodes)))
        self.await_fencing(FAR)
        self.settle()
        self.start(FAR)

    def bundle(self):
        both = ["Promoted", "Unpromoted"]
        begin = time.monotonic()
        self.set_role("db", "Started")
        self.until("Bundle of two enabled, until one replica is promoted", begin, lambda: self.roles() == both, 0.1)
        self.settle()
        pid, = containers.started(self.lab.hosts["node1"]).values()
        begin = time.monotonic()
        self.run(f"kill -KILL {pid}", "node1")
        poll("the failure", lambda: self.roles() != both, 150, 0.1)
        self.until("Container killed, until both replicas have their roles again", begin, lambda: self.roles() == both, 0.1)
        self.set_role("db", "Stopped")

    def repeat(self, rounds, *steps):
        for step in steps:
            for _ in range(rounds):
                self.wait("the address on the remote node", lambda: self.has_address(FAR))
                self.settle()
                step()
                self.settle()
                self.run("crm_resource --cleanup")

    def measure(self, rounds):
        for host in self.lab.hosts.values():
            containers.install_podman(host)
        self.set_up()
        self.run(f"crm_resource --meta -r {FAR} -p resource-stickiness -v 100")
        self.create("VIP", ADDRESS, 100)
        self.repeat(rounds, self.deleted_address, self.connect, self.move)
        self.memory()
        self.create("A", SCRIPT, 100)
        self.repeat(rounds, self.lost_holder, self.cut_off)
        for node in self.cluster_nodes:
            containers.build_image(self.lab.hosts[node])
        self.create("db", BUNDLE, "-INFINITY")
        self.repeat(rounds, self.bundle)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--rounds", type=int, default=3, help="the number of measurements for each row")
    rounds = parser.parse_args().rounds
    figures = collections.defaultdict(lambda: collections.defaultdict(list))
    debs = [built_package("mainstay_*.deb"), built_package("mainstay-remote_*.deb")]
    for manager in (MAINSTAY, PACEMAKER):
        if code := run_lab(["node1", "node2", FAR], lambda lab, _, each=manager: Benchmark(lab, each, figures).measure(rounds), debs):
            return code
    print("| Measurement | Pacemaker: median | maximum | mainstay: median | maximum |\n|---|--:|--:|--:|--:|")
    for row, values in figures.items():
        cells = [f"{summary(values[manager]):.3g}" for manager in (PACEMAKER, MAINSTAY) for summary in (statistics.median, max)]
        print(f"| {row} | {' | '.join(cells)} |")
    return 0


if __name__ == "__main__":
    sys.exit(main())
