# SPDX-License-Identifier: Apache-2.0
"""The code whose tests are measured, and those tests in small parts."""
import dataclasses
import pathlib
import subprocess
import sys

from source_copy import SOURCE

# core/executor/host is another program, and is not searched.
SCOPE = ("core/controller/**/*", "core/node/*", "core/fencing/*", "core/executor/*", "core/cib_store/*", "core/membership/*",
         *(f"core/cib/{name}" for name in ("evidence", "node_state", "unfencing", "unfinished", "unseen_nodes")))
WHOLE = ("unit_controller", "unit_node", "unit_fencing", "unit_executor", "unit_cib_store", "unit_formats", "unit_remote", "unit_cib",
         "unit_membership", "simulation_store_crash")
BY_CASE = ("component_daemon", "component_agents")
COROSYNC_CLIENTS = ("tests/membership_probe", "bin/mainstay-quorum", "bin/mainstay-corosync")
TEST_PROGRAMS = [*WHOLE, *BY_CASE, "simulation_generated"]
TARGETS = [*TEST_PROGRAMS, *(pathlib.Path(path).name for path in COROSYNC_CLIENTS)]
SEEDS_IN_A_PART = 10
GENERATED = "seeds from"


@dataclasses.dataclass(frozen=True)
class Test:
    name: str
    command: tuple[str, ...]


def sources(suffix: str) -> list[str]:
    return sorted(str(path.relative_to(SOURCE)) for pattern in SCOPE for path in SOURCE.glob(pattern + suffix))


def cases_of(program: pathlib.Path) -> list[str]:
    cases, group = [], ""
    for line in subprocess.run([program, "--gtest_list_tests"], check=True, capture_output=True, text=True).stdout.splitlines():
        if line.startswith(" "):
            cases.append(group + line.split()[0])
        elif line:
            group = line.split()[0]
    return cases


def tests(build: pathlib.Path, seeds: int) -> list[Test]:
    programs = build / "tests"
    simulation = (str(programs / "simulation_generated"), "--no-shrink", "--max-failures=1")
    found = [Test(name, (str(programs / name), "--gtest_fail_fast")) for name in WHOLE]
    found += [Test(f"{name} {case}", (str(programs / name), f"--gtest_filter={case}"))
              for name in BY_CASE for case in cases_of(programs / name)]
    found.append(Test("component_membership", (sys.executable, "-B", str(SOURCE / "tests/component/membership_test.py"),
                                               *(str(build / path) for path in COROSYNC_CLIENTS))))
    found += [Test(f"{directory}/{path.name}", (*simulation, str(path))) for directory in ("cluster", "remote", "found")
              for path in sorted((SOURCE / "tests/simulation/scenarios" / directory).glob("*.txt"))]
    found += [Test(f"{GENERATED} {first}", (*simulation, f"--first={first}", f"--count={SEEDS_IN_A_PART}"))
              for first in range(1, seeds + 1, SEEDS_IN_A_PART)]
    return found
