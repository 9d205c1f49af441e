# SPDX-License-Identifier: Apache-2.0
"""Fencing with real parts: Debian's fence_ipmilan, a BMC for each host, hosts that really lose their power.

Watched from outside: the address of the cluster is never on two hosts. nightly/fencing.py runs the remaining steps.
"""

import time

from harness.bmc import PASSWORD
from harness.faults import suspend
from harness.figures import Figures
from harness.process import poll

VIP = "192.168.56.10"
TYPED = "tYpEdOnCe"  # a password on a command line
# ocf:heartbeat:stubborn fails to stop while /run/stubborn exists.
INSTALL_STUBBORN = (r"cd /usr/lib/ocf/resource.d/heartbeat && sed 's,^dummy_stop() {,&\n  test ! -e /run/stubborn || exit 1,' "
                    "Dummy >stubborn && chmod +x stubborn")


def started(resource, node):
    return rf"\* {resource}\s+\(\S+\):\s+Started {node}\s*$"


class Story:
    """Of two hosts."""

    def __init__(self, lab, admin):
        self.lab, self.admin, self.client = lab, admin, lab.client
        self.online = rf"\* Online: \[ {' '.join(lab.hosts)} \]"
        self.bmcs = lab.bmcs
        self.figures = Figures()

    def steps(self, everything):
        yield from (self.set_up, self.power_failure)
        if everything:
            yield from (self.pulled_cables, self.hanging_host, self.failed_stop, self.early_return, self.second_level, self.dead_device)
        yield self.secrets

    def tell(self, everything):
        for step in self.steps(everything):
            step()
        print(self.figures.table(), flush=True)

    def set_up(self):
        self.admin.chapter(f"{len(self.lab.hosts)} hosts with a BMC each, and a cluster that uses them")
        self.lab.boot_all()
        self.admin.type("node1", f"mainstay cluster setup testcluster {' '.join(self.lab.hosts)}")
        for node in self.lab.hosts:
            self.admin.type(node, "systemctl enable corosync mainstayd", code=0)
        self.admin.type("node1", "mainstay cluster start --all")
        self.admin.type_until("node1", "mainstay status", expect=self.online)
        for node in self.lab.hosts:
            delay = "0s" if node == "node1" else "5s"
            self.admin.type("node1", f"mainstay stonith create ipmi-{node} fence_ipmilan {self.bmcs.parameters(node)} "
                                     f"pcmk_host_list={node} pcmk_delay_base={delay}")
            self.admin.type("node1", f"mainstay constraint location ipmi-{node} avoids {node}")
        self.admin.type("node1", "/usr/libexec/mainstay/crm/stonith_admin --validate --agent fence_ipmilan --option ip=10.0.0.1 "
                                 "--option username=a --option password=b", expect="^Validation of fence_ipmilan succeeded$")
        self.admin.type("node1", f"echo {PASSWORD} | mainstay resource secret ipmi-node1 password")
        self.admin.type("node1", "mainstay stonith config ipmi-node1", expect="password=lrm://", reject=PASSWORD)
        self.admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 "
                                 "op monitor interval=10s")
        self.admin.type("node1", "mainstay resource create Web systemd:apache2 op monitor interval=10s")
        self.admin.type("node1", "mainstay constraint colocation add Web with VIP INFINITY")
        self.admin.type("node1", "mainstay constraint order VIP then Web")
        self.admin.type("node1", "mainstay constraint location VIP prefers node1=50")
        self.client.start(VIP)
        self.lab.owners.start(VIP)
        self.lab.owners.wait_single()
        self.all_is_well("node1")

    def all_is_well(self, node):
        devices = [started(f"ipmi-{name}", f"(?!{name})node.") for name in self.lab.hosts]
        self.admin.type_until("node2", "mainstay status", timeout=120, expect=(
            self.online, started("VIP", node), started("Web", node), *devices))
        self.admin.claim(not self.lab.owners.doubles(0), "the address was never on two hosts")

    def taken_over(self, begin):
        def look():
            return any(stamp >= begin and host != "node1" for stamp, host in self.client.answers(begin))

        poll("another host to serve the page", look, 90)

    def power_failure(self):
        self.admin.chapter("node1 loses its power: its device says so before another host takes over")
        begin = time.monotonic()
        self.lab.hosts["node1"].power_off()
        self.taken_over(begin)
        self.figures.add("power failure: without a page", self.client.longest_gap(begin), None)
        self.admin.type("node2", "mainstay stonith history", expect="reboot of node1 by node. for mainstayd@node2 successful")
        self.all_is_well("node1")

    def pulled_cables(self):
        self.admin.chapter("The hosts lose sight of each other: exactly one survives, the other is switched off and comes back")
        begin, before = time.monotonic(), len(self.bmcs.switched)
        self.lab.network.set_cables("node1", "down", ("eth0",))
        self.admin.type_until("node2", "mainstay stonith history | grep -c successful", expect="^2$", timeout=90)
        self.taken_over(begin)
        self.figures.add("pulled cables: without a page", self.client.longest_gap(begin), None)
        self.all_is_well("node1")
        self.admin.claim(self.bmcs.switched[before:] == [("node1", "off"), ("node1", "on")],
                         "only node1 was switched off, and on again")

    def hanging_host(self):
        self.admin.chapter("node1 stands still: it is switched off before it can wake with what it had")
        begin, before = time.monotonic(), len(self.bmcs.switched)
        suspend(self.lab.hosts["node1"])
        self.taken_over(begin)
        self.figures.add("host that hangs: without a page", self.client.longest_gap(begin), None)
        self.admin.claim(("node1", "off") in self.bmcs.switched[before:], "node1 was switched off")
        self.all_is_well("node1")

    def failed_stop(self):
        self.admin.chapter("A resource cannot be stopped: its host is switched off, though it is there")
        before = len(self.bmcs.switched)
        for node in self.lab.hosts:
            self.admin.type(node, INSTALL_STUBBORN)
        self.admin.type("node1", "touch /run/stubborn")
        self.admin.type("node1", "mainstay resource create Stubborn ocf:heartbeat:stubborn")
        self.admin.type("node1", "mainstay constraint location Stubborn prefers node1=100")
        self.admin.type_until("node1", "mainstay status", expect=started("Stubborn", "node1"), timeout=90)
        self.admin.type("node2", "mainstay constraint location Stubborn avoids node1")
        self.admin.type_until("node2", "mainstay status", expect=started("Stubborn", "node2"), timeout=90)
        self.admin.claim(("node1", "off") in self.bmcs.switched[before:], "node1 was switched off first")
        self.admin.type("node2", "mainstay resource delete Stubborn")
        self.all_is_well("node1")

    def early_return(self):
        self.admin.chapter("node1 is back before its device answers, and is left alone")
        self.admin.type("node2", "mainstay stonith update ipmi-node1 power_wait=15 pcmk_reboot_action=reboot")
        before = len(self.bmcs.switched)
        self.lab.hosts["node1"].power_off()
        poll("node1 to be switched on", lambda: self.bmcs.switched[before:], 90)
        self.all_is_well("node1")
        self.admin.type("node2", "journalctl -u mainstayd -g 'is no longer needed'", expect="node1 has rejoined")
        self.admin.claim(self.bmcs.switched[before:] == [("node1", "on")], "node1 was switched on once, and not off again")
        self.admin.type("node2", "mainstay stonith update ipmi-node1 power_wait= pcmk_reboot_action=")

    def second_level(self):
        self.admin.chapter("The first device is dead: the second level switches node1 off")
        self.admin.type("node2", "mainstay stonith create dead-node1 fence_ipmilan ip=10.20.30.250 username=a password=b "
                                 "lanplus=1 pcmk_host_list=node1 pcmk_off_timeout=15s pcmk_reboot_timeout=15s")
        self.admin.type("node2", "mainstay stonith level add 1 node1 dead-node1", code=0)
        self.admin.type("node2", "mainstay stonith level add 2 node1 ipmi-node1", code=0)
        begin = time.monotonic()
        self.lab.hosts["node1"].power_off()
        self.client.wait_answer(begin, "node2")
        self.figures.add("power failure, first level dead: without a page", self.client.longest_gap(begin), None)
        self.all_is_well("node1")
        self.admin.type("node2", "mainstay stonith level clear", code=0)
        self.admin.type("node2", "mainstay stonith delete dead-node1", code=0)

    def dead_device(self):
        self.admin.chapter("node1 and its BMC are both dead: all waits until somebody takes the responsibility")
        self.bmcs.end("node1")
        begin = time.monotonic()
        self.lab.hosts["node1"].power_off()
        self.admin.type_until("node2", "mainstay status", timeout=240,
                              expect=r"node1 must be fenced.*ipmi-node1 from node2: .*mainstay stonith confirm node1")
        self.admin.type("node2", "ip -brief -4 addr show eth1", reject=VIP.replace(".", r"\."))
        self.admin.type("node2", "mainstay stonith confirm node1 --force", expect="node1 confirmed fenced")
        self.client.wait_answer(begin, "node2")
        self.admin.type("node2", "mainstay stonith history node1", expect="turning off of node1 by a human")
        self.bmcs.start("node1")
        self.admin.type_until("node2", "mainstay status", expect="ipmi-node1 .* on node2 returned", timeout=120)
        # A start of the device that began while the BMC was dead may still fail.
        self.admin.type("node2", "mainstay status wait && mainstay resource cleanup ipmi-node1")
        self.lab.hosts["node1"].boot()
        self.all_is_well("node1")

    def secrets(self):
        self.admin.chapter("Nobody reads the BMCs' password where it does not belong")
        for node in self.lab.hosts:
            self.admin.type(node, f"journalctl --no-hostname | grep -c {PASSWORD}", code=1, expect="^0$")
        self.admin.type("node2", "mainstay stonith history", reject=PASSWORD)
        self.other_resources()
        self.typed_password()
        self.core_dumps()

    def other_resources(self):
        self.admin.say("a resource that is no device is told its secret, too, and the configuration is not")
        agent = "/usr/lib/ocf/resource.d/heartbeat/teller"
        for node in self.lab.hosts:
            self.admin.type(node, r"sed 's,^dummy_monitor() {,&\n  echo \"$OCF_RESKEY_fake\" >/run/told,' "
                                  f"/usr/lib/ocf/resource.d/heartbeat/Dummy >{agent} && chmod +x {agent}")
        self.admin.type("node2", "mainstay resource create Teller ocf:heartbeat:teller fake=nothing")
        self.admin.type("node2", "mainstay constraint location Teller prefers node2=100")
        self.admin.type("node2", f"echo {TYPED} | mainstay resource secret Teller fake")
        self.admin.type_until("node2", "cat /run/told", expect=f"^{TYPED}$")
        self.admin.type("node2", "mainstay resource config Teller", expect="fake=lrm://", reject=TYPED)
        self.admin.type("node2", "mainstay resource delete Teller")

    def typed_password(self):
        self.admin.say("typed with a command, it is not among what others see of the command while it runs")
        with open(f"{self.lab.hosts['node2'].root}/root/typed", "w", encoding="utf-8") as file:
            file.write(TYPED + "\n")
        self.admin.type("node2", "kill -STOP $(pidof mainstayd); read -r typed <typed; (mainstay stonith create typed "
                                 "fence_ipmilan ip=10.20.30.1 password=$typed pcmk_host_list=node1 --disabled >created 2>&1 &)")
        self.admin.type_until("node2", "ps -C mainstay -o args", expect=r"password=\*+ ", reject=TYPED)
        self.admin.type("node2", "kill -CONT $(pidof mainstayd)")
        self.admin.type_until("node2", "mainstay stonith config typed", expect=f"password={TYPED}")
        self.admin.type("node2", f"journalctl --no-hostname | grep -c {TYPED}", code=1, expect="^0$")
        self.admin.say("and who may not change the configuration does not read it there")
        self.admin.type("node2", "useradd --groups haclient alice && mainstay acl role create reader read xpath /cib && "
                                 "mainstay acl user create alice reader && mainstay acl enable")
        self.admin.type("node2", "runuser -u alice -- mainstay stonith config typed", expect=r"password=\*+", reject=TYPED)

    def core_dumps(self):
        self.admin.say("nor is it in a core")
        self.admin.type("node2", "cd /; ulimit -c unlimited; sh -c 'kill -SEGV $$'; rm -f /core*", expect="core dumped")
        self.admin.type("node2", "pids=\"$(pidof mainstay-agent-host) $(pidof mainstayd)\"; for pid in $pids; do "
                                 "prlimit --core=unlimited --pid $pid; done; kill -SEGV $pids")
        self.admin.type_until("node2", "journalctl -u mainstayd -g code=", expect="code=killed, status=11", reject="code=dumped")
        self.admin.type("node2", "ls /core*", code=2)


class StoryOfThree(Story):
    def steps(self, everything):
        yield from (self.set_up, self.power_failure, self.pulled_cables, self.hanging_host, self.dc_dies)

    def dc_dies(self):
        self.admin.chapter("The DC dies while it fences: the third host waits for a majority, and then goes on")
        status = self.admin.type("node2", "mainstay status").out
        dc = status.split("Current DC: ")[1].split()[0]
        third = next(name for name in ("node2", "node3") if name != dc)
        self.admin.type(third, f"mainstay constraint location ipmi-node1 prefers {dc}=100")
        self.admin.type_until(third, "mainstay status", expect=started("ipmi-node1", dc))
        before = len(self.bmcs.switched)
        suspend(self.lab.hosts["node1"])
        poll("node1 to be switched off", lambda: ("node1", "off") in self.bmcs.switched[before:], 60)
        self.lab.hosts[dc].power_off()
        self.admin.type_until(third, "mainstay status", expect="partition WITHOUT quorum")
        self.admin.claim(not self.lab.owners.current(), "nobody has the address")
        self.admin.say(f"somebody presses {dc}'s button")
        self.bmcs.switch_on(dc)
        poll(f"{dc} to boot", lambda: self.lab.hosts[dc].pid, 60)
        self.all_is_well("node1")


def test_power_failure(lab, admin):
    Story(lab, admin).tell(everything=False)
