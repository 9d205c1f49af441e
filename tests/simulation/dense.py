# SPDX-License-Identifier: Apache-2.0
"""Short scenarios that combine a few features densely, for `search.py --dense`. The generator rarely draws such a combination."""
import random

# The settings of a node that is not a cluster node, its name and the resource that provides it.
OUTSIDERS = [("remotes=1", "node11", "node11"), ("remotes=2", "node11", "node11"), ("guest=true", "node9", "VM"),
             ("guest=migrating", "node9", "VM")]


class Scenario:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.members = [f"node{number + 1}" for number in range(self.pick(2, 2, 3))]
        self.settings = [f"seed={seed}", f"nodes={len(self.members)}"]
        self.lines = []

    def pick(self, *choices):
        return self.random.choice(choices)

    def member(self):
        return self.pick(*self.members)

    def maybe(self, share, *settings):
        """Adds each setting with that probability, and returns whether it added any."""
        chosen = [setting for setting in settings if self.random.random() < share]
        self.settings += chosen
        return bool(chosen)

    def add_outsider(self):
        setting, name, provider = self.pick(*OUTSIDERS)
        self.settings.append(setting)
        self.lines.append(f"setup constraint location A prefers {name}=200")
        return name, provider

    def maybe_hide(self, resource, node):
        if self.random.random() < 0.3:
            self.lines.append("setup " + self.pick("property set enable-startup-probes=false",
                                                   f"constraint location add hidden {resource} {node} 0 resource-discovery=never --force"))

    def add_steps(self, steps, trigger=""):
        for step in steps:
            self.lines.append(f"{trigger}+{self.pick(0, 0, 5, 100, 1000, 3000)}ms {step}")
            trigger = ""

    def some(self, counts, make):
        return [make() for _ in range(self.pick(*counts))]

    def text(self):
        return "\n".join([" ".join(self.settings), *self.lines, ""])


def cut_off(s, node):
    """A fault that hides the node from the cluster."""
    links = ["unreachable"] if node == "node11" else ["partition", "corosync-crash", "corosync-hang"]
    return s.pick(*links, *links, "daemon-crash", "daemon-hang", "power-loss")


def lost_state(s):
    """The cluster loses its state during a slow live migration from or to an outsider."""
    s.settings += ["allow-migrate=true", f"action-time={s.pick(3000, 8000, 15000)}"]
    outsider, provider = s.add_outsider()
    source = s.pick(outsider, outsider, "node1")
    if source == "node1":
        s.lines.append("setup constraint location A prefers node1=300")
    s.maybe_hide("A", s.pick("node2", outsider))
    s.lines.append(f"+40000ms node1 resource ban A {source}")
    steps = [f"{s.member()} " + s.pick("restart --all", "restart --all", "restart --all", "daemon-crash", "resource refresh")]
    if "remotes=2" in s.settings and s.random.random() < 0.7:
        s.lines.insert(0, "setup constraint location A prefers node12=150")
        steps = [f"{member} power-loss for 1000ms" for member in s.members]
    steps += s.some((0, 1, 1, 2), lambda: s.pick(
        f"{outsider} {s.pick('unreachable', 'daemon-crash', 'daemon-hang', 'power-loss')} for {s.pick(3000, 22000, 70000)}ms",
        f"{s.member()} {s.pick('partition', 'daemon-hang')} for {s.pick(8000, 70000)}ms",
        f"{s.member()} " + s.pick(f"resource meta {provider} maintenance=true", "resource refresh", "node standby")))
    s.random.shuffle(steps)
    s.add_steps(steps, "on migrate_to ")


def lost_target(s):
    """The target of a live migration fails, and can boot again before the agent on the source ends."""
    s.settings += ["allow-migrate=true"]
    target = s.add_outsider()[0] if s.random.random() < 0.6 else "node2"
    s.maybe_hide("A", target)
    s.lines += ["setup constraint location A prefers node1=300",
                f"+40000ms node1 agent-slow {s.random.randrange(8000, 22000)}ms A for 2000ms", "+0ms node1 resource ban A node1"]
    fault = s.pick("partition" if target == "node2" else "unreachable", "power-loss", "daemon-hang")
    s.add_steps([f"{target} {fault} for {s.pick(3000, 12000, 22000)}ms"], "on migrate_to ")
    s.lines += s.some((0, 1, 1), lambda: f"+{s.random.randrange(5000, 20000)}ms {s.member()} " + s.pick(
        "restart", "restart --all", "daemon-crash", "resource refresh", "power-loss for 20000ms", "partition for 20000ms"))


def lost_source(s):
    """The source of a live migration is lost, and the migration may end before a slow fencing does."""
    s.settings += ["allow-migrate=true"]
    source = "node11" if s.maybe(0.35, "remotes=2") else "node1"
    s.lines += [f"setup constraint location A prefers {source}=300",
                f"+40000ms {source} fence-slow {s.pick(1, 5, 12, 17)}s ipmi for 90000ms",
                f"+0ms {source} agent-slow {s.random.randrange(3000, 19900)}ms A for 2000ms", f"+0ms node2 resource ban A {source}"]
    s.add_steps([f"{source} {cut_off(s, source)} for {s.pick(1000, 5000, 9000, 20000, 90000)}ms"], "on migrate_to ")
    s.lines += s.some((0, 1), lambda: f"+{s.random.randrange(12000)}ms node2 " + s.pick(
        "resource disable A", "node standby", "resource cleanup", "resource refresh", "restart", "resource ban A node2",
        "resource clear A"))


def lost_result(s):
    """An action fails while its node cannot reach the cluster. After a failed stop, a probe may not find what still runs."""
    s.settings += [f"action-time={s.pick(80, 1000, 5000)}"]
    node = "node11" if s.maybe(0.3, "remotes=1") else "node1"
    resource, action = s.pick(("A", "stop"), ("A", "stop"), ("A", "start"), ("DB", "demote"), ("DB", "promote"))
    if resource == "DB":
        s.settings.append("promotable=true")
        s.maybe(0.3, "clone-notify=true", "colocation=true")
    first, then = (node, "node2") if action in ("stop", "demote") else ("node2", node)
    rule = "DB-clone rule role=Promoted score={} #uname eq {}" if resource == "DB" else "A prefers {1}={0}"
    s.lines += [f"setup constraint location {rule.format(9000, first)}", f"setup constraint location {rule.format(5000, then)}",
                f"+40000ms {node} agent-exit {action} 1 {resource} for {s.pick(6000, 60000)}ms",
                "+0ms node2 resource ban " + (f"DB-clone {first} --promoted" if resource == "DB" else f"A {first}")]
    trigger = f"on {action}:{resource} "
    if action == "stop":
        s.lines.append(f"{trigger}+0ms there agent-exit probe 7 A for 20000ms")
        trigger = ""
    s.add_steps([f"{node} {cut_off(s, node)} for {s.pick(500, 1500, 3000, 9000)}ms"], trigger)
    s.add_steps(s.some((0, 0, 1), lambda: f"{s.member()} " + s.pick("restart", "restart --all", "daemon-crash", "node standby")))


def stalled_join(s):
    """A daemon hangs and cannot be killed while the other nodes join. It resumes before or after they continue without it."""
    s.settings += ["unkillable=true", f"prefer={s.member()}"]
    s.maybe(0.25, "promotable=true", "group=true", "stickiness=100", "action-time=3000", s.pick("remotes=1", "fencing=fabric"))
    s.maybe(0.1, "old-level=5 old-from=2")
    hung = s.member()
    others = [member for member in s.members if member != hung]
    s.lines.append(f"+30000ms {s.member()} " + s.pick("false-hint A", "resource ban A", "resource update A mark1=1", "restart --all"))
    steps = [f"{node} " + s.pick("restart", "restart", "daemon-crash", "corosync-crash for 500ms", "partition for 9000ms",
                                 "power-loss for 12000ms") for node in others]
    steps.insert(s.pick(0, 0, 1), f"{hung} daemon-hang for {s.random.randrange(25000, 140000)}ms")
    s.add_steps(steps)
    s.lines += s.some((0, 1, 2), lambda: f"+{s.random.randrange(60000)}ms {s.pick(*others)} " + s.pick(
        "restart", "daemon-crash", "resource update A mark2=1", "service-crash A", "node standby", "resource refresh"))


def failed_action(s):
    """An agent fails briefly during a move or a reload. Actions are fast, so much happens within one second."""
    s.settings += ["allow-migrate=true", "reloadable=true"]
    resource = "DB" if s.maybe(0.4, "promotable=true") else "A"
    s.maybe(0.3, "group=true", "failure-timeout=true", *(["colocation=true", "clone-notify=true"] if resource == "DB" else []))
    s.maybe_hide("A", s.member())
    move = "resource ban DB-clone --promoted" if resource == "DB" else "resource ban A"
    s.lines += [f"+{s.random.randrange(1000)}ms {s.member()} agent-{s.pick('error', 'hang', 'missing')} {resource}"
                f" for {s.pick(200, 1500, 11000)}ms",
                "+0ms node1 " + s.pick(move, move, f"resource update {resource} mark1=1")]
    s.add_steps(s.some((0, 1, 2, 3), lambda: f"{s.member()} " + s.pick(
        "resource cleanup", "resource refresh", "node maintenance", "node standby", "restart", "restart --all", "daemon-crash",
        f"resource meta {resource} maintenance=true", f"resource update {resource} size=3")))


def failed_container(s):
    """An agent of a guest's container fails during a move or a probe, so the container can be active twice."""
    setting, guest, container = s.pick(("guest=migrating", "node9", "VM"), ("guest=migrating", "node9", "VM"),
                                       ("guest=true", "node9", "VM"), ("bundle=node1", "box-0", "box-podman-0"))
    s.settings += [setting, f"action-time={s.pick(500, 3000)}"]
    s.maybe(0.3, "group=true", "stickiness=100")
    action = s.pick("migrate_to", "migrate_from", "migrate_from", "start", "stop", "monitor")
    s.lines.append(f"+30000ms {s.member()} agent-exit {action} 1 {container} for {s.pick(1000, 8000)}ms")
    move = "resource ban VM node1" if guest == "node9" else "node standby node1"
    s.add_steps([f"node1 {s.pick(move, move, 'resource refresh')}", *s.some((1, 1, 2, 3), lambda: f"{s.member()} " + s.pick(
        f"node standby {guest}" if guest == "node9" else "node standby", "resource refresh", "resource cleanup", "node maintenance",
        "restart", "restart --all", "daemon-crash", "power-loss for 20000ms", "partition for 20000ms"))])


def overlapping_commands(s):
    """Commands and daemon restarts overlap while actions are slow. There is no fault."""
    s.settings += ["stickiness=100", f"action-time={s.pick(1000, 3000, 8000)}"]
    s.maybe(0.4, "allow-migrate=true", "promotable=true", "group=true", "reloadable=true")
    outsider, provider = s.add_outsider()
    # After all daemons restart, a remote node with a disabled connection is fenced. The manual states that.
    disabled = "A" if provider == outsider else provider

    def move():
        return f"{s.member()} " + s.pick(f"node standby {s.pick(outsider, *s.members)}", f"resource ban A {outsider}",
                                         f"resource ban {provider} {s.member()}", f"resource disable {disabled}",
                                         "resource update A " + s.pick("size=3", "mark1=1"))

    def other():
        return s.pick(move(), f"{outsider} restart", f"{s.member()} " + s.pick("restart", "restart --all"), f"{s.member()} " + s.pick(
            "resource refresh", "node unstandby --all", "node maintenance", f"resource unmanage {provider}"))

    s.lines.append(f"+30000ms {move()}")
    s.add_steps(s.some((1, 2, 2, 3), other))


def outages(s):
    """Links and devices are missing for a while and services die early, while daemons restart and nodes fail."""
    s.settings.append("watched=true")
    s.maybe(0.4, "stickiness=100", "group=true", "promotable=true", "action-time=2000")
    s.maybe(0.1, "old-level=5 old-from=2")
    resource = s.pick("A", "B") if "group=true" in s.settings else "A"
    nodes = s.members + ([s.add_outsider()[0]] if s.random.random() < 0.25 else [])
    if s.maybe(0.15, "bundle=node1"):
        resource, nodes = s.pick(("box-podman-0", s.members), ("I", ["box-0"]))
    s.lines.append(f"+30000ms {s.member()} false-hint A")
    steps = s.some((1, 2, 3, 4), lambda: f"{s.pick(*nodes)} {s.pick('link-down', 'link-down', 'storage-missing', 'service-fragile')}"
                                         f" {resource} for {s.pick(500, 2500, 15000, 70000)}ms")
    steps += s.some((0, 1, 2, 3), lambda: f"{s.member()} " + s.pick(
        f"service-crash {resource}", f"service-crash {resource}", "restart", "restart --all", "daemon-crash", "resource cleanup",
        "node standby", "power-loss for 20000ms", "node maintenance"))
    s.random.shuffle(steps)
    s.add_steps(steps)


def healing(s):
    """With self-healing, starts and monitors fail for a while on some nodes. No administrator cleans up, and nothing moves back."""
    s.settings += ["self-healing=true", f"prefer={s.member()}"]
    s.maybe(0.3, "stickiness=100", "group=true", "promotable=true", "watched=true", "action-time=2000")
    resources = ["A", "A", "ipmi", *["B"] * ("group=true" in s.settings), *["DB"] * ("promotable=true" in s.settings)]
    nodes = s.members + ([s.add_outsider()[0]] if s.random.random() < 0.2 else [])
    if s.random.random() < 0.25:
        s.lines.append("setup " + s.pick("resource meta A migration-threshold=1", "resource meta A migration-threshold=2",
                                         "property set start-failure-is-fatal=false", "resource op defaults update record-pending=false"))
    s.lines.append(f"+30000ms {s.member()} false-hint A")
    for resource in s.some((1, 1, 2), lambda: s.pick(*resources)):
        fault = s.pick("agent-exit start 1", "agent-exit start 1", "agent-exit start 5", "agent-exit start 6", "service-fragile")
        fault = "device-unreachable" if resource == "ipmi" else fault
        s.add_steps([f"{node} {fault} {resource} for {s.pick(2500, 15000, 70000, 200000)}ms" for node in nodes if s.random.random() < 0.7])
        s.add_steps([f"{s.member()} " + ("resource update ipmi size=3" if resource == "ipmi" else f"service-crash {resource}")])
    s.add_steps(s.some((0, 1, 1, 2), lambda: f"{s.member()} " + s.pick(
        "restart", "restart --all", "daemon-crash", "node standby", "power-loss for 20000ms", "partition for 20000ms", "resource refresh")))
    s.lines.append(f"+400000ms {s.member()} false-hint A")


def failed_fencing(s):
    """A fabric device cuts a lost node off, or does nothing, and reports a failure. The node returns, or is fenced later."""
    s.settings.append(s.pick("fencing=fabric", "fencing=fabric", "fencing=fabric-pair"))
    s.maybe(0.3, "stickiness=100", "group=true", "promotable=true", "action-time=2000")
    target = "node11" if s.maybe(0.4, "remotes=1") else s.member()
    s.lines.append(f"setup constraint location A prefers {target}=200")
    s.lines.append(f"+30000ms {target} {s.pick('fence-unanswered', 'fence-unanswered', 'fence-error')} for {s.pick(20000, 200000)}ms")
    s.add_steps([f"{target} {cut_off(s, target)} for {s.pick(10000, 70000, 150000)}ms"])
    s.add_steps(s.some((0, 1, 1, 2), lambda: f"{s.member()} " + s.pick(
        "device-error for 100000ms", "device-error for 100000ms", "agent-host-crash", "restart", "restart --all", "daemon-crash",
        "resource refresh", "node standby")), s.pick("", "on fence "))


def records(s):
    """All nodes write a record, while disks stall, and nodes fail and return in another order."""
    s.settings.append("records=true")
    if len(s.members) == 2:
        s.maybe(0.6, "quorum=" + s.pick("two_node_without_wait", "device"))
    for _ in range(s.pick(2, 3, 4)):
        s.lines.append(f"+{s.pick(2000, 15000, 40000)}ms {s.member()} " + s.pick(
            "disk-hang for 8000ms", "disk-full for 20000ms", "partition for 20000ms", "power-loss for 90000ms", "daemon-crash", "restart"))
        s.add_steps(s.some((0, 1, 1, 2), lambda: f"{s.member()} " + s.pick(
            "blackout for 3000ms", "power-loss for 3000ms", "power-loss for 60000ms", "daemon-crash", "restart --all")))


FAMILIES = (lost_state, lost_target, lost_source, lost_result, stalled_join, failed_action, failed_container, overlapping_commands,
            outages, healing, failed_fencing, records)


def scenario_of(seed):
    """The text of the scenario. Consecutive seeds take the families in turn."""
    scenario = Scenario(seed)
    FAMILIES[seed % len(FAMILIES)](scenario)
    return scenario.text()
