# SPDX-License-Identifier: Apache-2.0
"""A cluster under Pacemaker or under mainstay, driven by Pacemaker's commands and observed through its agents."""

import glob
import os
import re
import shutil
import time
from dataclasses import dataclass

from . import files
from .containers import install_pacemaker_remote
from .errors import LabError
from .process import poll
from .running import AGENT_SOURCES

FENCE_LOG, FAILURE_LOG, WITNESS = "/var/log/fenced", "/var/log/witness", "/run/witness"
ACTION_LOG = "/var/log/witnessed"
TIMEOUT_S = 150
POLL_S = 0.5
# Pacemaker may start a device before it fences, and each call of fence_ipmilan takes up to 10 s on a busy machine.
RACE_DELAY = "25s"


@dataclass(frozen=True)
class Manager:
    name: str
    unit: str
    tools: str  # the directory of its crm_* commands
    remote_unit: str


PACEMAKER = Manager("Pacemaker", "pacemaker", "/usr/sbin", "pacemaker_remote")
MAINSTAY = Manager("mainstay", "mainstayd", "/usr/libexec/mainstay/crm", "mainstay-remoted")


class NotComparable(LabError):
    """The run shows a known fault of Pacemaker 2.1.5."""


def read_lines(path):
    try:
        with open(path, encoding="utf-8") as file:
            return file.read().splitlines()
    except (FileNotFoundError, ProcessLookupError):
        return []


class ManagedCluster:
    """The cluster does not start at boot, so a fenced node stays away until start() is called for it.

    Hosts named far* are remote nodes. `members` lists the nodes that are online, cluster nodes first."""

    fence_agent = "fence_recorder"

    def __init__(self, lab, manager):
        self.lab, self.manager = lab, manager
        self.members = []
        self._step_began = time.time()
        self.remotes = [name for name in lab.hosts if name.startswith("far")]
        self.cluster_nodes = [name for name in lab.hosts if name not in self.remotes]

    def set_up(self):
        for host in self.lab.hosts.values():
            os.makedirs(f"{host.root}/usr/lib/ocf/resource.d/lab")
            shutil.copy(f"{AGENT_SOURCES}/witness", f"{host.root}/usr/lib/ocf/resource.d/lab/Witness")
            shutil.copy(f"{AGENT_SOURCES}/fence_recorder", f"{host.root}/usr/sbin/fence_recorder")
        for node in self.remotes:
            install_pacemaker_remote(self.lab.hosts[node])
        self.lab.boot_all()
        self.lab.hosts["node1"].run(f"mainstay cluster setup parity {' '.join(self.cluster_nodes)}")
        for host in self.lab.hosts.values():  # Pacemaker starts without the default stickiness of `cluster setup`.
            host.run("rm -f /var/lib/mainstay/cib/cib.xml")
        self.start(*self.cluster_nodes)
        if self.remotes:
            self._add_remotes()

    def infrastructure_xml(self):
        """The fence devices and the connections."""
        devices = [self.lab.bmcs.devices_xml(nodes, self.fence_agent, RACE_DELAY) for nodes in (self.cluster_nodes, self.remotes)]
        return "".join(devices + [f'<primitive id="{node}" class="ocf" provider="pacemaker" type="remote"><operations>'
                                  f'<op id="{node}-monitor" name="monitor" interval="5s" timeout="10s"/>'
                                  f'<op id="{node}-start" name="start" interval="0" timeout="10s"/></operations></primitive>'
                                  for node in self.remotes])

    def _add_remotes(self):
        """As for Pacemaker, the hosts get the whole secret."""
        for node in self.remotes:
            self.run(f"tar -cP /etc/pacemaker | ssh {node} 'tar -xP && systemctl start {self.manager.remote_unit}'")
        self.run(f"cibadmin --replace --scope resources --xml-text '<resources>{self.infrastructure_xml()}</resources>'")
        self.start(*self.remotes)

    def run(self, command, node=None, check=True):
        host = self.lab.hosts[node or self.members[0]]
        return host.run(f"PATH={self.manager.tools}:$PATH; {command}", check=check, timeout=TIMEOUT_S)

    def wait(self, what, condition):
        poll(f"{self.manager.name}: {what}", condition, TIMEOUT_S, POLL_S)

    def start(self, *nodes):
        for node in nodes:
            self.lab.bmcs.boot(node)
            units = self.manager.remote_unit if node in self.remotes else f"corosync {self.manager.unit}"
            self.run(f"systemctl start {units}", node)
        self.members = [name for name in self.cluster_nodes + self.remotes if name in (*self.members, *nodes)]
        for node in nodes:
            if node in self.remotes and self.manager is PACEMAKER:  # It has given up after its failed starts.
                self.run(f"crm_resource --cleanup -r {node}")
            self.wait(f"{node} to join", lambda node=node: self._sees_all_members(self.members[0] if node in self.remotes else node))

    def stop(self, node):
        self.run(f"systemctl stop {self.manager.unit} && systemctl stop corosync", node)
        self.members.remove(node)

    def await_fencing(self, node):
        """Until the others have fenced the node, and it has booted again."""
        self.members.remove(node)
        self.wait(f"{node} to be fenced", lambda: self._sees_all_members(self.members[0]))
        self.wait(f"{node} to be switched on", lambda: self.lab.bmcs.is_on(node))
        self.lab.bmcs.boot(node)

    def can_spare(self, node):
        """Whether another cluster node can run the connections to the remote nodes."""
        return not self.remotes or node in self.remotes or any(
            self.run(f"crm_standby -N {other} -G -q").out.strip() != "on" for other in self.members if other not in (node, *self.remotes))

    def settle(self):
        try:
            self.run(f"crm_resource --wait --timeout={TIMEOUT_S - 10}s")
        except LabError as error:
            never_run = r"Pending actions:(\s+Action \d+: (P:\d+_\w+|B_monitor_[1-9]\d*)\s+on \w+)+\s*$"
            if self.manager is PACEMAKER and re.search(never_run, str(error)):
                # This occurs after it demotes an instance that once crashed, with a promoted instance on a remote node, and for
                # the monitor of a dependent whose primary cannot start.
                raise NotComparable("Pacemaker is idle, but its scheduler still plans actions") from error
            raise

    def places(self):
        """What really runs: "A started on node1", from the agents' files."""
        found = []
        for name, host in self.lab.hosts.items():
            for path in glob.glob(f"/proc/{host.pid}/root{WITNESS}/state-*"):
                found += [f"{path.rpartition('state-')[2]} {line.strip()} on {name}" for line in read_lines(path)]
        return sorted(found)

    def fence_actions(self):
        """Such as "reboot node1", in the order in which devices were asked."""
        lines = sorted(line.split() for host in self.lab.hosts.values() for line in read_lines(host.root + FENCE_LOG))
        # mainstay splits a reboot, to fail over before the "on".
        return re.sub(r"off (\w+)\non \1", r"reboot \1", "\n".join(" ".join(words[-2:]) for words in lines)).splitlines()

    def action_sequences(self):
        """{(resource, node): its starts, stops, promotions and demotions in order}, since forget_actions()."""
        sequences = {}
        for name, host in self.lab.hosts.items():
            for resource, action in map(str.split, read_lines(host.root + ACTION_LOG)):
                sequences.setdefault((resource, name), []).append(action)
        return sequences

    def journals(self):
        """The journal of the manager on each cluster node that is online, since forget_actions()."""
        return [self.run(f"journalctl -u {self.manager.unit} -o cat --since=@{self._step_began:.6f}", node).out
                for node in self.members if node not in self.remotes]

    def forget_actions(self):
        self._step_began = time.time()
        for host in self.lab.hosts.values():
            files.write(host.root, ACTION_LOG, "")

    def failures(self, node):
        """How many actions of the Witness agent have failed there."""
        return len(read_lines(self.lab.hosts[node].root + FAILURE_LOG))

    def forget_fence_actions(self):
        for host in self.lab.hosts.values():
            host.run(f"rm -f {FENCE_LOG}")

    def _sees_all_members(self, node):
        try:
            text = self.run("crm_mon -1 --output-as=xml", node).out
        except LabError:
            return False
        nodes = re.findall(r'<node name="(\w+)" id="\w+" online="(\w+)"[^>]*pending="(\w+)" unclean="(\w+)"', text)
        expected = [(name, str(name in self.members).lower(), "false", "false") for name in self.lab.hosts
                    if name in self.cluster_nodes or f'<node name="{name}"' in text or name in self.members]
        return sorted(nodes) == sorted(expected) and 'current_dc present="true"' in text
