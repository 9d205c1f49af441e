# SPDX-License-Identifier: Apache-2.0
"""A client commits rows through a switchover, a crash and a power loss: shown by ./demo --postgresql."""

import time
from typing import Callable

from .lab import Lab
from .narrator import Narrator
from .postgresql_cluster import PostgresqlCluster
from .postgresql_writers import PostgresqlWriters


class PostgresqlStory:
    def __init__(self, lab: Lab, narrator: Narrator) -> None:
        self.lab, self.admin, self.cluster = lab, narrator, PostgresqlCluster(lab)
        self.rows: list[tuple[str, float, int]] = []

    def tell(self) -> None:
        self.set_up()
        with PostgresqlWriters(self.cluster) as writers:
            self.suffer(writers, "2. Switchover", lambda node: self.admin.type(node, "mainstay resource move db-clone --promoted"))
            self.suffer(writers, "3. Crash of the primary's server", self.cluster.signal_postmaster)
            self.suffer(writers, "4. Power loss of the primary", lambda node: self.lab.hosts[node].power_off())
            acknowledged = writers.verify()
        print(f"\n{'event':<32}{'without writes':>16}{'lost rows':>11}")
        for event, seconds, lost in self.rows:
            print(f"{event:<32}{seconds:>14.2f} s{lost:>11}")
        print(f"\nBoth nodes have all {acknowledged} acknowledged rows, and only one server accepted writes at any time.\n"
              "Most of the time after the power loss is corosync's detection. docs/performance.md compares Patroni and PAF.", flush=True)

    def set_up(self) -> None:
        self.admin.chapter("1. Boot two hosts, install PostgreSQL and create a fenced cluster")
        self.cluster.boot()
        self.cluster.create_databases()
        self.cluster.create_cluster()
        self.admin.say("node1 has a database, and node2 has Debian's unused one. One command and an address are the whole setup:\n"
                       f"   mainstay resource create db ocf:mainstay:postgresql pgdata={self.cluster.layout.pgdata} promotable")
        self.cluster.create_resource()
        self.cluster.wait_until_healthy()
        self.show_servers()

    def suffer(self, writers: PostgresqlWriters, event: str, fault: Callable[[str], object]) -> None:
        self.admin.chapter(event)
        old = writers.wait_for_writes().server
        begin, earlier_repairs = time.monotonic(), len(self.cluster.repairs(old))
        fault(old)
        new = writers.wait_for_writes(next(node for node in self.cluster.nodes if node != old)).server
        seconds, lost = writers.longest_gap(begin), len(writers.lost(new, writers.commits()))
        self.admin.say(f"{new} has replaced {old} as the primary: {seconds:.2f} s without writes, {lost} acknowledged rows lost")
        self.rows.append((event.partition(" ")[2], seconds, lost))
        if self.lab.hosts[old].pid is None:
            self.lab.bmcs.boot(old)
        self.cluster.wait_until_healthy()
        repair = "".join(f", with a {name}" for name in self.cluster.repairs(old)[earlier_repairs:][-1:])
        self.admin.say(f"{old} has rejoined by itself after {time.monotonic() - begin:.1f} s{repair}")
        self.show_servers()

    def show_servers(self) -> None:
        for line in self.cluster.mainstay("status").splitlines():
            if "* db on " in line:
                print(line, flush=True)
