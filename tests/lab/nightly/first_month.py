# SPDX-License-Identifier: Apache-2.0
"""Lives with each guide's cluster while a client writes numbered records: routine work, crashes and a power loss.

After routine work, the redundancy returns without a manual step, and no acknowledged record is lost. After a crash, `status` reports it,
and the page's remedy restores the redundancy. Each step prints a line `DOWNTIME`. first_month_list.py defines the guides.
"""

import re
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness import files, how_to, manual, packages
from harness.process import poll
from harness.running import ROOT
from nightly.first_month_list import GUIDES

PACKAGES = f"{ROOT}/out/lab/packages"
NODES = ("node1", "node2")
CLIENT = "client1"
ACKNOWLEDGED = "/root/acknowledged"
CHECK = "mainstay status --check"
PATIENCE = 120  # seconds
# A new attempt begins every 0.1 s, so one that hangs does not prolong the measured downtime.
WRITER = f"""#!/bin/bash
for ((n = 1; ; n++)); do
  {{ timeout 3 bash /root/write $n >/dev/null 2>&1 && echo "$n $EPOCHREALTIME" >> {ACKNOWLEDGED}; }} &
  sleep 0.1
done
"""


def other(node):
    return NODES[1 - NODES.index(node)]


class Service:
    """A guide's cluster, and the client that writes to it."""

    def __init__(self, lab, admin, guide):
        self.lab, self.admin, self.guide = lab, admin, guide
        self.excused = set()

    def install(self):
        if self.guide.packages:
            packages.fetch(self.guide.packages, PACKAGES)
        self.lab.boot_all()
        hosts = [self.lab.hosts[name] for name in (*NODES, CLIENT)] if self.guide.packages else []
        with ThreadPoolExecutor() as workers:  # it mostly waits for the disk
            list(workers.map(lambda host: packages.install(host, self.guide.packages, PACKAGES), hosts))
        for host in set(self.guide.stores) - set(NODES):
            self.admin.type(host, "systemctl start apache2")
        for node in NODES:
            self.admin.type(node, self.guide.prepare or "true")

    def set_up(self):
        self.admin.type("node1", "mainstay cluster setup field node1 node2 --start --wait=120")
        self.admin.configure_fencing(NODES)
        for section in self.guide.set_up:
            how_to.run(self.admin.type, self.guide.page, section)
        if not self.guide.set_up:
            for line in manual.typed_lines(f"docs/{self.guide.page}", "Add resources"):
                self.admin.type("node1", line)
        self.await_redundancy()
        self.start_writer()

    def start_writer(self):
        files.write(self.lab.hosts[CLIENT].root, "/root/write", f"n=$1\n{self.guide.write}\n")
        files.write(self.lab.hosts[CLIENT].root, "/root/writer", WRITER, 0o755)
        self.admin.type_until(CLIENT, self.guide.create)
        self.admin.type(CLIENT, "systemd-run --quiet --unit=writer /root/writer")
        self.await_writes()

    def primary(self, asked="node1"):
        pattern = rf"{self.guide.address}\s.*Started (node[12])$"
        return re.search(pattern, self.admin.type_until(asked, "mainstay status resources", expect=pattern).out, re.M).group(1)

    def await_redundancy(self):
        self.admin.type_until("node1", "mainstay status --full", expect="^Health: OK", reject="in progress", timeout=PATIENCE)
        if self.guide.replicates:
            how_to.run(self.admin.type_until, self.guide.page, "Check replication", {"the primary": self.primary()},
                       expect=self.guide.replicates, timeout=PATIENCE)

    def acknowledged(self):
        """The number and the time of each record."""
        lines = self.lab.hosts[CLIENT].run(f"touch {ACKNOWLEDGED}; cat {ACKNOWLEDGED}").out.splitlines()
        return {line.split()[0]: float(line.split()[1]) for line in lines}

    def await_writes(self):
        begin = time.time()
        poll("acknowledged writes", lambda: sum(at > begin for at in self.acknowledged().values()) > 5, PATIENCE)

    def longest_gap(self, begin):
        stamps = sorted(self.acknowledged().values())
        return max(later - earlier for earlier, later in zip(stamps, stamps[1:]) if later > begin)

    def lost(self):
        """What was acknowledged before the question must be in the answer."""
        expected = set(self.acknowledged()) - self.excused
        self.await_writes()
        for host in self.guide.stores or (CLIENT,):
            expected -= set(self.lab.hosts[host].run(self.guide.read, check=not self.guide.stores).out.split())
        return expected


class Month:
    def __init__(self, service):
        self.service, self.lab, self.admin, self.guide = service, service.lab, service.admin, service.guide

    def live(self):
        switchover, restart = how_to.lines(self.guide.page, "Daily work")
        standby, unstandby, drill, reboot, stop, start = how_to.lines("administration.md", "Routine work")
        for title, work in (("switchover", lambda: self.switch_over(switchover)),
                            ("switchover back", lambda: self.switch_over(switchover)),
                            ("restart", lambda: self.on_primary(restart)),
                            ("standby and back", lambda: self.on_primary(standby, unstandby)),
                            ("default drills", lambda: self.on_primary(f"{drill} --yes")),
                            ("rolling reboot", lambda: self.reboot(f"{reboot} --yes")),
                            ("stop and start", lambda: self.on_primary(stop, start))):
            self.step(title, work)
        self.step("crash of the primary", lambda: self.crash(self.service.primary()), is_planned=False)
        if self.guide.has_replica:
            self.step("crash of the replica", lambda: self.crash(other(self.service.primary())), is_planned=False)
        self.step("power loss of the replica", lambda: self.lose_power(other(self.service.primary())), is_planned=False)
        self.step("power loss of the primary", lambda: self.lose_power(self.service.primary()), is_planned=False)
        if self.guide.may_diverge:  # The faults cause the error only sometimes, but its recovery must always be tested.
            self.step("diverged replica", self.diverge_replica)

    def step(self, title, work, is_planned=True):
        self.admin.chapter(title)
        begin = time.time()
        work()
        self.service.await_redundancy()
        lost = self.service.lost()
        self.admin.say(f"DOWNTIME {self.guide.name}, {title}: {self.service.longest_gap(begin):.1f} s, {len(lost)} records lost")
        self.admin.claim(not lost or not (is_planned or self.guide.is_synchronous), f"lost records: {sorted(lost)}")
        self.service.excused |= lost

    def on_primary(self, *commands):
        node = self.service.primary()
        for command in commands:
            self.admin.type(node, command, timeout=600)

    def switch_over(self, command):
        old = self.service.primary()
        self.admin.type(old, command, timeout=PATIENCE)
        self.admin.claim(self.service.primary() != old, f"the service has left {old}")

    def reboot(self, command):
        """The test is the firmware of both nodes."""
        first = self.service.primary()
        self.admin.type(first, f"systemd-run --unit=reboot-all {command}")
        for node in (other(first), first):
            self.lab.hosts[node].wait_reset()
            self.lab.hosts[node].boot()
        self.admin.type_until(other(first), "mainstay cluster rolling-reboot --status", expect="No rolling reboot", timeout=PATIENCE)

    def crash(self, node):
        self.admin.type(node, self.guide.kill)
        self.admin.type_until(node, CHECK, code=1, expect=f"{self.guide.resource} failed earlier", reject="in progress", timeout=PATIENCE)
        self.service.await_writes()
        self.admin.type(node, f"mainstay resource cleanup {self.guide.resource}")
        self.repair_divergence()

    def lose_power(self, node):
        was_primary = node == self.service.primary()
        self.lab.hosts[node].power_off()
        self.admin.type_until(other(node), CHECK, code=1, expect=("cannot fail over", f"{node} is offline"), timeout=PATIENCE)
        self.service.await_writes()
        self.lab.bmcs.boot(node)
        if not (was_primary and self.guide.repairs_before_start):
            self.admin.type(node, "mainstay cluster start --wait=120")
            self.admin.type(node, f"crm_resource --wait --timeout=100 && mainstay resource cleanup {self.guide.resource}")
        if was_primary and self.guide.rejoin:
            how_to.run(self.admin.type, self.guide.page, self.guide.rejoin, {"the former primary": node})
        self.repair_divergence()

    def repair_divergence(self):
        """Waits until replication either works or fails with error 1236."""
        if not self.guide.may_diverge:
            return
        (_, check), = how_to.blocks(self.guide.page, "Check replication")
        answer = self.admin.type_until(self.service.primary(), check, expect=r"\(1236\)|_clients\s+1\n.*_status\s+ON", timeout=PATIENCE)
        if "(1236)" in answer.out:
            self.restore_replica()

    def diverge_replica(self):
        replica = other(self.service.primary())
        self.admin.type(replica, "mariadb -e 'STOP SLAVE; INSERT INTO shop.written VALUES (-1); START SLAVE'")
        self.admin.type_until(replica, "mainstay status", expect=("runs only 1 of 2 instances", r"start on .*\(1236\)"), timeout=PATIENCE)
        self.restore_replica()
        acknowledged = set(self.service.acknowledged()) - self.service.excused
        self.service.await_redundancy()
        poll("all rows on the restored replica",
             lambda: acknowledged <= set(self.lab.hosts[replica].run("mariadb -Nse 'SELECT n FROM shop.written'").out.split()), 60)
        self.admin.type(replica, "mariadb -Nse 'SELECT COUNT(*) FROM shop.written WHERE n < 0'", expect="^0$")

    def restore_replica(self):
        primary = self.service.primary()
        (_, dump), (_, restore) = how_to.blocks(self.guide.page, "Recover from replication error 1236")
        self.admin.type(primary, dump)
        self.admin.type(primary, f"ssh {other(primary)} 'cat >dump.sql' <dump.sql")
        self.admin.type(other(primary), restore, timeout=240)


def with_hosts(guide):
    hosts = pytest.mark.hosts(*NODES, *sorted(set(guide.stores) - set(NODES)), CLIENT, debs=["mainstay", "mainstay-pacemaker-compat"])
    return pytest.param(guide, id=guide.name, marks=hosts)


@pytest.mark.parametrize("guide", map(with_hosts, GUIDES))
def test_first_month(lab, admin, guide):
    service = Service(lab, admin, guide)
    service.install()
    service.set_up()
    Month(service).live()
