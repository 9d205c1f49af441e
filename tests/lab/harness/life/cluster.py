# SPDX-License-Identifier: Apache-2.0
"""The cluster of one trial, with the same configuration under either cluster manager."""

import os
import shlex
import shutil
import time

from .. import files
from ..errors import LabError
from ..process import call, poll
from ..shared_disk import DISK, SharedDisk
from .copies import Copies
from .services import MOUNT_POINT, VIP
from .situation import ACTIVE, ALL, BOTH, NODE1, NODE2

COMMAND_TIMEOUT_S = 200
POLL_S = 0.2
REQUEST_INTERVAL_MS = 25
CRM_EX_TIMEOUT = 124


class Cluster:
    """`cleanup` is an ExitStack that is closed before the lab."""

    def __init__(self, lab, manager, timing, cleanup):
        self.lab, self.manager, self.timing, self.cleanup = lab, manager, timing, cleanup
        self.all = tuple(lab.hosts)
        self.copies = Copies(lab)
        self._switched_on_by_hand = []

    def set_up(self, situation):
        """Returns when the service runs on node1 and no action is pending."""
        self._boot(situation.service)
        self.run(NODE1, f"mainstay cluster setup life {situation.nodes}")
        # The command line adds the timeouts and defaults that pcs adds.
        commands = [*self.lab.bmcs.device_commands(self.all, ""), *situation.service.commands,
                    "constraint location add home VIP node1 1000"]
        self.run(NODE1, " && ".join(["cp /var/lib/mainstay/cib/cib.xml .", *(f"mainstay -f cib.xml {line}" for line in commands)]))
        for preparation in situation.prepare:
            preparation.perform(self)
        for node in self.all:
            self.run(node, "systemctl start --no-block corosync $MANAGER")
        poll("all nodes to join", self._all_online, COMMAND_TIMEOUT_S, 1)
        self.run(NODE1, "for part in rsc_defaults resources constraints; do sed -n \"/<$part>/,/<.$part>/p\" cib.xml; done >parts.xml && "
                        "cibadmin --modify --scope configuration --xml-text \"<configuration>$(cat parts.xml)</configuration>\"")
        self._start_observers()
        self.lab.client.wait_answer(time.monotonic(), timeout=COMMAND_TIMEOUT_S)
        self.run(NODE1, "cibadmin --delete --xml-text '<rsc_location id=\"home\"/>' && crm_resource --wait --timeout=120s")
        if self.copies.address_holders() != [NODE1]:
            raise LabError("the service did not start on node1")

    def nodes(self, which):
        return {ALL: self.all, BOTH: (NODE1, NODE2), ACTIVE: (self.copies.last_address_holder,)}.get(which, (which,))

    def others(self, node):
        return [name for name in self.all if name != node]

    def shell(self, command):
        return f"PATH={self.manager.tools}:$PATH MANAGER={self.manager.unit}; {command}"

    def attempt(self, node, command):
        """Returns the Answer, or None if the node is off."""
        host = self.lab.hosts[node]
        return host.run(self.shell(command), check=False, timeout=COMMAND_TIMEOUT_S) if host.pid is not None else None

    def run(self, node, command):
        """A failure is a mistake in the situation, unless fencing has reset the node."""
        answer = self.attempt(node, command)
        if (answer is None or answer.code != 0) and (node, "off") not in self.lab.bmcs.switched:
            raise LabError(f"root@{node}# {command}: {answer.out if answer else 'the node is off'}")

    def admin(self, command):
        """Runs a command of the cluster on a node that accepts it. Returns whether one did."""
        return any((answer := self.attempt(node, f"timeout 30 {command}")) and answer.code == 0 for node in reversed(self.all))

    def set_standby(self, node, value):
        return self.admin(f"crm_attribute --node {node} --name standby --update {value}")

    def is_busy(self):
        """Only decides when a trial may end. No part of an outcome comes from the cluster manager."""
        for node in self.all:
            answer = self.attempt(node, "timeout 10 crm_resource --wait --timeout=3s")
            if answer and answer.code in (0, CRM_EX_TIMEOUT):
                return answer.code != 0
        return False

    def await_service(self, nodes, limit):
        """Returns whether one of `nodes` serves the client within `limit` seconds, or before the cluster has become idle."""
        begin = time.monotonic()
        while time.monotonic() - begin < limit or (time.monotonic() - begin < self.timing.busy_limit and self.is_busy()):
            checked = time.monotonic()
            has_address = self.copies.address_holders() in ([node] for node in nodes)
            time.sleep(POLL_S)
            if has_address and any(stamp > checked for stamp, _ in self.lab.client.answers(checked)):
                return True
        return False

    def switch_on(self, node):
        if not self.lab.bmcs.is_on(node):
            self._switched_on_by_hand.append(node)
        self.lab.bmcs.boot(node)

    def fencings(self):
        """A node that was already off is only switched on by its fencing."""
        switched = self.lab.bmcs.switched
        return sum(max(switched.count((node, "off")), switched.count((node, "on")) - self._switched_on_by_hand.count(node))
                   for node in self.all)

    def _boot(self, service):
        for host in self.lab.hosts.values():
            shutil.copy(f"{os.path.dirname(__file__)}/app", f"{host.root}/usr/local/bin/app")
            # The default key exchange would take a third of a trial's processor time.
            files.write(host.root, "/root/.ssh/config", "KexAlgorithms curve25519-sha256\n")
            files.link(host.root, "/usr/local/bin/worker", "/bin/sleep")
            for path, text in service.files.items():
                files.write(host.root, path, text)
        if service.shared_disk:
            disk = SharedDisk(self.lab, 16)
            self.cleanup.callback(disk.close)
            for host in self.lab.hosts.values():
                disk.plug_into(host)
                os.makedirs(host.root + MOUNT_POINT)
                files.link(host.root, "/var/www/html/index.html", f"{MOUNT_POINT}/index.html")
        self.lab.boot_all()
        if service.shared_disk:
            page = shlex.quote("This page comes from disk.")
            self.run(NODE1, f"mkdir site && echo {page} >site/index.html && mkfs.ext4 -q -d site {DISK}")

    def _all_online(self):
        status = self.attempt(NODE1, "crm_mon -1").out
        return f"Online: [ {' '.join(self.all)} ]" in status and "partition with quorum" in status

    def _start_observers(self):
        # With the default of 1 s, the phase of the client's ARP requests would add up to a second to an outage.
        call("ip", "netns", "exec", self.lab.network.client, "sh", "-c", "echo 100 >/proc/sys/net/ipv4/neigh/eth1/retrans_time_ms")
        self.lab.client.start(VIP, str(REQUEST_INTERVAL_MS))
        self.copies.start()
        self.cleanup.callback(self.copies.stop)
