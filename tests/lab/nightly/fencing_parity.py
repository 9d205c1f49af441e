# SPDX-License-Identifier: Apache-2.0
"""Ten situations in which a node is fenced, under Pacemaker and under mainstay with one CIB: the same devices must be asked for
the same actions in the same order, and node states and history must be the same afterwards.

It prints a table with the time without a page beside, and leaves it in out/lab/fencing_parity.md.
"""

import os
import re
import shutil
import time
import xml.etree.ElementTree as ET
from dataclasses import dataclass, field

import pytest

from harness.process import poll
from harness.running import AGENT_SOURCES, ROOT

VIP = "192.168.56.10"
RECORD = "/var/log/fenced"
HISTORY = "stonith_admin --history '*' --verbose --output-as xml"
STUBBORN = "/usr/lib/ocf/resource.d/heartbeat/stubborn"

# (situation, aspect): why mainstay does it in another way.
DIFFERENCES = {}


@dataclass(frozen=True)
class Manager:
    name: str
    daemon: str
    tools: str  # where its commands are
    client: str  # as which the cluster itself fences, in the history


MANAGERS = (Manager("mainstay", "mainstayd", "/usr/libexec/mainstay/crm", "mainstayd"),
            Manager("Pacemaker", "pacemaker", "/usr/sbin", "pacemaker-controld"))


def nvpairs(kind, owner, values):
    pairs = "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<{kind}_attributes id="{owner}-{kind}">{pairs}</{kind}_attributes>'


def device(name, target, bmcs, **more):
    values = dict(pair.split("=", 1) for pair in bmcs.parameters(target).split())
    values |= {"device": name, "pcmk_host_list": target, **more}
    return (f'<primitive id="{name}" class="stonith" type="fence_recorder">{nvpairs("instance", name, values)}'
            f'<operations><op id="{name}-monitor" name="monitor" interval="60s"/></operations></primitive>')


def service(name, kind, operation="", **values):
    return (f'<primitive id="{name}" {kind}>{nvpairs("instance", name, values) if values else ""}'
            f'<operations><op id="{name}-monitor" name="monitor" interval="2s" {operation}/></operations></primitive>')


def resources(bmcs):
    heartbeat = 'class="ocf" provider="heartbeat"'
    return "<resources>" + "".join([
        device("ipmi-node1", "node1", bmcs), device("ipmi-node2", "node2", bmcs, pcmk_delay_base="5s"),
        service("VIP", f'{heartbeat} type="IPaddr2"', ip=VIP, cidr_netmask="24"),
        service("Web", 'class="systemd" type="apache2"'),
        service("Stubborn", f'{heartbeat} type="stubborn"', state="/run/stubborn.state"),
        service("Vital", f'{heartbeat} type="Dummy"', 'on-fail="fence"', state="/run/vital.state"),
    ]) + "</resources>"


CONSTRAINTS = "<constraints>" + "".join(
    [f'<rsc_location id="avoid-{name}" rsc="ipmi-{name}" node="{name}" score="-INFINITY"/>' for name in ("node1", "node2")] +
    [f'<rsc_location id="home-{name}" rsc="{name}" node="node1" score="50"/>' for name in ("VIP", "Stubborn", "Vital")] +
    ['<rsc_colocation id="together" rsc="Web" with-rsc="VIP" score="INFINITY"/>',
     '<rsc_order id="first" first="VIP" then="Web"/>']) + "</constraints>"


@dataclass
class Seen:
    """What one situation was like under one manager."""

    aspects: dict = field(default_factory=dict)
    gap: float = 0.0


class Trial:
    """node1 has the services and is fenced, node2 sees to it, again and again, under one manager."""

    def __init__(self, lab, admin, bmcs, manager):
        self.lab, self.admin, self.bmcs, self.manager = lab, admin, bmcs, manager
        self.node1 = lab.hosts["node1"]

    def do(self, command, node="node2", **checks):
        return self.admin.type(node, f"PATH={self.manager.tools}:$PATH; {command}", **checks)

    def until(self, command, **checks):
        return self.admin.type_until("node2", f"PATH={self.manager.tools}:$PATH; {command}", timeout=150, **checks)

    def option(self, name, value):
        self.do(f"crm_attribute -t crm_config -n {name} -v {value}")

    def configure(self, *changes):
        """Replaces texts in the configuration."""
        text = self.do("cibadmin --query --scope configuration").out
        for old, new in changes:
            self.admin.claim(old in text, f"the configuration has {old}")
            text = text.replace(old, new)
        with open(f"{self.lab.hosts['node2'].root}/root/new.xml", "w", encoding="utf-8") as file:
            file.write(text)
        self.do("cibadmin --replace --scope configuration --xml-file new.xml")

    def start(self):
        for node in self.lab.hosts:
            self.admin.type(node, f"systemctl enable --now corosync {self.manager.daemon}", code=0)
        self.until("crm_mon -1", expect=r"Online: \[ node1 node2 \]")
        self.do(f"cibadmin --replace --scope resources --xml-text '{resources(self.bmcs)}'")
        self.do(f"cibadmin --replace --scope constraints --xml-text '{CONSTRAINTS}'")
        self.all_is_well()

    def stop(self):
        for node in self.lab.hosts:
            self.admin.type(node, f"systemctl disable corosync {self.manager.daemon}", code=0)
        self.option("stop-all-resources", "true")
        self.until("crm_mon -1", reject="Started")
        for unit in (self.manager.daemon, "corosync"):
            for node in self.lab.hosts:
                self.admin.type(node, f"systemctl stop {unit}")

    def all_is_well(self):
        homes = {"VIP": "node1", "Web": "node1", "Stubborn": "node1", "Vital": "node1", "ipmi-node1": "node2", "ipmi-node2": "node1"}
        self.until("crm_mon -1", expect=[r"Online: \[ node1 node2 \]"] +
                   [rf"\* {name}\s+\(\S+\):\s+Started {node}" for name, node in homes.items()])

    def see(self, situation):
        """One situation from its begin until all is as before."""
        self.do("stonith_admin --history '*' --cleanup")
        for host in self.lab.hosts.values():
            host.run(f"rm -f {RECORD}")
        course = situation(self)
        begin = time.monotonic()
        next(course)
        self.lab.client.wait_answer(self.lab.client.wait_outage(begin), timeout=120)
        self.until(HISTORY, expect='status="success"', reject='status="pending"')
        if situation not in STAY_OFF:
            poll("node1 to be switched on", lambda: self.bmcs.is_on("node1"), 60)
            self.until("crm_mon -1", expect=r"Online: \[ node1 node2 \]")
        seen = Seen({"devices": self.asked()})
        if not self.bmcs.is_on("node1"):
            seen.aspects["node1"] = "off: " + self.node_state()
        for _ in course:
            pass
        self.bmcs.switch_on("node1")
        self.all_is_well()
        seen.gap = self.lab.client.longest_gap(begin)
        seen.aspects.setdefault("node1", "back: " + self.node_state())
        seen.aspects["history"] = self.history()
        self.do("crm_resource --cleanup")
        self.all_is_well()
        return seen

    def asked(self):
        """What devices were asked for, in order; a failure that is repeated counts once."""
        lines = []
        for host in self.lab.hosts.values():
            if os.path.exists(host.root + RECORD):
                with open(host.root + RECORD, encoding="utf-8") as file:
                    lines += [line.split(maxsplit=1) for line in file.read().splitlines()]
        found = []
        for _, what in sorted(lines):
            if found[-1:] != [what]:
                found.append(what)
        # mainstay splits the reboot by one device, to fail over before the "on".
        text = re.sub(r"^((?:.*, )?)(\S+) off (\S+), \2 on \3$", r"\1\2 reboot \3", ", ".join(found))
        for dead in self.do("ls /run | sed -n 's/^dead-//p'").out.split():  # its reboot ends with the failed "off"
            text = text.replace(f"{dead} off", f"{dead} reboot")
        return text

    def node_state(self):
        text = self.do("cibadmin --query --xpath \"//node_state[@uname='node1']\"").out
        state = ET.fromstring(text[text.index("<node_state"):])
        return " ".join(f"{name}={state.get(name)}" for name in ("in_ccm", "crmd", "join", "expected"))

    def history(self):
        """Each event once, the oldest first: how often the cluster tries again is a matter of time."""
        text = self.do(HISTORY).out
        found, results = [], set()
        for event in reversed(list(ET.fromstring(text[text.index("<pacemaker-result"):]).iter("fence_event"))):
            client = re.sub(r"\.\d+$", "", event.get("client", "")).replace(self.manager.client, "the cluster")
            result = (event.get("action"), event.get("status"), event.get("completed"))
            if self.manager.name == "Pacemaker" and client == "the cluster" and result in results:
                continue  # corosync lost the node before a slow device had finished, so the cluster joined the earlier request.
            results.add(result)
            by = f" by {event.get('delegate')}" if event.get("status") == "success" else ""
            what = f"{event.get('action')} of {event.get('target')}{by} for {client}: {event.get('status')}"
            if what not in found:
                found.append(what)
        return ", ".join(found)


def power_lost(trial):
    trial.node1.power_off()
    yield


def power_lost_stays_off(trial):
    trial.option("stonith-action", "off")
    trial.node1.power_off()
    yield
    trial.option("stonith-action", "reboot")


def cable_pulled(trial):
    trial.lab.network.set_cables("node1", "down", ("eth0",))
    yield


def stop_fails(trial):
    trial.do("touch /run/stubborn", node="node1")
    home = '<rsc_location id="home-Stubborn" rsc="Stubborn" node="node1" score="50"/>'
    trial.configure((home, home.replace('"50"', '"-50"')))
    yield
    trial.configure((home.replace('"50"', '"-50"'), home))


def vital_service_fails(trial):
    trial.do("rm /run/vital.state", node="node1")
    yield


def first_level_fails(trial):
    yield from with_topology(trial, ("spare-node1", "ipmi-node1"), dead="spare-node1")


def two_power_supplies(trial):
    yield from with_topology(trial, ("ipmi-node1,spare-node1",))


def with_topology(trial, levels, dead=None):
    entries = "".join(f'<fencing-level id="level-{index}" target="node1" index="{index}" devices="{devices}"/>'
                      for index, devices in enumerate(levels, 1))
    topology, spare = f"<fencing-topology>{entries}</fencing-topology>", device("spare-node1", "node1", trial.bmcs)
    trial.configure(("</resources>", spare + "</resources>"), ("</constraints>", "</constraints>" + topology))
    trial.until("crm_mon -1", expect=r"spare-node1\s+\(\S+\):\s+Started")
    if dead:
        trial.do(f"touch /run/dead-{dead}")
    trial.node1.power_off()
    yield
    text = trial.do("cibadmin --query --scope configuration").out
    trial.configure((re.search(r"<fencing-topology.*</fencing-topology>", text, re.S)[0], ""),
                    (re.search(r'<primitive id="spare-node1".*?</primitive>', text, re.S)[0], ""))
    trial.do(f"rm -f /run/dead-{dead}")


def operator_reboots(trial):
    trial.do("stonith_admin --reboot node1")
    yield


def operator_switches_off(trial):
    trial.do("stonith_admin --fence node1")
    yield


def device_is_dead(trial):
    trial.do("touch /run/dead-ipmi-node1")
    trial.node1.power_off()
    trial.until(HISTORY, expect='status="failed"')
    trial.admin.claim("node2" not in trial.lab.owners.current(), "nothing has started on node2")
    trial.do("stonith_admin --confirm node1")
    yield
    trial.do("rm /run/dead-ipmi-node1")


SITUATIONS = {
    "power lost": power_lost,
    "power lost, stonith-action=off": power_lost_stays_off,
    "cluster cable pulled": cable_pulled,
    "a stop fails": stop_fails,
    "a monitor with on-fail=fence fails": vital_service_fails,
    "the first level fails": first_level_fails,
    "two devices in one level": two_power_supplies,
    "stonith_admin --reboot": operator_reboots,
    "stonith_admin --fence": operator_switches_off,
    "the device is dead, stonith_admin --confirm": device_is_dead,
}
STAY_OFF = (power_lost_stays_off, operator_switches_off, device_is_dead)


def compare(found):
    """The table, and sentences about differences without a reason."""
    rows = ["| situation | devices, node1 and history | Pacemaker | mainstay |", "|---|---|--:|--:|"]
    complaints = []
    for situation in SITUATIONS:
        ours, theirs = (found[manager.name][situation] for manager in MANAGERS)
        same = []
        for aspect, expected in theirs.aspects.items():
            if ours.aspects[aspect] == expected:
                same.append(expected)
                continue
            reason = DIFFERENCES.get((situation, aspect))
            same.append(f"Pacemaker: {expected}; mainstay: {ours.aspects[aspect]} ({reason or 'NO REASON'})")
            if not reason:
                complaints.append(f"{situation}: {aspect}: {ours.aspects[aspect]!r}, with Pacemaker {expected!r}")
        rows.append(f"| {situation} | {'<br>'.join(same)} | {theirs.gap:.1f} s | {ours.gap:.1f} s |")
    return "\n".join(rows) + "\n", complaints


@pytest.mark.requires("pacemakerd")
def test_fencing_parity(lab, admin):
    for host in lab.hosts.values():
        shutil.copy(f"{AGENT_SOURCES}/fence_recorder", f"{host.root}/usr/sbin/fence_recorder")
    lab.boot_all()
    for node in lab.hosts:
        admin.type(node, r"sed 's,^dummy_stop() {,&\n  test ! -e /run/stubborn || exit 1,' "
                         f"/usr/lib/ocf/resource.d/heartbeat/Dummy >{STUBBORN} && chmod +x {STUBBORN}")
    # A container boots before the fence agent has returned. Pacemaker would then learn of its own fencing and stay down.
    admin.type("node1", "mkdir -p /etc/systemd/system/corosync.service.d && printf '[Service]\\nExecStartPre=/bin/sleep 10\\n' "
                        ">/etc/systemd/system/corosync.service.d/boot-time.conf && systemctl daemon-reload")
    admin.type("node1", "mainstay cluster setup field node1 node2")
    lab.client.start(VIP)
    lab.owners.start(VIP)
    found = {}
    for manager in MANAGERS:
        trial = Trial(lab, admin, lab.bmcs, manager)
        admin.chapter(f"{manager.name} begins")
        trial.start()
        found[manager.name] = {}
        for name, situation in SITUATIONS.items():
            admin.chapter(f"{manager.name}: {name}")
            found[manager.name][name] = trial.see(situation)
        trial.stop()
    admin.chapter("The same and what is not")
    table, complaints = compare(found)
    print(table, flush=True)
    os.makedirs(f"{ROOT}/out/lab", exist_ok=True)
    with open(f"{ROOT}/out/lab/fencing_parity.md", "w", encoding="utf-8") as file:
        file.write(table)
    admin.claim(not lab.owners.doubles(0), "the address was never on two hosts")
    admin.claim(not complaints, "mainstay fences as Pacemaker does" if not complaints else "\n".join(complaints))
