#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Puts the bugs of planted/ into a copy of the sources and runs a simulation with each: every one must
be found. A patch that no longer applies is a failure, too: write it anew.

planted/corosync/NAME.patch is for simulation_corosync, and so on. All are built at once: the bug is
there where the environment has bug_NAME."""
import argparse
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
SOURCE = os.path.dirname(os.path.dirname(HERE))
SEEDS = 1000  # for a bug that the fixed ones do not provoke
GENERATED = "simulation_generated"
SCENARIOS = 30_000  # the generator stops at the first violation


def run(*command, **options):
    return subprocess.run(command, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          errors="replace", **options)


def must(*command, **options):
    done = run(*command, **options)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} failed:\n{done.stdout[-4000:]}")
    return done.stdout


def copy_sources(copy):
    """Touches only files whose text changes, and those with the time of now: they are built again."""
    listed = must("git", "-C", SOURCE, "ls-files", "-z", "--cached", "--others",
                  "--exclude-standard")
    os.makedirs(copy, exist_ok=True)
    must("rsync", "--links", "--perms", "--checksum", "--ignore-missing-args", "--from0",
         "--files-from=-", SOURCE + "/", copy, input=listed)


def plant(patches, copy):
    for patch in patches:
        must("patch", "-p1", "--batch", "--fuzz=0", "--no-backup-if-mismatch", "-i", str(patch), cwd=copy)


def check_patches(patches):
    with tempfile.TemporaryDirectory() as copy:
        shutil.copytree(os.path.join(SOURCE, "core"), os.path.join(copy, "core"))
        plant(patches, copy)


def complaint(build, simulation, name=None, seeds=None):
    """What it says first of that bug, or of none; None if all is well. `seeds`: so many fresh ones."""
    environment = dict(os.environ, **({f"bug_{name}": "1"} if name else {}),
                       **({"MAINSTAY_SEEDS": str(seeds)} if seeds else {}))
    options = ["--gtest_fail_fast"]
    if simulation == GENERATED:
        options = [f"--count={SCENARIOS if name else SEEDS}", "--no-shrink"]
    done = run(os.path.join(build, "tests", simulation), *options, env=environment)
    if done.returncode == 0:
        return None
    lines = done.stdout.splitlines()
    return next((line for line in lines if "VIOLATION" in line or "never settled" in line),
                next((line for line in lines if line.startswith("[  FAILED  ]")), "it crashed"))


def main():
    patches = sorted(pathlib.Path(HERE, "planted").glob("*/*.patch"))
    simulations = {patch.stem: "simulation_" + patch.parent.name for patch in patches}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", default=SOURCE + "/build/planted",
                        help="where to build (default: build/planted)")
    parser.add_argument("names", nargs="*", metavar="name", help="a bug of planted/ (default: all)")
    parser.add_argument("--check", action="store_true", help="only check that the patches apply")
    asked = parser.parse_args()
    if asked.check:
        check_patches(patches)
        return
    folder, names = os.path.abspath(asked.folder), asked.names or list(simulations)
    # Laid out as a clone: with ccache, what the bugs do not touch comes from other builds.
    copy, build = folder, os.path.join(folder, "build", "release")
    copy_sources(copy)
    plant(patches, copy)
    os.environ.update(CCACHE_BASEDIR=copy, CCACHE_NOHASHDIR="1", CCACHE_SLOPPINESS="pch_defines,time_macros")
    launcher = ["-DCMAKE_CXX_COMPILER_LAUNCHER=ccache"] if shutil.which("ccache") else []
    must("cmake", "--preset", "release", *launcher, cwd=copy)
    wanted = sorted({simulations[name] for name in names})
    must("cmake", "--build", build, "--target", *wanted)
    for simulation in wanted:
        if unprovoked := complaint(build, simulation):
            sys.exit(f"{simulation} complains without any bug: {unprovoked}")
    missed = []
    for name in names:
        simulation = simulations[name]
        found = complaint(build, simulation, name)
        if not found and simulation != GENERATED:
            found = complaint(build, simulation, name, SEEDS)
        print(f"{name}: {'found: ' + found if found else 'NOT FOUND'}", flush=True)
        if not found:
            missed.append(name)
    if missed:
        sys.exit("not found: " + " ".join(missed))


if __name__ == "__main__":
    main()
