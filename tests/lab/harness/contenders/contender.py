# SPDX-License-Identifier: Apache-2.0
"""The operations that the benchmark requires of each manager."""

import abc
import contextlib

from ..errors import LabError
from ..postgresql_servers import PostgresqlServers
from ..process import poll

TIMEOUT_S = 180
# A demoted server can list its former replica until wal_sender_timeout.
REPLICAS = "SELECT sync_state FROM pg_stat_replication WHERE state = 'streaming' AND NOT pg_is_in_recovery()"


class Contender(abc.ABC):
    """Manages one primary and one replica."""

    has_address = True
    is_synchronous = True
    detects_power_loss = True
    polling_period = 0.0  # seconds between two checks of the manager

    def __init__(self, servers: PostgresqlServers) -> None:
        self.servers, self.lab = servers, servers.lab

    @abc.abstractmethod
    def set_up(self) -> None:
        """Boots the hosts, and creates the database with the writers' table."""

    @abc.abstractmethod
    def switch_over(self, old: str, new: str) -> None:
        """May return before the switchover has ended."""

    def crash(self, node: str) -> None:
        self.servers.signal_postmaster(node)

    def recover_from_crash(self, node: str) -> None:
        """The manual steps, if the manager requires any. They begin when the clients write again."""

    def recover_from_power_loss(self, node: str) -> None:
        self.lab.bmcs.boot(node)

    def fencing_end(self, survivor: str, since: float) -> float | None:
        """The time at which the manager learned that the lost node is off, if it reports that."""
        return None

    def peer(self, node: str) -> str:
        return next(other for other in self.servers.nodes if other != node)

    def has_replica(self, node: str) -> bool:
        with contextlib.suppress(LabError):
            return self.servers.sql(node, REPLICAS) == ("sync" if self.is_synchronous else "async")
        return False

    def wait_until_healthy(self) -> str:
        """Returns the primary as soon as the manager could fail over."""
        return poll("a primary with a replica", lambda: next(filter(self.has_replica, self.servers.nodes), None), TIMEOUT_S, 0.2)
