#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Applies the patches in planted/ to a copy of the sources, and checks that the simulation detects each bug.

All patches are built at once. The environment variable bug_NAME enables the bug of planted/NAME.patch."""
import argparse
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from source_copy import SOURCE, build, run

HERE = pathlib.Path(__file__).resolve().parent
SCENARIOS = SOURCE / "tests/simulation/scenarios"
WRITTEN = sorted(str(path) for folder in ("cluster", "remote", "found") for path in (SCENARIOS / folder).glob("*.txt"))
# The generator must find these by itself. They are in the code between the controller and the operating system.
BY_A_SEED = ("cached_monitor_kept", "hand_over_during_action", "store_not_synced", "watchdog_deadline_renewed")
SEEDS_WITHOUT_BUG = 1000


def planted(patches: list[pathlib.Path]) -> dict[str, str]:
    """The texts of the patched files, by path."""
    paths = {path for patch in patches for path in re.findall(r"^\+\+\+ b/(\S+)", patch.read_text(), re.M)}
    with tempfile.TemporaryDirectory() as copy:
        run("cp", "--parents", *paths, copy, cwd=SOURCE)
        for patch in patches:
            run("patch", "-p1", "--batch", "--fuzz=0", "--no-backup-if-mismatch", "-i", str(patch), cwd=pathlib.Path(copy))
        return {path: pathlib.Path(copy, path).read_text() for path in paths}


def first_violation(simulation: pathlib.Path, bug: str | None, seeds: int) -> str | None:
    """Runs the written scenarios, and then the generated ones. Both stop at the first violation."""
    environment = os.environ | ({f"bug_{bug}": "1"} if bug else {})
    for arguments in ([] if bug in BY_A_SEED else [WRITTEN]) + [[f"--count={seeds}"]]:
        done = subprocess.run([str(simulation), "--no-shrink", "--max-failures=1", *arguments], env=environment, text=True,
                              errors="replace", capture_output=True)
        if done.returncode != 0:
            return next((line for line in done.stdout.splitlines() if "VIOLATION" in line), "the simulation crashed")
    return None


def main() -> None:
    patches = sorted((HERE / "planted").glob("*.patch"))
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=pathlib.Path, default=SOURCE / "build/planted",
                        help="the directory of the copy (default: build/planted)")
    parser.add_argument("names", nargs="*", metavar="name", help="a bug in planted/ (default: all)")
    parser.add_argument("--seeds", type=int, default=30_000, help="the most generated scenarios for one bug (default: 30,000)")
    parser.add_argument("--check", action="store_true", help="only check that the patches apply")
    options = parser.parse_args()
    changed = planted(patches)
    if options.check:
        return
    simulation = build(options.folder.resolve(), changed, ["simulation_generated"]) / "tests/simulation_generated"
    if violation := first_violation(simulation, None, SEEDS_WITHOUT_BUG):
        sys.exit(f"the simulation fails without any bug: {violation}")
    missed = []
    for name in options.names or [patch.stem for patch in patches]:
        violation = first_violation(simulation, name, options.seeds)
        print(f"{name}: {violation or 'NOT FOUND'}", flush=True)
        if not violation:
            missed.append(name)
    if missed:
        sys.exit("not found: " + " ".join(missed))


if __name__ == "__main__":
    main()
