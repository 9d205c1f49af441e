#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Reports the branch coverage of the measured directories, with clang's source-based coverage.

build/coverage/missed.txt lists the branches that no test takes. Exits with 1 below the goal."""
import argparse
import collections
import concurrent.futures
import json
import os
import shutil
import subprocess
import sys
from typing import Any

import suite
from source_copy import SOURCE, run

GOAL = 0.9
BUILD = SOURCE / "build/coverage"
PROGRAMS = ("bin/mainstayd", "bin/mainstay-cib-writer", *suite.COROSYNC_CLIENTS)


def measure(scenarios: int) -> Any:
    """Returns the files of llvm-cov's report."""
    run("cmake", "--preset", "coverage", cwd=SOURCE)
    run("cmake", "--build", str(BUILD), "-j", str(os.cpu_count()), "--target", *suite.TARGETS)
    profiles = BUILD / "profiles"
    shutil.rmtree(profiles, ignore_errors=True)

    def passes(test: suite.Test) -> bool:
        return subprocess.run(test.command, capture_output=True).returncode == 0

    tests = suite.tests(BUILD, scenarios)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for test, has_passed in zip(tests, pool.map(passes, tests)):
            if not has_passed:
                print(f"warning: {test.name} has failed")
    run("llvm-profdata-22", "merge", "--failure-mode=all", "-o", f"{BUILD}/merged.profdata", str(profiles))
    objects = [f"--object={BUILD / path}" for path in (*PROGRAMS, *(f"tests/{target}" for target in suite.TEST_PROGRAMS))]
    report = subprocess.run(["llvm-cov-22", "export", "--skip-functions", "--skip-expansions", f"--instr-profile={BUILD}/merged.profdata",
                             str(BUILD / PROGRAMS[0]), *objects], check=True, capture_output=True).stdout
    return json.loads(report)["data"][0]["files"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--scenarios", type=int, default=3_000, help="the number of generated scenarios (default: 3,000)")
    measured = {str(SOURCE / path): path for path in suite.sources(".cpp") + suite.sources(".h")}
    taken: collections.Counter[tuple[str, int, int, str]] = collections.Counter()
    for file in measure(parser.parse_args().scenarios):
        # A template has one entry for each of its instances.
        for line, column, _, _, if_true, if_false, *_ in file["branches"] if file["filename"] in measured else ():
            taken.update({(measured[file["filename"]], line, column, "true"): if_true,
                          (measured[file["filename"]], line, column, "false"): if_false})
    totals: dict[str, list[int]] = collections.defaultdict(lambda: [0, 0])
    with open(BUILD / "missed.txt", "w") as missed:
        for (path, line, column, outcome), count in sorted(taken.items()):
            if count == 0:
                print(f"{path}:{line}: never {outcome}: {(SOURCE / path).read_text().splitlines()[line - 1][column - 1:]}", file=missed)
            for name in "/".join(path.split("/")[:2]), "total":
                totals[name] = [totals[name][0] + (count > 0), totals[name][1] + 1]
    for name, (covered, branches) in sorted(totals.items()):
        print(f"{name:16} {covered:5} of {branches:5} branches, {100 * covered / branches:.1f} %")
    sys.exit(0 if totals["total"][0] >= GOAL * totals["total"][1] > 0 else 1)


if __name__ == "__main__":
    main()
