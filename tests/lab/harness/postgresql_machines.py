# SPDX-License-Identifier: Apache-2.0
"""Virtual machines with PostgreSQL and its native agent."""

import contextlib
from typing import Callable, Iterator, Sequence

from . import packages
from .lab import Lab
from .postgresql_cluster import PostgresqlCluster
from .virtual_host import VirtualHost

TIMEOUT_S = 600  # The processors are emulated.


@contextlib.contextmanager
def opened(open_lab: Callable, test: object, nodes: Sequence[str], debs: Sequence[str]) -> Iterator[Lab]:
    """The agent's package requires libpq, so it is installed after PostgreSQL."""
    with open_lab(test, nodes, debs[:1], VirtualHost) as lab:
        for host in lab.hosts.values():
            packages.install_before_boot(host, ["postgresql"])
            host.install_debs(debs[1:])
        yield lab


def with_databases(lab: Lab) -> PostgresqlCluster:
    """Boots the machines. They have no cluster yet."""
    cluster = PostgresqlCluster(lab)
    cluster.timeout, cluster.poll_interval = TIMEOUT_S, VirtualHost.poll_interval
    cluster.boot()
    cluster.create_databases()
    cluster.on_each(lambda node: cluster.configure(node, "shared_buffers = 16MB"))
    return cluster
