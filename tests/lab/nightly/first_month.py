# SPDX-License-Identifier: Apache-2.0
"""Lives with each guide's cluster while a client writes numbered records: routine work, a broken replication, crashes and a power loss.

After routine work, the redundancy returns without a manual step, and no acknowledged record is lost. After a crash, `status` reports it,
and the page's remedy restores the redundancy. Each step prints a line `DOWNTIME`. first_month_list.py defines the guides.
"""

import time

import pytest

from harness import how_to
from harness.guide_service import CLIENT, NODES, Service, VirtualService, other
from harness.process import poll
from harness.virtual_host import VirtualHost
from nightly.first_month_list import GUIDES

CHECK = "mainstay status --check"
DEBS = ["mainstay", "mainstay-pacemaker-compat"]

# A package upgrade does this. If the unit is inactive beside the resource's server, it would be a second copy.
RESTART_UNITS = """for unit in $(awk '$2 == "%s" {print $1}' /etc/mainstay/guarded-units); do
systemctl is-active --quiet $unit && continue
systemctl restart $unit; echo restarted $unit; [ $(systemctl show -P ActiveState $unit) = inactive ] || exit 1; done"""


class Month:
    def __init__(self, service):
        self.service, self.lab, self.admin, self.guide = service, service.lab, service.admin, service.guide

    def live(self):
        switchover, restart = how_to.lines(self.guide.page, "Daily work")
        standby, unstandby, drill, reboot, stop, start = how_to.lines("administration.md", "Routine work")
        if self.guide.refused:
            self.service.type("node1", self.guide.refused, code=1)
        for title, work in (("restart of the distribution's unit", lambda: self.on_primary(RESTART_UNITS % self.guide.resource)),
                            ("switchover", lambda: self.switch_over(switchover)),
                            ("switchover back", lambda: self.switch_over(switchover)),
                            ("restart", lambda: self.on_primary(restart)),
                            ("standby and back", lambda: self.on_primary(standby, unstandby)),
                            ("restart of mainstayd", self.restart_daemons),
                            ("default drills", lambda: self.on_primary(f"{drill} --yes")),
                            ("rolling reboot", lambda: self.reboot(f"{reboot} --yes")),
                            ("stop and start", lambda: self.on_primary(stop, start))):
            self.step(title, work)
        for breakage in self.guide.breakages:
            self.step(f"replication broken by {breakage.title}", lambda: self.break_replication(breakage, switchover, reboot))
        for breakage in self.guide.breakages[:1]:
            self.step(f"loss of the primary after {breakage.title}", lambda: self.lose_primary_of_broken_replica(breakage))
        if self.guide.ends_persistence:
            self.step("crash of a primary without persistence", self.crash_volatile_primary)
            self.step("the same in maintenance mode", self.crash_in_maintenance)
        if self.guide.elects_with_all:
            self.step("restart without the replica", lambda: self.restart_alone(restart))
        self.step("crash of the primary", lambda: self.crash(self.service.primary(), self.guide.resource), is_planned=False)
        if self.guide.has_replica:
            replica = self.guide.replica or self.guide.resource
            self.step("crash of the replica", lambda: self.crash(other(self.service.primary()), replica), is_planned=False)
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
            self.service.type(node, command)

    def switch_over(self, command):
        old = self.service.primary()
        if self.guide.replica_is_current:
            how_to.run(self.service.type_until, self.guide.page, "Check the replica before a switchover",
                       {"the primary": old, "the replica": other(old)}, expect=self.guide.replica_is_current)
        self.service.type(old, command)
        self.admin.claim(self.service.primary() != old, f"the service has left {old}")

    def break_replication(self, breakage, switchover, reboot):
        """The switchover follows immediately, so no regular monitor has reported the fault."""
        primary = self.service.primary()
        replica, refusal = other(primary), f"broken replica of .* on {other(primary)} .*{breakage.summary}"
        self.service.type(replica, f"primary={primary}; {breakage.cause}")
        for command in (switchover, f"{reboot} --yes", f"mainstay drill resource {self.guide.resource} --yes"):
            self.service.type(primary, f"{command} 2>&1", code=1, expect=refusal)
        self.service.type_until(primary, CHECK, code=1, expect=f"A replica of {self.guide.resource}-clone is broken")
        self.service.type(primary, f"mainstay node standby {primary} 2>&1", code=1, expect=refusal)
        self.service.type(primary, "mainstay status", expect=f"{replica}: .*{breakage.summary}.*NOT fit for promotion")
        self.service.type(replica, f"primary={primary}; {breakage.repair}")
        self.service.await_redundancy()
        self.switch_over(switchover)

    def lose_primary_of_broken_replica(self, breakage):
        """The step counts as planned, so that it may lose no record."""
        primary = self.service.primary()
        replica = other(primary)
        self.service.type(replica, f"primary={primary}; {breakage.cause}")
        self.service.type_until(replica, CHECK, code=1, expect=f"A replica of {self.guide.resource}-clone is broken")
        self.lab.hosts[primary].power_off()
        self.service.type_until(replica, "mainstay status wait 30 && mainstay status", expect="accept-loss", reject="Promoted: ")
        self.lab.bmcs.boot(primary)
        self.service.type(primary, f"mainstay cluster start --wait={self.service.patience}")
        self.service.await_writes()
        self.admin.claim(self.service.primary() == primary, "the last primary has resumed")
        self.service.type(replica, f"primary={primary}; {breakage.repair}; mainstay resource cleanup")

    def crash_volatile_primary(self):
        """The step counts as planned, so that it may lose no record."""
        primary = self.service.primary()
        self.service.type(primary, self.guide.ends_persistence)
        self.service.type_until(primary, "mainstay node attribute", expect=f"mainstay-data-{self.guide.resource}=volatile")
        self.service.await_writes()
        self.crash(primary, self.guide.resource)
        self.admin.claim(self.service.primary() != primary, "the replica has replaced the primary")

    def crash_in_maintenance(self):
        primary, resource = self.service.primary(), self.guide.resource
        self.service.type(primary, self.guide.ends_persistence)
        self.service.type_until(primary, "mainstay node attribute", expect=f"mainstay-data-{resource}=volatile")
        self.on_primary("mainstay property set maintenance-mode=true && mainstay status wait", self.guide.kill,
                        "mainstay property set maintenance-mode=false")
        self.service.type_until(primary, "mainstay status wait 30 && mainstay status", expect="accept-loss", reject="Promoted: ")
        self.service.type(primary, f"mainstay resource accept-loss {resource} {other(primary)} --wait && mainstay resource cleanup")

    def restart_alone(self, restart):
        primary = self.service.primary()
        self.service.type(primary, f"mainstay node standby {other(primary)} --wait")
        self.service.type(primary, restart)
        self.service.await_writes()
        self.service.type(primary, f"mainstay node unstandby {other(primary)}")

    def restart_daemons(self):
        primary = self.service.primary()
        for node in (primary, other(primary)):
            self.service.type(node, "systemctl restart mainstayd")
            self.service.await_redundancy()
        self.admin.claim(self.service.primary() == primary, f"the service has stayed on {primary}")

    def reboot(self, command):
        """The test is the firmware of both nodes."""
        first = self.service.primary()
        self.service.type(first, f"systemd-run --unit=reboot-all {command}")
        for node in (other(first), first):
            self.lab.hosts[node].wait_reset()
            self.lab.hosts[node].boot()
        self.service.type_until(other(first), "mainstay cluster rolling-reboot --status", expect="No rolling reboot")

    def crash(self, node, resource):
        self.service.type(node, self.guide.kill)
        self.service.type_until(node, CHECK, code=1, expect=f"{resource} failed earlier", reject="in progress")
        self.service.await_writes()
        self.service.type(node, f"mainstay resource cleanup {resource}")
        self.repair_divergence()

    def lose_power(self, node):
        was_primary = node == self.service.primary()
        self.lab.hosts[node].power_off()
        self.service.type_until(other(node), CHECK, code=1, expect=("cannot fail over", f"{node} is offline"))
        self.service.await_writes()
        self.lab.bmcs.boot(node)
        if not (was_primary and self.guide.repairs_before_start):
            self.service.type(node, f"mainstay cluster start --wait={self.service.patience}")
            self.service.type(node, f"crm_resource --wait --timeout={self.service.patience}")
            self.service.type(node, f"mainstay resource cleanup {self.guide.resource}")
        if was_primary and self.guide.rejoin:
            how_to.run(self.service.type, self.guide.page, self.guide.rejoin, {"the former primary": node})
        self.repair_divergence()

    def repair_divergence(self):
        """Waits until replication either works or fails with error 1236."""
        if not self.guide.may_diverge:
            return
        (_, check), = how_to.blocks(self.guide.page, "Check replication")
        answer = self.service.type_until(self.service.primary(), check, expect=r"\(1236\)|_clients\s+1\n.*_status\s+ON")
        if "(1236)" in answer.out:
            self.restore_replica()

    def diverge_replica(self):
        replica = other(self.service.primary())
        self.service.type(replica, "mariadb -e 'STOP SLAVE; INSERT INTO shop.written VALUES (-1); START SLAVE'")
        self.service.type_until(replica, "mainstay status", expect=("runs only 1 of 2 instances", r"start on .*\(1236\)"))
        self.restore_replica()
        acknowledged = set(self.service.acknowledged()) - self.service.excused
        self.service.await_redundancy()
        poll("all rows on the restored replica",
             lambda: acknowledged <= set(self.lab.hosts[replica].run("mariadb -Nse 'SELECT n FROM shop.written'").out.split()), 60)
        self.service.type(replica, "mariadb -Nse 'SELECT COUNT(*) FROM shop.written WHERE n < 0'", expect="^0$")

    def restore_replica(self):
        primary = self.service.primary()
        (_, dump), (_, restore) = how_to.blocks(self.guide.page, "Recover from replication error 1236")
        self.service.type(primary, dump)
        self.service.type(primary, f"ssh {other(primary)} 'cat >dump.sql' <dump.sql")
        self.service.type(other(primary), restore)


def with_hosts(guide):
    if guide.requires_kernel:
        hosts = pytest.mark.hosts(*NODES, debs=DEBS, kind=VirtualHost)
    else:
        hosts = pytest.mark.hosts(*NODES, *sorted(set(guide.stores) - set(NODES)), CLIENT, debs=[*DEBS, *guide.debs])
    return pytest.param(guide, id=guide.name, marks=hosts)


@pytest.mark.parametrize("guide", map(with_hosts, GUIDES))
def test_first_month(lab, admin, guide):
    service = (VirtualService if guide.requires_kernel else Service)(lab, admin, guide)
    service.install()
    try:
        service.set_up()
        Month(service).live()
    finally:
        service.stop_writer()
