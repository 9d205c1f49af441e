# SPDX-License-Identifier: Apache-2.0
"""Generated configurations, commands and faults for a ManagedCluster. Each step returns when the cluster has noticed it."""

from dataclasses import dataclass
from typing import Callable

from .managed_cluster import PACEMAKER, WITNESS

SINGLES = ("A", "B", "G1", "G2")
MOVABLE = ("A", "B", "G")
MAINTENANCE = "crm_attribute -t crm_config -n maintenance-mode"


def _nvpairs(kind, owner, values):
    pairs = "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items() if value is not None)
    return f'<{kind}_attributes id="{owner}-{kind}">{pairs}</{kind}_attributes>' if pairs else ""


def _primitive(name, dice, promotable=False):
    meta = {"resource-stickiness": dice.choice((None, 0, 100, 1000)), "migration-threshold": dice.choice((None, 1, 2))}
    promoted = f'<op id="{name}-promoted" name="monitor" interval="3s" role="Promoted"/>' if promotable else ""
    return (f'<primitive id="{name}" class="ocf" provider="lab" type="Witness">{_nvpairs("meta", name, meta)}'
            f'<operations><op id="{name}-monitor" name="monitor" interval="2s"/>{promoted}</operations></primitive>')


def configuration(dice, nodes):
    """The contents of <resources>, without fence devices, and of <constraints>. Nodes have different scores, because the
    result of a tie depends on the order in which the managers see events."""
    resources = [_primitive("A", dice), _primitive("B", dice),
                 f'<group id="G">{_primitive("G1", dice)}{_primitive("G2", dice)}</group>',
                 f'<clone id="C-clone">{_nvpairs("meta", "C-clone", {"interleave": "true"})}{_primitive("C", dice)}</clone>',
                 f'<clone id="P-clone">{_nvpairs("meta", "P-clone", {"promotable": "true"})}{_primitive("P", dice, True)}</clone>']
    constraints = []
    for weight, name in zip((7, 11, 17), MOVABLE):
        for rank, node in enumerate(dice.sample(nodes, len(nodes)), 1):
            constraints.append(f'<rsc_location id="{name}-{node}" rsc="{name}" node="{node}" score="{weight * rank}"/>')
    for rank, node in enumerate(dice.sample(nodes, len(nodes)), 1):
        constraints.append(f'<rsc_location id="P-{node}" rsc="P-clone"><rule id="P-{node}-rule" role="Promoted" score="{5000 * rank}">'
                           f'<expression id="P-{node}-name" attribute="#uname" operation="eq" value="{node}"/></rule></rsc_location>')
    # No group is kept apart from anything: mainstay scores that as Pacemaker 3.0 does, and Debian's 2.1 differs.
    optional = (f'<rsc_colocation id="B-with-A" rsc="B" with-rsc="A" score="{dice.choice(("INFINITY", "-300"))}"/>',
                '<rsc_colocation id="G-with-C" rsc="G" with-rsc="C-clone" score="INFINITY"/>',
                '<rsc_colocation id="A-with-P" rsc="A" with-rsc="P-clone" with-rsc-role="Promoted" score="INFINITY"/>',
                '<rsc_order id="A-then-B" first="A" then="B"/>',
                '<rsc_order id="C-then-G" first="C-clone" then="G"/>',
                '<rsc_order id="P-then-A" first="P-clone" first-action="promote" then="A" then-action="start"/>')
    return "".join(resources), "".join(constraints + [xml for xml in optional if dice.random() < 0.4])


@dataclass(frozen=True)
class Step:
    text: str
    apply: Callable  # takes the ManagedCluster
    unobserved: str = ""  # a node whose last actions race with its fencing


def _command(line):
    return Step(line, lambda cluster: cluster.run(line))


def _erase_history(options):
    """After a refresh or a cleanup, Pacemaker stops the dependents of a resource until its probes end, unless the cluster is in
    maintenance mode. mainstay must not stop them in any mode, so only Pacemaker gets that protection."""
    erase = _command(f"crm_resource {options}")
    protected = _procedure(f"{MAINTENANCE} -v true", erase, f"{MAINTENANCE} -v false")

    def apply(cluster):
        needs_protection = cluster.manager is PACEMAKER and cluster.run(f"{MAINTENANCE} -G -q", check=False).out.strip() != "true"
        (protected if needs_protection else erase).apply(cluster)

    return Step(erase.text, apply)


def _crash(cluster, resource, node):
    before = cluster.failures(node)
    cluster.run(f"echo crashed >{WITNESS}/state-{resource}", node)
    cluster.wait("a monitor to fail", lambda: cluster.failures(node) > before)


def _recover(cluster, resource, node):
    _crash(cluster, resource, node)
    cluster.wait("the recovery", lambda: not any("crashed" in place for place in cluster.places()))


def _fail_start(cluster, resource, node):
    cluster.run(f"touch {WITNESS}/fail-start-{resource}", node)
    _recover(cluster, resource, node)
    cluster.settle()
    cluster.run(f"rm {WITNESS}/fail-start-{resource}", node)


def _fail_stop(cluster, resource, node):
    cluster.run(f"touch {WITNESS}/fail-stop-{resource}; echo crashed >{WITNESS}/state-{resource}", node)
    cluster.await_fencing(node)


def _lose_power(cluster, node):
    cluster.lab.hosts[node].power_off()
    cluster.await_fencing(node)


def _pull_cable(cluster, node):
    cluster.lab.network.set_cables(node, "down", ("eth0",))
    cluster.await_fencing(node)


def _fence(cluster, node):
    cluster.run(f"stonith_admin --reboot {node}", next(name for name in cluster.members if name != node))
    cluster.await_fencing(node)


def commands(dice, cluster):
    """The commands that make sense in the cluster's current state."""
    node, movable, single = dice.choice(cluster.members), dice.choice(MOVABLE), dice.choice((*SINGLES, "P"))
    steps = [_command(line) for line in (
        f"crm_standby -N {node} -v {'on' if cluster.can_spare(node) else 'off'}",
        f"crm_standby -N {node} -v off",
        f"crm_resource --ban -r {movable} -N {node}",
        f"crm_resource --ban -r P-clone -N {node} --promoted",
        f"crm_resource --clear -r {movable}",
        f"crm_resource --meta -r {dice.choice((*MOVABLE, 'C-clone'))} -p target-role -v Stopped",
        f"crm_resource -r {single} -p colour -v c{dice.randrange(1000)}")]
    steps += [_erase_history("--cleanup"), _erase_history(f"--refresh -r {movable}")]
    absent = [name for name in cluster.lab.hosts if name not in cluster.members]
    if absent:
        return steps + 6 * [Step(f"start {absent[0]}", lambda each: each.start(absent[0]))]
    # Pacemaker 2.1.5 fences a remote node that shuts down.
    if node in cluster.remotes or not cluster.can_spare(node):
        return steps
    return steps + [Step(f"stop {node}", lambda each: each.stop(node))]


def _procedure(*steps):
    """Each step is a command line or a Step, and begins when the cluster is idle."""
    steps = [_command(step) if isinstance(step, str) else step for step in steps]

    def apply(cluster):
        for step in steps:
            step.apply(cluster)
            cluster.settle()

    return Step("; ".join(step.text for step in steps), apply)


def _restart_daemon(node):
    def apply(cluster):
        cluster.run(f"systemctl restart {cluster.manager.unit}", node)
        cluster.start(node)

    return Step(f"restart the daemon on {node}", apply)


def procedures(dice, cluster):
    """The usual maintenance procedures."""
    node = dice.choice([name for name in cluster.members if name not in cluster.remotes])
    resource = dice.choice((*SINGLES, "P"))
    frames = [(f"{MAINTENANCE} -v true", f"{MAINTENANCE} -v false")] + [
        (f"crm_resource --meta -r {resource} -p {name} -v {value}", f"crm_resource --meta -r {resource} -d {name}")
        for name, value in (("is-managed", "false"), ("maintenance", "true"))]
    update = f"crm_resource -r {resource} -p colour -v c{dice.randrange(1000)}"
    refresh, cleanup = _erase_history(f"--refresh -r {resource}"), _erase_history(f"--cleanup -r {resource}")
    begin, end = dice.choice(frames)
    steps = [_procedure(begin, *work, end) for work in ((refresh,), (update, refresh), (update, refresh, cleanup), (update, cleanup))]
    steps.append(_procedure(f"crm_standby -N {node} -v on", f"crm_standby -N {node} -v off"))
    # Pacemaker drops its connections to remote nodes when it stops, and the other nodes need their quorum.
    if not cluster.remotes and len(cluster.members) == len(cluster.lab.hosts):
        on_node = f"crm_attribute -t nodes -N {node} -n maintenance"
        # A restart of the daemon erases the node's fail counts under Pacemaker, and keeps them under mainstay.
        clear = _erase_history(f"--cleanup -N {node}")
        steps += [_procedure(clear, frames[0][0], _restart_daemon(node), frames[0][1]),
                  _procedure(clear, f"{on_node} -v true", _restart_daemon(node), f"{on_node} -D")]
    return steps


def faults(dice, cluster):
    """The faults that leave the cluster its quorum and a node for its connections. Empty if there is none.

    Without such a node, Pacemaker fences a remote node, whereas mainstay stops its resources through a node in standby."""
    running = [(words[0], words[-1]) for words in map(str.split, cluster.places()) if words[0] != "C"]
    steps = []
    all_there = len(cluster.members) == len(cluster.lab.hosts)
    if running:
        resource, where = dice.choice(running)
        kinds = [("crashes", _recover), ("crashes and cannot start", _fail_start)]
        kinds += [("crashes and cannot stop", _fail_stop)] if all_there and cluster.can_spare(where) else []
        steps += [Step(f"{resource} on {where} {text}", lambda each, act=act: act(each, resource, where)) for text, act in kinds]
    if all_there:
        node = dice.choice(cluster.members)
        # Of two nodes, the one without a fencing delay loses the race.
        loser = node if len(cluster.cluster_nodes) > 2 or node in cluster.remotes else cluster.cluster_nodes[-1]
        # Both sides of a partition have quorum until the race ends, so each needs a node for the connections.
        sides = [loser] if loser in cluster.remotes else cluster.cluster_nodes
        losses = [([node], Step(f"{node} loses power", lambda each: _lose_power(each, node))),
                  (sides, Step(f"the cable of {loser} is pulled", lambda each: _pull_cable(each, loser), loser)),
                  ([node], Step(f"stonith_admin --reboot {node}", lambda each: _fence(each, node)))]
        steps += [step for lost, step in losses if all(map(cluster.can_spare, lost))]
    return steps
