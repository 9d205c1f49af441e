# SPDX-License-Identifier: Apache-2.0
"""Faults of a node's machine and of its BMC. The hosts share a kernel, so each fault is confined to its host."""

import contextlib
import glob
import os
import time

from .. import files, packages
from ..errors import CannotRun
from ..managed_cluster import read_lines
from ..process import poll
from .cluster import COMMAND_TIMEOUT_S
from .services import UNITS
from .situation import BOTH, step
from .steps import on_each, run_on

FIRMWARE_S = 5
MEMORY_LIMIT_MB = 200
CLOCK = "/etc/faketimerc"
VAR = "/var/lib/mainstay /var/lib/pacemaker /var/lib/corosync /var/log/apache2 /var/log/pacemaker /var/log/corosync /var/tmp"


def _write(path, value):
    with open(path, "w", encoding="ascii") as file:
        file.write(str(value))


def _set_frozen(cluster, which, frozen):
    for node in cluster.nodes(which):
        _write(f"{cluster.lab.control_group(node)}/cgroup.freeze", int(frozen))


@step
def freeze(cluster, which):
    """The node hangs until it is powered off."""
    _set_frozen(cluster, which, True)


@step
def pause(cluster, which, seconds):
    """As a snapshot of a virtual machine: no process runs, and the clocks go on."""
    _set_frozen(cluster, which, True)
    time.sleep(seconds)
    _set_frozen(cluster, which, False)


@step
def stutter(cluster, which, seconds):
    """As an overloaded hypervisor."""
    for _ in range(seconds * 2):
        pause(which, 0.4).perform(cluster)
        time.sleep(0.1)


@step
def lose_power(cluster, which):
    for node in cluster.nodes(which):
        cluster.lab.hosts[node].power_off()


@step
def power_on(cluster, which):
    on_each(cluster, which, cluster.switch_on)


@step
def reboot(cluster, which):
    def reboot_node(node):
        host, switched = cluster.lab.hosts[node], cluster.lab.bmcs.switched
        init, before = host.pid, len(switched)
        cluster.attempt(node, "systemctl reboot")
        poll(f"{node} to shut down", lambda: not os.path.exists(f"/proc/{init}"), COMMAND_TIMEOUT_S)
        if (node, "off") not in switched[before:]:
            host.wait_reset()
        time.sleep(FIRMWARE_S)
        cluster.switch_on(node)

    on_each(cluster, which, reboot_node)


@step
def slow_power_off(cluster, node, seconds, *meanwhile):
    """The BMC accepts the next request to power off, and the power goes that much later. The steps run after the request."""
    bmcs = cluster.lab.bmcs
    bmcs.ignoring_off.add(node)
    if bmcs.ignored.wait(COMMAND_TIMEOUT_S):
        for each in meanwhile:
            each.perform(cluster)
        time.sleep(seconds)
        bmcs.ignoring_off.remove(node)
        bmcs.switch_off(node)


@step
def bmc_restarts(cluster, node, seconds):
    cluster.lab.bmcs.end(node)
    time.sleep(seconds)
    cluster.lab.bmcs.start(node)


@step
def small_var(cluster, which):
    """Moves the directories of /var that the cluster and Apache write to the file system /small. The journal stays readable."""
    run_on(cluster, which, f"set -e; mkdir /small; mount -t tmpfs -o size=32M small /small; for directory in {VAR}; do "
                           "mkdir -p /small$directory; cp -aT $directory /small$directory; "
                           "mount --bind /small$directory $directory; done")


@step
def fill(cluster, which, tmpfs):
    """The tmpfs shrinks first, because its content occupies the machine's memory. Removing the file `filler` frees 32 MB."""
    run_on(cluster, which, f"mount -o remount,size=$(($(df -k --output=used {tmpfs} | tail -1) + 32768))k {tmpfs} && "
                           f"! head -c 64M /dev/zero >{tmpfs}/filler")


@step
def fake_clock(cluster):
    """corosync, the cluster manager and its agents read the time of day through libfaketime."""
    for host in cluster.lab.hosts.values():
        packages.unpack(host, ["libfaketime"], f"{cluster.lab.folder}/packages")
        library, = glob.glob("usr/lib/*/faketime/libfaketimeMT.so.1", root_dir=host.root)
        files.write(host.root, CLOCK, "+0\n")
        for unit in ("corosync", cluster.manager.unit):
            files.write(host.root, f"{UNITS}/{unit}.service.d/clock.conf",
                        f"[Service]\nEnvironment=LD_PRELOAD=/{library} FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1 "
                        "FAKETIME_FORCE_MONOTONIC_FIX=0 FAKETIME_DISABLE_SHM=1 NO_FAKE_STAT=1\n")
    run_on(cluster, BOTH, "systemctl daemon-reload")


@step
def step_clock(cluster, which, seconds):
    run_on(cluster, which, f"echo {seconds:+} >{CLOCK}.new && mv {CLOCK}.new {CLOCK}")


def _move_processes(lists, group):
    for pid in (line for path in lists for line in read_lines(path)):
        with contextlib.suppress(ProcessLookupError):
            _write(f"{group}/cgroup.procs", pid)


@contextlib.contextmanager
def _memory_limit(lab, node):
    unified = lab.control_group(node)
    if os.path.exists(f"{unified}/memory.max"):
        _write(f"{unified}/memory.max", int(read_lines(f"{unified}/memory.current")[0]) + (MEMORY_LIMIT_MB << 20))
        yield
        _write(f"{unified}/memory.max", "max")
        return
    own = [line.split(":")[2] for line in read_lines("/proc/self/cgroup") if line.split(":")[1] == "memory"]
    if not own:
        raise CannotRun("no memory controller")
    # Below this process's group, the host also remains subject to the limits that it had.
    parent = f"/sys/fs/cgroup/memory{own[0]}"
    group = f"{parent}/{lab.name}-{node}"
    os.mkdir(group)
    try:
        _write(f"{group}/memory.limit_in_bytes", MEMORY_LIMIT_MB << 20)
        _move_processes(glob.glob(f"{unified}/**/cgroup.procs", recursive=True), group)
        yield
    finally:
        while read_lines(f"{group}/cgroup.procs"):
            _move_processes([f"{group}/cgroup.procs"], parent)
        os.rmdir(group)


@step
def memory_pressure(cluster, node, seconds):
    """A program with a leak is killed by the OOM killer and restarted, again and again."""
    leak = f"import time; [(b'x' * 10**7, time.sleep(0.1)) for _ in range({MEMORY_LIMIT_MB // 5})]"
    with _memory_limit(cluster.lab, node):
        cluster.run(node, f'systemd-run --unit=leak -p Restart=always -p StartLimitBurst=100 python3 -c "{leak}"')
        time.sleep(seconds)
        cluster.run(node, "systemctl stop leak")
