#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Applies the patches in planted/ to a copy of the sources, and checks that the simulation detects each bug.

All patches are built at once. The environment variable bug_NAME enables the bug of planted/NAME.patch."""
import argparse
import concurrent.futures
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


def planted(patches: list[pathlib.Path]) -> dict[str, str]:
    """The texts of the patched files, by path."""
    paths = {path for patch in patches for path in re.findall(r"^\+\+\+ b/(\S+)", patch.read_text(), re.M)}
    with tempfile.TemporaryDirectory() as copy:
        run("cp", "--parents", *paths, copy, cwd=SOURCE)
        for patch in patches:
            run("patch", "-p1", "--batch", "--fuzz=0", "--no-backup-if-mismatch", "-i", str(patch), cwd=pathlib.Path(copy))
        return {path: pathlib.Path(copy, path).read_text() for path in paths}


def violation(simulation: pathlib.Path, bug: str | None, *arguments: str) -> str | None:
    """The simulation stops at its first violation."""
    done = subprocess.run([str(simulation), "--no-shrink", "--max-failures=1", *arguments], text=True, errors="replace",
                          env=os.environ | ({f"bug_{bug}": "1"} if bug else {}), capture_output=True)
    lines = (line for line in done.stdout.splitlines() if "VIOLATION" in line)
    return next(lines, "the simulation crashed") if done.returncode != 0 else None


def detection(simulation: pathlib.Path, bug: str, seeds: int) -> str | None:
    """Runs the written scenarios, and then the generated ones.

    A seed that also fails without the bug is skipped. Pacemaker's scheduler causes a few such violations."""
    if bug not in BY_A_SEED and (found := violation(simulation, bug, *WRITTEN)):
        return found
    first = 1
    while first <= seeds and (found := violation(simulation, bug, f"--first={first}", f"--count={seeds - first + 1}")):
        seed = re.search(r" in seed (\d+)", found)
        if not seed or not violation(simulation, None, f"--first={seed[1]}", "--count=1"):
            return found
        first = int(seed[1]) + 1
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
    if found := violation(simulation, None, *WRITTEN):
        sys.exit(f"the simulation fails without any bug: {found}")
    missed = []
    names = options.names or [patch.stem for patch in patches]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for name, found in zip(names, pool.map(lambda name: detection(simulation, name, options.seeds), names)):
            print(f"{name}: {found or 'NOT FOUND'}", flush=True)
            if not found:
                missed.append(name)
    if missed:
        sys.exit("not found: " + " ".join(missed))


if __name__ == "__main__":
    main()
