# SPDX-License-Identifier: Apache-2.0
"""mainstay with ocf:mainstay:postgresql."""

import time

from ..events import journal_since
from ..lab import Lab
from ..postgresql_cluster import PostgresqlCluster
from .contender import Contender


class Native(Contender):
    def __init__(self, lab: Lab, fast: bool = False) -> None:
        self.cluster = PostgresqlCluster(lab, fast=fast, race_delay="")
        super().__init__(self.cluster)

    def set_up(self) -> None:
        self.cluster.set_up()

    def switch_over(self, old: str, new: str) -> None:
        self.cluster.mainstay(f"resource move db-clone {new} --promoted", new)

    def recover_from_crash(self, node: str) -> None:
        """Self-healing would keep the failure for a minute, and so affect the next trials."""
        self.cluster.wait_until_healthy()
        self.cluster.mainstay("resource cleanup db")

    def fencing_end(self, survivor: str, since: float) -> float:
        offset = time.time() - time.monotonic()
        return journal_since(self.lab.hosts[survivor], since + offset, "event=fencing_ended", "mainstayd")[0] - offset

    def has_replica(self, node: str) -> bool:
        return super().has_replica(node) and len(self.cluster.members(node)) == 2

    def wait_until_healthy(self) -> str:
        return self.cluster.wait_until_healthy()
