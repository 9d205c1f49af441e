# SPDX-License-Identifier: Apache-2.0
"""A fenced cluster with the resource `db` of ocf:mainstay:postgresql, and the address `db-vip` on its primary.

    @pytest.mark.hosts(debs=DEBS)
    def test_crash(lab):
        cluster = PostgresqlCluster(lab)
        cluster.set_up(mode="strict")
        with cluster.diagnosed("crash"), PostgresqlWriters(cluster) as writers:
            cluster.signal_postmaster(cluster.primary())
            ...
            writers.verify()
"""

import contextlib
import json
import re
import shlex
from typing import Any, Iterable

from .bmc import RACE_DELAY
from .errors import LabError
from .lab import Lab
from .network import HEARTBEAT, SERVICE
from .postgresql_layouts import DEBIAN, Layout
from .postgresql_servers import ADDRESS, PostgresqlServers
from .process import poll

DEBS = ("mainstay", "mainstay-agent-postgresql")
NOTE = "/var/lib/mainstay-postgresql/db/note"
REPLICATION = "SELECT count(*), count(*) FILTER (WHERE sync_state = 'sync') FROM pg_stat_replication WHERE state = 'streaming'"


class PostgresqlCluster(PostgresqlServers):
    """set_up() runs all steps. A test that prepares something between them calls the steps itself."""

    timeout = 120.0
    poll_interval = 0.2
    description = f"timeout 10 mainstay status --full; timeout 10 mainstay resource record db; cat {NOTE}; {PostgresqlServers.description}"

    def __init__(self, lab: Lab, layout: Layout = DEBIAN, fast: bool = False, second_link: bool = False,
                 priority_fencing_delay: str = "", race_delay: str = RACE_DELAY) -> None:
        """Of two nodes, the primary wins a fence race if `priority_fencing_delay` is set. Otherwise node1 wins, by `race_delay`."""
        super().__init__(lab, layout)
        self.fast, self.second_link, self.priority_fencing_delay = fast, second_link, priority_fencing_delay
        self.race_delay = "" if priority_fencing_delay else race_delay
        self.parameters: dict[str, str] = {}

    def set_up(self, empty: bool = False, **parameters: str) -> str:
        """Returns the primary, which is node1."""
        self.boot()
        self.create_databases(empty)
        self.create_cluster()
        self.create_resource(**parameters)
        return self.wait_until_healthy()

    def create_cluster(self, options: str = "") -> None:
        """The cluster starts at boot and has self-healing. `options` are further arguments of `cluster setup`."""
        nodes = [f"{name} addr={HEARTBEAT}.{number} addr={SERVICE}.{number}" if self.second_link else name
                 for name, number in self.lab.numbers.items() if name in self.nodes]
        self.mainstay(f"cluster setup field {' '.join(nodes)} {options} --start --enable --wait={self.timeout:.0f}")
        self.mainstay("property set self-healing=true")
        for command in self.lab.bmcs.device_commands(self.nodes, race_delay=self.race_delay):
            self.run(self.nodes[0], command)
        if self.priority_fencing_delay:
            self.mainstay(f"property set priority-fencing-delay={self.priority_fencing_delay}")
            self.mainstay("resource defaults update priority=1")
        if self.fast:
            self.mainstay("cluster profile fast")

    def create_resource(self, **parameters: str) -> None:
        self.parameters = {"pgdata": self.layout.pgdata, **parameters}
        words = " ".join(shlex.quote(f"{name}={value}") for name, value in self.parameters.items())
        self.mainstay(f"resource create db ocf:mainstay:postgresql {words} {self.layout.parameters} promotable")
        self.mainstay(f"resource create db-vip ocf:heartbeat:IPaddr2 ip={ADDRESS} cidr_netmask=24 --disabled")
        self.mainstay("constraint colocation add db-vip with Promoted db-clone INFINITY")
        self.mainstay("constraint order promote db-clone then start db-vip")
        self.mainstay("resource enable db-vip")

    def mainstay(self, arguments: str, node: str | None = None) -> str:
        """Runs the command on the node, by default on the first one that has power. Raises LabError."""
        if not (nodes := [node] if node else self.running_nodes()):
            raise LabError(f"all hosts are off; cannot run: mainstay {arguments}")
        return self.run(nodes[0], f"mainstay {arguments}", timeout=self.timeout + 30).out

    def status(self, asked: str | None = None) -> dict[str, Any]:
        return json.loads(self.mainstay("status --json 2>/dev/null", asked))

    def record(self, asked: str | None = None) -> dict[str, str]:
        return _pairs(self.mainstay("resource record db", asked))

    def members(self, asked: str | None = None) -> set[str]:
        return _names(self.record(asked).get("members", ""))

    def primary(self, asked: str | None = None) -> str:
        """The primary according to the record, or an empty string."""
        return self.record(asked).get("primary", "")

    def replicas(self) -> list[str]:
        primary = self.primary()
        return [node for node in self.nodes if node != primary]

    def details(self, node: str, asked: str | None = None) -> dict[str, Any]:
        """The instance's named values as strings, with `summary` and `fit_for_promotion`. Empty if it reports none."""
        return _details(self.status(asked), node)

    def note(self, node: str) -> dict[str, str]:
        return _pairs(self.run(node, f"cat {NOTE} 2>/dev/null", check=False).out)

    def agent_log(self, node: str) -> str:
        return self.run(node, "journalctl -q -o cat -u mainstayd; journalctl -q -o cat -t postgresql-db-repair").out

    def repairs(self, node: str) -> list[str]:
        """The repairs that the agent has found necessary: "rewind" or "copy"."""
        return re.findall(r"the data requires a (rewind|copy)", self.agent_log(node))

    def wait_for_notice(self, pattern: str, asked: str | None = None) -> str:
        """Returns the line of `status` that matches."""
        def look() -> str | None:
            text = self.run(asked or self.running_nodes()[0], "mainstay status", check=False).out
            return next((line for line in text.splitlines() if re.search(pattern, line)), None)

        return poll(f"'{pattern}' in the status", look, self.timeout, self.poll_interval)

    def diverge(self, *statements: str) -> None:
        """Crashes the primary after it has created the table `diverged` and run the statements, which no replica receives."""
        primary = self.primary()
        senders = self.sql(primary, "SELECT pid FROM pg_stat_replication").replace("\n", " ")
        statements = ("SET synchronous_commit = local", "CREATE TABLE diverged ()", *statements)
        commands = " ".join(f"-c {shlex.quote(each)}" for each in statements)
        self.as_postgres(primary, f"kill -STOP {senders} && psql -Xq {commands} && kill -KILL $(head -1 $PGDATA/postmaster.pid) {senders}")
        poll("a failover", lambda: self.primary() != primary, self.timeout, self.poll_interval)

    def wait_for_state(self, node: str, *states: str, asked: str | None = None) -> dict[str, Any]:
        """Returns the details as soon as they have one of the states."""
        def look() -> dict[str, Any] | None:
            with contextlib.suppress(LabError):
                if (details := self.details(node, asked)).get("state") in states:
                    return details
            return None

        return poll(f"the state {' or '.join(states)} on {node}", look, self.timeout, self.poll_interval)

    def wait_until_healthy(self, nodes: Iterable[str] | None = None, timeout: float | None = None) -> str:
        """Waits until one of the nodes is the primary and has the address, and the others are its synchronous replicas.

        Returns the primary. The default for `nodes` is all nodes. Replicas that the parameters make asynchronous must only stream."""
        expected = list(self.nodes if nodes is None else nodes)
        problems = []

        def look() -> str | None:
            try:
                return self.check_health(expected)
            except LabError as error:
                problems.append(error)
                return None

        try:
            return poll("a healthy database", look, timeout or self.timeout, self.poll_interval)
        except LabError as error:
            raise LabError(f"{error}: {problems[-1]}") from None

    def check_health(self, nodes: list[str]) -> str:
        """Returns the primary, or raises LabError with the first problem. Reports can be old, so the servers must confirm them."""
        status, record = self.status(nodes[0]), self.record(nodes[0])
        primary = record.get("primary", "")
        _require(primary in nodes, f"the record is {record}")
        for node in nodes:
            details = _details(status, node)
            _require(details.get("state") == ("primary" if node == primary else "streaming"), f"{node} reports {details}")
        members = set(nodes) - (_names(self.parameters.get("async_nodes", "")) - {primary})
        _require(_names(record.get("members", "")) == members, f"the record is {record}")
        synchronous = set() if self.parameters.get("mode") == "async" else members - {primary}
        for node in synchronous:
            details = _details(status, node)
            _require(details.get("synchronous") == "1" and details.get("fit_for_promotion", True), f"{node} reports {details}")
        _require(not status["in_flight"], f"actions are in progress: {status['in_flight']}")
        seen = self.sql(primary, f"SELECT pg_is_in_recovery(); {REPLICATION}", timeout=self.timeout / 10).split()
        _require(seen == ["f", f"{len(nodes) - 1}|{len(synchronous)}"], f"recovery and streaming|synchronous replicas of {primary}: {seen}")
        _require(bool(self.run(primary, f"ip -o address show to {ADDRESS}").out), f"{primary} does not have the address")
        return primary


def _require(condition: bool, problem: str) -> None:
    if not condition:
        raise LabError(problem)


def _pairs(text: str) -> dict[str, str]:
    return dict(word.split("=", 1) for word in text.split() if "=" in word)


def _names(text: str) -> set[str]:
    return set(text.replace(",", " ").split())


def _details(status: dict[str, Any], node: str) -> dict[str, Any]:
    for entry in status.get("details", []):
        if (entry["resource"], entry["node"]) == ("db", node):
            return {**entry["values"], **{key: entry[key] for key in ("summary", "fit_for_promotion") if key in entry}}
    return {}
