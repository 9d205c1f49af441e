#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the share of the scenarios in which the oracle has checked each promise, and fails if a share has clearly fallen.

    shares.py COMMAND...    runs that command of simulation_generated, and compares its tally with shares.txt
"""
import collections
import math
import pathlib
import re
import subprocess
import sys

EXPECTED = pathlib.Path(__file__).with_name("shares.txt")
PROMISES = ("split-brain", "durability", "recovery", "status", "restart", "needless-fencing", "order", "needless-disruption", "invariant",
            "one-action")
# A share may be lower by the sum of these two.
MARGIN = 0.02
STANDARD_ERRORS = 4


def tally_of(output):
    """The counts that `simulation_generated --tally` has printed, and the number of its "scenarios"."""
    lines = re.findall(r"^(\d+) (scenarios|[a-z-]+: .*)", output, re.MULTILINE)
    return collections.Counter({name: int(count) for count, name in lines})


def expected_shares(family):
    """For each promise, the shares that are checked at all and in full."""
    rows = [line.split() for line in EXPECTED.read_text().splitlines() if line.startswith(family)]
    return {promise: (float(at_all) / 100, float(in_full) / 100) for _, promise, at_all, in_full in rows}


def has_fallen(share, expected, scenarios):
    return share < expected - MARGIN - STANDARD_ERRORS * math.sqrt(expected * (1 - expected) / scenarios)


def report(tally, expected):
    """Prints the table, and returns whether no share has fallen. `expected` may be empty."""
    scenarios, fallen = max(tally["scenarios"], 1), []
    print(f"{'promise':20} {'checked':>8} {'in full':>8}    exceptions, with the number of their scenarios")
    for promise in PROMISES:
        in_full = tally[f"{promise}: in full"] / scenarios
        shares = in_full + tally[f"{promise}: in part"] / scenarios, in_full
        print(f"{promise:20} {shares[0]:8.1%} {shares[1]:8.1%}")
        for name, count in tally.most_common():
            if name.startswith(prefix := f"{promise}: except "):
                print(f"{count:47}  {name.removeprefix(prefix)}")
        for kind, share, usual in zip(("at all", "in full"), shares, expected.get(promise, ())):
            if has_fallen(share, usual, scenarios):
                fallen.append(f"FAILED: {promise} was checked {kind} in {share:.1%} of the scenarios, and {EXPECTED.name} has {usual:.1%}")
    print(*fallen, sep="\n")
    return not fallen


def main():
    done = subprocess.run([*sys.argv[1:], "--tally"], stdout=subprocess.PIPE, text=True, check=False)
    print(re.sub(r"^\d+ [a-z-]+: .*\n", "", done.stdout, flags=re.MULTILINE))
    return 0 if report(tally_of(done.stdout), expected_shares("generated")) and done.returncode == 0 else 1


if __name__ == "__main__":
    sys.exit(main())
