#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Runs clang-tidy, and shows that files compile alone: lint.py BUILD [--since COMMIT [--alone-since COMMIT]]

BUILD is a configured folder; nothing in it needs to be built. Sources that are compiled together are linted together,
which takes a tenth of the time. With --since only what changed since is judged, with --alone-since fewer files are compiled
alone. What passed once is not looked at again on this machine until it, a header of its or the rules change. Exit 1 if anything
was found.
"""

import argparse
import concurrent.futures
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys

TIDY, COMPILER = "clang-tidy-22", "clang++-22"
# By default, clang would take the C++ library of the distribution's older GCC.
LIBRARY = "--gcc-install-dir=" + os.path.dirname(subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True))
PASSED = os.path.join(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"), "mainstay-lint")


def run(command):
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


class Commands:
    """How things are compiled: {file: flags}; a source of a unit like that, a header like sources of its folder."""

    def __init__(self, build):
        with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
            entries = json.load(file)
        self.of_file, self.of_part, self.of_folder = {}, {}, {}
        for entry in entries:
            path = os.path.relpath(entry["file"])
            words = shlex.split(entry["command"])
            flags = [word for word in words if re.match(r"-(I|D|std|isystem)|/usr/include", word)]
            self.of_file[path] = flags
            folder = os.path.dirname(path)
            if "/Unity/" in path:
                folder = re.sub(r"/CMakeFiles/.*", "", os.path.relpath(path, build))
                with open(path, encoding="utf-8") as unit:
                    self.of_part.update({os.path.relpath(part): flags for part in re.findall(r'#include "(.*)"', unit.read())})
            self.of_folder.setdefault(folder, flags)

    def flags(self, path):
        folder = os.path.dirname(path)
        while folder and folder not in self.of_folder:
            folder = os.path.dirname(folder)
        return self.of_file.get(path) or self.of_part.get(path) or self.of_folder.get(folder) or self.of_folder["core/base"]


def changed_lines(commit):
    """What clang-tidy is to judge: [{"name": path, "lines": [[first, last]]}]."""
    diff = run(["git", "diff", "-U0", "--find-renames=30%", "-l0", "--diff-filter=d", commit, "--", "*.cpp", "*.h"]).stdout
    filters = []
    for path, text in re.findall(r"^\+\+\+ b/(\S+)\n(.*?)(?=^diff --git |\Z)", diff, re.M | re.S):  # a moved line is not new
        ranges = [(int(first), int(count or 1)) for first, count in re.findall(r"^@@ \S+ \+(\d+)(?:,(\d+))? @@", text, re.M)]
        filters.append({"name": path, "lines": [[first, first + count - 1] for first, count in ranges if count]})
    return [entry for entry in filters if entry["lines"]]


def once(key, look):
    """What look() finds; nothing, without looking, where that key has passed before."""
    passed = os.path.join(PASSED, hashlib.sha256(key.encode()).hexdigest())
    if os.path.exists(passed):
        return ""
    answer = look()
    if answer.returncode == 0:
        with open(passed, "w", encoding="utf-8"):
            return ""
    return answer.stdout + answer.stderr


def preprocessed(path, flags):
    return run([COMPILER, LIBRARY, "-x", "c++", *flags, "-E", "-C", path]).stdout


def tidy(path, build, flags, lines, rules):
    text = preprocessed(path, flags)
    # To search megabytes for each of a thousand names would take longer than all else of a run that finds nothing new.
    folders = {entry["name"].partition("/")[0] for entry in lines}
    named = " ".join({name for folder in folders for name in re.findall(re.escape(folder) + r"/\S+", text)})
    judged = [entry for entry in lines if entry["name"] in named]
    if lines and not judged:
        return ""
    only = [f"--line-filter={json.dumps(judged)}"] if lines else []
    # A unit is nothing but sources that it includes. In tests the analyser spends two thirds of all time on GoogleTest's macros.
    checks = "-bugprone-suspicious-include" + (",-clang-analyzer-*" if "tests" in path.split("/") else "")
    command = [TIDY, "--quiet", f"--extra-arg={LIBRARY}", f"--checks={checks}", *only, "-p", build, path]
    return once(f"{TIDY} {rules} {judged} {text}", lambda: run(command))


def compiles_alone(path, flags):
    command = ["c++", "-x", "c++", *flags, "-fsyntax-only", "-w", path]
    return once(f"alone {flags} {preprocessed(path, flags)}", lambda: run(command))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build")
    parser.add_argument("--since")
    parser.add_argument("--alone-since")
    options = parser.parse_args()
    build = options.build
    lines = changed_lines(options.since) if options.since else []
    if options.since and not lines:
        print("no source has changed")
        return 0
    commands = Commands(build)
    os.makedirs(PASSED, exist_ok=True)
    with open(".clang-tidy", encoding="utf-8") as file:
        rules = file.read()
    changed = {entry["name"] for entry in lines}
    judged = changed or set(run(["git", "ls-files", "*.cpp", "*.h"]).stdout.split())
    alone = {entry["name"] for entry in changed_lines(options.alone_since)} if options.alone_since else judged
    units = [path for path in commands.of_file if "/Unity/" in path or path in judged]
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        found = [pool.submit(tidy, path, build, commands.flags(path), lines, rules) for path in units]
        found += [pool.submit(compiles_alone, path, commands.flags(path)) for path in sorted(alone)
                  if not path.startswith("tests/")]
        bad = 0
        for future in concurrent.futures.as_completed(found):
            if future.result():
                bad += 1
                print(future.result(), flush=True)
    print(f"{len(found)} looks, {bad} with findings")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
