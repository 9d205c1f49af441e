# SPDX-License-Identifier: Apache-2.0
"""The code whose tests are measured, and those tests in small parts."""
import dataclasses
import pathlib
import subprocess

from source_copy import SOURCE

# core/executor/host is another program, and is not searched.
DIRECTORIES = ("core/controller/**/", "core/node/", "core/fencing/", "core/executor/", "core/cib_store/")
WHOLE = ("unit_controller", "unit_node", "unit_fencing", "unit_executor", "unit_cib_store", "unit_formats", "unit_remote",
         "simulation_store_crash")
BY_CASE = ("component_daemon", "component_agents")
TARGETS = [*WHOLE, *BY_CASE, "simulation_generated"]
SEEDS_IN_A_PART = 10


@dataclasses.dataclass(frozen=True)
class Test:
    name: str
    command: tuple[str, ...]


def sources(suffix: str) -> list[str]:
    return sorted(str(path.relative_to(SOURCE)) for directory in DIRECTORIES for path in SOURCE.glob(f"{directory}*{suffix}"))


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
    found += [Test(f"{directory}/{path.name}", (*simulation, str(path))) for directory in ("cluster", "remote", "found")
              for path in sorted((SOURCE / "tests/simulation/scenarios" / directory).glob("*.txt"))]
    found += [Test(f"seeds from {first}", (*simulation, f"--first={first}", f"--count={SEEDS_IN_A_PART}"))
              for first in range(1, seeds + 1, SEEDS_IN_A_PART)]
    return found
