# SPDX-License-Identifier: Apache-2.0
"""Debian's Patroni in synchronous mode. etcd runs on three hosts, and PostgreSQL on the first two. Clients try both servers."""

import json

from .. import files
from ..events import wait_for_answer
from ..lab import Lab
from ..network import HEARTBEAT
from ..postgresql_servers import CLIENT_RULE, SCHEMA, PostgresqlServers
from ..process import poll
from .contender import TIMEOUT_S, Contender

DEFAULT_TIMEOUTS = {"ttl": 30, "loop_wait": 10, "retry_timeout": 10}
MINIMAL_TIMEOUTS = {"ttl": 20, "loop_wait": 1, "retry_timeout": 3}
ETCD = """ETCD_NAME={name}
ETCD_LISTEN_PEER_URLS=http://{address}:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://{address}:2380
ETCD_LISTEN_CLIENT_URLS=http://{address}:2379
ETCD_ADVERTISE_CLIENT_URLS=http://{address}:2379
ETCD_INITIAL_CLUSTER={members}
"""


class Patroni(Contender):
    has_address = False

    def __init__(self, lab: Lab, timeouts: dict[str, int]) -> None:
        super().__init__(PostgresqlServers(lab))
        self._timeouts, self.polling_period = timeouts, timeouts["loop_wait"]
        self._addresses = {name: f"{HEARTBEAT}.{number}" for name, number in lab.numbers.items()}

    def set_up(self) -> None:
        self.servers.boot("patroni", "python3-etcd", "etcd-server")
        self.servers.on_each(self._start_etcd)
        self.servers.run(self.servers.nodes.pop(), "systemctl disable patroni")
        for node in self.servers.nodes:
            files.write(self.lab.hosts[node].root, "/etc/patroni/config.yml", json.dumps(self._configuration(node)))
            self.servers.run(node, "systemctl enable --now patroni")
        self.servers.sql(self.wait_until_healthy(), SCHEMA)

    def switch_over(self, old: str, new: str) -> None:
        request = json.dumps({"leader": old, "candidate": new})
        self.servers.run(new, f"curl -sS --fail-with-body -d '{request}' http://{self._addresses[old]}:8008/switchover")

    def wait_until_healthy(self) -> str:
        """Patroni accepts a switchover only after both members have published their state."""
        primary = super().wait_until_healthy()
        host, url = self.lab.hosts[primary], f"http://{self._addresses[primary]}:8008/cluster"

        def is_published() -> bool:
            cluster = json.loads(wait_for_answer(host, f"curl -sf {url}", lambda answer: answer.code == 0).out)
            members = {(member["name"], member["role"], member["state"]) for member in cluster["members"]}
            return members == {(primary, "leader", "running"), (self.peer(primary), "sync_standby", "running")}

        poll("Patroni to publish the synchronous replica", is_published, TIMEOUT_S, 0.2)
        return primary

    def _start_etcd(self, node: str) -> None:
        members = ",".join(f"{name}=http://{address}:2380" for name, address in self._addresses.items())
        files.write(self.lab.hosts[node].root, "/etc/default/etcd", ETCD.format(name=node, address=self._addresses[node], members=members))
        self.servers.run(node, "systemctl enable --now etcd")

    def _configuration(self, node: str) -> dict[str, object]:
        address, layout = self._addresses[node], self.servers.layout
        return {
            "scope": "field", "name": node,
            "restapi": {"listen": f"{address}:8008", "connect_address": f"{address}:8008"},
            "etcd3": {"hosts": [f"{each}:2379" for each in self._addresses.values()]},
            "bootstrap": {"dcs": {**self._timeouts, "synchronous_mode": True, "postgresql": {"use_pg_rewind": True}},
                          "initdb": ["no-sync"]},
            "postgresql": {
                "listen": "*:5432", "connect_address": f"{address}:5432", "data_dir": layout.pgdata, "bin_dir": layout.bindir,
                "authentication": {"superuser": {"username": "postgres", "password": "lab"},
                                   "replication": {"username": "replicator", "password": "lab"}},
                "parameters": {"wal_log_hints": "on"},
                "pg_hba": ["local all all peer", CLIENT_RULE, "host all all all scram-sha-256", "host replication all all scram-sha-256"]}}
