# SPDX-License-Identifier: Apache-2.0
"""A fenced cluster with an agent whose actions a test can hold. The agent's log is the evidence."""

import shutil

from .remote_cluster import RemoteCluster
from .running import AGENT_SOURCES

GATED = "ocf:lab:Gated"
LOG = "/var/log/gated"


class GatedCluster(RemoteCluster):
    def __init__(self, lab):
        super().__init__(lab)
        for host in lab.hosts.values():
            shutil.copy(f"{AGENT_SOURCES}/gated", f"{host.root}/usr/lib/ocf/resource.d/lab/Gated")

    def configure(self, *lines):
        """Applies the commands as one change, waits until the cluster is idle, and empties the logs."""
        edits = " && ".join(f"mainstay -f /root/cib.xml {line}" for line in lines)
        self.type(self.shell, f"mainstay cluster cib /root/cib.xml && {edits} && mainstay cluster cib-push /root/cib.xml --config")
        self.settle()
        for host in self.running():
            host.run(f": >{LOG}")

    def settle(self):
        self.type_until(self.shell, "mainstay status wait 5")

    def running(self):
        return [host for host in self.lab.hosts.values() if host.pid is not None]

    def hold(self, host, action, resource):
        self.type(host, f"mkdir -p /run/gated && touch /run/gated/hold-{action}-{resource}")

    def release(self, host):
        self.type(host, "rm /run/gated/hold-*")

    def await_action(self, host, action, resource, edge="begin"):
        self.type_until(host, f"cat {LOG}", expect=f" {edge} {action} {resource}$")

    def events(self):
        """Such as "begin stop Db node1", in the order of time and without probes."""
        lines = [(line.split(" ", 1), host.name) for host in self.running() for line in host.run(f"cat {LOG}").out.splitlines()]
        return [f"{text} {name}" for (_, text), name in sorted(lines) if " probe " not in text]

    def pass_a_transition(self, code=0):
        """An unrelated resource starts. The DC has therefore seen all earlier changes, and a slow action has not delayed it."""
        self.cli("resource create Unrelated ocf:heartbeat:Dummy", code=code)
        self.type_until(self.shell, "mainstay status", expect=r"Unrelated.*Started", timeout=40)

    def assert_in_order(self, *expected):
        events = self.events()
        positions = [events.index(event) for event in expected]
        assert positions == sorted(positions), events
