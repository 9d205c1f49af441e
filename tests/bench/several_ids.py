#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Compares the CPU time of each command that takes several IDs, for one ID and for a hundred, on a standalone daemon."""
import argparse
import pathlib
import sys
import tempfile

from config_file import GateProcess, cpu_seconds, document

# Each line undoes the previous one if necessary. {} stands for the IDs.
COMMANDS = ("resource config {}", "resource unmanage {}", "resource manage {}", "resource disable {}", "resource enable {}",
            "tag create T {}", "tag update T remove {} add r0", "tag delete T", "resource relocate dry-run {}",
            "constraint delete {constraints}", "constraint order set {}", "resource group add G {}", "resource ungroup G {}",
            "resource delete {}")


def measure(node, command, numbers):
    words = command.format(" ".join(f"r{number}" for number in numbers),
                           constraints=" ".join(f"order-r{number - 1}-r{number}-mandatory" for number in numbers)).split()
    node.mainstay("status", "wait")
    before = cpu_seconds()
    node.mainstay(*words)
    return cpu_seconds() - before


def run_round(build, count):
    """Returns the times for one ID, and those for a hundred."""
    node = GateProcess(build)
    with tempfile.TemporaryDirectory(dir="/dev/shm") as memory:
        pathlib.Path(node.path("run")).symlink_to(memory)
        with node:
            node.write("cluster.yaml", document(node, count))
            node.mainstay("apply", node.path("cluster.yaml"), "--wait")
            selections = [count - 1], range(count - 201, count - 1, 2)
            times = [[measure(node, command, numbers) for command in COMMANDS] for numbers in selections]
            node.daemon.kill()  # Stopping the resources takes long, and they are only files.
    return times


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", default="build/release")
    parser.add_argument("--count", type=int, default=2000)
    parser.add_argument("--rounds", type=int, default=3, help="the table has the shortest times")
    options = parser.parse_args()
    rounds = [run_round(options.build, options.count) for _ in range(options.rounds)]
    one, many = ([min(times) for times in zip(*column)] for column in zip(*rounds))
    print("| Command | One ID | 100 IDs | Ratio |\n|---|--:|--:|--:|")
    for command, first, second in zip(COMMANDS, one, many):
        print(f"| {command.split(' {')[0]} | {1000 * first:.0f} ms | {1000 * second:.0f} ms | {second / first:.1f} |")


if __name__ == "__main__":
    sys.exit(main())
