# SPDX-License-Identifier: Apache-2.0
"""Node loss with the fast profile and the native fence agents, on two hosts; a third is added at the end.

test_load counts the membership changes and fencings under CPU and I/O load.
"""

import time

import pytest

from harness.figures import Figures
from harness.process import poll

VIP = "192.168.56.10"
NODES = ["node1", "node2"]
TIMEOUTS = "corosync-cmapctl -g runtime.config.totem.token runtime.config.totem.consensus"
STONITH_ADMIN = "/usr/libexec/mainstay/crm/stonith_admin"


def peer_of(node):
    return NODES[1 - NODES.index(node)]


class Story:
    def __init__(self, lab, admin):
        self.lab, self.admin, self.bmcs = lab, admin, lab.bmcs
        self.figures = Figures()

    def tell(self):
        self.set_up("fast")
        for step in (self.power_losses, self.cut_network, self.killed_corosync, self.dead_board, self.ignored_off,
                     self.stop_during_fencing, self.off_and_on, self.script_fallback, self.redfish,
                     self.switch_profile, self.third_node):
            step()
        print(self.figures.table(), flush=True)

    def set_up(self, profile):
        self.admin.chapter(f"Two nodes with the profile {profile}; the device of node1 has a delay")
        self.lab.boot_all()
        self.admin.type("node1", f"mainstay cluster setup testcluster node1 node2 --profile {profile} --start --enable")
        self.admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 \]")
        self.admin.configure_fencing(NODES)
        self.admin.type("node1", "mainstay resource defaults update resource-stickiness=100")
        self.admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 --group Site")
        self.admin.type("node1", "mainstay resource create Web systemd:apache2 --group Site")
        self.lab.client.start(VIP)
        self.lab.owners.start(VIP)
        self.settle_on("node1")

    def settle_on(self, node):
        for name in NODES:
            self.admin.type_until(name, "mainstay status", expect=r"Online: \[ node1 node2 \]", timeout=120)
        self.admin.type(node, f"mainstay constraint location add home Site {node} INFINITY")
        self.admin.type_until(node, "mainstay status", expect=rf"\* Web\s.*Started {node}", timeout=60)
        self.admin.type(node, "mainstay constraint remove home")
        self.lab.client.wait_answer(time.monotonic(), node)
        self.admin.claim(not self.lab.owners.doubles(0), "the address was never on two hosts")

    def fail_over(self, node, fault, what, goal=None):
        """Returns what the BMCs have switched until the node is back."""
        self.settle_on(node)
        begin, before = time.monotonic(), len(self.bmcs.switched)
        fault(self.lab.hosts[node])
        self.lab.client.wait_answer(begin, peer_of(node))
        self.figures.add(what, self.lab.client.longest_gap(begin), goal)
        poll(f"{node} to be switched on", lambda: (node, "on") in self.bmcs.switched[before:], 60)
        self.bmcs.boot(node)
        self.settle_on(peer_of(node))
        return self.bmcs.switched[before:]

    def power_losses(self):
        self.admin.chapter("Each node loses its power; a delay is skipped for a node that is off")
        for node in NODES * 2:
            self.fail_over(node, lambda host: host.power_off(), f"power loss of {node}", 1.0)
        self.admin.type("node2", "journalctl -u mainstayd -g event=fence_delay_skipped", expect="node=node1")
        self.admin.type("node1", "journalctl -u mainstayd", reject="shell agent used")

    def cut_network(self):
        self.admin.chapter("The cluster network is cut: the delay leaves exactly one survivor")
        for _ in range(3):
            switched = self.fail_over("node2", lambda host: self.lab.network.set_cables(host.name, "down", ("eth0",)), "cut network")
            self.admin.claim(switched == [("node2", "off"), ("node2", "on")], "only node2 was switched off")

    def killed_corosync(self):
        self.admin.chapter("corosync is killed and cannot start again")
        self.fail_over("node2", lambda host: host.run("systemctl mask --runtime corosync; pkill -KILL -x corosync", check=False),
                       "killed corosync")

    def dead_board(self):
        self.admin.chapter("node2 does not come on again: the failover does not wait, and status reports it")
        self.admin.type("node1", "mainstay stonith update ipmi-node2 pcmk_on_timeout=5s")
        self.settle_on("node2")
        self.bmcs.dead_boards.add("node2")
        begin = time.monotonic()
        self.lab.hosts["node2"].power_off()
        self.lab.client.wait_answer(begin, "node1")
        self.figures.add("power loss, and node2 stays off", self.lab.client.longest_gap(begin), 1.0)
        self.admin.type_until("node1", "mainstay status", expect="node2 was fenced, .* powered on again: ipmi-node2 from node1")
        self.bmcs.dead_boards.clear()
        self.bmcs.boot("node2")
        self.settle_on("node1")

    def ignored_off(self):
        self.admin.chapter('The BMC accepts "off" and the power stays on: node2 is not fenced')
        self.admin.type("node1", "mainstay stonith update ipmi-node2 pcmk_reboot_timeout=2")
        self.bmcs.ignoring_off.add("node2")
        self.admin.type("node1", "mainstay stonith fence node2", code=1, expect="did not report power state 'off'")
        self.bmcs.ignoring_off.clear()

    def stop_during_fencing(self):
        self.admin.chapter("The survivor shuts down while it fences: it switches node2 on first")
        self.settle_on("node1")
        self.lab.hosts["node2"].power_off()
        self.admin.type("node1", "mainstay cluster stop")
        self.admin.claim(self.bmcs.is_on("node2"), "node2 is on")
        self.bmcs.boot("node2")
        self.admin.type("node1", "mainstay cluster start")
        self.settle_on("node1")

    def off_and_on(self):
        self.admin.chapter("stonith_admin switches node2 off, and later on")
        before = len(self.bmcs.switched)
        self.admin.type("node1", f"{STONITH_ADMIN} --fence node2")
        self.admin.type_until("node1", "mainstay status", expect=r"OFFLINE: \[ node2 \]")
        self.admin.claim(self.bmcs.switched[before:] == [("node2", "off")], "node2 stays off")
        self.admin.type("node1", f"{STONITH_ADMIN} --unfence node2")
        self.admin.claim(self.bmcs.is_on("node2"), "node2 is on")
        self.bmcs.boot("node2")

    def script_fallback(self):
        self.admin.chapter("The script serves a parameter that the plugin does not know")
        self.settle_on("node1")
        self.admin.type("node1", "mainstay stonith update ipmi-node2 ipmitool_timeout=3 pcmk_reboot_timeout=")
        self.fail_over("node2", lambda host: host.power_off(), "power loss, script fence_ipmilan")
        self.admin.type("node1", "journalctl -u mainstayd -g 'shell agent used'", expect="ipmitool_timeout")

    def redfish(self):
        self.admin.chapter("Redfish, against a mock")
        self.admin.type("node1", "mainstay stonith delete ipmi-node2")
        self.admin.type("node1", f"mainstay stonith create redfish fence_redfish {self.bmcs.start_redfish('node2')} pcmk_host_list=node2")
        self.admin.type("node1", "mainstay stonith fence node2", code=1, expect="(?i)certificate")
        self.admin.type("node1", "mainstay stonith update redfish ssl_insecure=1")
        self.admin.say("without a usable script only the plugin can fence")
        self.admin.type("node1", "chmod -x /usr/sbin/fence_redfish")
        switched = self.fail_over("node2", lambda host: self.lab.network.set_cables(host.name, "down", ("eth0",)), "cut network, Redfish")
        self.admin.claim(switched == [("node2", "off"), ("node2", "on")], "node2 was switched off and on")

    def has_timeouts(self, nodes, token, consensus):
        for node in nodes:
            self.admin.type_until(node, TIMEOUTS, expect=(rf"token \(u32\) = {token}$", rf"consensus \(u32\) = {consensus}$"))

    def switch_profile(self):
        self.admin.chapter("The running cluster changes its profile")
        before = len(self.bmcs.switched)
        self.admin.type("node1", "mainstay cluster profile default")
        self.has_timeouts(NODES, 3000, 3600)
        self.admin.type("node1", "mainstay cluster profile slow", code=1, expect="'slow' is not a valid profile")
        self.admin.type("node1", "mainstay cluster profile fast")
        self.has_timeouts(NODES, 500, 100)
        self.admin.claim(not self.bmcs.switched[before:], "no node was fenced")

    def third_node(self):
        self.admin.chapter("A third node requires a consensus timeout above the token timeout")
        self.admin.type("node1", "mainstay cluster node add node3")
        self.has_timeouts(NODES, 1150, 1380)
        self.admin.type("node3", "mainstay cluster start")
        self.admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 node3 \]")

    def endure_load(self, profile, minutes):
        self.set_up(profile)
        self.admin.chapter(f"{minutes} minutes with two busy loops and a synchronous writer on each node")
        seconds, since = 60 * minutes, int(time.time()) + 1
        writer = "while :; do dd if=/dev/zero of=/var/tmp/load bs=1M count=64 conv=fsync status=none; done"
        for node in NODES:
            for command in ("while :; do :; done", "while :; do :; done", writer):
                self.admin.type(node, f"systemd-run --quiet -p RuntimeMaxSec={seconds} sh -c '{command}'")
        time.sleep(seconds)
        journals = [self.lab.hosts[node].run(f"journalctl -u corosync --since @{since}").out for node in NODES]
        print(f"profile {profile}: {sum(text.count('A processor failed') for text in journals)} token timeouts, "
              f"{sum(what == 'off' for _, what in self.bmcs.switched)} false fencings", flush=True)
        self.admin.claim(not self.bmcs.switched, "no node was fenced")


@pytest.mark.hosts(*NODES, "node3")
def test_fast_failover(lab, admin):
    Story(lab, admin).tell()


@pytest.mark.parametrize("profile", ["fast", "default"])
def test_load(lab, admin, profile, pytestconfig):
    Story(lab, admin).endure_load(profile, pytestconfig.option.load_minutes)
