#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""One mainstayd with many real mainstay-remoted processes on loopback. Usage: remotes.py BUILD [COUNT]; COUNT is even.

Each remote node has three Dummy resources that may also run on its neighbour. Five nodes are frozen and fenced in turn.
"""

import os
import re
import signal
import statistics
import sys
import threading
import time
from pathlib import Path

from load import children, cpu_ticks, primitive, status_value

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "component"))
from remote_cluster import FIRST_PORT, Cluster, connection, enter_namespaces  # noqa: E402


def configure(cluster, count):
    cluster.add_fence_device()
    cluster.run("resource", "defaults", "update", "resource-stickiness=100")
    resources = "".join(connection(f"far{number}", FIRST_PORT + number, 10) for number in range(count))
    resources += "".join(primitive(number, "Dummy") for number in range(3 * count))
    constraints = "".join(f'<rsc_location id="r{number}-on{other}" rsc="r{number}" node="far{number // 3 ^ other}" '
                          f'score="{50 - 40 * other}" resource-discovery="exclusive"/>' for number in range(3 * count) for other in (0, 1))
    cluster.add("configuration", f"<resources>{resources}</resources><constraints>{constraints}</constraints>")


def seconds(action):
    began = time.monotonic()
    action()
    return time.monotonic() - began


def failover(cluster, number):
    """Returns the milliseconds from the loss to the fencing request, and from the fence agent's end to the last start."""
    seen = {}

    def watch(log):
        while len(seen) < 2:
            for event in re.findall(r"event=(remote_lost|fencing_requested)", log.read()):
                seen.setdefault(event, time.monotonic())
            time.sleep(0.002)

    with open(cluster.directory / "node1/log", encoding="utf-8") as log:
        log.seek(0, os.SEEK_END)
        threading.Thread(target=watch, args=(log,), daemon=True).start()
        cluster.processes[f"far{number}"].send_signal(signal.SIGSTOP)
        states = [cluster.directory / f"far{number ^ 1}/agents/Dummy-r{3 * number + index}.state" for index in range(3)]
        cluster.until(lambda: all(state.exists() for state in states) and len(seen) == 2, pause=0.1)
    started = max(state.stat().st_mtime for state in states) - (cluster.directory / "fenced").stat().st_mtime
    return 1000 * (seen["fencing_requested"] - seen["remote_lost"]), 1000 * started


def main():
    enter_namespaces()
    count = int(sys.argv[2]) if len(sys.argv) > 2 else 200
    cluster = Cluster(sys.argv[1])
    for number in range(count):
        cluster.start_remote(f"far{number}", FIRST_PORT + number)
    took = seconds(lambda: (configure(cluster, count), cluster.run("status", "wait")))
    assert len(cluster.places()) == 4 * count + 1
    print(f"{count} remote nodes: connect, probe and start all: {took:.1f} s", flush=True)

    daemon = cluster.processes["node1"].pid
    link = next(pid for pid in children(daemon) if "remote" in Path(f"/proc/{pid}/comm").read_text())
    before = cpu_ticks(daemon) + cpu_ticks(link)
    time.sleep(10)
    print(f"idle CPU of mainstayd and mainstay-remote-link: {(cpu_ticks(daemon) + cpu_ticks(link) - before) / 10:.1f} %")
    query = [seconds(lambda: cluster.run("-n", tool="crm_node", on="far1")) for _ in range(11)]
    print(f"crm_node -n on a remote node: {1000 * statistics.median(query):.1f} ms")
    print(f"status: {seconds(lambda: cluster.run('status')):.2f} s", flush=True)

    rounds = [failover(cluster, number) for number in range(0, 10, 2)]
    for name, times in zip(("lost, until fencing is requested", "fenced, until its resources run elsewhere"), zip(*rounds)):
        print(f"{name}: median {statistics.median(times):.0f} ms, slowest {max(times):.0f} ms")
    cluster.run("status", "wait")
    assert len(cluster.fenced()) == len(rounds)
    for name, pid in (("mainstayd", daemon), ("mainstay-remote-link", link), ("mainstay-remoted", cluster.processes["far1"].pid)):
        print(f"{name}: {status_value(pid, 'VmRSS') / 1024:.0f} MB resident, {status_value(pid, 'VmHWM') / 1024:.0f} MB at most")

    sessions = cluster.log().count("event=remote_connected") + count - len(rounds)
    os.kill(link, signal.SIGKILL)
    took = seconds(lambda: cluster.until(lambda: cluster.log().count("event=remote_connected") >= sessions, pause=0.1))
    print(f"all sessions lost, until all are open again: {took:.1f} s")


if __name__ == "__main__":
    main()
