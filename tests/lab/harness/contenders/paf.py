# SPDX-License-Identifier: Apache-2.0
"""Pacemaker with the agent pgsqlms of PostgreSQL Automatic Failover (PAF). Replication is asynchronous."""

import os

from ..errors import CannotRun
from ..lab import Lab
from ..narrator import Narrator
from ..network import HEARTBEAT
from ..postgresql_servers import ADDRESS, PostgresqlServers
from ..process import poll
from .contender import TIMEOUT_S, Contender

REPLICATION_ADDRESS = f"{HEARTBEAT}.10"
SETTINGS = f"""listen_addresses = '*'
wal_keep_size = 1GB
restart_after_crash = off
wal_retrieve_retry_interval = 1s
primary_conninfo = 'host={REPLICATION_ADDRESS} user=postgres application_name={{node}} connect_timeout=2'"""
# A server must not replicate from itself while it still has the address.
RULES = f"""host replication postgres {REPLICATION_ADDRESS}/32 reject
host replication postgres {{node}} reject
host replication postgres {HEARTBEAT}.0/24 trust"""
RESOURCES = (
    "resource create db ocf:heartbeat:pgsqlms bindir={layout.bindir} pgdata={layout.config_directory} datadir={layout.pgdata} "
    "--no-default-ops op monitor interval=4s timeout=30s role=Unpromoted op monitor interval=3s timeout=30s role=Promoted "
    "op start timeout=60s op stop timeout=60s op promote timeout=60s op demote timeout=120s op notify timeout=60s promotable notify=true",
    f"resource create db-vip ocf:heartbeat:IPaddr2 ip={ADDRESS} cidr_netmask=24 --group addresses",
    f"resource create replication-vip ocf:heartbeat:IPaddr2 ip={REPLICATION_ADDRESS} cidr_netmask=24 --group addresses",
    "constraint colocation add addresses with Promoted db-clone INFINITY",
    "constraint order promote db-clone then start addresses symmetrical=false",
    "constraint order demote db-clone then stop addresses symmetrical=false kind=Optional")


class Paf(Contender):
    is_synchronous = False
    polling_period = 3.0

    def __init__(self, lab: Lab) -> None:
        if not os.path.exists("/usr/sbin/pacemakerd"):
            raise CannotRun("pacemakerd is not installed: packaging/install-deps lab")
        super().__init__(PostgresqlServers(lab))
        self._admin = Narrator(lab)
        self._admin.shows_commands = False

    def set_up(self) -> None:
        servers = self.servers
        servers.boot("resource-agents-paf")
        servers.create_databases()
        for node in servers.nodes:
            servers.configure(node, SETTINGS.format(node=node))
            servers.run(node, f"echo '{RULES.format(node=node)}' >>{servers.layout.config_directory}/pg_hba.conf")
        servers.start_by_hand("node1")
        servers.copy_by_hand("node1", "node2")
        servers.stop_by_hand("node1")
        servers.run("node1", "mainstay cluster setup field node1 node2")
        servers.on_each(lambda node: servers.run(node, "systemctl start corosync pacemaker"))
        self._admin.type_until("node1", "crm_mon -1", expect=r"Online: \[ node1 node2 \]", timeout=TIMEOUT_S)
        servers.run("node1", "cibadmin --query >cib.xml")
        for command in (*self.lab.bmcs.device_commands(servers.nodes, program="", race_delay=""), *RESOURCES):
            servers.run("node1", f"mainstay -f cib.xml {command.format(layout=servers.layout)}")
        servers.run("node1", "cibadmin --replace --scope configuration --xml-file cib.xml")

    def switch_over(self, old: str, new: str) -> None:
        self.servers.run(new, f"crm_resource --ban --promoted --resource db-clone --node {old}")
        self._admin.type_until(new, f"ip -o address show to {ADDRESS}", expect=ADDRESS, timeout=TIMEOUT_S)
        self.servers.run(new, "crm_resource --wait && crm_resource --clear --resource db-clone")

    def recover_from_crash(self, node: str) -> None:
        self.wait_until_healthy()
        self.servers.run(node, "crm_resource --cleanup")

    def recover_from_power_loss(self, node: str) -> None:
        """The agent cannot use the data of a crashed server."""
        poll(f"fencing to power {node} on", lambda: self.lab.bmcs.is_on(node), TIMEOUT_S)
        self.lab.bmcs.boot(node)
        self._admin.type_until(self.peer(node), "crm_mon -1", expect=rf"OFFLINE: \[ {node} \]", timeout=TIMEOUT_S)
        self.servers.copy_by_hand(self.peer(node), node)
        self.servers.run(node, "systemctl start corosync pacemaker")

    def wait_until_healthy(self) -> str:
        """The primary's monitor lowers the replica's score until the replica has connected."""
        primary = super().wait_until_healthy()
        self._admin.type_until(primary, "crm_resource --wait && crm_mon -1A", expect=(r"master-db\s*: 1000", r"master-db\s*: 1001"),
                               timeout=TIMEOUT_S)
        return primary
