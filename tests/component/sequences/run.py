# SPDX-License-Identifier: Apache-2.0
"""Runs generated sequences with each native agent and with its script, and compares the results. See README.md."""

import argparse
import collections
import dataclasses
import functools
import json
import multiprocessing
import os
import pathlib
import shutil
import subprocess
import sys

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(TESTS / "lab"))

from comparison import COMMON, broken_rule, compare, differs_after_script_timeout  # noqa: E402
from fence_agents import FENCE_AGENTS  # noqa: E402
from harness import script_sets  # noqa: E402
from network_agents import NETWORK_AGENTS  # noqa: E402
from pseudo_agents import PSEUDO_AGENTS  # noqa: E402
from sequence import candidate_values, generate  # noqa: E402
from storage_agents import STORAGE_AGENTS  # noqa: E402
from web_server import APACHE  # noqa: E402
from world import ENVIRONMENT, World, apart  # noqa: E402

AGENTS = {agent.plugin: agent for agent in NETWORK_AGENTS + STORAGE_AGENTS + PSEUDO_AGENTS + FENCE_AGENTS + [APACHE]}
MANUAL = TESTS.parent / "docs/reference/agents.md"
SKIPPED = 77


def inspect(build, agent):
    """The script's text and metadata, and the plugin's description."""
    host = f"{build}/bin/mainstay-agent-host"
    output = functools.partial(subprocess.check_output, env=ENVIRONMENT, text=True)
    plugins = json.loads(output([host, "--agent", agent.name, "--catalog"]))["agents"]
    description = next(plugin for plugin in plugins if plugin["file"].endswith(f"/{agent.plugin}.so"))
    command = [agent.script, "-o", "metadata"] if agent.name.startswith("stonith:") else [agent.script, "meta-data"]
    metadata = output(command, env={**ENVIRONMENT, "OCF_ROOT": "/usr/lib/ocf", "OCF_RESOURCE_INSTANCE": "R0"}, stderr=subprocess.DEVNULL)
    files = [agent.script] + (["/usr/lib/ocf/lib/heartbeat/findif.sh"] if agent.name.startswith("ocf:heartbeat:IP") else [])
    return "".join(pathlib.Path(file).read_text(encoding="latin-1") for file in files), metadata, description


def run_both_sides(build, scripts, agent, sequence):
    """The records of the plugin's side and of the script's."""
    ours, theirs = (apart(scripts, lambda: World(build, agent).run(sequence, by_script), agent.on_host) for by_script in (False, True))
    if agent.timeouts and any(map(differs_after_script_timeout, ours, theirs)):
        # The shorter timeouts only save time. On a busy machine, they can expire before a script has started.
        return run_both_sides(build, scripts, dataclasses.replace(agent, timeouts={}), sequence)
    return ours, theirs


def run_seed(build, scripts, plugin, script, candidates, native, seed):
    """Returns whether the plugin ran any action, the intended differences, and a report if the seed has failed."""
    agent = AGENTS[plugin]
    sequence = generate(agent, candidates, native, seed)
    try:
        ours, theirs = run_both_sides(build, scripts, agent, sequence)
    except RuntimeError as error:
        return False, [], f"FAILED {plugin} seed {seed}: {sequence.resources}, {', '.join(map(str, sequence.steps))}: {error}"
    reasons, difference = compare(agent, sequence, ours, theirs, script)
    fault = broken_rule(agent, sequence, ours) or difference
    steps = ", ".join(f"{index} {step}" + (f" = {our['code']}/{their['code']}" if our else "")
                      for index, (step, our, their) in enumerate(zip(sequence.steps, ours, theirs)))
    report = fault and f"FAILED {plugin} seed {seed}: {sequence.resources} {sequence.meta or ''}\n  {steps}\n  {fault}"
    return any(record and not record["note"] for record in ours), reasons, report


def run_agent(options, scripts, agent, pool):
    """Returns the number of failures."""
    if agent.on_host and not options.change_host:
        print(f"{agent.plugin}: skipped, because it requires a booted lab host", flush=True)
        return 0
    if missing := [name for name in agent.programs if not shutil.which(name, path=ENVIRONMENT["PATH"])] + (
            [] if os.path.exists(scripts + agent.script) else [agent.script]):
        print(f"{agent.plugin}: skipped, because {missing[0]} is not installed", flush=True)
        return 0
    script, metadata, description = apart(scripts, lambda: inspect(options.build, agent))
    seeds = range(options.first, options.first + (options.count or agent.count))
    work = functools.partial(run_seed, options.build, scripts, agent.plugin, script, candidate_values(agent, metadata),
                             {parameter["name"] for parameter in description["parameters"]})
    native, failures, reasons = 0, 0, collections.Counter()
    for is_native, found, report in pool.imap_unordered(work, seeds):
        native += is_native
        reasons.update(set(found))
        if report:
            failures += 1
            print(report, flush=True)
    print(f"{agent.plugin}: {len(seeds)} sequences, {native} with native actions, {failures} failed", flush=True)
    for reason, count in reasons.most_common() if options.verbose else ():
        print(f"  {count:4} {reason}")
    if notice := description["script_notice"]:
        print(f"{agent.plugin}: {notice}. Add the digest to tested_scripts after a full run has passed", flush=True)
    return failures + bool(notice and (options.scripts or options.change_host))


def undocumented_differences():
    manual = " ".join(MANUAL.read_text(encoding="utf-8").split())
    differences = COMMON + [difference for agent in AGENTS.values() for difference in agent.differences]
    return sorted({difference.reason for difference in differences if difference.reason not in manual})


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=os.path.abspath)
    parser.add_argument("plugins", nargs="*", help=f"default: all of {', '.join(AGENTS)}")
    parser.add_argument("--scripts", default="", help="a Debian suite, or the root directory of scripts (default: the installed ones)")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--count", type=int, help="sequences for each agent (default: 500, or at least 100 for a slow agent)")
    parser.add_argument("--jobs", type=int, default=2 * os.cpu_count())
    parser.add_argument("--change-host", action="store_true", help="also run the agents that change this host; requires --jobs 1")
    parser.add_argument("--verbose", action="store_true", help="count the intended differences")
    options = parser.parse_intermixed_args()
    if os.geteuid() != 0:
        print("skipped: namespaces require root")
        return SKIPPED
    scripts = options.scripts if not options.scripts or "/" in options.scripts else script_sets.unpack(options.scripts)
    undocumented = undocumented_differences()
    for reason in undocumented:
        print(f"FAILED: {MANUAL.name} does not list the difference: {reason}")
    with multiprocessing.Pool(options.jobs) as pool:
        failures = sum(run_agent(options, scripts, AGENTS[name], pool) for name in options.plugins or AGENTS)
    return 1 if failures or undocumented else 0


if __name__ == "__main__":
    sys.exit(main())
