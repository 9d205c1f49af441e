# SPDX-License-Identifier: Apache-2.0
"""A fenced cluster of the hosts named node*, and the hosts named far*, which can become remote or guest nodes."""

import contextlib
import json
import os
import shutil
import sys

from . import CannotRun, files, web_cluster
from .narrator import Narrator
from .process import poll
from .running import AGENT_SOURCES, ROOT

FAR = "far1"
DEBS = ["mainstay", "mainstay-remote"]
SECRET, KEY = "/etc/pacemaker/authkey", "/etc/mainstay/remote.key"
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
        self.nodes = [name for name in lab.hosts if not name.startswith("far")]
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

    def check_reports(self, node, kind, resource):
        """The node and a resource on it appear in the JSON status, the explanation and the metrics. No outage is reported."""
        assert {each["name"]: each["kind"] for each in self.status()["nodes"]}[node] == kind
        self.type_until(self.shell, "mainstay events", expect=node, reject="ongoing", timeout=10)
        self.cli(f"explain {resource}", expect=node)
        self.type(self.shell, "systemctl start mainstay-metrics.socket && curl -s localhost:9664/metrics | grep 'pacemaker_.* 1$'",
                  expect=(f'node="{node}",status="online",type="remote"', f'node="{node}",resource="{resource}"'))

    @contextlib.contextmanager
    def web_ui(self):
        """Yields a browser that is logged in on node1."""
        sys.path.append(f"{ROOT}/tests/browser")
        try:
            import browser
        except ImportError as error:
            raise CannotRun(f"cannot control a browser: {error}") from error
        self.type("node1", f"echo hacluster:{web_cluster.PASSWORD} | chpasswd; systemctl start mainstay-gate.socket")
        os.makedirs(f"{ROOT}/out/browser", exist_ok=True)
        with browser.inside_network(self.lab.network.client), browser.Browser({"node1": "192.168.56.1"}) as page:
            page.log_in("https://node1:2224/", "hacluster", web_cluster.PASSWORD)
            yield page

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
