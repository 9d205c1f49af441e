#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Runs generated scenarios on all cores, and asks Pacemaker's scheduler about each violation that one plan may have caused.

mainstay decides as Pacemaker does, also where Pacemaker's decision breaks a constraint. Such a violation is explained. The exit code
is 0 if all violations are explained and no checked share has fallen, 1 if not, and 77 without crm_simulate. README.md has the rules.
"""

import argparse
import collections
import concurrent.futures
import functools
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "differential"))
from compare import Programs, explanation, say_defaults  # noqa: E402
from dense import scenario_of  # noqa: E402
from elements import child, to_text  # noqa: E402
from judge import differences  # noqa: E402
from oracle import Oracle, simulate  # noqa: E402
from ordering import all_before, graph_of, order_differences  # noqa: E402
from shares import expected_shares, report, tally_of  # noqa: E402

SEEDS_PER_JOB = 250
ROUNDS = 6
UNORDERED = "Pacemaker does not order these actions either"
ACTION = r"the (?P<{0}>[\w-]+)(?: notification)? of (?P<{0}_resource>\S+)(?: on (?P<{0}_node>\S+))?"
RELATION = " (?:began before|begins before|begins during|is requested during|begins without) "
PAIR = re.compile(ACTION.format("then") + RELATION + ACTION.format("first"))
CHANGE = re.compile(r"Resource action: +(\S+) +(start|stop|promote|demote|migrate_to|migrate_from) on (\S+)")

BLOCKED_STOP = re.compile(r"\* (?:Stop|Demote) +(\S+) +\(.*?(\S+) \).*\(blocked\)")


def vertices(graph, pair, end):
    """The actions of the graph that one end of a violated ordering names."""
    task, resource, node = pair[end], pair[f"{end}_resource"].split(":")[0], pair[f"{end}_node"]
    if task.startswith(("pre-", "post-")):
        task = task.replace("-", "_notify_")
    key = re.compile(rf"{re.escape(resource)}(:\d+)?_{task}_0")
    return {each for each in graph if key.fullmatch(each[0]) and node in (None, each[1])}


def leaves_unordered(answer, pair):
    graph = graph_of(answer.graph)
    firsts, thens = vertices(graph, pair, "first"), vertices(graph, pair, "then")
    if pair["first_node"] is None:  # The predecessor is missing where its dependent needs it.
        firsts = {each for each in firsts if each[1] == pair["then_node"]}
    return any(not firsts & all_before(graph, then) for then in thens)


def with_promotion_scores(text):
    """As the simulated agent does, gives each active instance a promotion score, and removes that of a stopped one."""
    cib = ET.fromstring(text)
    for state in cib.iter("node_state"):
        for history in state.iterfind(".//lrm_resource"):
            name = f"master-{history.get('id')}"
            if not name.startswith("master-DB") or len(history) == 0:
                continue
            for attributes in state.iterfind(f".//nvpair[@name='{name}']/.."):
                attributes.remove(attributes.find(f"nvpair[@name='{name}']"))
            last = max(history, key=lambda entry: int(entry.get("call-id")))
            attributes = state.find("transient_attributes/instance_attributes")
            if last.get("operation") != "stop" and last.get("rc-code") != "7" and attributes is not None:
                is_promoted = last.get("operation") == "promote" or last.get("rc-code") == "8"
                child(attributes, "nvpair", id=f"{state.get('id')}-{name}".replace(":", "."), name=name,
                      value="1000" if is_promoted else "10")
    return to_text(cib)


def after_abort(text, answer, causes):
    """The CIB after the transition, which Pacemaker aborts when the first of these actions changes a promotion score."""
    steps = [match.groups() for match in CHANGE.finditer(answer.printed)]
    end = next((index for index, (resource, task, _) in enumerate(steps) if task in causes and resource.startswith("DB")), None)
    if end is None or any(task not in ("start", "stop") for _, task, _ in steps[:end]):
        return answer.after
    cib = ET.fromstring(text)
    stopped = {resource for resource, task, _ in steps[:end] if task == "stop"}
    for resource, task, node in steps[:end + 1]:
        if task == "start" and resource in stopped:  # It waits for that stop, so the abort comes first.
            continue
        history = cib.find(f".//node_state[@uname='{node}']//lrm_resource[@id='{resource}']")
        if history is None or (last := history.find(f"lrm_rsc_op[@id='{resource}_last_0']")) is None:
            return answer.after
        key = f"0:0:0:{36 * '0'}"
        last.attrib |= {"operation": task, "operation_key": f"{resource}_{task}_0", "rc-code": "0", "op-status": "0",
                        "transition-key": key, "transition-magic": f"0:0;{key}",
                        "call-id": str(max(int(entry.get("call-id")) for entry in history) + 1)}
        history[:] = [last]
    return to_text(cib)


def never_ends(oracle, text):
    """Whether the successors of the transition keep changing resources if every action succeeds. A transition can end before its
    abort arrives, so both cases count."""
    def goes_on(successor, text):
        for _ in range(ROUNDS + 1):
            answer = oracle(text)
            if not CHANGE.search(answer.printed):
                return False
            text = with_promotion_scores(successor(text, answer))
        return True
    return goes_on(lambda _, answer: answer.after, text) or any(
        goes_on(functools.partial(after_abort, causes=causes), text) for causes in (["demote"], ["stop"], ["demote", "promote"]))


def as_read_by_pacemaker(cib):
    """Adds what the controller of Pacemaker records, and the defaults that differ in 2.1."""
    say_defaults(cib)
    if cib.find("configuration/crm_config//nvpair[@name='self-healing'][@value='true']") is not None:
        defaults = cib.find("configuration/rsc_defaults")
        defaults = child(cib.find("configuration"), "rsc_defaults") if defaults is None else defaults
        child(child(defaults, "meta_attributes", id="of-healing"), "nvpair", id="of-healing-1", name="resource-stickiness", value="1")
    cib.attrib.pop("unprobed-are-active", None)  # The last run may have been the alternative of the plan.
    cib.attrib.pop("leaving-alone", None)  # Pacemaker's schema lacks it. Such a node has no quorum, and is shutting down.
    if cib.attrib.pop("quorum-awaited", None):  # The nodes that make the quorum have not joined. The scheduler then freezes.
        policy = cib.find("configuration/crm_config//nvpair[@name='no-quorum-policy']")
        if policy is None:
            policy = child(cib.find("configuration/crm_config/cluster_property_set"), "nvpair", id="awaited", name="no-quorum-policy")
        policy.set("value", "ignore" if policy.get("value") == "ignore" else "freeze")
    # No member can reach a lost remote node. In Pacemaker, the failed starts of its connection have banned it from all of them.
    for state in cib.iterfind("status/node_state[@mainstay-remote='lost']"):
        name = state.get("uname")
        if cib.find(f".//primitive[@id='{name}'][@type='remote']") is not None:
            for member in cib.iterfind("configuration/nodes/node"):
                child(cib.find("configuration/constraints"), "rsc_location", id=f"lost-{name}-{member.get('id')}", rsc=name,
                      node=member.get("uname"), score="-INFINITY")
    # Pacemaker compares the parameters of a start, but not those of a demotion. Both leave the instance unpromoted.
    for history in cib.iter("lrm_resource"):
        entry = history.find("lrm_rsc_op[@operation='demote'][@rc-code='0']")
        if entry is not None and all(each is entry or each.get("rc-code") == "8" for each in history):
            history[:] = [entry]
            entry.attrib |= {"operation": "start", "operation_key": f"{history.get('id')}_start_0"}
    if (properties := cib.find(".//nvpair[@name='stonith-watchdog-timeout']/..")) is not None:
        child(properties, "nvpair", id="have-watchdog", name="have-watchdog", value="true")
    for meta in cib.iterfind(".//clone/meta_attributes/nvpair[@name='clone-node-max'][@value='2']/.."):
        child(meta, "nvpair", id=f"{meta.get('id')}-unique", name="globally-unique", value="true")
    return cib


def explain(programs, violation, cib):
    """Returns (whether the violation is explained, why or why not)."""
    oracle = Oracle(None)
    theirs, ours = oracle(to_text(cib)), simulate([programs.ours, "simulate"], to_text(cib))
    if "Transition Summary:" not in theirs.printed:
        return False, "Pacemaker refuses the scheduler's input"
    pair = PAIR.search(violation)
    if pair and leaves_unordered(theirs, pair):
        return True, UNORDERED
    found = differences(theirs.printed, ours.printed) or order_differences(theirs.graph, ours.graph)
    if found and not explanation(programs, oracle, theirs.printed, ours.printed, cib):
        return False, f"Pacemaker decides differently: {found[0]}"
    if pair:
        return (True, UNORDERED) if leaves_unordered(ours, pair) else (False, "the plan orders these actions")
    if not CHANGE.search(ours.printed):
        return True, ("no action is planned under a rule of Pacemaker 3, although the installed version acts"
                      if CHANGE.search(theirs.printed) else "Pacemaker runs no action either")
    if never_ends(oracle, to_text(cib)):
        return True, "Pacemaker's transitions do not end either"
    return False, "the planned actions have not run"


def stays_stopped(cib, resource):
    """Whether Pacemaker's transitions end without the resource, even if no node has any history or failure."""
    for state in cib.iter("node_state"):
        for part in state.findall("lrm"):
            state.remove(part)
        for attributes in state.iterfind("transient_attributes/instance_attributes"):
            attributes[:] = [pair for pair in attributes if pair.get("name").startswith("#")]
            child(attributes, "nvpair", id=f"{state.get('id')}-pingd", name="pingd", value="1000")
    text = to_text(cib)
    running, has_started, has_ended = 0, False, False
    for _ in range(ROUNDS):
        answer = Oracle(None)(text)
        if answer.code != 0:
            return False
        tasks = re.findall(rf"Resource action: +{resource}(?::\d+)? +(start|stop) on", answer.printed)
        running += tasks.count("start") - tasks.count("stop")
        has_started, has_ended = has_started or "start" in tasks, not CHANGE.search(answer.printed)
        text = with_promotion_scores(answer.after)
    return not has_started or (has_ended and running == 0)


def is_blocked_by_clone_min(text, answers):
    """Whether both schedulers block the same stops, and Pacemaker blocks none without clone-min."""
    theirs, ours = (BLOCKED_STOP.findall(answer.printed) for answer in answers)
    if not theirs or theirs != ours:
        return False
    cib = ET.fromstring(text)
    for option in cib.iterfind(".//nvpair[@name='clone-min']"):
        option.set("value", "0")
    return not BLOCKED_STOP.search(Oracle(None)(to_text(cib)).printed)


def explain_after_faults(programs, violation, cib):
    """The status may be untrue, so only what does not depend on it counts."""
    text = to_text(cib)
    answers = Oracle(None)(text), simulate([programs.ours, "simulate"], text)
    if all(answer.code > 0 and "Transition Summary:" in answer.printed and not CHANGE.search(answer.printed) for answer in answers):
        return True, "Pacemaker's graph has the same loop"
    if violation.startswith("# VIOLATION of recovery") and is_blocked_by_clone_min(text, answers):
        return True, "clone-min blocks the same stop in Pacemaker"
    if "is not an idle member" in violation and (verdict := explain(programs, violation, cib))[0] and CHANGE.search(answers[1].printed):
        return verdict  # The scheduler's transitions do not end, whatever has led to this input.
    missing = re.search(r"(\S+) is active on no node", violation)
    if missing and stays_stopped(cib, missing[1]):
        return True, "Pacemaker does not run the resource with this configuration"
    return False, "a fault may be the cause"


def judge(options, scenario):
    with tempfile.TemporaryDirectory(prefix="mainstay-judge-") as directory:
        path = pathlib.Path(directory, "scenario.txt")
        path.write_text(scenario + "\n")
        trace = subprocess.run([options.simulation, "--trace", f"--save-inputs={directory}", path], capture_output=True, text=True,
                               check=False).stdout
        decided = re.search(r"^# DECIDED (?P<faults>AFTER FAULTS )?FROM (?P<input>.*)\n(?P<violation># VIOLATION .*)", trace,
                            re.MULTILINE)
        if not decided:
            return False, "no single plan is the cause"
        programs = Programs(os.path.abspath(options.program), os.path.abspath(options.older))
        cib = as_read_by_pacemaker(ET.parse(decided["input"]).getroot())
        return (explain_after_faults if decided["faults"] else explain)(programs, decided["violation"], cib)


def search(options, arguments):
    """Returns the tally of the scenarios, and (explained, reason, scenario) for each violation."""
    done = subprocess.run([options.simulation, "--tally", *arguments], capture_output=True, text=True, check=False)
    *violations, summary = done.stdout.split("\n\n")
    results = [(*judge(options, scenario), scenario) for scenario in violations]
    if "scenarios" not in (tally := tally_of(summary)):
        results.append((False, "the simulation has crashed", done.stderr))
    return tally, results


def search_seeds(options, seeds):
    if not options.dense:
        return search(options, [f"--first={seeds[0]}", f"--count={len(seeds)}", f"--max-failures={len(seeds)}"])
    with tempfile.TemporaryDirectory(prefix="mainstay-dense-") as directory:
        paths = [pathlib.Path(directory, f"{seed}.txt") for seed in seeds]
        for seed, path in zip(seeds, paths):
            path.write_text(scenario_of(seed))
        return search(options, paths)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--simulation", default="build/release/tests/simulation_generated")
    parser.add_argument("--program", default="build/release/bin/mainstay")
    parser.add_argument("--older", default="build/release/tests/simulate-as-2.1")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--count", type=int, default=1000, help="the number of seeds")
    parser.add_argument("--dense", action="store_true", help="takes the scenarios of dense.py instead of the generator's")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("files", nargs="*", help="judges these scenarios instead of generated ones")
    parser.add_argument("--all-explained", action="store_true", help="also fails if a scenario has no violation")
    options = parser.parse_args()
    if shutil.which("crm_simulate") is None:
        print("skipped: crm_simulate is not installed (Debian: pacemaker-cli-utils)")
        return 77
    seeds = range(options.first, options.first + options.count)
    jobs = [(search, options, ["--no-shrink", file]) for file in options.files] or [
        (search_seeds, options, seeds[start:start + SEEDS_PER_JOB]) for start in range(0, len(seeds), SEEDS_PER_JOB)]
    total, verdicts = collections.Counter(), collections.Counter()
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for job in concurrent.futures.as_completed([pool.submit(*each) for each in jobs]):
            tally, results = job.result()
            total += tally
            for is_explained, reason, scenario in results:
                verdicts[reason if is_explained else "unexplained"] += 1
                print(f"# {'explained' if is_explained else 'UNEXPLAINED'}: {reason}\n{scenario}\n")
            print(f"# {total['scenarios']} scenarios so far\n", flush=True)
    scenarios = total["scenarios"]
    keeps_shares = options.files or report(total, expected_shares("dense" if options.dense else "generated"))
    print(f"{scenarios} scenarios, {verdicts['unexplained']} unexplained violations")
    for reason, count in sorted(verdicts.items()):
        if reason != "unexplained":
            print(f"  {count} explained: {reason}")
    return 1 if verdicts["unexplained"] or not keeps_shares or (options.all_explained and verdicts.total() < scenarios) else 0


if __name__ == "__main__":
    sys.exit(main())
