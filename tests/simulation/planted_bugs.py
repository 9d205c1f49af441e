#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Mutation tests: applies the patches in planted/ to a copy of the sources, and checks that the simulation detects each bug.

All patches are built at once. The environment variable bug_NAME enables the bug of planted/NAME.patch."""
import argparse
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
SOURCE = HERE.parent.parent
WRITTEN = sorted(str(path) for folder in ("cluster", "remote", "found") for path in (HERE / "scenarios" / folder).glob("*.txt"))
SEEDS_WITHOUT_BUG = 1000


def run(*command: str, cwd: pathlib.Path | None = None, stdin: str | None = None) -> str:
    done = subprocess.run(command, cwd=cwd, input=stdin, text=True, errors="replace", stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} failed:\n{done.stdout[-4000:]}")
    return done.stdout


def copy_sources(copy: pathlib.Path) -> None:
    """Only the files whose text changes get a new time, so only those are built again."""
    listed = run("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", cwd=SOURCE)
    copy.mkdir(parents=True, exist_ok=True)
    run("rsync", "--links", "--perms", "--checksum", "--ignore-missing-args", "--from0", "--files-from=-", f"{SOURCE}/", str(copy),
        stdin=listed)


def plant(patches: list[pathlib.Path], copy: pathlib.Path) -> None:
    for patch in patches:
        run("patch", "-p1", "--batch", "--fuzz=0", "--no-backup-if-mismatch", "-i", str(patch), cwd=copy)


def check_patches(patches: list[pathlib.Path]) -> None:
    with tempfile.TemporaryDirectory() as copy:
        shutil.copytree(SOURCE / "core", pathlib.Path(copy, "core"))
        plant(patches, pathlib.Path(copy))


def build(patches: list[pathlib.Path], copy: pathlib.Path) -> pathlib.Path:
    """The copy has the layout of a clone, so that ccache can reuse the objects of other builds."""
    copy_sources(copy)
    plant(patches, copy)
    os.environ.update(CCACHE_BASEDIR=str(copy), CCACHE_NOHASHDIR="1", CCACHE_SLOPPINESS="pch_defines,time_macros")
    launcher = ["-DCMAKE_CXX_COMPILER_LAUNCHER=ccache"] if shutil.which("ccache") else []
    run("cmake", "--preset", "release", *launcher, cwd=copy)
    run("cmake", "--build", "build/release", "--target", "simulation_generated", cwd=copy)
    return copy / "build/release/tests/simulation_generated"


def first_violation(simulation: pathlib.Path, bug: str | None, seeds: int) -> str | None:
    """Runs the written scenarios, and then the generated ones. Both stop at the first violation."""
    environment = os.environ | ({f"bug_{bug}": "1"} if bug else {})
    for arguments in (WRITTEN, [f"--count={seeds}"]):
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
    if options.check:
        check_patches(patches)
        return
    simulation = build(patches, options.folder.resolve())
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
