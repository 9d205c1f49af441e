#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the scheduler and the commands on the CIBs of shapes.py, at a large size and at half of it.

Each figure is the CPU time of a whole process, as the minimum of several runs. The command `scheduler` is the daemon's work for one
transition, without the parsing of XML."""

import argparse
import os
import pathlib
import re
import subprocess
import sys
import tempfile

PLANS = {"pairs": 1000, "tied": 1000, "tied-ring": 1000, "pairs-cold": 1000, "tied-cold": 1000, "32-nodes": 10000, "group": 3000,
         "group-restart": 3000, "group-cold": 3000, "chain": 3000, "set": 3000, "clones": 320, "clones-cold": 320, "failures": 4000,
         "2-nodes-standby": 10000, "2-nodes-cold": 10000, "tied-finite": 1000, "rules": 1000, "balanced": 1000, "compute": 1000,
         "compute-cold": 1000, "guests": 1000, "guests-cold": 1000, "bundles-cold": 320, "clones-finite": 320, "cloned-groups": 320,
         "cloned-groups-cold": 320, "promotable": 320, "promotable-cold": 320, "ordered": 320, "ordered-cold": 320}
CASES = [(shape, size, command) for shape, size in PLANS.items() for command in ("scheduler", "simulate", "plan")] + [
    ("pairs", 1000, "simulate -S"), ("tied", 1000, "simulate -S"), ("tied-ring", 1000, "simulate -S"), ("32-nodes", 10000, "simulate -S"),
    ("tied", 1000, "explain r0-0"), ("chain", 3000, "explain r1000"), ("clones", 320, "explain r9:0"), ("clones", 320, "explain r9"),
    ("2-nodes", 10000, "config"), ("2-nodes", 10000, "status"), ("2-nodes", 10000, "verify"), ("tied", 1000, "status"),
    ("tied", 1000, "config"), ("tied", 1000, "verify"), ("failures", 4000, "status"), ("failures", 4000, "status --full")]
CPU_LIMIT = 10


def command_line(build, command, cib):
    if command == "scheduler":
        return [build / "tests/schedule-times", "1", cib]
    if command.startswith("simulate"):
        return [build / "bin/mainstay", *command.split(), "-x", cib]
    return [build / "bin/mainstay", "-f", cib, *command.split()]


def count_instructions(build, command, cib):
    """Counts for the whole process. Unlike a time, the count does not depend on the load of the machine."""
    result = subprocess.run(["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null",
                             *command_line(build, command, cib)], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, check=False)
    return int(re.findall(r"I +refs: +([\d,]+)", result.stderr)[-1].replace(",", ""))


def measure(build, command, cib):
    """Returns seconds and megabytes. A run that is killed or prints nothing takes infinitely long."""
    arguments = command_line(build, command, cib)
    with tempfile.TemporaryFile() as output:
        child = subprocess.Popen(["prlimit", f"--cpu={CPU_LIMIT}", *arguments], stdout=output,
                                 stderr=output if command == "verify" else subprocess.DEVNULL)
        _, child.returncode, usage = os.wait4(child.pid, 0)
        output.seek(0)
        line = output.readline()
    seconds = usage.ru_utime + usage.ru_stime
    if os.WIFSIGNALED(child.returncode) or (child.returncode != 0 and not line):
        seconds = float("inf")
    elif command == "scheduler":
        seconds = float(line.split()[0]) / 1e6
    return seconds, usage.ru_maxrss / 1024


def generated(directory, shape, size):
    path = directory / f"{shape}-{size}.xml"
    if not path.exists():
        # A child inherits the peak memory of this process, so another process generates the text.
        with path.open("w") as file:
            subprocess.run([sys.executable, pathlib.Path(__file__).with_name("shapes.py"), shape, str(size)], stdout=file, check=True)
    return path


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=pathlib.Path, default="build/release")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--keep", type=pathlib.Path, metavar="DIRECTORY", help="keep and reuse the CIBs in this directory")
    parser.add_argument("--instructions", action="store_true", help="compute the cost of doubling from instruction counts (needs valgrind)")
    parser.add_argument("only", nargs="*", help="measure only these shapes or commands")
    options = parser.parse_args()
    print("| Shape | Size | CIB | Command | Time | Memory | Cost of doubling |\n|---|--:|--:|---|--:|--:|--:|")
    with tempfile.TemporaryDirectory() as temporary:
        for shape, size, command in CASES:
            if options.only and not {shape, command.split()[0]} & set(options.only):
                continue
            cibs = [generated(options.keep or pathlib.Path(temporary), shape, each) for each in (size // 2, size)]
            runs = [[measure(options.build, command, cib) for cib in cibs] for _ in range(options.runs)]
            (half, _), (seconds, memory) = map(min, zip(*runs))
            doubling = seconds / half
            if options.instructions and seconds < CPU_LIMIT:
                doubling = count_instructions(options.build, command, cibs[1]) / count_instructions(options.build, command, cibs[0])
            print(f"| {shape} | {size:,} | {cibs[1].stat().st_size / 1e6:.1f} MB | {command} | {seconds:.3f} s | {memory:.0f} MB "
                  f"| {doubling:.2f} |", flush=True)


if __name__ == "__main__":
    main()
