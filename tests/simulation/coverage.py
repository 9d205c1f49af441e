#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Reports how often the generated scenarios reach each branch of core/controller.

Prints a summary for each file. build/coverage/branches.txt has the counts of every line and of its branches, and
build/coverage/unreached.txt the lines that never ran."""
import argparse
import collections
import json
import os
import pathlib
import subprocess

SOURCE = pathlib.Path(__file__).resolve().parents[2]
BUILD = SOURCE / "build" / "coverage"
MEASURED = SOURCE / "core" / "controller"


def measure(count):
    """Returns {(file, line number): (count, [count of each branch])}."""
    subprocess.run(["cmake", "--preset", "release", "-B", BUILD, "-DMAINSTAY_CONTROLLER_COVERAGE=ON"], cwd=SOURCE, check=True,
                   stdout=subprocess.DEVNULL)
    subprocess.run(["cmake", "--build", BUILD, "-j", str(os.cpu_count()), "--target", "simulation_generated"], check=True)
    for old in BUILD.rglob("*.gcda"):
        old.unlink()
    # Violations are the business of the simulation's own test.
    subprocess.run([BUILD / "tests" / "simulation_generated", f"--count={count}", f"--max-failures={count}", "--no-shrink"], check=False)
    lines = {}
    for data in BUILD.rglob("*.gcda"):
        report = subprocess.run(["gcov", "--json-format", "--branch-probabilities", "--stdout", data], cwd=BUILD, check=True,
                                capture_output=True).stdout
        for file in json.loads(report)["files"]:
            path = (BUILD / file["file"]).resolve()
            if path.parent == MEASURED and path.suffix == ".cpp":
                for line in file["lines"]:
                    runs, branches = lines.get((path, line["line_number"]), (0, []))
                    lines[path, line["line_number"]] = runs + line["count"], branches + decisions(line["branches"])
    return lines


def decisions(branches):
    """Leaves out the pair of branches that gcov reports for each call that may throw."""
    pairs = zip(branches[::2], branches[1::2])
    if not any(branch["throw"] for branch in branches):
        return [branch["count"] for branch in branches]
    return [branch["count"] for pair in pairs if not any(branch["throw"] for branch in pair) for branch in pair]


def write_reports(lines):
    texts = {path: path.read_text().splitlines() for path, _ in lines}
    totals = collections.defaultdict(collections.Counter)
    with open(BUILD / "branches.txt", "w") as everything, open(BUILD / "unreached.txt", "w") as unreached:
        for (path, number), (runs, branches) in sorted(lines.items()):
            text = texts[path][number - 1].strip()
            print(f"{path.name}:{number}: {runs} {branches or ''}  {text}", file=everything)
            if runs == 0 and text.strip("{}();"):
                print(f"{path.name}:{number}: {text}", file=unreached)
            for name in path.name, "total":
                totals[name].update(lines=1, lines_run=runs > 0, branches=len(branches), taken=sum(count > 0 for count in branches))
    for name, total in sorted(totals.items(), key=lambda item: item[0] == "total"):
        print(f"{name:28} lines {total['lines_run']:4} of {total['lines']:4}   branches {total['taken']:4} of {total['branches']:4}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("count", nargs="?", type=int, default=3_000, help="the number of scenarios (default: 3,000)")
    lines = measure(parser.parse_args().count)
    if not any(runs for runs, _ in lines.values()):
        raise SystemExit("gcov has measured nothing")
    write_reports(lines)


if __name__ == "__main__":
    main()
