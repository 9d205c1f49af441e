#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures `config export`, `plan FILE` and `apply`, on a CIB file and on a standalone daemon that runs the resources."""
import argparse
import collections
import pathlib
import resource
import statistics
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "component"))
from gate.gate_process import GateProcess  # noqa: E402


def document(node, count):
    """Pairs of resources, each with a colocation and an order constraint."""
    lines = ["properties: {stonith-enabled: false}", "resources:"]
    for i in range(count):
        lines += [f"  r{i}:", "    agent: ocf:heartbeat:Dummy", f"    parameters: {{state: {node.path(f'r{i}')}}}",
                  f"    meta: {{note: old-{i}}}"]
    lines.append("constraints:")
    for i in range(1, count, 2):
        lines += [f"  - {{colocation: r{i}, with: r{i - 1}}}", f"  - {{order: r{i - 1}, then: r{i}}}"]
    return "\n".join([*lines, "format: 1\n"])


def cpu_seconds():
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def run_round(node, count, is_live, samples):
    target, file = [] if is_live else ["-f", node.path("cib.xml")], node.path("cluster.yaml")

    def measure(name, *args):
        wall, cpu = time.monotonic(), cpu_seconds()
        output = node.mainstay(*target, *args)
        samples[name].append((time.monotonic() - wall, cpu_seconds() - cpu))
        if is_live and args[0] == "apply":
            node.mainstay("apply", file, "--wait")
        return output

    node.write("cluster.yaml", document(node, count))
    measure("apply, all new", "apply", file)
    exported = measure("config export", "config", "export")
    node.write("cluster.yaml", exported)
    measure("apply, no change", "apply", file)
    node.write("cluster.yaml", exported.replace("old-", "new-", 1))
    measure("plan, one change", "plan", file)
    measure("apply, one change", "apply", file)
    node.write("cluster.yaml", exported.replace("old-", "new-"))
    measure("apply, all changed", "apply", file)
    if is_live:
        node.daemon.kill()  # Stopping the resources takes long, and they are only files.


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", default="build/release")
    parser.add_argument("--counts", type=int, nargs="+", default=[1000, 10000])
    parser.add_argument("--targets", nargs="+", choices=["file", "daemon"], default=["file", "daemon"])
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    print("| Target | Resources | Command | Median time | CPU time of the command |\n|---|--:|---|--:|--:|")
    for target in options.targets:
        for count in options.counts:
            samples = collections.defaultdict(list)
            for _ in range(options.rounds):
                node = GateProcess(options.build)
                # As on a host, the run directory is in memory and the CIB is on disk.
                with tempfile.TemporaryDirectory(dir="/dev/shm") as memory:
                    pathlib.Path(node.path("run")).symlink_to(memory)
                    with node:
                        run_round(node, count, target == "daemon", samples)
            for name, times in samples.items():
                wall, cpu = (statistics.median(column) for column in zip(*times))
                print(f"| {target} | {count} | {name} | {wall:.2f} s | {cpu:.2f} s |", flush=True)


if __name__ == "__main__":
    main()
