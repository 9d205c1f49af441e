# SPDX-License-Identifier: Apache-2.0
"""Runs the how-tos of docs/howto/storage.md on virtual machines, and each stack through five faults of node2 under a writer."""

import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import pytest

from harness import how_to
from harness.ledger import Ledger
from harness.process import call, poll
from harness.virtual_host import VirtualHost

PAIR = ("node1", "node2")
SURVIVOR, VICTIM = PAIR
PATIENCE = 300  # seconds; the processors are emulated
TOKEN_MS = 8000
RACE_DELAY = "30s"


@dataclass(frozen=True)
class Stack:
    sections: tuple  # of docs/howto/storage.md
    group: str = "Service"  # the resource that runs on one node
    directory: str = "/srv/data"
    fencing: str = "power"  # or "disk": the node runs on without its disk; or "reset": the node resets itself
    nodes: tuple = PAIR
    others: tuple = ()  # hosts outside the cluster
    writers: tuple = PAIR
    shares_disk: bool = True
    page: str = ""
    slow_stops: tuple = ()  # these take an emulated processor most of the timeout that their agents suggest


STACKS = {
    "drbd": Stack(("Set up DRBD",), directory="/var/www/html", shares_disk=False, page="http://192.168.56.10/data/ledger"),
    "nfs": Stack(("LVM and NFS",), directory="/mnt", others=("client1",), writers=("client1",), slow_stops=("NFS",)),
    "scsi": Stack(("SCSI reservations on iSCSI",), fencing="disk", others=("storage",)),
    "sbd": Stack(("SBD fencing", "File system on a shared disk"), fencing="reset"),
    "watchdog": Stack(("Watchdog fencing", "File system on a shared disk"), fencing="reset", nodes=(*PAIR, "node3")),
    "gfs2": Stack(("GFS2",), group=""),
}
FAULTS = ("move", "power", "network", "hang", "corosync")


class Trial:
    """node2 has the service, suffers a fault, is repaired, and gets the service back."""

    def __init__(self, lab, admin, stack):
        self.lab, self.admin, self.stack = lab, admin, stack
        self.victim = lab.hosts[VICTIM]
        self.ledger = Ledger(f"{stack.directory}/data", is_shared=not stack.group)
        self.is_exclusive = bool(stack.group) and stack.writers == PAIR

    def type(self, host, command, **checks):
        return self.admin.type(host, command, timeout=PATIENCE, **checks)

    def set_up(self):
        self.admin.chapter("Set up")
        for host in self.lab.hosts.values():
            host.disks = [self.disk("data" if self.stack.shares_disk else f"data-{host.name}"), self.disk("small")]
        self.lab.boot_all()
        self.type(SURVIVOR, f"mainstay cluster setup storage {' '.join(self.stack.nodes)} totem token={TOKEN_MS} --start --wait={PATIENCE}")
        # The first run of a fence agent takes an emulated processor longer than `stonith create` waits for metadata.
        self.type(SURVIVOR, "fence_scsi -o metadata >/dev/null && mainstay resource op defaults update timeout=120s")
        if self.stack.fencing == "power":
            self.admin.configure_fencing(self.stack.nodes)
            self.type(SURVIVOR, f"mainstay stonith update ipmi-{SURVIVOR} pcmk_delay_base={RACE_DELAY}")
        for section in self.stack.sections:
            for hosts, script in how_to.blocks("storage", section):
                with ThreadPoolExecutor() as workers:
                    list(workers.map(lambda host, script=script: self.type(host, script), hosts))
        for resource in self.stack.slow_stops:
            self.type(SURVIVOR, f"mainstay resource update {resource} op stop timeout=120s")
        if self.stack.group:
            self.type(SURVIVOR, f"mainstay constraint location {self.stack.group} prefers {VICTIM}=INFINITY {SURVIVOR}=1000")
        self.await_normal()
        self.type(self.stack.writers[-1], f"mkdir {self.ledger.directory}")
        for host in self.lab.hosts:
            self.type(host, "sync")
        self.await_writers()

    def disk(self, name):
        path = f"{self.lab.folder}/{name}.disk"
        call("truncate", "--size=256M", path)
        return path

    def await_normal(self):
        self.admin.type_until(SURVIVOR, "mainstay status nodes", expect=rf"Online: {' '.join(self.stack.nodes)}", timeout=PATIENCE)
        self.type(SURVIVOR, f"crm_resource --wait --timeout={PATIENCE - 20}s")
        self.admin.type_until(SURVIVOR, "mainstay status resources", expect=f"Started.*{VICTIM}", timeout=PATIENCE,
                              reject=f"Stopped|FAILED|ing |Started {SURVIVOR}")

    def await_writers(self):
        for name in self.stack.writers:
            self.ledger.start(self.lab.hosts[name])
        self.ledger.await_write(self.stack.writers[-1], time.monotonic(), PATIENCE)

    def inject(self, fault):
        if fault == "move":
            self.type(SURVIVOR, f"mainstay node standby {VICTIM}")
        elif fault == "power":
            self.victim.power_off()
        elif fault == "network":
            self.lab.network.set_cables(VICTIM, "down", ("eth0",))
        elif fault == "corosync":
            self.type(VICTIM, "kill -STOP $(pidof corosync)")
        elif self.stack.fencing == "reset":  # softdog requires a running kernel
            self.type(VICTIM, "systemd-run --slice=user.slice sh -c 'sleep 1; echo 1 >/sys/fs/cgroup/system.slice/cgroup.freeze'")
        else:
            self.victim.suspend()

    def restart_daemons(self):
        """The new daemons must take over the storage stack without touching it."""
        self.admin.chapter("mainstayd restarts on each node")
        since = self.type(VICTIM, "date +%s").out.strip()
        for node in self.stack.nodes:
            self.type(node, "systemctl restart mainstayd")
            self.await_normal()
        self.type(VICTIM, f"journalctl -u mainstayd --since @{since}", expect="action=monitor",
                  reject="action=(stop|demote)|fencing_requested")
        self.await_writers()

    def add_disk(self):
        """The later faults then fence both disks."""
        self.admin.chapter("The fence device gets a second disk")
        target = "iqn.2026-01.org.example:data"
        disk = f"/dev/disk/by-path/ip-192.168.56.3:3260-iscsi-{target}-lun-1"
        self.type("storage", f"targetcli /backstores/block create more /dev/vdc && targetcli /iscsi/{target}/tpg1/luns create "
                             "/backstores/block/more")
        for node in PAIR:
            self.type(node, f"iscsiadm --mode session --rescan && udevadm wait {disk}")
        since = self.type(VICTIM, "date +%s").out.strip()
        self.type(SURVIVOR, f"mainstay stonith update-scsi-devices scsi add {disk}")
        self.type(SURVIVOR, f"sg_persist --no-inquiry --read-keys {disk}", expect="2 registered reservation keys")
        self.await_normal()
        self.type(VICTIM, f"journalctl -u mainstayd --since @{since}", reject="resource=Files action=stop")

    def run(self, fault):
        """Returns the longest time without an acknowledged write, in seconds."""
        self.admin.chapter(fault)
        self.type(SURVIVOR, "mainstay stonith history cleanup")
        begin = time.monotonic()
        self.inject(fault)
        self.admin.type_until(SURVIVOR, "mainstay status resources", expect=f"Started.*{SURVIVOR}", timeout=PATIENCE,
                              reject=f"Started.*{VICTIM}|ing |Stopped$")
        self.type(SURVIVOR, "mainstay stonith history", reject=f"of {SURVIVOR}" if fault != "move" else " of node",
                  expect=f"of {VICTIM} .*successful" if fault != "move" else ())
        self.ledger.await_write(self.stack.writers[0], time.monotonic(), PATIENCE)
        gap = self.ledger.longest_gap(begin)
        self.check(fault, begin)
        self.repair(fault)
        return gap

    def check(self, fault, begin):
        if self.stack.fencing == "disk" and fault not in ("move", "power"):
            self.check_locked_out(fault)
        if self.is_exclusive:
            first = self.ledger.writes(SURVIVOR, begin)[0]
            in_flight = int(fault == "hang")  # a node that resumes may report a write from before its hang
            self.admin.claim(len(self.ledger.writes(VICTIM, first.at)) <= in_flight, f"{VICTIM} wrote nothing after {SURVIVOR} began")
        if self.stack.fencing == "reset" and fault not in ("move", "power"):
            self.check_reset()
        # A new file requires a new lock, whereas GFS2 can append under one that it holds.
        self.type(self.stack.writers[0], f"mktemp -p {self.ledger.directory}")
        if self.stack.page:
            fetch = ("ip", "netns", "exec", self.lab.network.client, "curl", "-sf", "--max-time", "10", self.stack.page)
            poll("the page", lambda: call(*fetch, check=False).code == 0, PATIENCE, 1)
        self.check_writes(self.stack.writers[0])

    def check_reset(self):
        """Nothing starts before the cluster counts the node as fenced."""
        entry = self.type(SURVIVOR, "journalctl -u mainstayd -o short-unix | grep 'fencing operation succeeded' | tail -n 1", expect=VICTIM)
        asked = time.monotonic()
        age = float(self.type(SURVIVOR, "date +%s.%N").out) - float(entry.out.split()[0])
        margin = asked - age - (self.victim.reset_at or float("inf"))
        self.admin.claim(margin > 0, f"{VICTIM} reset itself {margin:.0f} s before it counted as fenced")

    def check_locked_out(self, fault):
        if fault == "hang":
            self.victim.resume()
        self.type(VICTIM, "dd if=/dev/zero of=$(ls /dev/disk/by-path/*iscsi*lun-0) bs=512 count=1 oflag=direct", code=1)
        self.type(VICTIM, "dmesg | grep -c 'reservation conflict'")
        if fault == "network":  # the node has quorum, too, and tries to fence its peer
            self.admin.type_until(VICTIM, "mainstay stonith history", expect=f"of {SURVIVOR} .*failed", timeout=PATIENCE)
            self.ledger.await_write(SURVIVOR, time.monotonic(), PATIENCE)
        # When it learns of its fencing, the node leaves the membership.
        self.lab.network.set_cables(VICTIM, "up")
        self.type(VICTIM, "pkill -CONT -x corosync", code=None)
        self.admin.type_until(VICTIM, "systemctl is-active corosync mainstayd", code=None, reject="^(de)?activ", timeout=PATIENCE)

    def check_writes(self, host):
        lost = self.ledger.lost(self.lab.hosts[host])
        self.admin.claim(not lost, f"{host} reads all {len(self.ledger.writes())} acknowledged writes {' '.join(lost)}".rstrip())

    def repair(self, fault):
        if fault == "move":
            self.type(SURVIVOR, f"mainstay node unstandby {VICTIM}")
        else:
            if self.stack.fencing == "disk":
                self.victim.power_off()
            if self.stack.fencing == "power":
                poll(f"the cluster to switch {VICTIM} on", lambda: self.lab.bmcs.is_on(VICTIM), PATIENCE, 1)
            self.lab.bmcs.boot(VICTIM)
            self.type(VICTIM, "systemctl is-system-running --wait; mainstay cluster start")
        self.await_normal()
        self.await_writers()
        self.check_writes(self.stack.writers[-1])


@pytest.fixture
def faults(pytestconfig):
    chosen = pytestconfig.option.fault or FAULTS
    if not set(chosen) <= set(FAULTS):
        pytest.fail(f"--fault must be one of: {', '.join(FAULTS)}", pytrace=False)
    return chosen


@pytest.fixture
def host_names(name):
    return (*STACKS[name].nodes, *STACKS[name].others)


@pytest.mark.hosts(debs=["mainstay", "mainstay-pacemaker-compat"], kind=VirtualHost)
@pytest.mark.parametrize("name", STACKS)
def test_storage(faults, lab, admin, name):
    trial = Trial(lab, admin, STACKS[name])
    trial.set_up()
    if STACKS[name].fencing == "disk":
        trial.add_disk()
    trial.restart_daemons()
    gaps = []
    for fault in faults:
        gaps.append(f"{trial.run(fault):.0f} s")
        admin.say(f"{name}, {fault}: no write for {gaps[-1]}")
    print(f"| stack | {' | '.join(faults)} |\n| {name} | {' | '.join(gaps)} |")
