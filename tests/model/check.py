#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Checks the models exhaustively with Spin: the current rules hold, and each weakened rule is refuted.

Usage: check.py [--night]. Exit 0 only if every case ends as expected, 77 without Spin.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
TWO_NODE, DEVICE, THREE = "N=2 TWO_NODE", "N=2 QUORUM_DEVICE", "N=3"
HOLDS, REFUTED = "holds", "refuted"
# The first parameter selects one of these models. The default is cluster.pml.
MODELS = {"REMOTE": "remote.pml", "RECORDS": "records.pml", "SET": "synchronous_set.pml"}
SMALL_SET, SMALL_RECORDS = "SET N=2 FAULTS=2 CHANGES=4 COMMITS=2", "RECORDS N=2 FAULTS=2 WRITES=2"

SMALL = (
    (HOLDS, f"{TWO_NODE} FAULTS=1 CHANGES=2"),
    (HOLDS, f"{DEVICE} FAULTS=2 CHANGES=1"),
    (HOLDS, f"{THREE} FAULTS=1 CHANGES=1"),
    (HOLDS, f"{THREE} FAULTS=2 CHANGES=0"),
    # A fenced node returns and overrules the survivor.
    (REFUTED, f"{TWO_NODE} FAULTS=1 CHANGES=2 OLD_CONFIRMATION ONLY_FINAL_LOSS"),
    # Failed writes count as copies.
    (REFUTED, f"{DEVICE} FAULTS=2 CHANGES=1 OLD_FAILED_WRITES ONLY_FINAL_LOSS"),
    (HOLDS, f"{TWO_NODE} FAULTS=2 CHANGES=1 FORCING"),
    # The survivor's change loses to the configuration from which it was made.
    (REFUTED, f"{TWO_NODE} FAULTS=2 CHANGES=1 FORCING OLD_CHOICE"),
    (HOLDS, "REMOTE FAULTS=3 ACTIONS=6"),
    # The lost holder of a remote node has sent it a start that the others never received.
    (REFUTED, "REMOTE FAULTS=1 ACTIONS=3 NO_UNCERTAINTY"),
    (HOLDS, "RECORDS N=2 FAULTS=1 WRITES=2 FORCINGS=1"),
    (HOLDS, "RECORDS N=3 FAULTS=1 WRITES=1"),
    *((REFUTED, f"{SMALL_RECORDS} {rule}") for rule in ("NO_FENCING", "ANY_SURVIVOR", "NO_TERMS")),
    (HOLDS, SMALL_SET),
    (HOLDS, "SET N=3 FAULTS=1 CHANGES=4 COMMITS=1"),
    *((REFUTED, f"{SMALL_SET} {rule}") for rule in (
        "NO_CANDIDATES", "NO_CONFIRMATION", "OLD_BARRIER", "NO_FLUSH", "EARLY_RELEASE", "PROMOTE_ANY", "EARLY_PROMOTION", "NO_LIST",
        "REPAIR_CANDIDATE", "UNRECORDED_RESUME")),
)
NIGHT = (
    (HOLDS, "REMOTE FAULTS=8 ACTIONS=16"),
    (REFUTED, "REMOTE FAULTS=1 ACTIONS=3 TRUST_SAME_LIFE"),
    (REFUTED, "REMOTE FAULTS=1 ACTIONS=3 NO_FENCING"),
    *((HOLDS, f"{cluster} FAULTS=5 CHANGES=0") for cluster in (TWO_NODE, DEVICE)),
    (HOLDS, f"{THREE} FAULTS=4 CHANGES=0"),
    (HOLDS, f"{TWO_NODE} FAULTS=4 CHANGES=1"),
    (HOLDS, f"{TWO_NODE} FAULTS=2 CHANGES=2"),
    (HOLDS, f"{DEVICE} FAULTS=3 CHANGES=1"),
    (HOLDS, f"{DEVICE} FAULTS=2 CHANGES=2"),
    (HOLDS, f"{THREE} FAULTS=2 CHANGES=1"),
    (HOLDS, f"{THREE} FAULTS=1 CHANGES=2"),
    (REFUTED, f"{TWO_NODE} FAULTS=1 CHANGES=1 OLD_CONFIRMATION OLD_ACKNOWLEDGEMENT"),
    (REFUTED, f"{THREE} FAULTS=3 CHANGES=1 OLD_FAILED_WRITES ONLY_FINAL_LOSS"),
    (REFUTED, f"{DEVICE} FAULTS=2 CHANGES=1 OLD_ACKNOWLEDGEMENT"),
    (REFUTED, f"{TWO_NODE} FAULTS=2 CHANGES=1 OLD_SILENT_HOSTS"),
    (HOLDS, f"{TWO_NODE} FAULTS=2 CHANGES=2 FORCING"),
    (HOLDS, f"{THREE} FAULTS=2 CHANGES=1 STORE_LOSS"),
    # Two nodes that have lost their stores confirm an empty configuration.
    (REFUTED, f"{THREE} FAULTS=3 CHANGES=1 STORE_LOSS OLD_WITNESSES"),
    (REFUTED, f"{TWO_NODE} FAULTS=1 CHANGES=0 NO_FENCING"),
    *((HOLDS, f"RECORDS {bounds}") for bounds in (
        "N=2 FAULTS=3 WRITES=2", "N=2 FAULTS=2 WRITES=2 FORCINGS=2", "N=2 FAULTS=3 WRITES=1 STORE_LOSS",
        "N=2 FAULTS=2 WRITES=2 FORCINGS=1 STORE_LOSS", "N=3 FAULTS=2 WRITES=2", "N=3 FAULTS=3 WRITES=1",
        "N=3 FAULTS=2 WRITES=1 STORE_LOSS", "N=3 FAULTS=1 WRITES=2 FORCINGS=1", "N=4 FAULTS=1 WRITES=1")),
    *((REFUTED, f"{SMALL_RECORDS} {rule}") for rule in (
        "STORE_LOSS ANY_WITNESS", "FORCINGS=1 NO_TAKEOVERS", "FORCINGS=1 ANY_ORIGIN", "FORCINGS=2 NO_CONFLICTS")),
    (REFUTED, "RECORDS N=3 FAULTS=3 WRITES=1 NO_PROMISE"),
    (HOLDS, "SET N=2 FAULTS=4 CHANGES=8 COMMITS=3"),
    (HOLDS, "SET N=3 FAULTS=2 CHANGES=6 COMMITS=2"),
)


def verify(parameters, optimization):
    """Returns HOLDS or REFUTED and the number of states. Raises if the search was incomplete."""
    with tempfile.TemporaryDirectory() as directory:
        def run(*command):
            return subprocess.run(command, cwd=directory, check=True, stdout=subprocess.PIPE, text=True).stdout

        model = MODELS.get(parameters.split()[0], "cluster.pml")
        shutil.copy(os.path.join(HERE, model), directory)
        run("spin", *(f"-D{name}" for name in parameters.split()), "-a", model)
        run("gcc", optimization, "-w", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=8000", "-o", "pan", "pan.c")
        output = run("./pan", "-b", "-m1000")
    states = re.search(r"(\S+) states, stored", output).group(1)
    if "assertion violated" in output:
        return REFUTED, states
    if "errors: 0" not in output or "Search not completed" in output:
        raise RuntimeError(output)
    return HOLDS, states


def main():
    if shutil.which("spin") is None:
        print("skipped: no spin; run packaging/install-deps test")
        return 77
    night = "--night" in sys.argv[1:]
    failures = 0
    for expected, parameters in NIGHT if night else SMALL:
        result, states = verify(parameters, "-O2" if night else "-O0")
        failures += result != expected
        print(f"{'ok' if result == expected else 'FAILED'}: {parameters}: {result}, {states} states", flush=True)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
