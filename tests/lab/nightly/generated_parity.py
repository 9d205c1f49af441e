#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Generated configurations, commands and faults under Pacemaker and under mainstay, side by side.

After each step the same resources must run on the same nodes, in the same roles and with the same parameters, and the same fence
actions must have run. The evidence is what the agents recorded.

Exit 0 only if nothing differs, 77 if this machine cannot boot hosts or has no Pacemaker.
"""

import os
import random
import re
import shutil
import sys
from concurrent.futures import ThreadPoolExecutor

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from lab import parity_steps  # noqa: E402
from lab.errors import LabError  # noqa: E402
from lab.files import write  # noqa: E402
from lab.lab import Lab  # noqa: E402
from lab.managed_cluster import MAINSTAY, PACEMAKER, POLL_S, ManagedCluster  # noqa: E402
from lab.narrator import Narrator  # noqa: E402
from lab.process import poll  # noqa: E402
from lab.running import ROOT, chosen_debs, run_lab, script_options  # noqa: E402

STEPS = ("fault", "fault", "command", "command", "command", "command")
AGREEMENT_S = 30


class NotComparable(LabError):
    """Pacemaker 2.1.5 is idle, but its scheduler still plans actions. This occurs after it demotes an instance that once crashed."""


class Pair:
    def __init__(self, ours, theirs):
        self.ours, self.theirs = ManagedCluster(ours, MAINSTAY), ManagedCluster(theirs, PACEMAKER)
        self.nodes = list(ours.hosts)

    def on_both(self, act):
        with ThreadPoolExecutor() as workers:
            list(workers.map(act, (self.ours, self.theirs)))

    def configure(self, cluster, resources, constraints):
        """Replaces the previous run's configuration, and starts everything at once."""
        cluster.start(*(node for node in self.nodes if node not in cluster.members))
        cluster.run("crm_attribute -t crm_config -n stop-all-resources -v true")
        cluster.wait("all resources to stop", lambda: not cluster.places())
        devices = cluster.lab.bmcs.devices_xml(self.nodes, "fence_recorder")
        cluster.run("cibadmin --replace --scope constraints --xml-text '<constraints/>'")
        cluster.run(f"cibadmin --replace --scope resources --xml-text '<resources>{devices}{resources}</resources>'")
        cluster.run(f"cibadmin --replace --scope constraints --xml-text '<constraints>{constraints}</constraints>'")
        cluster.run("; ".join(f"crm_standby -N {node} -v off" for node in self.nodes) + "; crm_resource --cleanup")
        cluster.settle()
        cluster.forget_fence_actions()
        cluster.run("crm_attribute -t crm_config -n stop-all-resources -v false")

    def differences(self):
        found = []
        for one, other in ((self.ours, self.theirs), (self.theirs, self.ours)):
            found += [f"only {one.manager.name}: {place}" for place in sorted(set(one.places()) - set(other.places()))]
        if self.ours.fence_actions() != self.theirs.fence_actions():
            found += [f"{each.manager.name} fenced: {each.fence_actions()}" for each in (self.ours, self.theirs)]
        return found

    def compare(self):
        """Pacemaker reports that it is idle while an attribute update is still on its way, so this waits for agreement."""
        def agree():
            self.ours.settle()
            try:
                self.theirs.settle()
            except LabError as error:
                if re.search(r"Pending actions:(\s+Action \d+: P:\d+_\w+\s+on \w+)+\s*$", str(error)):
                    raise NotComparable(str(error)) from error
                raise
            return not self.differences()

        try:
            poll("both to agree", agree, AGREEMENT_S, POLL_S)
        except LabError as error:
            raise LabError("\n    ".join([str(error), *self.differences()])) from error

    def run(self, seed):
        dice = random.Random(seed)
        resources, constraints = parity_steps.configuration(dice, self.nodes)
        self.on_both(lambda cluster: self.configure(cluster, resources, constraints))
        self.compare()
        for kind in dice.sample(STEPS, len(STEPS)):
            step = dice.choice((kind == "fault" and parity_steps.faults(dice, self.ours)) or parity_steps.commands(dice, self.ours))
            print(f"  {step.text}", flush=True)
            self.on_both(step.apply)
            self.compare()
        print(f"  same: {', '.join(self.ours.places())}; fenced: {', '.join(self.ours.fence_actions()) or 'no node'}", flush=True)


def main():
    def add(parser):
        parser.add_argument("--runs", type=int, default=15)
        parser.add_argument("--seed", type=int, default=1, help="of the first run")
        parser.add_argument("--nodes", type=int, default=3)

    options = script_options(__doc__.split("\n", maxsplit=1)[0], add)
    left, failed = list(range(options.seed, options.seed + options.runs)), []

    spare_seeds = iter(range(options.seed + options.runs, options.seed + 2 * options.runs + 2))

    def run_until_failure(lab, admin):
        with Lab(lab.hosts, lab.debs) as beside:
            pair = Pair(lab, beside)
            pair.on_both(ManagedCluster.set_up)
            while left:
                seed = left.pop(0)
                print(f"run {seed}", flush=True)
                try:
                    pair.run(seed)
                except NotComparable:
                    print(f"  not compared: {NotComparable.__doc__}", flush=True)
                    left.append(next(spare_seeds))
                    return
                except LabError as error:
                    print(f"  FAILED: {error}", flush=True)
                    failed.append(seed)
                    folder = f"{ROOT}/out/lab/generated_parity/{options.nodes}-{seed}"
                    admin.save_journals(f"{folder}/mainstay", shown=0)
                    Narrator(beside).save_journals(f"{folder}/pacemaker", shown=0)
                    for cluster in (pair.ours, pair.theirs):
                        write(folder, f"/{cluster.manager.name}.xml", cluster.run("cibadmin --query", check=False).out)
                    return

    while left:
        code = run_lab([f"node{number + 1}" for number in range(options.nodes)], run_until_failure, chosen_debs(options))
        if code != 0:
            return code
    print(f"{options.runs - len(failed)} of {options.runs} runs were the same")
    for seed in failed:
        print(f"  again: tests/lab/generated_parity.py --nodes {options.nodes} --runs 1 --seed {seed}")
    return 1 if failed else 0


if __name__ == "__main__":
    if shutil.which("pacemakerd", path="/usr/sbin:/usr/bin") is None:
        print("skipped: no pacemaker here (Debian: pacemaker)")
        sys.exit(77)
    sys.exit(main())
