# SPDX-License-Identifier: Apache-2.0
"""Watchdog fencing on three virtual machines with Debian's kernel and softdog, with the fast profile."""

import time

import pytest

from harness.virtual_host import VirtualHost

NODES = ("node1", "node2", "node3")
TIMEOUT = 15  # of the watchdog, in seconds; the cluster waits twice as long
PATIENCE = 300  # seconds; the processors are emulated
ARMED = "cat /sys/class/watchdog/watchdog0/state"
RECORDS = "mainstay cib | grep -c mainstay-watchdog-timeout"


class Scenario:
    """The resource A prefers node2, which suffers the faults."""

    def __init__(self, lab, admin):
        self.lab, self.admin = lab, admin
        self.victim = lab.hosts["node2"]

    def type(self, host, command, **checks):
        return self.admin.type(host, command, timeout=PATIENCE, **checks)

    def until(self, host, command, **checks):
        return self.admin.type_until(host, command, timeout=PATIENCE, **checks)

    def create_cluster(self, nodes, arbiter=None):
        self.type("node1", f"mainstay cluster setup dogs {' '.join(nodes)} --profile fast")
        if arbiter:
            self.type("node1", f"mainstay quorum device add sync_timeout=5000 timeout=3000 model net host={arbiter} algorithm=ffsplit")
        self.type("node1", f"mainstay cluster start --all --wait={PATIENCE}")
        self.type("node1", f"mainstay property set stonith-watchdog-timeout={2 * TIMEOUT}s && mainstay resource op defaults update "
                           "timeout=120s && mainstay resource create A ocf:heartbeat:Dummy && "
                           "mainstay constraint location A prefers node2=INFINITY node1=1000")
        self.await_normal(nodes)

    def await_normal(self, nodes=NODES):
        self.until("node1", "mainstay status", expect=(rf"Online: \[ {' '.join(nodes)} \]", "Started node2"))
        self.until("node1", RECORDS, expect=f"^{len(nodes)}$")
        self.type("node1", "mainstay stonith history cleanup")
        for node in nodes:
            self.type(node, "sync")

    def boot(self, *nodes):
        for node in nodes:
            self.lab.hosts[node].start_boot()
        for node in nodes:
            self.lab.hosts[node].wait_booted()
            self.type(node, "systemctl is-system-running --wait; mainstay cluster start")

    def expect_reset(self, fault, nodes=NODES):
        begin = time.monotonic()
        fault()
        self.until("node1", "mainstay status resources", expect="Started node1")
        entry = self.type("node1", "journalctl -u mainstayd -o short-unix | grep 'fencing operation succeeded' | tail -n 1", expect="node2")
        asked = time.monotonic()
        fenced_at = asked - (float(self.type("node1", "date +%s.%N").out) - float(entry.out.split()[0]))
        reset_at = self.victim.reset_at or float("inf")
        self.admin.claim(reset_at < fenced_at, f"node2 was reset after {reset_at - begin:.0f} s, fenced after {fenced_at - begin:.0f} s")
        self.boot("node2")
        self.await_normal(nodes)

    def cut_network(self):
        self.lab.network.set_cables("node2", "down", ("eth0", "eth1"))

    def killed_corosync(self):
        self.admin.chapter("corosync is killed and cannot start again")
        self.expect_reset(lambda: self.type("node2", "systemctl mask --runtime corosync; pkill -KILL -x corosync"))

    def hung_daemon(self):
        self.admin.chapter("mainstayd hangs")
        self.expect_reset(lambda: self.type("node2", "kill -STOP $(pidof mainstayd)"))

    def restarts_without_quorum(self):
        def fault():
            self.type("node2", "systemd-run sh -c 'while sleep 6; do pkill -KILL -x mainstayd; done'")
            self.cut_network()

        self.admin.chapter("The node loses quorum, and each restart of mainstayd opens the watchdog again")
        self.expect_reset(fault)

    def maintenance(self):
        self.admin.chapter("The nodes stop one after the other in maintenance mode")
        self.type("node1", "mainstay property set maintenance-mode=true")
        self.until("node1", RECORDS, code=1, expect="^0$")
        for node in ("node1", "node3", "node2"):
            self.type(node, f"systemctl stop mainstayd && {ARMED}", expect="^inactive")
        self.type("node2", "ls /run/resource-agents/Dummy-A.state")
        self.type("node1", "mainstay cluster start")
        self.until("node1", "mainstay stonith fence node2", code=1, expect="no device can fence node2")
        self.type("node1", f"mainstay cluster start --all --wait={PATIENCE} && mainstay property set maintenance-mode=false")
        self.await_normal()
        self.admin.chapter("A node stops with an unmanaged resource")
        self.type("node1", "mainstay resource unmanage A")
        self.type("node2", f"systemctl stop mainstayd && {ARMED}", expect="^inactive")
        self.type("node1", "mainstay stonith fence node2", code=1, expect="no device can fence node2")
        self.type("node2", f"systemctl start mainstayd && {ARMED}", expect="^active")
        self.until("node1", "mainstay status", expect=r"Online: \[ node1 node2 node3 \]")
        self.type("node1", "mainstay resource manage A")
        self.await_normal()

    def cold_start(self):
        self.admin.chapter("All nodes lose their power, and node2 stays off")
        for host in self.lab.hosts.values():
            host.power_off()
        self.boot("node1", "node3")
        self.until("node1", "mainstay status resources", expect="Started node1")
        self.type("node1", "mainstay stonith history", expect="of node2 .*successful")
        self.boot("node2")
        self.await_normal()

    def quorum_device(self):
        self.admin.chapter("Two nodes and a quorum device")
        self.type("node1", "mainstay cluster stop --all && mainstay cluster destroy --all --force")
        self.type("node3", "mainstay qdevice destroy net && mainstay qdevice setup model net --start")
        self.create_cluster(NODES[:2], "node3")
        self.expect_reset(self.cut_network, NODES[:2])


STEPS = ("killed_corosync", "hung_daemon", "restarts_without_quorum", "maintenance", "cold_start", "quorum_device")


@pytest.mark.hosts(*NODES, kind=VirtualHost)
@pytest.mark.parametrize("step", STEPS)
def test_watchdog(lab, admin, step):
    scenario = Scenario(lab, admin)
    lab.boot_all()
    for node in NODES:
        scenario.type(node, "echo softdog >/etc/modules-load.d/watchdog.conf && modprobe softdog && "
                            f"printf 'watchdog = \"/dev/watchdog\"\\nwatchdog-timeout = {TIMEOUT}\\n' >>/etc/mainstay/mainstay.conf")
    scenario.create_cluster(NODES)
    getattr(scenario, step)()
