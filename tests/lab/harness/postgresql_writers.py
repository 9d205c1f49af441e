# SPDX-License-Identifier: Apache-2.0
"""Clients that commit numbered rows through the address and directly on each server, and the checks of their acknowledgements."""

import contextlib
import importlib.util
import time
from functools import partial
from typing import Iterable

from . import postgresql_oracle as oracle
from .errors import CannotRun, LabError
from .network import SERVICE
from .postgresql_oracle import Commit
from .postgresql_servers import ADDRESS, PostgresqlServers
from .process import poll
from .recorder import Recorder

THROUGH_ADDRESS = "address"


class PostgresqlWriters:
    """A context manager. A route is THROUGH_ADDRESS or the name of a node; None stands for all. Times are those of time.monotonic()."""

    def __init__(self, servers: PostgresqlServers, pause: float = 0.005, has_address: bool = True) -> None:
        """Each client waits for `pause` seconds between two commits."""
        if importlib.util.find_spec("psycopg2") is None:
            raise CannotRun("python3-psycopg2 is not installed: packaging/install-deps lab")
        self._servers, self._pause = servers, pause
        self._routes = {node: f"{SERVICE}.{servers.lab.numbers[node]}" for node in servers.nodes}
        self.main_route = THROUGH_ADDRESS if has_address else None
        if has_address:
            self._routes[THROUGH_ADDRESS] = ADDRESS
        self._client = Recorder(servers.lab, "postgresql_client.py", "postgresql-commits")
        self._log = open(self._client.record, "w+b")
        self._commits: list[Commit] = []
        self._partial_line = b""

    def __enter__(self) -> "PostgresqlWriters":
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self._log.close()

    def start(self) -> None:
        self._client.start(",".join(f"{route}={address}" for route, address in self._routes.items()), str(self._pause))

    def stop(self) -> None:
        self._client.stop()

    def commits(self, since: float = 0, route: str | None = None) -> list[Commit]:
        """The acknowledged commits that began after `since`."""
        self._read_log()
        return [commit for commit in self._commits if commit.begin > since and route in (None, commit.route)]

    def forget(self) -> None:
        """Excuses all earlier commits, for a test that gives up data on purpose."""
        self._read_log()
        self._commits.clear()

    def wait_for_writes(self, server: str | None = None, route: str | None = None, timeout: float = 120) -> Commit:
        """Returns the first commit that begins after this call, by default through the address and on any server."""
        begin, route = time.monotonic(), route or self.main_route

        def look() -> Commit | None:
            if not self._client.is_running():
                raise LabError("the writers are not running")
            return next((commit for commit in self._read_log() if commit.begin > begin
                         and route in (None, commit.route) and server in (None, commit.server)), None)

        return poll(f"a commit on {server or 'any server'} (route: {route or 'any'})", look, timeout)

    def longest_gap(self, since: float, route: str | None = None) -> float:
        """The longest time without an acknowledgement, by default through the address. Call wait_for_writes() first."""
        begin, end = oracle.longest_gap(self.commits(route=route or self.main_route), since)
        return end - begin

    def lost(self, node: str, commits: list[Commit]) -> list[Commit]:
        first = min(commit.number for commit in commits)
        return oracle.lost(commits, set(map(int, self._servers.sql(node, f"SELECT n FROM written WHERE n >= {first}").split())))

    def verify(self, nodes: Iterable[str] | None = None, since: float = 0, timeout: float = 30) -> int:
        """Raises LabError if there was a second writer, or if one of the nodes lacks a row that was acknowledged after `since`.

        A replica has `timeout` seconds to replay the rows. Returns their number."""
        if violations := oracle.second_writers(self.commits()):
            raise LabError("there was a second writer: " + "; ".join(violations))
        if not (commits := self.commits(since)):
            raise LabError("no commit was acknowledged")
        for node in self._servers.nodes if nodes is None else nodes:
            try:
                poll(f"all rows on {node}", partial(self._has_all, node, commits), timeout, 0.1)
            except LabError:
                if missing := self.lost(node, commits):
                    raise LabError(f"{node} lacks {len(missing)} acknowledged rows, from {missing[0]} to {missing[-1]}") from None
        return len(commits)

    def _has_all(self, node: str, commits: list[Commit]) -> bool:
        """The server may still be starting."""
        with contextlib.suppress(LabError):
            return not self.lost(node, commits)
        return False

    def _read_log(self) -> list[Commit]:
        """Returns the new commits."""
        *lines, self._partial_line = (self._partial_line + self._log.read()).split(b"\n")
        new = [Commit.parse(line.decode()) for line in lines]
        self._commits += new
        return new
