#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Counts the instructions of the hot paths, which the machine's load hardly changes: instructions.py BUILD [--record]

A standalone mainstayd runs under callgrind, with two remote nodes and 100 resources. The script fails if a count exceeds that in
instructions.json by more than the tolerance. --record rewrites that file. The counts apply to the release build on Debian 12, x86-64.
"""

import json
import os
import platform
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

from load import primitive

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "component"))
from remote_cluster import FIRST_PORT, Cluster, connection, enter_namespaces  # noqa: E402

RECORDED = Path(__file__).with_suffix(".json")
# The batching of messages and timers still depends on the timing.
TOLERANCE = 0.2
RESOURCES = 100
WINDOW_S = 20


def install_valgrind(directory):
    """Debian 12's version lacks pidfd_open."""
    if not (directory / "bin/valgrind").exists() and shutil.which("micromamba"):
        subprocess.run(["micromamba", "create", "-y", "-q", "-p", directory, "--override-channels", "-c", "conda-forge", "valgrind=3.27"],
                       check=False)
    return (directory / "bin/valgrind").exists()


class CountedCluster(Cluster):
    def __init__(self, build, tools):
        self.tools = tools
        super().__init__(build, wrapper=self.callgrind("/run/daemon.out"))

    def callgrind(self, output):
        return [self.tools / "valgrind", "--tool=callgrind", "--vgdb-prefix=/run/vgdb", f"--callgrind-out-file={output}"]

    def control(self, command):
        subprocess.run([self.tools / "vgdb", "--vgdb-prefix=/run/vgdb", f"--pid={self.processes['node1'].pid}", command],
                       check=True, capture_output=True)

    def count(self, action):
        """Returns the instructions of mainstayd during the action, and its duration."""
        self.control("zero")
        began = time.monotonic()
        action()
        self.control("dump")
        seconds = time.monotonic() - began
        dump, = Path("/run").glob("daemon.out.*")
        return total_of(dump), seconds

    def count_command(self, *args):
        subprocess.run([*self.callgrind("/run/command.out"), self.build / "bin/mainstay", "--socket",
                        self.directory / "node1/mainstayd.sock", *args], check=True, capture_output=True)
        return total_of(Path("/run/command.out"))

    def add_resources(self, numbers, interval, node):
        self.add("configuration", "<resources>" + "".join(primitive(number, "Dummy").replace("10s", interval) for number in numbers)
                 + "</resources><constraints>"
                 + "".join(f'<rsc_location id="l{number}" rsc="r{number}" node="{node}" score="10"/>' for number in numbers)
                 + "</constraints>")
        self.until(lambda: self.places().get(f"r{numbers[-1]}") == node, timeout=300, pause=1)
        self.run("status", "wait")


def total_of(dump):
    total = int(re.search(r"(?m)^(?:totals|summary): (\d+)", dump.read_text(encoding="utf-8"))[1])
    dump.unlink()
    return total


def fail_over(cluster):
    cluster.run("stonith", "fence", "far0")
    cluster.run("status", "wait")


def measure(cluster):
    cluster.add_fence_device()
    for number in range(2):
        cluster.start_remote(f"far{number}", FIRST_PORT + number)
    cluster.add("resources", "".join(connection(f"far{number}", FIRST_PORT + number, 60) for number in range(2)))
    cluster.add_resources(range(RESOURCES), "1h", "far0")
    idle, seconds = cluster.count(lambda: time.sleep(WINDOW_S))
    counts = {"idle second": idle / seconds,
              "status, mainstayd": cluster.count(lambda: cluster.run("status"))[0],
              "status, command": cluster.count_command("status"),
              "failover": cluster.count(lambda: fail_over(cluster))[0]}
    places = cluster.places()
    assert all(places.get(f"r{number}") in ("node1", "far1") for number in range(RESOURCES)), places
    cluster.run("resource", "delete", "far0")
    cluster.add_resources(range(RESOURCES, 2 * RESOURCES), "1s", "node1")
    monitors, seconds = cluster.count(lambda: time.sleep(WINDOW_S))
    counts["monitor"] = (monitors / seconds - counts["idle second"]) / RESOURCES
    return {name: round(count) for name, count in counts.items()}


def main(build, *options):
    valgrind = Path(build).resolve().parent / "valgrind"
    is_comparable = platform.machine() == "x86_64" and platform.freedesktop_os_release().get("VERSION_CODENAME") == "bookworm"
    if not is_comparable or not install_valgrind(valgrind):
        print("skipped: the benchmark requires Debian 12 on x86-64, and micromamba to install valgrind")
        return 77
    os.environ.pop("MAINSTAY_ABORT_ON_VIOLATION", None)  # Only tests check the invariants after every event.
    enter_namespaces()
    counts = measure(CountedCluster(build, valgrind / "bin"))
    if "--record" in options:
        RECORDED.write_text(json.dumps(counts, indent=2) + "\n", encoding="utf-8")
    recorded = json.loads(RECORDED.read_text(encoding="utf-8"))
    for name, count in counts.items():
        print(f"{name:20} {count:15,} instructions, {count / recorded[name]:5.0%} of the recorded count")
    return int(any(count > (1 + TOLERANCE) * recorded[name] for name, count in counts.items()))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 1 else __doc__)
