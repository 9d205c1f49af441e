# SPDX-License-Identifier: Apache-2.0
"""Generated configurations, commands and faults under Pacemaker and under mainstay, side by side.

After each step the same resources must run on the same nodes, in the same roles and with the same parameters, and the same fence
actions must have run. Each resource must have had the same sequence of actions on each node. The evidence is what the agents
recorded. The runs with notifications also compare each notification and its variables.
"""

import itertools
import random
import re
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import pytest

from harness import notify_steps, parity_steps
from harness.errors import LabError
from harness.files import write
from harness.lab import Lab
from harness.managed_cluster import MAINSTAY, PACEMAKER, POLL_S, ManagedCluster, NotComparable
from harness.narrator import Narrator
from harness.process import poll
from harness.running import ROOT

STEPS = ("fault", "fault", "command", "command", "command", "procedure", "procedure")
NOTIFYING_STEPS = 3
AGREEMENT_S = 30


@dataclass(frozen=True)
class KnownDifference:
    """Pacemaker 2.1.5 runs the actions `theirs` in place of `ours`. This is accepted only if its journal shows the cause."""

    cause: str
    journal: str  # a regular expression
    resources: tuple
    ours: str
    theirs: str

    def explains(self, resource, ours, theirs, journals):
        return (resource in self.resources and " ".join(theirs).replace(self.theirs, self.ours, 1).split() == ours
                and any(re.search(self.journal, journal, re.S) for journal in journals))


KNOWN_DIFFERENCES = (
    KnownDifference("Pacemaker omits the restart for new parameters if the transition is aborted after the demotion",
                    r"Restart +P:\d+ [^\n]*due to resource definition change.*P_demote_0.*Transition \d+ [^\n]*: Stopped",
                    ("P",), "demote stop start promote", "demote promote"),
    KnownDifference("Pacemaker promotes a second instance before it has probed a node that has rejoined in maintenance mode",
                    r"Unmanaged instance P:\d+ will be left promoted[^\n]*\n[^\n]*Actions: Demote +P:\d+",
                    ("P",), "", "promote demote"),
    KnownDifference("After a failed start, Pacemaker demotes an instance because of a monitor that had run before its last stop",
                    r"\(error\) was recorded for start of P:\d+.*Actions: Stop +P:\d+ +\( +Promoted",
                    ("P",), "start stop", "start demote stop"),
    KnownDifference("Pacemaker demotes an instance in favor of a fenced remote node that it cannot reach yet",
                    r"Actions: Demote +P:\d+ [^\n]*\n[^\n]*Actions: Promote +P:\d+ +\( +Stopped -> Promoted far1",
                    ("P",), "", "demote promote"))

# Pacemaker 2.1.5 moves a running instance to the node of the next primary, and starts another one in its place.
SWAPPED_INSTANCES = r"Actions: Move +P:\d+ +\( +\w+ (\w+) -> Promoted \w+ \)[^\n]*\n[^\n]*Actions: Start +P:\d+ +\( +\1 \)"


def has_stale_monitor(cluster):
    """Whether the unpromoted role's monitor has found a promoted instance on a remote node. No generated step causes that."""
    failure = "//node_state[@remote_node]//lrm_rsc_op[@id='P_last_failure_0'][@interval!=0][@rc-code=8]"
    return cluster.run(f'cibadmin --query --xpath "{failure}"', check=False).code == 0


def was_last_demoted(cluster, node):
    entry = f"//node_state[@uname='{node}']//lrm_rsc_op[@id='P_last_0'][@operation='demote']"
    return cluster.run(f'cibadmin --query --xpath "{entry}"', check=False).code == 0


class Pair:
    def __init__(self, ours, theirs):
        self.ours, self.theirs = ManagedCluster(ours, MAINSTAY), ManagedCluster(theirs, PACEMAKER)
        self.nodes = list(ours.hosts)
        self.had_stale_monitor = False  # only Pacemaker, in this run; a cleanup erases the evidence but not its effects

    def on_both(self, act):
        with ThreadPoolExecutor() as workers:
            list(workers.map(act, (self.ours, self.theirs)))

    def configure(self, cluster, resources, constraints, prepare=None):
        """Replaces the previous run's configuration, and starts everything at once."""
        cluster.start(*(node for node in self.nodes if node not in cluster.members))
        # The hosts share the machine's load average. A node that limits its actions for that reason aborts transitions at other points.
        cluster.run("crm_attribute -t crm_config -n load-threshold -v 10000%")
        cluster.run("crm_attribute -t crm_config -n stop-all-resources -v true")
        cluster.wait("all resources to stop", lambda: not cluster.places())
        devices = cluster.infrastructure_xml()
        cluster.run("cibadmin --replace --scope constraints --xml-text '<constraints/>'")
        cluster.run(f"cibadmin --replace --scope resources --xml-text '<resources>{devices}{resources}</resources>'")
        cluster.run(f"cibadmin --replace --scope constraints --xml-text '<constraints>{constraints}</constraints>'")
        cluster.run("; ".join(f"crm_standby -N {node} -v off" for node in self.nodes) + "; crm_resource --cleanup")
        cluster.settle()
        if prepare:
            prepare(cluster)
        cluster.forget_fence_actions()
        cluster.forget_actions()
        cluster.run("crm_attribute -t crm_config -n stop-all-resources -v false")

    def fenced_alike(self):
        """Pacemaker 2.1.5 may fence a remote node again while it is down."""
        ours, theirs = ([(action, len(list(repeats))) for action, repeats in itertools.groupby(each.fence_actions())]
                        for each in (self.ours, self.theirs))
        return len(ours) == len(theirs) and all(
            action == other and (count == others or (count < others and action.split()[-1] in self.ours.remotes))
            for (action, count), (other, others) in zip(ours, theirs))

    def differences(self):
        found = []
        for one, other in ((self.ours, self.theirs), (self.theirs, self.ours)):
            found += [f"only {one.manager.name}: {place}" for place in sorted(set(one.places()) - set(other.places()))]
        if not self.fenced_alike():
            found += [f"{each.manager.name} fenced: {each.fence_actions()}" for each in (self.ours, self.theirs)]
        return found

    def pacemaker_missed_parameters(self):
        """Whether only the parameters of demoted instances differ. Pacemaker does not compare those of a demotion."""
        ours, theirs = set(self.ours.places()), set(self.theirs.places())
        only_ours, only_theirs = (sorted(re.sub(r" c\d+ on ", " on ", place) for place in each) for each in (ours - theirs, theirs - ours))
        return bool(only_ours) and only_ours == only_theirs and self.fenced_alike() and all(
            place.startswith("P started") and was_last_demoted(self.theirs, place.split()[-1]) for place in only_theirs)

    def compare_sequences(self, unobserved=""):
        ours, theirs = ({place: list(map(notify_steps.comparable, actions)) for place, actions in each.action_sequences().items()}
                        for each in (self.ours, self.theirs))
        found = []
        for resource, node in sorted({*ours, *theirs}):
            sequences = ours.get((resource, node), []), theirs.get((resource, node), [])
            if node == unobserved or sequences[0] == sequences[1]:
                continue
            difference = f"{resource} on {node}: mainstay ran {sequences[0]}, Pacemaker {sequences[1]}"
            journals = self.theirs.journals()
            if known := next((each for each in KNOWN_DIFFERENCES if each.explains(resource, *sequences, journals)), None):
                print(f"    known difference: {difference}: {known.cause}", flush=True)
            else:
                found.append(difference)
        if found:
            self.exclude_stale_monitor()
            if all(each.startswith("P on ") for each in found) and any(
                    re.search(SWAPPED_INSTANCES, journal) for journal in self.theirs.journals()):
                raise NotComparable("Pacemaker restarted an instance only to give it another number")
            raise LabError("\n    ".join(["the sequences of actions differ", *found]))
        self.on_both(ManagedCluster.forget_actions)

    def choose_step(self, dice, kind):
        choices = {"fault": parity_steps.faults, "procedure": parity_steps.procedures, "command": parity_steps.commands}[kind]
        return dice.choice(choices(dice, self.ours) or parity_steps.commands(dice, self.ours))

    def note_stale_monitor(self):
        self.had_stale_monitor |= has_stale_monitor(self.theirs) and not has_stale_monitor(self.ours)

    def exclude_stale_monitor(self):
        self.note_stale_monitor()
        if self.had_stale_monitor:
            raise NotComparable("Pacemaker promoted on a remote node without cancelling the previous monitor")

    def compare(self):
        """Pacemaker reports that it is idle while an attribute update is still on its way, so this waits for agreement."""
        def agree():
            self.ours.settle()
            self.theirs.settle()
            return not self.differences()

        try:
            poll("both to agree", agree, AGREEMENT_S, POLL_S)
            self.note_stale_monitor()
        except NotComparable:
            raise
        except LabError as error:
            self.exclude_stale_monitor()
            if self.pacemaker_missed_parameters():
                raise NotComparable("Pacemaker did not restart a demoted instance for its new parameters") from error
            raise LabError("\n    ".join([str(error), *self.differences()])) from error

    def run(self, seed):
        dice = random.Random(seed)
        self.had_stale_monitor = False
        resources, constraints = parity_steps.configuration(dice, self.nodes)
        self.on_both(lambda cluster: self.configure(cluster, resources, constraints))
        self.compare()
        self.compare_sequences()
        for kind in dice.sample(STEPS, len(STEPS)):
            step = self.choose_step(dice, kind)
            print(f"  {step.text}", flush=True)
            self.on_both(step.apply)
            self.compare()
            self.compare_sequences(step.unobserved)
        print(f"  same: {', '.join(self.ours.places())}; fenced: {', '.join(self.ours.fence_actions()) or 'no node'}", flush=True)


class NotifyingPair(Pair):
    def run(self, seed):
        dice = random.Random(seed)
        resources, constraints = notify_steps.configuration(dice, self.nodes)
        scores = notify_steps.new_scores(dice, self.nodes)
        self.on_both(lambda cluster: self.configure(cluster, resources, constraints, scores.apply))
        for number in range(NOTIFYING_STEPS + 1):
            if number > 0:
                step = dice.choice(notify_steps.steps(dice, self.ours))
                print(f"  {step.text}", flush=True)
                self.on_both(notify_steps.new_scores(dice, self.nodes).apply)
                self.on_both(step.apply)
            self.compare()
            self.compare_sequences()
        print(f"  same: {', '.join(self.ours.places())}", flush=True)


@pytest.mark.requires("pacemakerd")
@pytest.mark.hosts(debs=["mainstay", "mainstay-remote"])
@pytest.mark.parametrize(("host_names", "kind"),
                         [(["node1", "node2"], Pair), (["node1", "node2", "node3"], Pair), (["node1", "node2", "far1"], Pair),
                          (["node1", "node2"], NotifyingPair), (["node1", "node2", "node3"], NotifyingPair)],
                         ids=["2", "3", "remote", "notify2", "notify3"])
def test_generated_parity(request, open_lab, host_names, kind, debs):
    options = request.config.option
    first_seed, runs = 1 if options.seed is None else options.seed, options.runs
    left, failed = list(range(first_seed, first_seed + runs)), []

    spare_seeds = iter(range(first_seed + runs, first_seed + 2 * runs + 2))

    def run_until_failure(lab, admin):
        with Lab(lab.hosts, lab.debs) as beside:
            pair = kind(lab, beside)
            pair.on_both(ManagedCluster.set_up)
            while left:
                seed = left.pop(0)
                print(f"run {seed}", flush=True)
                try:
                    pair.run(seed)
                except NotComparable as fault:
                    print(f"  not compared: {fault}", flush=True)
                    left.append(next(spare_seeds))
                    return
                except LabError as error:
                    print(f"  FAILED: {error}", flush=True)
                    failed.append(seed)
                    folder = f"{ROOT}/out/lab/generated_parity/{request.node.callspec.id}-{seed}"
                    admin.save_journals(f"{folder}/mainstay", shown=0)
                    Narrator(beside).save_journals(f"{folder}/pacemaker", shown=0)
                    for cluster in (pair.ours, pair.theirs):
                        write(folder, f"/{cluster.manager.name}.xml", cluster.run("cibadmin --query", check=False).out)
                    return

    while left:
        with open_lab(request.node, host_names, debs) as lab:
            run_until_failure(lab, Narrator(lab))
    print(f"{runs - len(failed)} of {runs} runs were the same")
    for seed in failed:
        print(f"  again: pytest 'tests/lab/{request.node.nodeid}' --runs 1 --seed {seed}")
    assert not failed
