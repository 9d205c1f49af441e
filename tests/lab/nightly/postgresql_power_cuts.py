# SPDX-License-Identifier: Apache-2.0
"""Power cuts of the native PostgreSQL agent's cluster on virtual machines, which lose their page cache as containers do not."""

import random
import time

import pytest

from harness import postgresql_machines, postgresql_repairs as repairs
from harness.postgresql_cluster import DEBS
from harness.postgresql_faults import wait_until_healed
from harness.postgresql_machines import TIMEOUT_S
from harness.postgresql_writers import PostgresqlWriters

NODES = ("node1", "node2")
# A BMC does not respond while its machine boots. The survivor must therefore fence a machine before the lab restores its power.
FENCING_S = 180
# The job that runs, and the nodes that lose their power. The replica is the node with the job.
CUTS = ((None, "primary"), (None, "primary"), (None, "replica"), (None, "both"), (None, "both"),
        ("rewind", "replica"), ("rewind", "both"), ("copy", "replica"), ("copy", "both"), ("copy", "primary"))


@pytest.fixture
def lab(request, open_lab, debs):
    with postgresql_machines.opened(open_lab, request.node, NODES, debs) as lab:
        yield lab


def set_up(lab):
    cluster = postgresql_machines.with_databases(lab)
    # The first run of a fence agent takes an emulated processor longer than `stonith create` waits for metadata.
    cluster.run(NODES[0], "fence_ipmilan -o metadata", timeout=TIMEOUT_S)
    cluster.create_cluster("totem token=8000")
    cluster.mainstay("resource op defaults update timeout=120s")
    # The agent must make its own files durable, so this is the last sync.
    cluster.on_each(lambda node: cluster.run(node, "sync"))
    cluster.create_resource()
    return cluster


def cut_power(cluster, nodes, marker):
    """Leaves a file that was not synced. No machine may notice the loss of the other."""
    cluster.on_each(lambda node: cluster.run(node, f"echo written >{marker}"), nodes)
    for node in nodes:
        cluster.lab.hosts[node].suspend()
    for node in nodes:
        cluster.lab.bmcs.switch_off(node)


def begin_job(cluster, job, seconds):
    """Returns the primary and the replica after `seconds` of the job, or of plain writes."""
    primary, replica = cluster.primary(), cluster.replicas()[0]
    if job is None:
        time.sleep(seconds)
        return primary, replica
    if job == "rewind":
        primary, replica = replica, primary
    is_in_time = (repairs.begin_rewind if job == "rewind" else repairs.begin_copy)(cluster, replica, seconds)
    print(f"-- the {job} {'is unfinished' if is_in_time else 'has ended'}", flush=True)
    return primary, replica


@pytest.mark.hosts(debs=DEBS)
def test_no_acknowledged_commit_is_lost(lab, admin, pytestconfig):
    seed, count = pytestconfig.option.seed or 1, pytestconfig.option.power_cuts
    dice = random.Random(seed)
    cuts = [cut for _ in range(0, count, len(CUTS)) for cut in dice.sample(CUTS, len(CUTS))][:count]
    cluster = set_up(lab)
    unsynced_losses = 0
    with cluster.diagnosed("no_acknowledged_commit_is_lost"), PostgresqlWriters(cluster, pause=0.03) as writers:
        repairs.add_ballast(cluster, wait_until_healed(cluster, TIMEOUT_S))
        for number, (job, victims) in enumerate(cuts, 1):
            admin.chapter(f"seed {seed}, power cut {number}: {victims}" + (f", during a {job}" if job else ""))
            writers.wait_for_writes(timeout=TIMEOUT_S)
            primary, replica = begin_job(cluster, job, dice.uniform(0, 2))
            nodes, marker = {"primary": [primary], "replica": [replica], "both": NODES}[victims], f"/root/unsynced-{number}"
            cut_power(cluster, nodes, marker)
            repairs.resume_job(cluster, replica)
            if victims == "both":
                cluster.on_each(lab.bmcs.switch_on)
            wait_until_healed(cluster, TIMEOUT_S, FENCING_S)
            writers.wait_for_writes(timeout=TIMEOUT_S)
            admin.say(f"both nodes have all {writers.verify(timeout=TIMEOUT_S / 10)} acknowledged rows")
            unsynced_losses += sum("written" not in cluster.run(node, f"grep -s . {marker}", check=False).out for node in nodes)
    admin.claim(unsynced_losses > 0, f"a file without a sync was lost {unsynced_losses} times")
