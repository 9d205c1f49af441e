# SPDX-License-Identifier: Apache-2.0
"""The time without writes under the native PostgreSQL agent, Patroni, PAF and a minimal script. Only correctness is asserted."""

import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest

from harness import postgresql_oracle as oracle
from harness.contenders.contender import TIMEOUT_S
from harness.contenders.minimum import Minimum
from harness.contenders.native import Native
from harness.contenders.paf import Paf
from harness.contenders.patroni import DEFAULT_TIMEOUTS, MINIMAL_TIMEOUTS, Patroni
from harness.postgresql_cluster import DEBS
from harness.postgresql_repairs import add_ballast, crash_with_diverged_data
from harness.postgresql_writers import PostgresqlWriters
from harness.process import poll

pytestmark = pytest.mark.hosts(debs=DEBS)

# The number of hosts, and the class.
CONTENDERS = {
    "minimum": (2, Minimum),
    "native": (2, Native),
    "native_fast": (2, partial(Native, fast=True)),
    "patroni_minimal": (3, partial(Patroni, timeouts=MINIMAL_TIMEOUTS)),
    "patroni_default": (3, partial(Patroni, timeouts=DEFAULT_TIMEOUTS)),
    "paf": (2, Paf),
}
GIGABYTE_SCALE = 68
TRANSACTIONS_BEFORE_FAULT = 10_000


class Table:
    def __init__(self):
        self._cells = {}

    def add(self, column, row, seconds):
        print(f"-- {column}: {row}: {seconds:.2f} s", flush=True)
        self._cells.setdefault((row, column), []).append(seconds)

    def text(self):
        rows, columns = (list(dict.fromkeys(key[part] for key in self._cells)) for part in (0, 1))
        lines = [f"| Seconds: median (range) | {' | '.join(columns)} |", "|---|" + "--:|" * len(columns)]
        return "\n".join(lines + [f"| {row} | {' | '.join(self._cell(row, column) for column in columns)} |" for row in rows])

    def _cell(self, row, column):
        values = self._cells.get((row, column))
        return f"{statistics.median(values):.2f} ({min(values):.2f} to {max(values):.2f})" if values else ""


class Trials:
    """Each trial takes the primary, and returns when the clients write again."""

    def __init__(self, contender, writers, report):
        self.contender, self.writers, self.report = contender, writers, report

    def repeat(self, trial, rounds):
        for number in range(rounds):
            primary = self.contender.wait_until_healthy()
            self.writers.wait_for_writes(primary)
            # The manager has just run its check. The faults must be spread evenly over its period, after a second of writes.
            time.sleep(1 + self.contender.polling_period * (number + 0.5) / rounds)
            trial(primary)
        self.contender.wait_until_healthy()
        self.writers.verify()

    def switchover(self, old):
        new, begin = self.contender.peer(old), time.monotonic()
        with ThreadPoolExecutor() as administrator:
            command = administrator.submit(self.contender.switch_over, old, new)
            try:
                self.writers.wait_for_writes(new)
                replica_is_back = self._wait_for_replica(new)
            finally:
                command.result()
        stopped, _ = self._report_gap("Switchover", begin)
        if self.contender.is_synchronous:
            self.report("Switchover, until a synchronous replica is back", replica_is_back - stopped)

    def crash(self, primary):
        begin = time.monotonic()
        self.contender.crash(primary)
        self.writers.wait_for_writes()
        self.contender.recover_from_crash(primary)
        self.contender.wait_until_healthy()
        self._report_gap("Crash of the primary's server", begin)

    def power_loss_of_primary(self, primary):
        self._power_loss("Power loss of the primary", primary)
        if not self.contender.is_synchronous:
            self.writers.forget()
            self.writers.wait_for_writes()

    def power_loss_of_replica(self, primary):
        self._power_loss("Power loss of the replica", self.contender.peer(primary))

    def _power_loss(self, row, victim):
        begin = time.monotonic()
        self.contender.lab.hosts[victim].power_off()
        self.writers.wait_for_writes()
        self.contender.recover_from_power_loss(victim)
        _, resumed = self._report_gap(row, begin)
        if fenced := self.contender.fencing_end(self.contender.peer(victim), begin):
            self.report(f"{row}, after the fencing", resumed - fenced)

    def _wait_for_replica(self, primary):
        poll("the replica", partial(self.contender.has_replica, primary), TIMEOUT_S, 0.05)
        return time.monotonic()

    def _report_gap(self, row, begin):
        self.writers.wait_for_writes()
        stopped, resumed = oracle.longest_gap(self.writers.commits(route=self.writers.main_route), begin)
        self.report(row, resumed - stopped)
        return stopped, resumed


class LoadedTrials(Trials):
    """pgbench runs on the primary of the native agent, until the fault disconnects it."""

    def switchover(self, old):
        self._start_load(old)
        super().switchover(old)

    def rewind(self, old):
        cluster, new, repairs = self.contender.cluster, self.contender.peer(old), set()
        self._start_load(old)
        crash_with_diverged_data(cluster, old)
        begin = self.writers.wait_for_writes(new).end

        def has_rejoined():
            repairs.add(cluster.note(old).get("repair"))
            return self.contender.has_replica(new)

        poll(f"{old} to rejoin", has_rejoined, TIMEOUT_S, 0.1)
        self.report("Rewind, from the failover until a synchronous replica is back", time.monotonic() - begin)
        assert "rewinding" in repairs and "copying" not in repairs, f"the agent was expected to rewind: {repairs}"
        self.contender.recover_from_crash(old)

    def _start_load(self, primary):
        cluster = self.contender.cluster
        cluster.sql(primary, "TRUNCATE pgbench_history")
        cluster.run(primary, f"systemd-run --collect --uid=postgres {cluster.layout.bindir}/pgbench --no-vacuum -c 4 -T {TIMEOUT_S}")
        poll("pgbench", lambda: int(cluster.sql(primary, "SELECT count(*) FROM pgbench_history")) > TRANSACTIONS_BEFORE_FAULT, TIMEOUT_S, 1)


@pytest.fixture(scope="module")
def table():
    results = Table()
    yield results
    print(f"\n{results.text()}", flush=True)


@pytest.mark.parametrize("name, node_count", [pytest.param(name, count, id=name) for name, (count, _) in CONTENDERS.items()])
def test_time_without_writes(lab, table, pytestconfig, name):
    contender, rounds = CONTENDERS[name][1](lab), pytestconfig.option.rounds
    with contender.servers.diagnosed(f"time_without_writes-{name}"):
        contender.set_up()
        with PostgresqlWriters(contender.servers, has_address=contender.has_address) as writers:
            trials = Trials(contender, writers, partial(table.add, name))
            trials.repeat(trials.switchover, rounds)
            trials.repeat(trials.crash, rounds)
            if contender.detects_power_loss:
                trials.repeat(trials.power_loss_of_primary, (rounds + 1) // 2)
                trials.repeat(trials.power_loss_of_replica, (rounds + 1) // 2)


def test_gigabyte_under_pgbench(lab, table, pytestconfig):
    contender, rounds = Native(lab), (pytestconfig.option.rounds + 1) // 2
    with contender.cluster.diagnosed("gigabyte_under_pgbench"):
        primary = contender.cluster.set_up()
        add_ballast(contender.cluster, primary)
        contender.cluster.as_postgres(primary, f"pgbench --initialize --quiet --scale={GIGABYTE_SCALE}", timeout=900)
        with PostgresqlWriters(contender.cluster) as writers:
            trials = LoadedTrials(contender, writers, partial(table.add, "native, 1 GB under pgbench"))
            trials.repeat(trials.switchover, rounds)
            trials.repeat(trials.rewind, rounds)
