# SPDX-License-Identifier: Apache-2.0
"""The story of a two-node cluster that keeps a virtual IP and a web server up: shown by ./demo, checked by test_story.

Each step types what an administrator would type and checks what came back; the client's stopwatch runs all the time.
This module must not import pytest, because ./demo does not install it.
"""

import threading
import time

from harness.bmc import PASSWORD
from harness.errors import LabError
from harness.events import journal_since, wait_for_answer
from harness.figures import Figures, cpu_milliseconds, resident_megabytes
from harness.narrator import complaints

VIP = "192.168.56.10"
ONLINE = (r"\* Online: \[ node1 node2 \]", r"\* Current DC: node[12] .*- partition with quorum")


def started(resource, node):
    return rf"\* {resource}\s+\(\S+\):\s+Started {node}\s*$"


def address_shown(address=VIP):
    return rf"inet {address}/24 brd 192\.168\.56\.255 scope global secondary eth1"


class Story:
    def __init__(self, lab, narrator):
        self.lab, self.admin = lab, narrator
        self.figures = Figures()
        self.client = lab.client
        self.bmcs = lab.bmcs

    def tell(self, brief):
        steps = [self.boot, self.set_up_and_start, self.create_resources, self.planned_move, self.stop_a_node, self.kill_apache,
                 self.remove_the_address, self.power_failure, self.shell_agents, self.fencing, self.costs]
        for step in steps:
            if not brief or step not in (self.shell_agents, self.fencing, self.costs):
                step()
        print(self.figures.table(), flush=True)

    def boot(self):
        self.admin.chapter("1. Boot two hosts, and a client that measures downtime")
        self.lab.boot_all()
        for name, host in self.lab.hosts.items():
            self.admin.say(f"{name} has booted in {host.boot_seconds:.1f} s")
        self.admin.type("node1", "systemctl is-system-running", expect=r"^running$")
        self.admin.type("node1", "ip -brief -4 addr", expect=(r"eth0.*172\.16\.0\.1/24", r"eth1.*192\.168\.56\.1/24"))
        self.admin.type("node1", "ssh node2 hostname", expect="^node2$")

    def set_up_and_start(self):
        self.admin.chapter("2. Set up and start the cluster")
        self.admin.type("node1", "mainstay cluster setup testcluster node1 node2")
        self.admin.type("node2", "stat -c '%a %U %n' /etc/corosync/authkey", expect="^400 root")
        for node in self.lab.hosts:
            self.admin.type(node, "systemctl enable corosync mainstayd", code=0)
        since = time.time()
        watch = OnlineWatch(self.lab.hosts["node1"])
        self.admin.type("node1", "mainstay cluster start --all",
                        expect=(r"node1: Starting Cluster\.\.\.", r"node2: Starting Cluster\.\.\."))
        formed = max(journal_since(host, since, r"Members\[2\]", unit="corosync")[0] for host in self.lab.hosts.values())
        online = watch.result()
        self.admin.type_until("node1", "mainstay status", expect=ONLINE + ("Cluster name: testcluster",))
        self.admin.type_until("node2", "mainstay status", expect=ONLINE)
        self.figures.add("from corosync membership to both nodes online", online - formed, 2.0,
                         note=f"corosync startup: {formed - since:.2f} s")
        self.admin.type("node1", "mainstay verify", code=78, expect=(
            r"error: Resource start-up disabled since no STONITH resources have been defined",
            r"error: Either configure some or disable STONITH with the stonith-enabled option",
            r"error: NOTE: Clusters with shared data need STONITH to ensure data integrity",
            r"Errors found during check: config not valid"))
        self.admin.say("each host has a simulated BMC; if both nodes try to fence each other, a delay lets node1 survive")
        for command in self.bmcs.device_commands(["node1", "node2"]):
            self.silent("node1", command)
        self.admin.type_until("node1", "mainstay status", expect=(started("ipmi-node1", "node2"), started("ipmi-node2", "node1")))
        self.silent("node1", "mainstay verify")
        self.silent("node2", "mainstay verify")

    def create_resources(self):
        self.admin.chapter("3. Add a virtual IP address and a web server")
        self.silent("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 "
                             "op monitor interval=10s")
        self.silent("node1", "mainstay resource create Web systemd:apache2 op monitor interval=10s")
        self.silent("node1", "mainstay constraint colocation add Web with VIP INFINITY")
        self.admin.type("node1", "mainstay constraint order VIP then Web")
        self.silent("node1", "mainstay constraint location VIP prefers node1=50")
        self.admin.type_until("node2", "mainstay status", expect=(started("VIP", "node1"), started("Web", "node1")))
        self.admin.type("node1", "ip addr show eth1", expect=address_shown())
        begin = time.monotonic()
        self.client.start(VIP)
        self.client.wait_answer(begin, "node1")
        self.admin.say("node1 serves the client's requests")

    def planned_move(self):
        self.admin.chapter("4. Planned move")
        gap = self.gap_of("node1", "mainstay node standby node1", to="node2")
        self.figures.add("planned move (node standby)", gap, 0.5)
        self.admin.type_until("node1", "mainstay status", expect=(
            r"\* Node node1: standby", r"\* Online: \[ node2 \]", started("VIP", "node2"), started("Web", "node2")))
        self.admin.say("node1 leaves standby; without stickiness the resources return to it")
        gap = self.gap_of("node1", "mainstay node unstandby node1", to="node1")
        self.figures.add("planned move (back to the preferred node)", gap, 0.5)
        self.admin.say("if their stickiness exceeds the preference for node1, the resources stay on node2 until they are moved")
        self.silent("node1", "mainstay resource update VIP meta resource-stickiness=100")
        gap = self.gap_of("node1", "mainstay node standby node1", to="node2")
        self.figures.add("planned move (node standby, again)", gap, 0.5)
        begin = time.monotonic()
        self.admin.type("node1", "mainstay node unstandby node1")
        self.admin.type_until("node1", "mainstay status", expect=ONLINE + (started("VIP", "node2"), started("Web", "node2")))
        self.admin.claim({host for _, host in self.client.answers(begin)} == {"node2"}, "node2 still serves all requests")
        gap = self.gap_of("node1", "mainstay resource move VIP node1", to="node1")
        self.figures.add("planned move (resource move)", gap, 0.5)
        self.settled("node1")
        self.admin.type("node1", "mainstay constraint config", expect=r"Node: node1 \(score:50\)",
                        reject=r"node1 \(score:INFINITY\)")

    def stop_a_node(self):
        self.admin.chapter("5. Graceful stop of the active node")
        gap = self.gap_of("node1", "mainstay cluster stop node1", to="node2")
        self.figures.add("graceful stop of the active node", gap, None)
        self.admin.type_until("node1", "mainstay status", code=1, expect="cluster is not currently running on this node")
        self.admin.type_until("node2", "mainstay status", expect=(
            r"\* Online: \[ node2 \]", r"\* OFFLINE: \[ node1 \]", started("VIP", "node2"), started("Web", "node2")))
        begin = time.monotonic()
        self.admin.type("node1", "mainstay cluster start node1", expect=r"node1: Starting Cluster\.\.\.")
        self.admin.type_until("node1", "mainstay status", expect=ONLINE + (started("VIP", "node2"), started("Web", "node2")))
        self.admin.claim({host for _, host in self.client.answers(begin)} == {"node2"}, "the node rejoined, and no resource moved")

    def kill_apache(self):
        self.admin.chapter("6. Apache is killed with SIGKILL: systemd reports the failure before the next monitor runs")
        self.admin.type("node1", "mainstay resource config Web",
                        expect=r"Monitoring: events \(on node2\) and polling every 10s")
        gap = self.gap_of("node2", "systemctl kill --signal=SIGKILL apache2", to="node2")
        self.figures.add("Apache killed with SIGKILL", gap, 0.25)
        self.admin.type_until("node2", "mainstay status --full", expect=(
            started("Web", "node2"), r"fail-count=1\b", r"Web 10s-interval monitor on node2 returned .not running. \(7\) .* at 20"))
        self.admin.type("node2", "mainstay resource cleanup Web", code=0)
        self.admin.type_until("node2", "mainstay status --full", expect=started("Web", "node2"),
                              reject=("fail-count", "Web 10s-interval monitor"))

    def remove_the_address(self):
        self.admin.chapter("7. The IP address is removed outside the cluster: the kernel reports the change")
        self.admin.type("node1", "mainstay resource config VIP",
                        expect=r"Monitoring: events \(on node2\) and polling every 10s")
        gap = self.gap_of("node2", f"ip addr del {VIP}/24 dev eth1", to="node2")
        self.figures.add("IP address removed outside the cluster", gap, None)
        self.admin.type_until("node2", "ip addr show eth1", expect=address_shown())
        self.admin.type_until("node2", "mainstay status --full", expect=(
            started("VIP", "node2"), started("Web", "node2"), r"VIP 10s-interval monitor on node2 returned .not running"))
        self.admin.type("node2", "mainstay resource cleanup VIP", code=0)
        self.settled("node2")

    def power_failure(self):
        self.admin.chapter("8. Power failure of the active node")
        begin = time.monotonic()
        self.admin.say("node2 loses power: its processes are killed, and its networks are disconnected")
        when = self.lab.hosts["node2"].power_off()
        detected, _ = journal_since(self.lab.hosts["node1"], when, r"Members\[1\]", unit="corosync")
        fenced, _ = journal_since(self.lab.hosts["node1"], when, "fencing operation succeeded", unit="mainstayd")
        self.client.wait_answer(begin, "node1")
        gap = self.client.longest_gap(begin)
        self.admin.say(f"downtime: {gap:.2f} s, including {detected - when:.2f} s for corosync to detect the failure")
        self.figures.add("power failure of the active node", gap, None)
        self.figures.add("  failure detection by corosync", detected - when, None)
        self.figures.add("  fencing with fence_ipmilan", fenced - detected, None)
        self.figures.add("  recovery after fencing", gap - (fenced - when), 0.5)
        again = time.monotonic()
        self.admin.type("node1", "mainstay stonith history", expect="reboot of node2 by node1 for mainstayd@node1 successful")
        self.admin.say("the BMC has powered node2 on again")
        self.bmcs.boot("node2")
        self.admin.type_until("node2", "mainstay status",
                              expect=ONLINE + (started("VIP", "node1"), started("Web", "node1")))
        gap = self.client.longest_gap(again)
        self.figures.add("while the fenced node rejoins", gap, None)
        self.admin.claim({host for _, host in self.client.answers(again)} == {"node1"}, "the node rejoined, and no resource moved")
        self.admin.type("node2", "ip -brief -4 addr show eth1", reject=VIP.replace(".", r"\."))
        self.admin.type("node2", "systemctl is-active apache2", code=None, expect="^inactive$")

    def shell_agents(self):
        self.admin.chapter("9. Unmodified OCF scripts")
        self.silent("node1", "mainstay resource create Shell ocf:heartbeat:Dummy op monitor interval=1s "
                             "meta agent-implementation=shell")
        self.silent("node1", "mainstay resource create VIP2 ocf:heartbeat:IPaddr2 ip=192.168.56.11 cidr_netmask=24 "
                             "op monitor interval=1s meta agent-implementation=shell")
        self.silent("node1", "mainstay constraint location Shell prefers node2=INFINITY")
        self.silent("node1", "mainstay constraint location VIP2 prefers node2=INFINITY")
        both = (started("Shell", "node2"), started("VIP2", "node2"))
        self.admin.type_until("node1", "mainstay status", expect=both)
        self.admin.type("node2", "ip addr show eth1", expect=r"inet 192\.168\.56\.11/24 brd 192\.168\.56\.255 scope global secondary eth1")
        self.admin.say("a state file and an address are removed; the scripts detect the failures, and the cluster recovers both resources")
        self.admin.type("node2", "ls /run/resource-agents/*Shell*")
        self.admin.type("node2", "rm /run/resource-agents/*Shell*; ip addr del 192.168.56.11/24 dev eth1")
        self.admin.type_until("node2", "ip addr show eth1", expect=r"inet 192\.168\.56\.11/24")
        self.admin.type_until("node1", "mainstay status --full", expect=both + (
            r"Shell 1s-interval monitor on node2 returned .not running", r"VIP2 1s-interval monitor on node2 returned"))
        for resource in ("Shell", "VIP2"):
            self.admin.type("node1", f"mainstay resource cleanup {resource}", code=0)
        self.admin.type("node2", "mainstay node standby node2")
        self.admin.type_until("node1", "mainstay status", expect=(started("Shell", "node1"), started("VIP2", "node1")))
        self.admin.type("node2", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.11")
        self.admin.type("node1", "ip -brief -4 addr show eth1", expect=r"192\.168\.56\.11/24")
        self.admin.type("node2", "mainstay node unstandby node2")
        self.admin.type_until("node1", "mainstay status", expect=both)
        for resource in ("Shell", "VIP2"):
            self.admin.type("node1", f"mainstay resource delete {resource}", code=0)
        self.admin.type_until("node2", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.11")

    def fencing(self):
        self.admin.chapter("10. Network partition: fencing prevents a split brain")
        self.gap_of("node1", "mainstay resource move VIP node2", to="node2")
        self.admin.say("the active node2 is disconnected from node1: both nodes keep running, and each tries to fence the other")
        begin, before = time.monotonic(), len(self.bmcs.switched)
        self.lab.network.set_cables("node2", "down", ("eth0",))
        gone = self.client.wait_outage(begin)
        self.client.wait_answer(gone, "node1")
        gap = self.client.longest_gap(begin)
        self.admin.claim(self.bmcs.switched[before:][:1] == [("node2", "off")], "node1 fenced node2 before it took over the resources")
        self.admin.say(f"downtime: {gap:.2f} s")
        self.figures.add("network partition", gap, None)
        self.admin.say("node2 reboots, is reconnected and rejoins the cluster")
        self.admin.type_until("node1", "mainstay status", expect=ONLINE, timeout=90)
        self.admin.type("node1", f"journalctl --no-hostname | grep -c {PASSWORD}", code=1, expect="^0$")

    def costs(self):
        self.admin.chapter("Memory and CPU usage")
        for name, host in self.lab.hosts.items():
            megabytes, processes = resident_megabytes(host)
            self.figures.add(f"resident memory of the daemons on {name}", megabytes, 40, unit="MB",
                             note=processes)
        for command in ("mainstay status", "mainstay resource config", "mainstay verify"):
            milliseconds = cpu_milliseconds(self.lab.hosts["node1"], command)
            self.figures.add(f"CPU time of `{command}`", milliseconds, 20, unit="ms")

    def silent(self, host, command):
        """Runs a command that must print nothing, like its pcs equivalent."""
        answer = self.admin.type(host, command)
        if answer.out.strip():
            raise LabError(f"root@{host}# {command}: expected no output")

    def gap_of(self, host, command, to):
        """Runs a command, waits until the resources run on the node `to`, and returns the downtime."""
        begin = time.monotonic()
        before = self.client.wait_answer(begin), self.client.answers(begin)[-1][1]
        self.admin.type(host, command)
        self.client.wait_answer(self.client.wait_outage(before[0]) if before[1] == to else begin, to)
        self.settled(to)
        gap = self.client.longest_gap(begin)
        self.admin.say(f"downtime: {gap * 1000:.0f} ms")
        return gap

    def settled(self, node):
        expect = started("VIP", node), started("Web", node)
        wait_for_answer(self.lab.hosts[node], "mainstay status", lambda answer: not complaints(answer, 0, expect, ()))


class OnlineWatch:
    """Looks at `mainstay status` while another command runs; result() is when both nodes were Online with a DC."""

    def __init__(self, host):
        self._host, self._when, self._error = host, None, None
        self._thread = threading.Thread(target=self._look, daemon=True)
        self._thread.start()

    def result(self):
        self._thread.join(90)
        if self._when is None:
            raise LabError(f"the nodes were not Online within 90 s: {self._error}")
        return self._when

    def _look(self):
        deadline = time.time() + 85
        while time.time() < deadline:
            answer = self._host.run("mainstay status", check=False)
            if not complaints(answer, 0, ONLINE, ()):
                self._when = time.time()
                return
            self._error = answer.out


def test_story(lab, admin):
    Story(lab, admin).tell(brief=False)
