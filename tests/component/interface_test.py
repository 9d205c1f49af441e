#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Every recorded fact about the interface of a release still holds, unless it is a listed correction: interface_test.py BUILD"""
import os
import sys

from api_reference_test import is_cluster_node
from cpp_source import ROOT
from interface.observe import HERE, lines_of, program_facts, source_facts


def main(build):
    if os.geteuid() != 0 or is_cluster_node():
        print("skipped: the test requires root, on a machine that is not a cluster node")
        return 77
    current = {*source_facts(ROOT), *program_facts(build)}
    broken = {fact: path.stem for path in sorted((HERE / "released").glob("*.txt")) for fact in lines_of(path) if fact not in current}
    corrections = lines_of(HERE / "corrections.txt")
    problems = [f"corrections.txt lists a fact that holds or was never released: {fact}" for fact in corrections if fact not in broken]
    for fact, release in broken.items():
        if fact not in corrections:
            subject = fact.split(" => ")[0] + " => "
            now = sorted(each.removeprefix(subject) for each in current if each.startswith(subject) and fact.startswith(("exit", "route")))
            problems.append(f"{release} promised: {fact}" + (f" (now {', '.join(now)})" if now else ""))
    print(*problems, f"{len(current)} facts observed, {len(corrections)} corrections, {len(problems)} problems", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
