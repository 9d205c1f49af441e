# SPDX-License-Identifier: Apache-2.0
"""Random faults of the native PostgreSQL agent's cluster. It must heal without a command, lose no commit and have one writer."""

import contextlib
import itertools
import random
import shlex
import time
from collections import Counter
from functools import partial

import pytest

from harness import postgresql_repairs as repairs
from harness.errors import LabError
from harness.network import SERVICE
from harness.postgresql_cluster import DEBS, PostgresqlCluster
from harness.postgresql_faults import CAUSES_OF_FENCING, COMMANDS, FAULTS, INTERRUPTIONS, mount_small_disks, wait_until_healed
from harness.postgresql_writers import PostgresqlWriters

# The number of nodes, the options of the cluster, and the parameters of the resource.
SHARDS = {
    "2a": (2, {"race_delay": "2s"}, {}),
    "2b": (2, {"priority_fencing_delay": "2s"}, {"replication_network": f"{SERVICE}.0/24"}),
    "3a": (3, {}, {}),
    "3b": (3, {"second_link": True}, {"mode": "strict"}),
}
JOBS = ("during a rewind", "during a copy")
# A fault may end before it is detected, during the reaction, or after a silent replica has left the synchronous set.
DURATIONS = ((0, 1), (1, 4), (5, 7))
# Each round has every fault once, and these more often.
DECK = (*FAULTS, *COMMANDS, "postmaster killed", "power lost", "power lost", "move", *JOBS * 4)


class Run:
    """The seed determines each fault, its duration and the role that it strikes."""

    def __init__(self, cluster, writers, seed):
        self.cluster, self.writers, self.dice = cluster, writers, random.Random(seed)
        self.history = []
        self.counts = Counter()

    def draw(self, deck):
        while True:
            yield from self.dice.sample(deck, len(deck))

    def suffer(self, name):
        cluster, begin, switched = self.cluster, time.monotonic(), len(self.cluster.lab.bmcs.switched)
        primary, replica = cluster.primary(), self.dice.choice(cluster.replicas())
        self.history.append(f"{time.strftime('%T')} fault {len(self.history) + 1}, primary {primary}:")
        if name in JOBS:
            name = self._interrupt(name, primary, replica)
        else:
            self._strike(name, {**FAULTS, **COMMANDS}[name], self.dice.choice((primary, replica)))
        wait_until_healed(cluster)
        self.writers.wait_for_writes()
        self.writers.verify(since=begin)
        # Only an administrator deletes these, and a hundred faults would fill the small disk with them.
        aside = f"{cluster.layout.pgdata}.mainstay"
        cluster.on_each(lambda node: cluster.run(node, f"rm -rf {aside}/wal-* {aside}/kept-*"))
        powered_off = [node for node, state in cluster.lab.bmcs.switched[switched:] if state == "off"]
        self.history[-1] += (f"; healthy after {time.monotonic() - begin:.1f} s, {self.writers.longest_gap(begin):.1f} s without writes" +
                             "".join(f", {node} was powered off" for node in powered_off))
        print(f"-- {self.history[-1]}", flush=True)
        assert not powered_off or name in CAUSES_OF_FENCING, "a node was fenced without a cause"

    def _interrupt(self, job, primary, replica):
        """Returns the name of the fault."""
        name, strikes_source, delay = self.dice.choice(list(INTERRUPTIONS)), self.dice.random() < 0.4, self.dice.uniform(0, 0.15)
        self.history[-1] += f" {job},"
        begin_job, node = (repairs.begin_rewind, primary) if job == JOBS[0] else (repairs.begin_copy, replica)
        is_in_time = begin_job(self.cluster, node, delay)
        self.counts[job if is_in_time else "after the job"] += 1
        self.history[-1] += f" which {'runs' if is_in_time else 'has ended'} on {node},"
        victim = self.cluster.primary() if name == "postmaster killed" or strikes_source and name != "job killed" else node
        self._strike(name, INTERRUPTIONS[name], victim, partial(repairs.resume_job, self.cluster, node))
        return name

    def _strike(self, name, fault, node, resume=lambda: None):
        seconds = self.dice.uniform(*self.dice.choice(DURATIONS))
        self.history[-1] += f" {name} on {node}"
        end = fault(self.cluster, node)
        resume()
        if end:
            self.history[-1] += f" for {seconds:.1f} s"
            time.sleep(seconds)
            # The fencing of the node also ends a fault.
            with contextlib.nullcontext() if name in COMMANDS else contextlib.suppress(LabError):
                end()


def set_up(lab, options, parameters):
    cluster = PostgresqlCluster(lab, fast=True, **options)
    mount_small_disks(cluster)
    cluster.boot()
    cluster.create_databases()
    cluster.on_each(lambda node: cluster.configure(node, "shared_buffers = 16MB\nmin_wal_size = 32MB\nmax_wal_size = 64MB"))
    cluster.create_cluster()
    cluster.create_resource(**parameters)
    return cluster


@pytest.mark.hosts(debs=DEBS)
@pytest.mark.parametrize("shard, node_count", [pytest.param(shard, nodes, id=shard) for shard, (nodes, *_) in SHARDS.items()])
def test_random_faults(lab, pytestconfig, shard):
    options = pytestconfig.option
    seed = options.seed or random.SystemRandom().randrange(1, 1_000_000)
    print(f"seed {seed}", flush=True)
    cluster = set_up(lab, *SHARDS[shard][1:])
    with cluster.diagnosed(f"random_faults-{shard}"), PostgresqlWriters(cluster, pause=0.03) as writers:
        repairs.add_ballast(cluster, wait_until_healed(cluster))
        writers.wait_for_writes()
        run = Run(cluster, writers, f"{seed}/{shard}")
        try:
            for name in itertools.islice(run.draw(options.fault or DECK), options.faults):
                run.suffer(name)
            rows = writers.verify()
        except Exception:
            chosen = "".join(f" --fault {shlex.quote(name)}" for name in options.fault or ())
            print("-- the faults:", *run.history, sep="\n")
            print(f"-- to repeat: pytest tests/lab/nightly/postgresql_faults.py -k '[{shard}]' --seed {seed} "
                  f"--faults {len(run.history)}{chosen}", flush=True)
            raise
    print(f"-- {options.faults} faults and {rows} acknowledged rows; interruptions: {dict(run.counts)}", flush=True)
    assert run.counts["after the job"] <= max(3, run.counts.total() / 2), "most interruptions have missed their job"
