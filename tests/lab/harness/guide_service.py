# SPDX-License-Identifier: Apache-2.0
"""Sets up the cluster of a guide with the page's commands, and a client that writes numbered records and notes each acknowledgement."""

import itertools
import re
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from . import files, how_to, manual, packages
from .process import call, poll
from .running import ROOT

PACKAGES = f"{ROOT}/out/lab/packages"
NODES = ("node1", "node2")
CLIENT = "client1"
ACKNOWLEDGED = "/root/acknowledged"
# A new attempt begins every 0.1 s, so one that hangs does not prolong the measured downtime.
WRITER = f"""#!/bin/bash
for ((n = 1; ; n++)); do
  {{ timeout 3 bash /root/write $n >/dev/null 2>&1 && echo "$n $EPOCHREALTIME" >> {ACKNOWLEDGED}; }} &
  sleep 0.1
done
"""


def other(node):
    return NODES[1 - NODES.index(node)]


class Service:
    """A guide's cluster, and the client that writes to it."""

    patience = 120  # seconds

    def __init__(self, lab, admin, guide):
        self.lab, self.admin, self.guide = lab, admin, guide
        self.excused = set()

    def type(self, host, command, **checks):
        return self.admin.type(host, command, timeout=5 * self.patience, **checks)

    def type_until(self, host, command, **checks):
        return self.admin.type_until(host, command, timeout=self.patience, **checks)

    def install(self):
        if self.guide.packages:
            packages.fetch(self.guide.packages, PACKAGES)
        self.lab.boot_all()
        hosts = [self.lab.hosts[name] for name in (*NODES, CLIENT)] if self.guide.packages else []
        with ThreadPoolExecutor() as workers:  # it mostly waits for the disk
            list(workers.map(lambda host: packages.install(host, self.guide.packages, PACKAGES), hosts))
        for host in set(self.guide.stores) - set(NODES):
            self.type(host, "systemctl start apache2")
        for node in NODES:
            self.type(node, self.guide.prepare or "true")

    def create_cluster(self):
        self.type("node1", "mainstay cluster setup field node1 node2 --start --wait=120")
        self.type("node1", "mainstay property set self-healing=true")
        self.admin.configure_fencing(NODES)

    def set_up(self):
        self.create_cluster()
        for section in self.guide.set_up:
            for hosts, script in how_to.blocks(self.guide.page, section):
                with ThreadPoolExecutor() as workers:  # DRBD's commands wait for the peer
                    list(workers.map(lambda host, script=script: self.type(host, script), hosts))
        if not self.guide.set_up:
            for line in manual.typed_lines(f"docs/{self.guide.page}", "Add resources"):
                self.type("node1", line)
        self.await_redundancy()
        self.start_writer()

    def start_writer(self):
        files.write(self.lab.hosts[CLIENT].root, "/root/write", f"n=$1\n{self.guide.write}\n")
        files.write(self.lab.hosts[CLIENT].root, "/root/writer", WRITER, 0o755)
        self.type_until(CLIENT, self.guide.create)
        self.type(CLIENT, "systemd-run --quiet --unit=writer /root/writer")
        self.await_writes()

    def stop_writer(self):
        """The writer ends with its host."""

    def primary(self, asked="node1"):
        pattern = rf"{self.guide.address}\s.*Started (node[12])$"
        return re.search(pattern, self.type_until(asked, "mainstay status resources", expect=pattern).out, re.M).group(1)

    def await_redundancy(self):
        self.type_until("node1", "mainstay status --full", expect="^Health: OK", reject="in progress")
        if self.guide.replicates:
            how_to.run(self.type_until, self.guide.page, "Check replication", {"the primary": self.primary()}, expect=self.guide.replicates)

    def acknowledged(self):
        """The number and the time of each record."""
        lines = self.lab.hosts[CLIENT].run(f"touch {ACKNOWLEDGED}; cat {ACKNOWLEDGED}").out.splitlines()
        return {line.split()[0]: float(line.split()[1]) for line in lines}

    def await_writes(self):
        begin = time.time()
        poll("acknowledged writes", lambda: sum(at > begin for at in self.acknowledged().values()) > 5, self.patience)

    def longest_gap(self, begin):
        stamps = sorted(self.acknowledged().values())
        return max(later - earlier for earlier, later in zip(stamps, stamps[1:]) if later > begin)

    def lost(self):
        """What was acknowledged before the question must be in the answer."""
        expected = set(self.acknowledged()) - self.excused
        self.await_writes()
        return expected - self.stored()

    def stored(self):
        answers = [self.lab.hosts[host].run(self.guide.read, check=not self.guide.stores) for host in self.guide.stores or (CLIENT,)]
        return {record for answer in answers for record in answer.out.split()}


class VirtualService(Service):
    """The nodes are emulated machines with a disk each. The client runs in the lab's client namespace, because a third one is too slow."""

    patience = 600

    def __init__(self, lab, admin, guide):
        super().__init__(lab, admin, guide)
        self._acknowledged = {}
        self._is_over = threading.Event()

    def install(self):
        for host in self.lab.hosts.values():
            host.disks = [f"{self.lab.folder}/{host.name}.disk"]
            call("truncate", "--size=64M", host.disks[0])
        super().install()

    def create_cluster(self):
        self.type("node1", f"mainstay cluster setup field node1 node2 totem token=8000 --start --wait={self.patience}")
        self.type("node1", "mainstay resource op defaults update timeout=120s")
        self.admin.configure_fencing(NODES)

    def start_writer(self):
        self.type(self.primary(), self.guide.create)
        for node in NODES:
            self.type(node, "sync")
        threading.Thread(target=self._write, daemon=True).start()
        self.await_writes()

    def stop_writer(self):
        self._is_over.set()

    def acknowledged(self):
        return dict(self._acknowledged)

    def stored(self):
        return set(self._on_client(self.guide.read).out.split())

    def _on_client(self, command, **options):
        return call("ip", "netns", "exec", self.lab.network.client, "sh", "-c", command, **options)

    def _write(self):
        for number in itertools.count(1):
            if self._on_client(f"n={number}; {self.guide.write}", check=False).code == 0:
                self._acknowledged[str(number)] = time.time()
            if self._is_over.wait(1):
                return
