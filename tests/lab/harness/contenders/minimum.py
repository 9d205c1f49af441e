# SPDX-License-Identifier: Apache-2.0
"""A script that does only the unavoidable steps, and has no need to detect a fault or to record anything."""

from ..lab import Lab
from ..network import HEARTBEAT
from ..postgresql_servers import ADDRESS, PostgresqlServers
from .contender import Contender

SETTINGS = """listen_addresses = '*'
wal_keep_size = 1GB
wal_log_hints = on
restart_after_crash = off
primary_conninfo = 'host={peer} user=postgres'"""
# pg_ctl would check only every 100 ms.
WAIT_FOR_REMOVAL = "while [ -e {path} ]; do sleep 0.002; done"
ADD_ADDRESS = f"ip address add {ADDRESS}/24 dev eth1 && {{ arping -q -U -c 1 -I eth1 {ADDRESS} >/dev/null 2>&1 & }}"
REMOVE_ADDRESS = f"ip address del {ADDRESS}/24 dev eth1"


class Minimum(Contender):
    detects_power_loss = False

    def __init__(self, lab: Lab) -> None:
        super().__init__(PostgresqlServers(lab))
        self._pgdata = self.servers.layout.pgdata
        self._postmaster = f"read -r pid <{self._pgdata}/postmaster.pid"

    def set_up(self) -> None:
        servers = self.servers
        servers.boot()
        servers.create_databases()
        for node in servers.nodes:
            servers.configure(node, SETTINGS.format(peer=self.peer(node)))
            servers.run(node, f"echo 'host replication postgres {HEARTBEAT}.0/24 trust' >>{servers.layout.config_directory}/pg_hba.conf")
        servers.start_by_hand("node1")
        servers.run("node1", ADD_ADDRESS)
        self.recover_from_crash("node2")

    def switch_over(self, old: str, new: str) -> None:
        self.servers.sql(old, "CHECKPOINT")
        stopped = WAIT_FOR_REMOVAL.format(path=f"{self._pgdata}/postmaster.pid")
        self.servers.run(old, f"{self._postmaster} && kill -INT $pid && {REMOVE_ADDRESS} && {stopped}")
        self._promote(new)
        self._follow(old)

    def crash(self, node: str) -> None:
        self.servers.run(node, f"{self._postmaster} && kill -KILL $pid $(</proc/$pid/task/$pid/children); {REMOVE_ADDRESS}")
        self._promote(self.peer(node))

    def recover_from_crash(self, node: str) -> None:
        self.servers.copy_by_hand(self.peer(node), node)
        self._follow(node)

    def _promote(self, node: str) -> None:
        promoted = WAIT_FOR_REMOVAL.format(path=f"{self._pgdata}/standby.signal")
        self.servers.run(node, f"{self._postmaster} && : >{self._pgdata}/promote && kill -USR1 $pid && {promoted} && {ADD_ADDRESS}")

    def _follow(self, node: str) -> None:
        """The replica's own list of synchronous replicas is empty, so that it accepts commits as soon as it is promoted."""
        self.servers.as_postgres(node, ": >$PGDATA/standby.signal && : >$PGDATA/postgresql.auto.conf")
        self.servers.start_by_hand(node)
        self.servers.sql(self.peer(node), "ALTER SYSTEM SET synchronous_standby_names = '*'; SELECT pg_reload_conf()")
