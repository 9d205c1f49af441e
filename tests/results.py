#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Records the result and the duration of each test with its commit, so that `./test --gate` and `./test --night` can run in parts.

    results.py add BUILD                               copies the output of ctest, and records each result
    results.py pending BUILD PATTERN CTEST-OPTION...   prints the matching tests without a valid result, the least recently run first
    results.py report BUILD CTEST-OPTION...            prints the state of each test; exits with 1 unless all have a valid result
    results.py once NAME COMMAND...                    runs and records a command that reads no docs, unless it has a valid result

A result is valid if the test passed in its last run, and no file has changed since. A test that reads no docs stays valid if only docs
have changed. In the pattern, a test of build/asan is named asan/TEST. The working directory must be the root of the repository.
"""
import collections
import functools
import json
import pathlib
import re
import subprocess
import sys
import time

RECORD = pathlib.Path("build/results.tsv")
Run = collections.namedtuple("Run", "name outcome seconds commit date")
UNCOMMITTED = "uncommitted"
RESULT_LINE = re.compile(r" *\d+/\d+ Test +#\d+: (\S+) \.*[ *]+(Passed|Skipped)?.*? ([\d.]+) sec")
NAMES_A_PAGE = re.compile(r"""^(?!.*\"\"\")[^#\n]*"[^"\n]*(?:docs/|README\.md)""", re.MULTILINE)
IMPORT = re.compile(r"^ *(?:from ([\w.]+) )?import (\([^)]*|.*)", re.MULTILINE)


def git(*arguments):
    """None if the command fails."""
    done = subprocess.run(["git", "--no-optional-locks", *arguments], capture_output=True, text=True, check=False)
    return done.stdout.strip() if done.returncode == 0 else None


def current_commit():
    return git("rev-parse", "HEAD") if git("status", "--porcelain") == "" else UNCOMMITTED


@functools.cache
def changes_since(commit):
    """One of "nothing", "docs" and "code"."""
    paths = None if UNCOMMITTED in (commit, current_commit()) else git("diff", "--name-only", "--no-renames", commit, "HEAD", "--")
    if paths is None or not all(path.startswith("docs/") or path.endswith(".md") for path in paths.splitlines()):
        return "code"
    return "docs" if paths else "nothing"


def imported_by(module):
    """The modules beside it or in a parent directory that it may import."""
    for package, names in IMPORT.findall(module.read_text()):
        for name in "", *re.findall(r"\w+", names):
            path = "/".join(filter(None, [*package.split("."), name]))
            yield from (found for directory in module.parents[:3] if (found := directory / f"{path}.py").is_file())


def reads_docs(test):
    """A test in Python does if one of its modules has the path of a page. Any other test must have the label `docs`."""
    modules = [pathlib.Path(word) for word in test.get("command", ()) if word.endswith(".py") and " " not in word]
    for module in modules:
        modules += set(imported_by(module)) - set(modules)
    labels = [label for entry in test.get("properties", ()) if entry["name"] == "LABELS" for label in entry["value"]]
    return "docs" in labels or any(NAMES_A_PAGE.search(module.read_text()) for module in modules)


@functools.cache
def all_runs():
    runs = collections.defaultdict(list)
    for line in RECORD.read_text().splitlines() if RECORD.exists() else ():
        if len(fields := line.split("\t")) == len(Run._fields):  # An interruption may have cut the line.
            runs[fields[0]].append(Run(*fields))
    return runs


def is_valid(name, test):
    runs = [run for run in all_runs()[name] if run.commit != UNCOMMITTED]
    changes = changes_since(runs[-1].commit) if runs and runs[-1].outcome == "passed" else "code"
    return changes == "nothing" or (changes == "docs" and not reads_docs(test))


def record(name, outcome, seconds, commit):
    """`commit` is that of the beginning of the run. A tree that has changed since proves nothing about it."""
    RECORD.parent.mkdir(exist_ok=True)
    commit = commit if commit == current_commit() else UNCOMMITTED
    with RECORD.open("a") as file:
        print(name, outcome, round(seconds), commit, time.strftime("%Y-%m-%d %H:%M:%S"), sep="\t", file=file)


def tests_of(build, options):
    listed = subprocess.run(["ctest", "--test-dir", build, "--show-only=json-v1", *options], stdout=subprocess.PIPE, text=True, check=True)
    return {f"{pathlib.Path(build).name}/{test['name']}": test for test in json.loads(listed.stdout[listed.stdout.index("{"):])["tests"]}


def add(build):
    commit = current_commit()
    for line in sys.stdin.buffer:
        sys.stdout.buffer.write(line)
        sys.stdout.flush()
        if result := RESULT_LINE.match(line.decode(errors="replace")):
            record(f"{pathlib.Path(build).name}/{result[1]}", (result[2] or "failed").lower(), float(result[3]), commit)


def pending(build, pattern, *options):
    tests = tests_of(build, options)
    for name in sorted(tests, key=lambda name: max((run.date for run in all_runs()[name]), default="")):
        if re.search(pattern, name) and not is_valid(name, tests[name]):
            print(tests[name]["name"])


def report(build, *options):
    tests, valid = tests_of(build, options), 0
    print(f"{'test':52} {'state':8} {'last passed':19} {'seconds':>7}")
    for name, test in tests.items():
        runs = [run for run in all_runs()[name] if run.commit != UNCOMMITTED]
        passes = [run for run in runs if run.outcome == "passed"]
        valid += is_valid(name, test)
        state = "valid" if is_valid(name, test) else runs[-1].outcome.replace("passed", "outdated") if runs else "not run"
        last = f"{passes[-1].commit[:8]} {passes[-1].date[:10]} {passes[-1].seconds:>7}" if passes else "never"
        print(f"{name:52} {state:8} {last}")
    print(f"{valid} of {len(tests)} tests have a valid result on {current_commit()[:11]}\n")
    sys.exit(valid < len(tests))


def once(name, *command):
    if is_valid(name, {}):
        print(f"{name} has already passed")
        return
    commit, begin = current_commit(), time.monotonic()
    code = subprocess.run(command, check=False).returncode
    record(name, "failed" if code else "passed", time.monotonic() - begin, commit)
    sys.exit(code)


if __name__ == "__main__":
    COMMANDS = {command.__name__: command for command in (add, pending, report, once)}
    if len(sys.argv) < 3 or sys.argv[1] not in COMMANDS:
        sys.exit(__doc__)
    COMMANDS[sys.argv[1]](*sys.argv[2:])
