#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Applies a seeded sample of mutants to a copy of the sources, and reports how many the tests detect.

All mutants are compiled at once. Each runs the tests that reach it until one fails: the unit tests, and then the quickest.
Exits with 1 if the score is clearly below the one in README.md."""
import argparse
import atexit
import concurrent.futures
import contextlib
import dataclasses
import math
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time

import mutants
import source_copy
import suite

README = pathlib.Path(__file__).with_name("README.md")
STANDARD_ERRORS = 3
MAX_MEMORY = 8 << 30  # A mutant may allocate without end.


@dataclasses.dataclass
class Baseline:
    test: suite.Test
    seconds: float
    reached: set[int]


def passes(test: suite.Test, variables: dict[str, str], timeout: float) -> bool:
    with subprocess.Popen(["prlimit", f"--as={MAX_MEMORY}", "--core=0", *test.command], stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL, env=os.environ | variables | {"MAINSTAY_ABORT_ON_VIOLATION": "1"},
                          start_new_session=True) as process:
        try:
            return process.wait(timeout) == 0
        except subprocess.TimeoutExpired:
            return False
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


def kill_leftovers(copy: pathlib.Path) -> None:
    """An agent host has its own process group, so it can outlive a test that was killed."""
    for program in pathlib.Path("/proc").glob("[0-9]*/exe"):
        with contextlib.suppress(OSError):
            if program.readlink().is_relative_to(copy):
                os.kill(int(program.parent.name), signal.SIGKILL)


def baseline_of(test: suite.Test) -> Baseline:
    """A generated scenario can fail by a decision that Pacemaker also makes. Its part then detects nothing."""
    with tempfile.NamedTemporaryFile("r") as reached:
        began = time.monotonic()
        if not passes(test, {"MAINSTAY_REACHED": reached.name}, 600):
            if not test.name.startswith(suite.GENERATED):
                sys.exit(f"{test.name} fails without any mutant")
            print(f"omitted: the part with {test.name} fails without any mutant. tests/simulation/search.py can judge it", flush=True)
            return Baseline(test, 0, set())
        return Baseline(test, time.monotonic() - began, {int(line) for line in reached})


def detector_of(number: int, baselines: list[Baseline], budget: float) -> str | None:
    """The name of a test that fails. A test with real processes must fail twice, because load can also fail it."""
    for baseline in baselines:
        if number in baseline.reached and (budget := budget - baseline.seconds) >= 0:
            tries = 2 if baseline.test.name.startswith("component") else 1
            if not any(passes(baseline.test, {"MAINSTAY_MUTANT": str(number)}, 10 + 5 * baseline.seconds) for _ in range(tries)):
                return baseline.test.name
    return None


def build(sample: list[mutants.Mutant], copy: pathlib.Path) -> pathlib.Path:
    changed = {}
    for path in {mutant.path for mutant in sample}:
        sites = {number: mutant.site for number, mutant in enumerate(sample) if mutant.path == path}
        changed[path] = mutants.rewritten((source_copy.SOURCE / path).read_text(), sites)
    return source_copy.build(copy, changed, suite.TARGETS)


def has_fallen(detected: int, count: int) -> bool:
    """Both scores are estimates from samples."""
    (known, known_count), = (map(int, row) for row in re.findall(r"Mutants detected \| (\d+) of (\d+)", README.read_text()))
    share = known / known_count
    return detected / count < share - STANDARD_ERRORS * math.sqrt(share * (1 - share) * (1 / count + 1 / known_count))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="name", help="run only these mutants of the sample")
    parser.add_argument("--seed", type=int, required=True, help="selects the sample")
    parser.add_argument("--minutes", type=float, default=120, help="begins no further mutant after that time (default: 120)")
    parser.add_argument("--count", type=int, default=300, help="the size of the sample (default: 300)")
    parser.add_argument("--scenarios", type=int, default=300, help="the number of generated scenarios (default: 300)")
    parser.add_argument("--budget", type=float, default=300, help="the seconds of tests for one mutant (default: 300)")
    parser.add_argument("--copy", type=pathlib.Path, default=source_copy.SOURCE / "build/mutants", help="the directory of the copy")
    options = parser.parse_args()
    everything = [mutant for path in suite.sources(".cpp")
                  for mutant in mutants.find(path, (source_copy.SOURCE / path).read_text(), options.seed)]
    sample = sorted(everything, key=lambda mutant: mutant.name)[:options.count]
    tests = suite.tests(build(sample, options.copy.resolve()), options.scenarios)
    atexit.register(kill_leftovers, options.copy.resolve())
    chosen = [number for number, mutant in enumerate(sample) if not options.names or mutant.name in options.names]
    detected = judged = 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        baselines = sorted(pool.map(baseline_of, tests), key=lambda baseline: (baseline.test.name not in suite.WHOLE, baseline.seconds))
        end = time.monotonic() + 60 * options.minutes

        def judge(number: int) -> tuple[bool, str | None]:
            return (True, detector_of(number, baselines, options.budget)) if time.monotonic() < end else (False, None)

        # The mutants are in random order, and each one that has begun counts. The time limit therefore does not bias the score.
        for number, (has_begun, detector) in zip(chosen, pool.map(judge, chosen)):
            if not has_begun:
                continue
            mutant = sample[number]
            judged += 1
            detected += detector is not None
            survival = "SURVIVES" if any(number in baseline.reached for baseline in baselines) else "NOT REACHED"
            print(f"{mutant.name} {mutant.path}:{mutant.line}: {mutant.text[:100]}\n"
                  f"    {f'detected by {detector}' if detector else survival}", flush=True)
    print(f"seed {options.seed}: {detected} of {judged} mutants detected; the sources have {len(everything)}")
    sys.exit(not options.names and has_fallen(detected, judged))


if __name__ == "__main__":
    main()
