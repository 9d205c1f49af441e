# SPDX-License-Identifier: Apache-2.0
"""Which hosts have an address, as the service network sees it: whether it ever answers from two."""

import os
import time
from dataclasses import dataclass

from .errors import LabError
from .network import SERVICE, hardware_address
from .process import poll
from .recorder import Recorder


@dataclass
class Ownership:
    """From `begin` to `end` (time.monotonic() seconds) these hosts answered for the address."""

    begin: float
    end: float
    hosts: tuple


class Owners(Recorder):
    """Lives in the client's namespace from start() to stop()."""

    def __init__(self, lab):
        super().__init__(lab, "arp_asker.py", "owners")
        self._names = {hardware_address(f"{SERVICE}.{number}"): name for name, number in lab.numbers.items()}

    def since(self, begin):
        """Every Ownership that lasted into the time after `begin`, in order; the last one goes on."""
        if not self.is_running():
            raise LabError("nobody watches who has the address")
        entries = []
        if os.path.exists(self.record):
            with open(self.record, encoding="utf-8") as file:
                for line in file:
                    if line.endswith("\n"):
                        stamp, *macs = line.split()
                        entries.append((int(stamp) / 1e9, tuple(sorted(self._names.get(mac, mac) for mac in macs))))
        ends = [stamp for stamp, _ in entries[1:]] + [time.monotonic()]
        return [Ownership(stamp, end, hosts) for (stamp, hosts), end in zip(entries, ends) if end > begin]

    def current(self):
        """The hosts that have the address now."""
        found = self.since(0)
        return found[-1].hosts if found else ()

    def doubles(self, begin):
        """When more than one host had the address."""
        return [entry for entry in self.since(begin) if len(entry.hosts) > 1]

    def wait_single(self, timeout=60):
        """Waits until one host has the address, and names it."""
        def look():
            hosts = self.current()
            return hosts[0] if len(hosts) == 1 else None

        return poll("one host to have the address", look, timeout)
