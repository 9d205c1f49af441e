#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A graceful restart of the daemons is invisible: runs scenarios with and without restarts, and compares their outcomes.

The cluster settles after each step, and every resource has a strict order of nodes. The time that a restart takes can then decide
nothing. A restart comes at a random moment after a step, often while its actions run.
"""
import argparse
import concurrent.futures
import itertools
import os
import random
import subprocess
import sys
import tempfile

SETTLE_MS = 150_000
# The state of a cluster is not resumed in another ring. A restart therefore comes after the ring has changed.
RING_CHANGE_MS = 45_000
STOP_MS = 2_500  # more than any action-time
ROLE_CHANGES = ("start", "promote", "demote")
Outcome = dict[str, int]


def setup_of(draw: random.Random, seed: int, members: list[str]) -> tuple[list[str], list[str], list[str]]:
    """The first lines of the scenario, its resources and its nodes."""
    settings = [f"seed={seed}", f"nodes={len(members)}", f"action-time={draw.choice((80, 2000))}", "group=true",
                "promotable=" + draw.choice(("true", "notify")), "fencing=" + draw.choice(("power", "power", "power-levels"))]
    settings += [each for each in ("silent-monitors=true", "plan-time=20", "watched=true", "colocation=true") if draw.random() < 0.3]
    if draw.random() < 0.5:
        settings.append("on-fail=" + draw.choice(("block", "stop", "standby", "fence", "ignore")))
    nodes = members + (["node11"] if draw.random() < 0.3 else [])
    settings += ["remotes=1"] * (len(nodes) - len(members))
    lines = [" ".join(settings), "setup resource defaults update resource-stickiness=" + draw.choice(("0", "100000"))]
    lines += ["setup resource meta A migration-threshold=1"] * (draw.random() < 0.3)
    for resource in ("A", "G"):
        lines += [f"setup constraint location {resource} prefers {node}={10 * (rank + 1)}"
                  for rank, node in enumerate(draw.sample(nodes, len(nodes)))]
    lines += [f"setup constraint location DB-clone rule role=Promoted score={5000 * (rank + 1)} #uname eq {node}"
              for rank, node in enumerate(draw.sample(members, len(members)))]
    lines += ["setup constraint location DB-clone avoids node11"] * (len(nodes) - len(members))
    if draw.random() < 0.4:
        # A failed stop of DB is missing: a probe just before it finds the instance demoted, which the history does not show.
        resource, task = draw.choice([*itertools.product(("A", "B"), ("start", "stop")), *itertools.product(("DB",), ROLE_CHANGES)])
        policy = "block" if task in ("stop", "demote") else draw.choice(("block", "stop"))
        lines += [f"setup resource op add {resource} {task} interval=0s timeout=20s on-fail={policy}",
                  f"+30s {draw.choice(members)} agent-exit {task} 1 {resource} until healed"]
    return lines, ["A", "B", "C", "DB"], nodes


def step_of(draw: random.Random, resources: list[str], nodes: list[str]) -> str:
    """node1 stays in the cluster, and receives the commands. DB does not crash: the order in which its monitors run would matter."""
    node, other = draw.choice(nodes), draw.choice(nodes[1:])
    resource, top = draw.choice(resources), draw.choice(("A", "G", "DB-clone"))
    return draw.choice((
        f"node1 service-crash {draw.choice(resources[:-1])}", "node1 service-crash A", f"node1 node standby {node}",
        "node1 node unstandby --all",
        f"node1 resource ban {top} {node}", f"node1 resource ban DB-clone {node} --promoted", f"node1 resource clear {top}",
        f"node1 resource disable {top}", f"node1 resource enable {top}", f"node1 resource update {resource} size={draw.randrange(9)}",
        f"{node} agent-exit start 1 {resource} until healed", f"{other} cluster stop", f"{other} stop", f"{other} breakdown"))


def without_races(steps: list[str], settings: str) -> list[str]:
    """Leaves no step whose outcome depends on the durations of actions, even without a restart."""
    kept = []
    for step in steps:
        if step.endswith("cluster stop"):  # The moves must end before the cluster can lose quorum.
            kept.append(step.replace("cluster stop", "stop"))
        # A new parameter clears the failures. A would move while its node is about to leave the standby.
        if "on-fail=standby" not in settings or " update A " not in step:
            kept.append(step)
        if "on-fail=fence" in settings and step.endswith("crash A"):  # A node that cannot be fenced begins no new monitor.
            break
    return kept or ["node1 node unstandby --all"]


def may_lose_stickiness(step: str, setup: str) -> bool:
    """A new parameter stops A and ends its ban from a failed node. Any new plan before its start, even for an unrelated attribute, finds
    it without stickiness and may move it back. Pacemaker's scheduler decides the same."""
    return " update A " in step and "migration-threshold" in setup and "stickiness=0" not in setup


def scenarios_of(seed: int) -> tuple[str, str]:
    """The texts without and with restarts."""
    draw = random.Random(seed)
    members = [f"node{number + 1}" for number in range(draw.choice((2, 2, 3)))]
    lines, resources, nodes = setup_of(draw, seed, members)
    lines += ["+30s node1 forget", "+0s node1 expect settled"]
    plain, restarted = list(lines), list(lines)
    steps = without_races([step_of(draw, resources, nodes) for _ in range(draw.randint(1, 5))], lines[0])
    certain = draw.randrange(len(steps))
    for index, step in enumerate(steps):
        plain += [f"+0s {step}", f"+{SETTLE_MS}ms node1 false-hint none"]
        restarted.append(f"+0s {step}")
        delay = draw.choice((draw.randrange(150, 600), draw.randrange(150, 5_000), draw.randrange(150, 30_000)))
        if step.endswith(("breakdown", "cluster stop")) or (step.endswith("crash A") and "on-fail=fence" in lines[0]):
            delay += RING_CHANGE_MS
        elif may_lose_stickiness(step, " ".join(lines)):
            delay += STOP_MS
        if index == certain or draw.random() < 0.3:
            restarted.append(f"+{delay}ms " + draw.choice(("node1 restart --all", f"{draw.choice(nodes)} restart")))
        else:
            delay = 0
        restarted.append(f"+{SETTLE_MS - delay}ms node1 false-hint none")
    return "\n".join([*plain, "+0s node1 outcome", ""]), "\n".join([*restarted, "+0s node1 outcome", ""])


def outcome_of(simulation: str, text: str) -> Outcome:
    """Only the promise `invariant` is checked, because the other searches cover the rest."""
    with tempfile.NamedTemporaryFile("w", suffix=".txt") as file:
        file.write(text)
        file.flush()
        output = subprocess.run([simulation, "--promise=invariant", file.name], stdout=subprocess.PIPE, text=True, check=False).stdout
    lines = [line for line in output.splitlines() if line.startswith("# OUTCOME")]
    if not lines or "# VIOLATION" in output:
        return {"failed:" + output.partition("\n")[0]: 1}
    return {name: int(number) for name, _, number in (word.rpartition("=") for word in lines[0].split()[2:])}


def differences(plain: Outcome, restarted: Outcome) -> list[str]:
    """Any aborted transition may repeat an announcement, so only the notifications after an action are counted exactly."""
    found = []
    for name in sorted(plain.keys() | restarted.keys()):
        kind, before, after = name.partition(":")[0], plain.get(name, 0), restarted.get(name, 0)
        if kind.startswith("pre-"):
            before = min(before, max(plain.get("post" + name[3:], 0), 1))
        if ((kind in ("service", "blocked", "failed", "fenced") and after != before) or (kind in ("stop", "demote") and after > before)
                or (kind.startswith(("pre-", "post-")) and after < before)):
            found.append(f"{name} is {after} instead of {before}")
    return found


def check(simulation: str, seed: int) -> str:
    """Empty if the restarts of that seed are invisible."""
    plain, restarted = scenarios_of(seed)
    found = differences(outcome_of(simulation, plain), outcome_of(simulation, restarted))
    return f"# VIOLATION in seed {seed}: {'; '.join(found)}\n{restarted}" if found else ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("simulation")
    parser.add_argument("--first", type=int, default=1)
    parser.add_argument("--count", type=int, default=100)
    options = parser.parse_args()
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        reports = [report for report in pool.map(lambda seed: check(options.simulation, seed),
                                                 range(options.first, options.first + options.count)) if report]
    print(*reports, f"{options.count} pairs of scenarios, {len(reports)} with differences", sep="\n")
    return 1 if reports else 0


if __name__ == "__main__":
    sys.exit(main())
