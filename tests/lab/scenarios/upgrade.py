# SPDX-License-Identifier: Apache-2.0
"""A running cluster of the previous release is upgraded node by node, on two and on three nodes. One node goes back on the way.

The package restarts the daemon, and nothing moves. A client asks for the page every 5 ms: no request is lost, also while the
new release's daemon is killed again and again. The service network tells whether the address is ever on two hosts.
The log of a script agent, Apache's unit and the BMCs show that nothing was started, stopped, demoted or fenced.

The commands are read from docs/upgrading.md.
"""

import contextlib
import glob
import os
import re
import shutil
import time

import pytest

from harness.events import wait_for_answer
from harness.managed_cluster import ACTION_LOG, read_lines
from harness.manual import typed_lines
from harness.releases import PREVIOUS_RELEASE, running_version
from harness.remote_cluster import TOOLS
from harness.running import AGENT_SOURCES
from harness.writers import Writers

PAGE = "docs/upgrading.md"
VIP = "192.168.56.10"
GUARD = "systemctl show -P DropInPaths apache2"
KILLS = 5  # of the daemon
AGENT = "/usr/lib/x86_64-linux-gnu/mainstay/agents/hello.so"


def summed(lost):
    """[((time, why), count)]: requests that were lost one after the other for the same reason, told once."""
    found = []
    for when, why in lost:
        if found and found[-1][0][1] == why and when - found[-1][2] < 0.1:
            found[-1][1:] = [found[-1][1] + 1, when]
        else:
            found.append([(when, why), 1, when])
    return [(first, count) for first, count, _ in found]


def started(resource, node):
    return rf"\* {resource}\s+\(\S+\):\s+Started {node}\b"


class Upgrade:
    """`old` and `new` are the paths of the main package."""

    def __init__(self, lab, admin, old, new):
        self.lab, self.admin, self.old, self.new = lab, admin, old, new
        self.nodes = list(lab.hosts)
        self.online = rf"\* Online: \[ {' '.join(self.nodes)} \]"
        self.changes = []
        self.check, self.back_up, self.install, self.status = typed_lines(PAGE, "Rolling upgrade")
        [self.downgrade] = typed_lines(PAGE, f"Going back to {PREVIOUS_RELEASE}")
        self.last = None  # the host that is upgraded last
        self.old_actions = []  # the result of actions() before the upgrade

    def tell(self, active_first=False, with_writers=False):
        """By default, the node that serves the page and has the promoted instance is upgraded last.

        `with_writers`: all nodes change the configuration during the whole upgrade."""
        self.start_the_old_cluster()
        self.prepare(self.nodes[0])
        begin, self.old_actions = time.monotonic(), self.actions()
        active = self.lab.owners.wait_single()
        order = sorted(self.nodes, key=lambda name: name == active, reverse=active_first)
        self.last = order[-1]
        with self.writing() if with_writers else contextlib.nullcontext():
            for node in order[:-1]:
                self.upgrade(node)
            self.go_back(order[0])
            for node in (order[0], self.last):
                self.upgrade(node)
        self.check_the_way(begin, active)
        self.nothing_was_restarted(active)
        self.check_the_new_cluster()

    @contextlib.contextmanager
    def writing(self):
        hosts = list(self.lab.hosts.values())
        writers = Writers(hosts, "Web")
        writers.prepare(hosts[0])
        writers.start()
        try:
            yield
        finally:
            writers.stop()
        lost = [command for host in hosts for command in writers.lost(host)] + writers.unanswered
        self.admin.claim(writers.acknowledged and not lost, f"every node has the {len(writers.acknowledged)} acknowledged changes {lost}")

    def start_the_old_cluster(self):
        self.admin.chapter(f"{len(self.nodes)} nodes: {PREVIOUS_RELEASE} runs a web server")
        self.lab.boot_all()
        first = self.nodes[0]
        self.admin.say("an agent is built against the previous release's header")
        self.admin.type(first, "mainstay agent new hello >log && cmake -S hello -B hello/build >>log && cmake --build hello/build >>log"
                               " && cmake --install hello/build")
        for node in self.nodes[1:]:
            self.admin.type(first, f"scp -q {AGENT} {node}:{AGENT}")
        self.admin.type(first, f"mainstay cluster setup testcluster {' '.join(self.nodes)}")
        self.admin.type(first, "mainstay cluster start --all")
        for node in self.nodes:
            self.admin.type_until(node, "mainstay status", expect=(self.online, "with quorum"))
        self.admin.configure_fencing(self.nodes)
        self.admin.type(first, f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 "
                               "op monitor interval=2s meta resource-stickiness=100")
        self.admin.type(first, "mainstay resource create Web systemd:apache2 op monitor interval=2s")
        self.admin.type(first, "mainstay constraint colocation add Web with VIP INFINITY")
        self.admin.type(first, "mainstay constraint order VIP then Web")
        self.admin.type(first, "mainstay resource create Own ocf:local:hello op monitor interval=1s")
        self.start_script_resources(first)
        begin = time.monotonic()
        self.lab.client.start(VIP)
        self.lab.owners.start(VIP)
        self.lab.client.wait_answer(begin)
        self.start_promotable_clone(self.settled(first))

    def start_script_resources(self, node):
        """Their agent logs each action that changes a role."""
        for host in self.lab.hosts.values():
            os.makedirs(f"{host.root}/usr/lib/ocf/resource.d/lab")
            shutil.copy(f"{AGENT_SOURCES}/witness", f"{host.root}/usr/lib/ocf/resource.d/lab/Witness")
        self.admin.type(node, "mainstay resource create Script ocf:lab:Witness colour=red meta resource-stickiness=100")
        self.admin.type(node, "mainstay resource create Copies ocf:lab:Witness clone --wait")

    def start_promotable_clone(self, node):
        """The promotion score is set only once, so an upgrade that loses it causes a demotion."""
        self.admin.type(node, "mainstay resource create Roles ocf:lab:Witness promotable --wait")
        self.admin.type(node, f"{TOOLS}/crm_attribute -N {node} -l reboot -n master-Roles -v 10")
        self.admin.type_until(node, "mainstay status", expect=rf"Promoted: \[ {node} \]")

    def actions(self):
        """The log of the script agent on each node, and the times at which Apache's unit last started and stopped there."""
        unit = "systemctl show apache2 -p ActiveState -p InactiveExitTimestampMonotonic -p ActiveExitTimestampMonotonic"
        return [f"{line} on {name}" for name, host in self.lab.hosts.items()
                for line in read_lines(host.root + ACTION_LOG) + host.run(unit).out.splitlines()]

    def nothing_was_restarted(self, node):
        self.admin.type_until(node, f"{TOOLS}/crm_resource --wait")
        actions = self.actions()
        self.admin.claim(any(action.startswith("Script start") for action in actions) and actions == self.old_actions,
                         f"no resource was started, stopped, promoted or demoted: {actions}")

    def prepare(self, node):
        self.admin.type_until(node, self.check, expect=r"Online: \[|: online", reject="OFFLINE")
        self.admin.type(node, f"{self.back_up} && tar tf before-upgrade.tar.bz2", expect=r"cib\.xml")

    def settled(self, node):
        """The address and the web server run on one host, which is returned."""
        active = self.lab.owners.wait_single()
        wait = self.admin.type_until
        wait(node, "mainstay status", expect=(self.online, started("VIP", active), started("Web", active)))
        return active

    def replace_package(self, node, deb, command, **version):
        """`version` has the checks of the running daemon's version."""
        host = self.lab.hosts[node]
        host.run("rm -f mainstay_*.deb")
        shutil.copy(deb, f"{host.root}/root/")
        self.admin.type(node, f"yes | {command}", timeout=300)
        self.admin.type_until(node, running_version(), **version)
        for name in self.nodes:
            self.admin.type_until(name, self.status, expect=(self.online, "with quorum"))
        self.change(node)
        self.settled(node)

    def upgrade(self, node):
        self.admin.chapter(f"{node} is upgraded")
        self.admin.type(node, "systemctl enable --now mainstay-metrics.socket")  # It is opened with the previous release's unit file.
        self.replace_package(node, self.new, self.install, reject=PREVIOUS_RELEASE)
        if node != self.last:
            self.admin.type(node, "mainstay status", expect=rf"different versions.*{self.last} runs {re.escape(PREVIOUS_RELEASE)}\b")
            self.admin.type_until(node, "mainstay status", expect=r"(?s)(\S+) runs ([\d.]+\d)\b.*Current DC: \1 \(version \2\)")
        self.admin.type(node, "curl -sS --fail localhost:9664/metrics | grep ^mainstay_synced", expect=" 1$")

    def go_back(self, node):
        self.admin.chapter(f"{node} goes back to {PREVIOUS_RELEASE}")
        self.admin.type_until(node, GUARD, expect="mainstay-guard")
        self.replace_package(node, self.old, self.downgrade, expect=PREVIOUS_RELEASE)
        self.admin.type(node, f"test ! -e /etc/mainstay/guarded-units && {GUARD}", reject="mainstay-guard")

    def change(self, node):
        """An accepted change of the configuration, to be found at the end."""
        self.changes.append(f"change{len(self.changes)}")
        self.admin.type(node, f"mainstay node attribute {node} {self.changes[-1]}=made")

    def check_the_way(self, begin, active):
        self.admin.chapter("Looking back")
        doubles = self.lab.owners.doubles(begin)
        self.admin.claim(not doubles, f"the address never answered from two hosts {doubles or ''}")
        gap = self.lab.client.longest_gap(begin)
        self.admin.say(f"downtime: {gap * 1000:.0f} ms")
        served = [host for _, host in self.lab.client.answers(begin)]
        self.admin.claim(set(served) == {active}, "the page came from the same host all the time")
        self.nothing_was_lost(begin)

    def nothing_was_lost(self, begin):
        lost = "; ".join(f"{count} at {when - begin:.2f} s: {why}" for (when, why), count in summed(self.lab.client.lost(begin)))
        self.admin.claim(not lost, f"no request was lost {lost}")

    def check_the_new_cluster(self):
        self.admin.chapter("The upgraded cluster")
        active = self.settled(self.nodes[0])
        self.configuration_is_whole()
        self.admin.type(active, "mainstay status", reject="different versions")
        self.admin.claim(not self.lab.bmcs.switched, "no node was fenced")
        self.admin.say("the resources of a killed daemon keep running")
        begin = time.monotonic()
        for _ in range(KILLS):
            self.kill_daemon(active)
        self.admin.claim({name for _, name in self.lab.client.answers(begin)} == {active}, "the page came from there all the time")
        self.admin.claim(not self.lab.owners.doubles(begin), "and from there only")
        self.nothing_was_lost(begin)
        self.nothing_was_restarted(active)
        self.restart_with_attributes(active)

        self.admin.say("the stored configuration is whole: all hosts start from their disks")
        self.admin.type(active, "mainstay cluster stop --all")
        self.admin.type(active, "mainstay cluster start --all")
        self.settled(active)
        self.admin.type_until(active, "mainstay status", expect=r"Own\s+\(ocf:local:hello\):\s+Started", reject="Failed Resource")
        self.configuration_is_whole()

    def restart_with_attributes(self, active):
        self.admin.say("a restart of each daemon causes no action, also with a rule on an attribute and a promotable clone")
        self.admin.type(active, "mainstay resource create Db ocf:pacemaker:Stateful promotable --wait")
        self.admin.type(active, f"{TOOLS}/attrd_updater -n uplink -U 1 -N {active}")
        self.admin.type(active, "mainstay constraint location Db-clone rule role=Promoted score=100 defined uplink")
        self.admin.type(active, "mainstay constraint location VIP rule id=uplink score=-INFINITY not_defined uplink")
        self.admin.type_until(active, "mainstay status", expect=rf"Db-clone.*\n.*Promoted: \[ {active} \]")
        self.admin.type(active, "mainstay resource enable Db --wait")
        since = time.time()
        for node in self.nodes:
            self.admin.type(node, "systemctl restart mainstayd")
            self.admin.type_until(node, "mainstay resource enable Db --wait")
        for node in self.nodes:
            self.admin.type(node, f"journalctl -u mainstayd --since=@{since:.6f}",
                            expect="event=sync_done", reject="planned action=")
        self.admin.type(active, "mainstay constraint rule remove uplink")

    def kill_daemon(self, node):
        host = self.lab.hosts[node]
        old = host.run("systemctl show mainstayd -p MainPID --value").out
        self.admin.type(node, "systemctl kill --kill-whom=main --signal=SIGKILL mainstayd")
        wait_for_answer(host, "systemctl show mainstayd -p MainPID --value", lambda a: int(a.out) not in (0, int(old)))
        self.admin.claim(self.settled(node) == node, "a new daemon is there, and the address where it was")

    def configuration_is_whole(self):
        for node in self.nodes:
            cib = self.lab.hosts[node].run("mainstay cib").out
            lacking = [name for name in [*self.changes, 'id="VIP"', 'id="Web"', "<rsc_colocation", "<rsc_order"]
                       if name not in cib]
            self.admin.claim(not lacking, f"{node} has the whole configuration {' '.join(lacking)}")
            self.admin.claim(not glob.glob(f"{self.lab.hosts[node].root}/var/lib/mainstay/cib/cib-aside-*"),
                             f"{node} kept no configuration aside")


@pytest.mark.hosts(debs=["mainstay", "libmainstay-dev"], release=PREVIOUS_RELEASE)
@pytest.mark.parametrize("node_count", [2, 3])
def test_upgrade(lab, admin, debs, package):
    Upgrade(lab, admin, debs[0], package).tell()
