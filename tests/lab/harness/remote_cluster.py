# SPDX-License-Identifier: Apache-2.0
"""A fenced cluster of the hosts named node*, and the host far1, which can become a remote or guest node."""

import json
import shutil

from . import files
from .narrator import Narrator
from .process import poll
from .running import AGENT_SOURCES

FAR = "far1"
TOOLS = "/usr/libexec/mainstay/crm"
ACTIONS = "/var/log/actions"
# Logs every action except recurring monitors.
LOGGED = f"""#!/bin/sh
[ "$1" = meta-data ] || [ -n "$OCF_RESKEY_CRM_meta_interval" ] || echo "$1 $OCF_RESOURCE_INSTANCE$FROM_IMAGE" >>{ACTIONS}
exec /usr/lib/ocf/resource.d/pacemaker/Stateful "$@"
"""


class RemoteCluster(Narrator):
    """Commands are typed on `self.shell`, which a test changes before it switches that node off."""

    def __init__(self, lab):
        super().__init__(lab)
        self.nodes = [name for name in lab.hosts if name != FAR]
        self.shell = self.nodes[0]
        for host in lab.hosts.values():
            files.write(host.root, "/usr/lib/ocf/resource.d/lab/Logged", LOGGED, 0o755)
            shutil.copy(f"{AGENT_SOURCES}/machine", f"{host.root}/usr/lib/ocf/resource.d/lab/Machine")

    def start(self):
        self.lab.boot_all()
        self.cli(f"cluster setup remotes {' '.join(self.nodes)} --start --enable --wait")
        self.configure_fencing(self.nodes)

    def add_remote(self):
        self.type(self.shell, self.lab.bmcs.device_commands([FAR])[0])
        self.cli(f"cluster node add-remote {FAR} op monitor interval=10s timeout=10s --wait", reject="Warning")
        self.shows(rf"RemoteOnline: \[ {FAR} \]")

    def cli(self, line, **checks):
        return self.type(self.shell, f"mainstay {line}", **checks).out

    def shows(self, *expect, reject=(), timeout=90):
        """Waits until the cluster is idle and its status matches."""
        return self.type_until(self.shell, "mainstay status wait 5 && mainstay status", expect=expect, reject=reject, timeout=timeout).out

    def status(self):
        return json.loads(self.lab.hosts[self.shell].run("mainstay status --json").out)

    def node_of(self, resource):
        return next(node["name"] for node in self.status()["nodes"] if resource in node["resources"])

    def actions(self, host=FAR):
        return self.lab.hosts[host].run(f"cat {ACTIONS}").out

    def lose(self, node):
        """Switches a cluster node off, and waits until it has been fenced and has joined again."""
        self.shell = next(name for name in self.nodes if name != node)
        self.lab.hosts[node].power_off()
        self.await_boot(node)
        self.shows(rf"\* Online: \[ {' '.join(self.nodes)} \]")

    def await_boot(self, host):
        """Waits until the cluster has switched the host on, and it has booted. Fails if another host was switched."""
        switched = self.lab.bmcs.switched
        poll(f"{host} to be switched on", lambda: (host, "on") in switched, 120)
        self.lab.bmcs.boot(host)
        assert {name for name, _ in switched} == {host}
        switched.clear()
