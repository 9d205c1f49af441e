# SPDX-License-Identifier: Apache-2.0
"""Runs the how-tos for replicated databases in docs/howto. While a client writes continuously, the primary is killed, and then its node
loses power. Every acknowledged write must be on the new primary, and the former primary must rejoin as a replica.

replication_list.py defines the databases.
"""

from concurrent.futures import ThreadPoolExecutor

import pytest

from harness import files, how_to, packages
from harness.process import poll
from harness.running import ROOT
from nightly.replication_list import DATABASES

PACKAGES = f"{ROOT}/out/lab/packages"
NODES = ("node1", "node2")
CLIENT = "client1"
ACKNOWLEDGED = "/root/acknowledged"
# Writes a row, then the next; the number of each that the database has acknowledged, and when.
WRITER = f"""#!/bin/bash
for ((n = 1; ; n++)); do
  if timeout 5 bash /root/write $n >/dev/null 2>&1; then echo "$n $EPOCHREALTIME" >> {ACKNOWLEDGED}; fi
  sleep 0.05
done
"""


class Story:
    def __init__(self, lab, admin, database):
        self.lab, self.admin, self.database = lab, admin, database

    def tell(self):
        self.set_up()
        self.killed_primary()
        self.lost_host()
        if self.database.may_diverge:  # The faults cause the error only sometimes, but its recovery must always be tested.
            self.diverge_replica()
            self.restore_replica()
            self.await_writes()
        self.admin.type(CLIENT, "systemctl stop writer")
        self.admin.claim(True, f"longest time without an acknowledged write: {self.longest_gap():.1f} s")

    def set_up(self):
        self.admin.chapter("Two hosts, replication, a client that writes all the time")
        if self.database.complete_installation:
            for node in NODES:
                self.admin.type(node, self.database.complete_installation)
        for section in ("Prepare the servers", "Create the resources"):
            how_to.run(self.admin.type, self.database.page, section)
        self.replicates()
        files.write(self.lab.hosts[CLIENT].root, "/root/write", f"n=$1\n{self.database.write}\n")
        files.write(self.lab.hosts[CLIENT].root, "/root/writer", WRITER, 0o755)
        self.admin.type_until(CLIENT, self.database.create)
        self.admin.type(CLIENT, "systemd-run --quiet --unit=writer /root/writer")
        self.await_writes()

    def killed_primary(self):
        old = self.primary()
        self.admin.chapter(f"The primary on {old} is killed")
        self.admin.type(old, self.database.kill)
        self.await_writes()  # to the other one, or to this one again: the agent decides
        self.nothing_lost()
        self.return_of(old)

    def lost_host(self):
        old = self.primary()
        new = "node2" if old == "node1" else "node1"
        self.admin.chapter(f"{old} loses its power")
        self.lab.hosts[old].power_off()
        self.admin.type_until(new, "mainstay status", expect=rf"Promoted: \[ {new} \]", timeout=120)
        self.await_writes()
        self.nothing_lost()
        self.lab.bmcs.boot(old)
        self.admin.type(old, "mainstay cluster start")
        self.admin.type_until(old, "mainstay status", expect=r"Online: \[ node1 node2 \]")
        self.return_of(old)

    def return_of(self, old):
        if self.database.stays_away:
            self.admin.type_until("node1", "mainstay status", timeout=120,
                                  expect=(rf"Stopped: \[ {old} \]", rf"{self.database.stays_away} on {old} returned"))
        how_to.run(self.admin.type, self.database.page, "Rejoin a failed primary", {"the former primary": old})
        if self.database.may_diverge and self.has_diverged():
            self.restore_replica()
        self.replicates()

    def has_diverged(self):
        """Waits until replication either works or fails with error 1236."""
        (_, check), = how_to.blocks(self.database.page, "Check replication")
        answer = self.admin.type_until(self.primary(), check, expect=r"\(1236\)|_clients\s+1\n.*_status\s+ON", timeout=180)
        return "(1236)" in answer.out

    def replica(self):
        return "node2" if self.primary() == "node1" else "node1"

    def diverge_replica(self):
        replica = self.replica()
        self.admin.chapter(f"{replica} has a transaction that the primary lacks")
        self.admin.type(replica, "mariadb -e 'STOP SLAVE; INSERT INTO shop.written VALUES (-1); START SLAVE'")
        self.admin.type_until(replica, "mainstay status", expect=(rf"Stopped: \[ {replica} \]", r"start on .*\(1236\)"), timeout=120)

    def restore_replica(self):
        primary, replica = self.primary(), self.replica()
        self.admin.chapter(f"{replica} is restored from a dump")
        (_, dump), (_, restore) = how_to.blocks(self.database.page, "Recover from replication error 1236")
        self.admin.type(primary, dump)
        self.admin.type(primary, f"ssh {replica} 'cat >dump.sql' <dump.sql")
        self.admin.type(replica, restore, timeout=240)
        acknowledged = {line.split()[0] for line in self.acknowledged()}
        self.replicates()
        poll("all rows on the restored replica",
             lambda: acknowledged <= set(self.lab.hosts[replica].run("mariadb -Nse 'SELECT n FROM shop.written'").out.split()), 60)
        self.admin.type(replica, "mariadb -Nse 'SELECT COUNT(*) FROM shop.written WHERE n < 0'", expect="^0$")

    def replicates(self):
        roles = (r" Promoted: \[ node[12] \]", r"Unpromoted: \[ node[12] \]")
        self.admin.type_until("node1", "mainstay status", expect=roles, reject="Failed Resource Actions", timeout=180)
        how_to.run(self.admin.type_until, self.database.page, "Check replication", {"the primary": self.primary()},
                   expect=(*roles, *self.database.replicates), reject="Failed Resource Actions", timeout=180)

    def acknowledged(self):
        return self.lab.hosts[CLIENT].run(f"cat {ACKNOWLEDGED}", check=False).out.splitlines()

    def await_writes(self):
        before = len(self.acknowledged())
        poll("acknowledged writes", lambda: len(self.acknowledged()) > before + 10, 180)

    def nothing_lost(self):
        """What was acknowledged before the question must be in the answer."""
        acknowledged = {line.split()[0] for line in self.acknowledged()}
        present = set(self.lab.hosts[CLIENT].run(self.database.read).out.split())
        lost = sorted(acknowledged - present, key=int)
        self.admin.claim(not lost, f"{len(acknowledged)} writes were acknowledged, lost are {' '.join(lost) or 'none'}")

    def longest_gap(self):
        stamps = [float(line.split()[1]) for line in self.acknowledged()]
        return max(later - earlier for earlier, later in zip(stamps, stamps[1:]))

    def primary(self):
        answer = self.admin.type("node1", "mainstay status", expect=r"Promoted: \[ node[12] \]").out
        return "node1" if "Promoted: [ node1 ]" in answer else "node2"


@pytest.mark.hosts(*NODES, CLIENT)
@pytest.mark.parametrize("database", DATABASES, ids=lambda database: database.name)
def test_replication(lab, admin, database):
    packages.fetch(database.packages, PACKAGES)
    lab.boot_all()
    with ThreadPoolExecutor() as workers:  # it mostly waits for the disk
        list(workers.map(lambda host: packages.install(host, database.packages, PACKAGES), lab.hosts.values()))
    admin.type("node1", "mainstay cluster setup field node1 node2")
    admin.type("node1", "mainstay cluster start --all")
    admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 \]", timeout=120)
    admin.configure_fencing(NODES)
    Story(lab, admin, database).tell()
