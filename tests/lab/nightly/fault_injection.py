# SPDX-License-Identifier: Apache-2.0
"""Random fault injection: daemons die or hang, cables are pulled, hosts lose power, disks are full.

Meanwhile an administrator types commands, and a writer on each node changes the configuration. A client asks for the page all
the time, and the service network tells whether the address is ever on two hosts. After each day the administrator reverts the
commands. Everything else must recover by itself, and every acknowledged change must be in the CIB and on the disk of every node.
Nothing excuses an address on two hosts, or a host that wants the lock on a shared file system that another one holds.
Without fencing the address may be on two hosts where only fencing could prevent it.

With fencing, each day has other options (harness/drawn_options.py), and resources with slow actions must keep the promises of
harness/trace.py. Three kinds of days alternate: faults at random times; faults and commands that are aimed at an action in
flight; and maintenance, during which nothing may be stopped or fenced.
"""

import random
import shutil
import statistics
import subprocess
import os
import time
from dataclasses import dataclass, field
from functools import partial

import pytest

from harness import traced_resources
from harness.commands import COMMANDS
from harness.errors import LabError
from harness.faults import KINDS, STORE, Kind
from harness.narrator import Narrator
from harness.process import call, poll
from harness.running import AGENT_SOURCES, ROOT
from harness.writers import MAY_BE_LOST, Writers

VIP = "192.168.56.10"
AGENTS, SHARED = "/usr/lib/ocf/resource.d/lab", "/srv/shared"
CRM = "/usr/libexec/mainstay/crm"
TOKEN_S = 5.0  # longer than a boot takes: a host can be back before it is missed
BACK_S = 150  # lost-daemon-timeout, a fencing and a boot
LOOK_S = 0.5
# After a fault that only fencing could have kept harmless, the cluster must have one owner again within this time.
SORTED_OUT_S = 15
ROLES = ("the host with the address", "the DC", "another host")
AIMED = "the host of the action"
AIM_S = 30  # for the action to begin


@dataclass
class Fault:
    kind: Kind
    role: str
    begins: float  # seconds after the day's begin
    lasts: float
    host: str = ""
    began: float = 0.0  # time.monotonic()
    ended: float = 0.0
    mend: object = None

    def __str__(self):
        return f"{self.kind.name} on {self.host or self.role}" + (f" for {self.lasts:.1f} s" if self.kind.lasts else "")


@dataclass
class Plan:
    faults: list
    commands: list  # (seconds after the day's begin, role, Command)
    trigger: tuple = ()  # (resource, Command, action): the day begins with the action, which the command causes


def plan_aimed_day(dice):
    """A command causes actions. A fault or up to two commands follow the beginning of one of them."""
    resource, command, actions = dice.choice(traced_resources.TRIGGERS)
    trigger = (resource, command, dice.choice(actions))
    if dice.random() < 0.5:
        fault = Fault(dice.choice(KINDS), dice.choice((AIMED, AIMED, ROLES[1])), 0, dice.uniform(0, 3 * TOKEN_S))
        return Plan([fault], [], trigger)
    commands = dice.sample((*traced_resources.COMMANDS, *COMMANDS), dice.randint(1, 2))
    return Plan([], [(number * dice.uniform(0, 2), AIMED, each) for number, each in enumerate(commands)], trigger)


def plan_maintenance_day(dice):
    harmless = [each for each in (*COMMANDS, *traced_resources.COMMANDS, *traced_resources.PROCEDURES) if each.disrupts == ()]
    faults = [Fault(dice.choice([kind for kind in KINDS if kind.harmless]), dice.choice(ROLES), dice.uniform(0, 4), dice.uniform(0, 4))
              for _ in range(dice.randint(0, 2))]
    return Plan(faults, [(dice.uniform(0, 6), dice.choice(ROLES), each) for each in dice.sample(harmless, 3)])


def plan_day(seed, day, fencing):
    """The same for the same seed and day."""
    dice = random.Random(f"{seed}/{day}")
    if fencing and day % 4 != 1:
        return plan_maintenance_day(dice) if day % 4 == 3 else plan_aimed_day(dice)
    return plan_random_day(dice, fencing)


def plan_random_day(dice, fencing):
    """One to three faults within a few seconds, with fencing one more by which a host is lost, and two commands."""
    faults = []
    if fencing:
        losses = [kind for kind in KINDS if kind.lasts and kind.cuts or kind.alone]
        faults.append(Fault(dice.choice(losses), dice.choice(ROLES), 0, dice.uniform(TOKEN_S, 3 * TOKEN_S)))
    for _ in range(dice.choice((1, 1, 2, 2, 3))):
        lasts = dice.choice((dice.uniform(0, 2), dice.uniform(0, TOKEN_S), dice.uniform(TOKEN_S, 3 * TOKEN_S)))
        faults.append(Fault(dice.choice(KINDS), dice.choice(ROLES), dice.choice((0, dice.uniform(0, 4))), lasts))
    commands = [(dice.uniform(0, 2 * TOKEN_S), dice.choice(ROLES), dice.choice(COMMANDS)) for _ in range(2 if fencing else 0)]
    return Plan(sorted(faults, key=lambda fault: fault.begins), commands)


@dataclass
class Report:
    """What a day was like."""

    day: int
    faults: list
    away: float = 0.0  # the longest time without a page
    back: float = 0.0  # from the end of the last fault until all was as before
    doubles: list = field(default_factory=list)  # the address on two hosts, and only fencing could have prevented it
    commands: list = field(default_factory=list)  # (seconds after the day's begin, host, Command)
    accepted: int = 0  # changes of the configuration, made meanwhile
    fenced: bool = False  # a host was switched
    options: list = field(default_factory=list)
    aim: str = ""  # the action in flight at the day's begin
    since: float = 0.0  # time.time() before the first command or fault
    begin: float = 0.0  # time.monotonic()
    wrong: str = ""


class Cluster:
    """Hosts with a web server behind an address."""

    def __init__(self, lab, admin, fencing):
        self.lab, self.admin = lab, admin
        self.nodes = [name for name in lab.hosts if name.startswith("node")]
        self.writers = Writers([lab.hosts[name] for name in self.nodes], "Web")
        self.bmcs = lab.bmcs if fencing else None
        self.shared = f"{lab.folder}/shared"
        self.traced = traced_resources.TracedResources(self.shared) if fencing else None

    def set_up(self):
        for host in self.lab.hosts.values():
            # A small disk of its own, which outlives the host's power.
            call("mount", "-t", "tmpfs", "-o", "size=16m,mode=0750", "mainstay-lab-store", host.root + STORE)
            if self.bmcs:
                self._share_with(host)
        self.lab.boot_all()
        first = self.lab.hosts["node1"]
        first.run(f"mainstay cluster setup testcluster {' '.join(self.nodes)}")
        for name in self.nodes:
            self.lab.hosts[name].run(f"sed -i 's/^totem {{$/&\\n    token: {TOKEN_S * 1000:.0f}/' /etc/corosync/corosync.conf; "
                                     "systemctl enable corosync mainstayd")
        first.run("mainstay cluster start --all")
        self._wait("the cluster to start", lambda: all(self._lacks(name) is None for name in self.nodes))
        for command in (*self._fencing(),
                        f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 "
                        "op monitor interval=2s meta resource-stickiness=100",
                        "mainstay resource create Web systemd:apache2 op monitor interval=2s",
                        "mainstay constraint colocation add Web with VIP INFINITY",
                        "mainstay constraint order VIP then Web"):
            first.run(command)
        if self.traced:
            self.traced.create(first)
        self.writers.prepare(first)
        self.lab.client.start(VIP)
        self.lab.owners.start(VIP)
        self.wait_back(time.monotonic())

    def _share_with(self, host):
        os.makedirs(self.shared, exist_ok=True)
        os.makedirs(host.root + SHARED, exist_ok=True)
        call("mount", "--bind", self.shared, host.root + SHARED)
        os.makedirs(host.root + AGENTS)
        shutil.copy(f"{AGENT_SOURCES}/locker", f"{host.root}{AGENTS}/Locker")
        self.traced.install(host)

    def _fencing(self):
        if not self.bmcs:
            return ["mainstay property set stonith-enabled=false"]
        return [*self.bmcs.device_commands(self.nodes),
                "mainstay resource create Lock ocf:lab:Locker op monitor interval=2s meta resource-stickiness=100"]

    def _wait(self, what, condition):
        poll(what, condition, BACK_S, LOOK_S)

    def _lacks(self, name, *lines):
        """What `mainstay status` of a host does not say, or None."""
        if self.lab.hosts[name].pid is None:
            return f"{name} is off"
        answer = self.lab.hosts[name].run("mainstay status", check=False)
        for line in (f"Online: [ {' '.join(self.nodes)} ]", "partition with quorum", *lines):
            if line not in answer.out:
                return f"{name} does not say \"{line}\":\n{answer.out}"
        stopped = self.traced and lines and self.traced.missing(answer.out)
        return f"{name} does not show {stopped} as started:\n{answer.out}" if stopped else None

    def _what_is_missing(self, since):
        owners = self.lab.owners.current()
        if len(owners) != 1:
            return f"the address is on {' and '.join(owners) or 'no host'}"
        answers = self.lab.client.answers(since)
        if not answers or answers[-1][1] != owners[0] or answers[-1][0] < time.monotonic() - 1:
            return "the page is not served"
        lock = ["(ocf:lab:Locker):\t Started node"] if self.bmcs else []
        for name in self.nodes:
            lacking = self._lacks(name, f"(ocf:heartbeat:IPaddr2):\t Started {owners[0]}\n",
                                  f"(systemd:apache2):\t Started {owners[0]}\n", *lock)
            if lacking:
                return lacking
        return None

    def _lost_changes(self):
        stored = {name: self.lab.hosts[name].run("mainstay cib").out for name in self.nodes}
        if len(set(stored.values())) != 1:
            return "the hosts have different configurations"
        for name in self.nodes:
            lost = self.writers.lost(self.lab.hosts[name]) or self.writers.lost_on_disk(self.lab.hosts[name])
            if lost:
                return f"acknowledged, but missing on {name}: {'; '.join(lost)}"
        return None

    def wait_back(self, since):
        """Waits until all is as it was; returns when that was."""
        self._wait_until_none(partial(self._what_is_missing, since))
        return time.monotonic()

    def _wait_until_none(self, find_defect):
        last = [None]

        def is_back():
            try:
                last[0] = find_defect()
            except LabError as error:  # A node was fenced between two commands.
                last[0] = str(error)
            return last[0] is None

        try:
            self._wait("everything to be back", is_back)
        except LabError as error:
            raise LabError(f"not back after {BACK_S} s: {last[0]}") from error

    def wait_idle(self):
        self._wait("the cluster to be idle", partial(self._succeeds, "node1", f"{CRM}/crm_resource --wait --timeout={BACK_S - 10}s"))

    def _vary(self, dice, report):
        """Draws the options and the durations of the actions."""
        self.traced.slow_down(lambda action: 0)
        report.options = self.traced.vary(dice, self.lab.hosts["node1"], ("VIP", "Lock"))
        self.wait_idle()
        self.wait_back(time.monotonic())
        self.traced.slow_down(lambda action: dice.choice((0, 0.4, 1) if action == "notify" else (0, 1, 2, 3)))

    def _aim(self, trigger, report):
        """Types the command, and returns its process and the host on which the action has begun."""
        resource, command, name = trigger
        self.traced.slow_down(lambda action: 3 if action == name else None)
        host = self.traced.node_of(self.lab.hosts["node1"].run("mainstay status").out, resource)
        process = self._type(host, command)
        report.commands.append((0, host, command))
        action = poll(f"a {name} after `{command.line}`", partial(self.traced.begun, name, report.since), AIM_S, 0.1)[0]
        report.aim = f"during {action}"
        return process, action.host

    def _type(self, host, command):
        line = "mainstay " + command.line.format(node=host, number=time.time_ns())
        return subprocess.Popen(self.lab.hosts[host].argv(line), stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                                stderr=subprocess.DEVNULL)

    def host_of(self, role):
        active = self.lab.owners.wait_single()
        if role == ROLES[0]:
            return active
        status = self.lab.hosts[active].run("mainstay status").out
        dc = status.split("Current DC: ")[1].split()[0]
        return dc if role == ROLES[1] else min(self.nodes, key=lambda name: (name == active, name == dc))

    @staticmethod
    def _placed(planned, hosts):
        """The faults with their hosts, without those that could not happen there beside an earlier one."""
        placed = []
        for fault in planned:
            fault.host = hosts[fault.role]
            here = [other.kind for other in placed if other.host == fault.host]
            if not here or not any(kind.alone for kind in [*here, fault.kind]):
                placed.append(fault)
        return placed

    def live_through(self, seed, day):
        """One day; what is wrong after it is in the report."""
        plan, report = plan_day(seed, day, self.bmcs is not None), Report(day, [])
        try:
            self._live(plan, random.Random(f"{seed}/{day}/options"), report)
        except LabError as error:
            self.writers.stop()
            report.wrong = str(error)
        return report

    def _live(self, plan, dice, report):
        if self.traced:
            self._vary(dice, report)
        hosts = {role: self.host_of(role) for role in ROLES}
        switched = len(self.bmcs.switched) if self.bmcs else 0
        acknowledged = len(self.writers.acknowledged)
        report.since = time.time()
        self.writers.start()
        self._wait("the writers to be at work", lambda: len(self.writers.acknowledged) > acknowledged + len(self.nodes))
        first, typing = time.monotonic(), []
        if plan.trigger:
            process, hosts[AIMED] = self._aim(plan.trigger, report)
            typing.append(process)
        report.faults = self._placed(plan.faults, hosts)
        commands = [(moment, hosts[role], command) for moment, role, command in plan.commands]
        report.commands += commands
        report.begin = time.monotonic()
        typing += self._run_plan(report.begin, report.faults, commands)
        over = time.monotonic()
        try:
            try:
                self._revert(report.commands, typing, waits=bool(plan.trigger) and not report.faults)
                report.back = self.wait_back(over) - over
            finally:
                self.writers.stop()
            self._wait_until_none(self._lost_changes)
            if self.traced:
                self.wait_idle()
        except LabError as error:
            report.wrong = str(error)
        report.accepted = len(self.writers.acknowledged) - acknowledged
        if self.writers.unanswered:
            report.wrong = report.wrong or f"no answer: {'; '.join(self.writers.unanswered)}"
        report.away = self._longest_time_away(first)
        report.fenced = bool(self.bmcs and self.bmcs.switched[switched:])
        self._judge_doubles(first, report)
        if self.traced:
            report.wrong = "\n    ".join(filter(None, [report.wrong, *self._broken_promises(report)]))
        if not report.wrong:
            for resource in ("VIP", "Web", *(("Lock", *traced_resources.TOP_LEVEL) if self.bmcs else ())):
                self.lab.hosts["node1"].run(f"mainstay resource cleanup {resource}", check=False)

    def _broken_promises(self, report):
        has_cause = any(report.aim or not fault.kind.harmless for fault in report.faults)
        disrupted = [command.disrupts for _, _, command in report.commands]
        excused = None if has_cause or None in disrupted else set().union(*disrupted)
        found = self.traced.violations(report.since, excused)
        return found + (["a healthy node was fenced"] if report.fenced and not has_cause else [])

    def _run_plan(self, begin, faults, commands):
        """Faults begin and end, and commands are typed, each at its moment; returns the commands' processes."""
        typing = []

        def strike(fault):
            fault.began = time.monotonic()
            fault.mend = self._at_host(fault.kind.strike, self.lab.hosts[fault.host])
            if self.bmcs and self.lab.hosts[fault.host].pid is None:
                fault.mend = partial(self.bmcs.switch_on, fault.host)
            fault.ended = time.monotonic()

        def mend(fault):
            if fault.mend:
                self._at_host(fault.mend)
            fault.ended = time.monotonic()

        def type_command(host, command):
            typing.append(self._type(host, command))

        moments = [(moment, 0, self._at_host, (type_command, host, command)) for moment, host, command in commands]
        for number, fault in enumerate(faults, 1):
            moments.append((fault.begins, number, strike, (fault,)))
            if fault.kind.lasts:
                moments.append((fault.begins + fault.lasts, number, mend, (fault,)))
        for moment, _, act, arguments in sorted(moments, key=lambda entry: entry[:2]):
            time.sleep(max(0.0, begin + moment - time.monotonic()))
            act(*arguments)
        return typing

    def _at_host(self, act, *arguments):
        """Where hosts are fenced, one may be off by now, and boots by itself."""
        try:
            return act(*arguments)
        except LabError:
            if not self.bmcs:
                raise
            return None

    def _revert(self, commands, typing, waits):
        """A stopped node is started first: the other commands may need its vote. With `waits`, the actions complete first."""
        for process in typing:
            try:
                process.wait(BACK_S)
            except subprocess.TimeoutExpired as expired:
                process.kill()
                raise LabError(f"`{process.args[-1]}` did not end within {BACK_S} s") from expired
        if waits:
            self.lab.hosts[commands[0][1]].run(f"{CRM}/crm_resource --wait --timeout={AIM_S}s", check=False)
        for _, host, command in sorted(commands, key=lambda entry: entry[2].undo != "cluster start"):
            if command.undo:
                line = "mainstay " + command.undo.format(node=host)
                self._wait(f"`{line}` to succeed on {host}", partial(self._succeeds, host, line))

    def _succeeds(self, host, line):
        answer = self._at_host(partial(self.lab.hosts[host].run, line, check=False, timeout=BACK_S))
        return answer is not None and answer.code == 0 and MAY_BE_LOST not in answer.out

    def _longest_time_away(self, begin):
        stamps = [stamp for stamp, _ in self.lab.client.answers(begin)] + [time.monotonic()]
        return max((later - earlier for earlier, later in zip(stamps, stamps[1:])), default=0.0)

    def _judge_doubles(self, begin, report):
        if os.path.exists(f"{self.shared}/doubles"):
            with open(f"{self.shared}/doubles", encoding="utf-8") as file:
                report.wrong = report.wrong or f"the lock: {file.read()}"
        for double in self.lab.owners.doubles(begin):
            reason = None if self.bmcs else needs_fencing(double, report.faults)
            text = f"{double.end - double.begin:.2f} s on {' and '.join(double.hosts)}"
            if reason:
                report.doubles.append(f"{text}: {reason}")
            elif not report.wrong:
                report.wrong = f"the address was on two hosts: {text}"

    def print_day(self, seed, report):
        """Also saves the journals if the day has failed."""
        what = "; ".join(filter(None, [*(command.line.format(node=host, number="N") for _, host, command in report.commands),
                                       *map(str, report.faults), report.aim]))
        print(f"day {report.day}: {what}: page away {report.away:.2f} s, all back after {report.back:.1f} s"
              + "".join(f"; {double}" for double in report.doubles), flush=True)
        if report.wrong:
            print(f"  FAILED: {report.wrong}\n{self.story(report)}\n  options: {', '.join(report.options)}", flush=True)
            self.admin.save_journals(f"{ROOT}/out/lab/fault_injection/{seed}-{report.day}", shown=0)

    def story(self, report):
        """The day as it was seen from outside, in the order of time."""
        begin = report.begin
        to_monotonic = time.monotonic() - time.time()
        lines = [(action.begin + to_monotonic, f"{action}: {action.end - action.begin:.2f} s, exit code {action.code}")
                 for action in (self.traced.actions() if self.traced else ())
                 if action.begin >= report.since > 0 and action.name != "monitor"]
        for fault in report.faults:
            lines.append((fault.began, str(fault)))
            if fault.kind.lasts:
                lines.append((fault.ended, f"{fault.kind.name} on {fault.host}: mended"))
        for moment, host, command in report.commands:
            lines.append((begin + moment, f"{host}: {command.line.format(node=host, number='N')}"))
        for entry in self.lab.owners.since(begin):
            lines.append((max(begin, entry.begin), f"the address is on {' and '.join(entry.hosts) or 'no host'}"))
        answers = self.lab.client.answers(begin)
        for (earlier, _), (later, host) in zip(answers, answers[1:]):
            if later - earlier > 0.5:
                lines.append((later, f"the page is back, from {host}, after {later - earlier:.1f} s"))
        return "\n".join(f"    {moment - begin:6.2f} s  {text}" for moment, text in sorted(lines))


def needs_fencing(double, faults):
    """Why nothing but fencing could have kept the address from being on two hosts, or None."""
    for host in double.hosts:
        here = [fault for fault in faults if fault.host == host and fault.began < double.end]
        cut = [fault for fault in here if fault.kind.cuts]
        held = [fault for fault in here if fault.kind.holds and fault.ended - fault.began >= TOKEN_S]
        if cut and held and double.end < max(fault.ended for fault in cut + held) + SORTED_OUT_S:
            return " and ".join(dict.fromkeys(fault.kind.name for fault in cut + held)) + " for longer than the token"
    return None


def table(reports, repeat_command):
    accepted = sum(report.accepted for report in reports if not report.wrong)
    rows = [("fault", "days", "page away: median", "worst")]
    for kind in KINDS:
        away = [report.away for report in reports if any(fault.kind is kind for fault in report.faults)]
        if away:
            rows.append((kind.name, str(len(away)), f"{statistics.median(away):.2f} s", f"{max(away):.2f} s"))
    for what, days in (("a host was fenced", [report.away for report in reports if report.fenced]),
                       ("all", [report.away for report in reports])):
        if days:
            rows.append((what, str(len(days)), f"{statistics.median(days):.2f} s", f"{max(days):.2f} s"))
    widths = [max(len(row[column]) for row in rows) for column in range(4)]
    lines = ["  ".join([row[0].ljust(widths[0])] + [cell.rjust(width) for cell, width in zip(row[1:], widths[1:])])
             for row in rows]
    lines.insert(1, "-" * len(lines[0]))
    back = [report.back for report in reports if not report.wrong]
    if back:
        lines.append(f"\neverything back after the last fault: median {statistics.median(back):.1f} s, "
                     f"worst {max(back):.1f} s")
    lines.append(f"accepted changes of the configuration, all of them still there: {accepted}")
    excused = [f"  day {report.day}: {double}" for report in reports for double in report.doubles]
    lines.append(f"address on two hosts where only fencing could prevent it: {len(excused)}")
    lines += excused
    failed = [report.day for report in reports if report.wrong]
    lines.append(f"{len(reports) - len(failed)} of {len(reports)} days held")
    lines += [f"  again: {repeat_command} --day {day}" for day in failed]
    return "\n".join(lines)


@pytest.mark.parametrize("node_count, fencing", [(2, True), (3, True), (3, False)], ids=["2", "3", "without_fencing"])
def test_fault_injection(request, open_lab, host_names, debs, fencing):
    options = request.config.option
    seed = random.SystemRandom().randrange(1_000_000) if options.seed is None else options.seed
    left = [options.day] if options.day else list(range(1, options.days + 1))
    print(f"{len(left)} days from seed {seed}", flush=True)
    reports = []

    def live(lab, admin):
        cluster = Cluster(lab, admin, fencing)
        cluster.set_up()
        while left:
            report = cluster.live_through(seed, left.pop(0))
            reports.append(report)
            cluster.print_day(seed, report)
            if report.wrong:
                return

    while left:
        # After a day that failed, a new cluster.
        with open_lab(request.node, host_names, debs) as lab:
            live(lab, Narrator(lab))
    print("\n" + table(reports, f"pytest 'tests/lab/{request.node.nodeid}' --seed {seed}"))
    assert not [report.day for report in reports if report.wrong]
