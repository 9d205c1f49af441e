#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Simulates the cases of corpus.txt. Each output must equal Pacemaker's, byte for byte. Exits with 77 without the corpus."""

import argparse
import difflib
import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
CORPUS = Path(subprocess.check_output([HERE.parent / "data-directory"], text=True).strip(), "scheduler-corpus")
CASES = [line.split() for line in (HERE / "corpus.txt").read_text(encoding="ascii").splitlines() if not line.startswith("#")]


def copy_cases(source):
    for kind in ("xml", "summary"):
        (CORPUS / kind).mkdir(parents=True, exist_ok=True)
        for name, *_ in CASES:
            shutil.copy(source / kind / f"{name}.{kind}", CORPUS / kind)


def difference(program, name, *arguments):
    expected = (CORPUS / "summary" / f"{name}.summary").read_text(encoding="utf-8")
    answer = subprocess.run([program, "simulate", "-S", "-x", CORPUS / "xml" / f"{name}.xml", *arguments], capture_output=True, text=True,
                            timeout=120, check=False)
    return "".join(difflib.unified_diff(expected.splitlines(True), answer.stdout.splitlines(True), f"{name}.summary", "mainstay"))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default="build/release/bin/mainstay")
    parser.add_argument("--copy-from", type=Path, metavar="DIRECTORY", help="create the corpus from Pacemaker's cts/scheduler, and exit")
    options = parser.parse_args()
    if options.copy_from:
        copy_cases(options.copy_from)
        return 0
    if not (CORPUS / "summary").is_dir():
        print(f"skipped: no scheduler corpus at {CORPUS}. CONTRIBUTING.md describes how to obtain it")
        return 77
    with ThreadPoolExecutor(os.cpu_count()) as workers:
        failures = [text for text in workers.map(lambda case: difference(options.program, *case), CASES) if text]
    print(*failures, f"{len(CASES) - len(failures)} of {len(CASES)} cases equal Pacemaker's output", sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
