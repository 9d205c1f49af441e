# SPDX-License-Identifier: Apache-2.0
"""What goes wrong with a host on a bad day: each kind of fault begins, and some last until they are mended."""

from dataclasses import dataclass
from typing import Callable

HEARTBEAT_CABLE = ("eth0",)
STORE = "/var/lib/mainstay"


def kill(program):
    def strike(host):
        host.run(f"kill -KILL $(pidof {program})", check=False)

    return strike


def _pause(program):
    def strike(host):
        pids = host.run(f"pidof {program}", check=False).out.strip()
        host.run(f"kill -STOP {pids}", check=False)
        # What systemd has ended and started again meanwhile is another process.
        return lambda: host.run(f"kill -CONT {pids}", check=False)

    return strike


def _systemctl(command):
    return lambda host: host.run(f"systemctl --no-block {command}", check=False)


def _pull_heartbeat(host):
    host.lab.network.set_cables(host.name, "down", HEARTBEAT_CABLE)
    return lambda: host.lab.network.set_cables(host.name, "up", HEARTBEAT_CABLE)


def _pull_cables(host):
    host.pull_cables()
    return host.plug_cables


def _lose_power(host):
    host.power_off()
    return host.boot


def suspend(host):
    """As a virtual machine that is moved or saved: nothing runs, nothing answers, and later it goes on."""
    frozen = f"{host.lab.control_group(host.name)}/cgroup.freeze"

    def freeze(value):
        with open(frozen, "w", encoding="ascii") as file:
            file.write(value)

    def resume():
        freeze("0")
        host.plug_cables()

    host.pull_cables()
    freeze("1")
    return resume


def _fill_disk(host):
    host.run(f"cat /dev/zero >{STORE}/filler", check=False)
    return lambda: host.run(f"rm {STORE}/filler")


@dataclass(frozen=True)
class Kind:
    """`strike(host)` begins it; what it returns mends it, for kinds that last."""

    name: str
    strike: Callable
    lasts: bool = False
    cuts: bool = False  # the others may take the host for gone, although it runs
    holds: bool = False  # the host cannot stop what it runs
    alone: bool = False  # meanwhile nothing else can happen to the host
    harmless: bool = False  # it is no cause for a stop or for fencing, unless it interrupts an action


KINDS = (
    Kind("mainstayd killed", kill("mainstayd"), harmless=True),
    Kind("corosync killed", kill("corosync"), cuts=True),
    Kind("corosync and mainstayd killed", kill("corosync mainstayd"), cuts=True),
    Kind("mainstay-corosync killed", kill("mainstay-corosync")),
    Kind("agent hosts killed", kill("mainstay-agent-host")),
    Kind("mainstayd and agent hosts killed", kill("mainstayd mainstay-agent-host")),
    Kind("mainstayd paused", _pause("mainstayd"), lasts=True, holds=True),
    # Nobody tells mainstayd that the others have given up on its host.
    Kind("corosync paused", _pause("corosync"), lasts=True, cuts=True, holds=True),
    Kind("mainstay-corosync paused", _pause("mainstay-corosync"), lasts=True, holds=True),
    Kind("agent hosts paused", _pause("mainstay-agent-host"), lasts=True, holds=True),
    # Both sides learn of it at the same moment: one stops while the other starts.
    Kind("heartbeat cable pulled", _pull_heartbeat, lasts=True, cuts=True, holds=True),
    Kind("all cables pulled", _pull_cables, lasts=True, cuts=True, holds=True),
    Kind("corosync restarted", _systemctl("restart corosync")),
    Kind("mainstayd restarted", _systemctl("restart mainstayd"), harmless=True),
    Kind("power lost", _lose_power, lasts=True, alone=True),
    Kind("host suspended", suspend, lasts=True, cuts=True, holds=True, alone=True),
    Kind("disk of the CIB full", _fill_disk, lasts=True, harmless=True),
)
