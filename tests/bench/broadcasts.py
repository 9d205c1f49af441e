#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Counts the messages that corosync delivers for common events, under Pacemaker and under one or more mainstay packages.

Each cluster manager has two booted hosts. The result is the lowest count of several rounds. That of a long event can include a
heartbeat.
"""

import argparse
import os
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "lab"))
from compare import ADDRESS, MAINSTAY, PACEMAKER, REMOVE, TOGETHER, WEB, Cluster, cib  # noqa: E402
from harness.lab import Lab  # noqa: E402
from harness.running import built_package  # noqa: E402

TOOLS = {MAINSTAY: "/usr/libexec/mainstay/crm", PACEMAKER: "/usr/sbin"}
PROMOTABLE = """<clone id="DB-clone"><meta_attributes id="DB-meta"><nvpair id="DB-p" name="promotable" value="true"/>
<nvpair id="DB-n" name="notify" value="true"/></meta_attributes>
<primitive id="DB" class="ocf" provider="pacemaker" type="Stateful"><operations>
<op id="DB-promoted" name="monitor" interval="10s" role="Promoted"/>
<op id="DB-unpromoted" name="monitor" interval="11s" role="Unpromoted"/></operations></primitive></clone>"""


def delivered(cluster):
    """The number of messages in process groups, once it has been constant for a second."""
    def read():
        return int(cluster.first.run("corosync-cmapctl -g runtime.services.cpg.3.rx").out.split()[-1])

    last, count = None, read()
    while last != count:
        time.sleep(1)
        last, count = count, read()
    return count


def count(cluster, node, command, is_done=None):
    before = delivered(cluster)
    cluster.command(node, command)
    if is_done:
        cluster.await_status(is_done)
    return delivered(cluster) - before


def attribute_write(cluster):
    return count(cluster, "node1", f"{TOOLS[cluster.manager]}/attrd_updater -n color -U $RANDOM$RANDOM")


def move(cluster):
    source = cluster.home()
    target, = set(cluster.lab.hosts) - {source}
    result = count(cluster, source, f"{cluster.manager.standby} {source}", lambda status: status.count(f"Started {target}") == 2)
    cluster.first.run(f"{cluster.manager.unstandby} {source}")
    return result


def local_recovery(cluster):
    result = count(cluster, cluster.home(), REMOVE, lambda status: "Failed Resource Actions" in status and "Started" in status)
    cluster.first.run(cluster.manager.cleanup)
    cluster.await_status(lambda status: "Failed Resource Actions" not in status)
    return result


def switchover(cluster):
    tool = f"{TOOLS[cluster.manager]}/crm_resource --resource DB-clone"
    status = cluster.await_status(lambda status: "Promoted: [" in status and "Unpromoted: [" in status)
    source = status.split("Promoted: [ ")[1].split()[0]
    result = count(cluster, source, f"{tool} --ban --promoted --node {source}",
                   lambda status: f"Unpromoted: [ {source} ]" in status and "Promoted: [" in status)
    cluster.first.run(f"{tool} --clear")
    return result


def measure(cluster, rounds):
    def lowest(event):
        return min(event(cluster) for _ in range(rounds))

    cluster.configure(cib(1000, ADDRESS + WEB, TOGETHER))
    counts = {"An attribute write": lowest(attribute_write), "A move of an address and Apache": lowest(move)}
    cluster.configure(cib(2000, ADDRESS, ""))
    counts["A local recovery"] = lowest(local_recovery)
    cluster.push(cib(3000, PROMOTABLE, ""))
    counts["A switchover with notifications"] = lowest(switchover)
    return counts


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("baselines", nargs="*", metavar="DEB", help="other mainstay packages, besides the newest in out/")
    parser.add_argument("--rounds", type=int, default=6)
    parser.add_argument("--pacemaker-rounds", type=int, default=2, help="0 omits Pacemaker")
    options = parser.parse_args()
    current = built_package("mainstay_*.deb")
    peers = [("mainstay", MAINSTAY, current, options.rounds)]
    peers += [(os.path.basename(package), MAINSTAY, package, options.rounds) for package in options.baselines]
    peers.append(("Pacemaker", PACEMAKER, current, options.pacemaker_rounds))
    for name, manager, package, rounds in peers:
        if rounds > 0:
            with Lab(["node1", "node2"], debs=[package]) as lab:
                for event, messages in measure(Cluster(name, manager, lab, rounds, ""), rounds).items():
                    print(f"{name:30} {event:35} {messages:3}", flush=True)


if __name__ == "__main__":
    main()
