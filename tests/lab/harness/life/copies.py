# SPDX-License-Identifier: Apache-2.0
"""Detects a resource that is active on two nodes. It reads the kernel's tables, so it also sees a paused or disconnected node."""

import contextlib
import itertools
import os
import threading

from ..shared_disk import DISK
from .services import VIP
from .situation import NODE1

INTERVAL_S = 0.1


def _read(path):
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except OSError:  # The process has exited, or the node is off.
        return ""


def _has_address(host):
    return f"-- {VIP}\n" in _read(f"/proc/{host.pid}/net/fib_trie")


def _servers(host):
    found = set()
    processes = f"/proc/{host.pid}/root/proc"
    for pid in filter(str.isdigit, os.listdir(processes)):
        name, _, rest = _read(f"{processes}/{pid}/stat").partition("(")[2].rpartition(") ")
        if name in ("app", "worker", "apache2") and not rest.startswith("Z"):
            # Only Apache's workers serve. A process of root may be a check of the configuration.
            with contextlib.suppress(OSError):
                if name != "apache2" or os.stat(f"{processes}/{pid}").st_uid != 0:
                    found.add(name)
    return found


def _active(host):
    found = set()
    with contextlib.suppress(OSError):
        found = _servers(host)
    if _has_address(host):
        found.add("address")
    if f" - ext4 {DISK} " in _read(f"/proc/{host.pid}/mountinfo"):
        found.add("file system")
    return found


def _active_on_both(first, second):
    """One host is read before and after the other, so that a move between two reads does not look like two copies."""
    doubled = _active(second)
    for host in (first, second):
        doubled = doubled and doubled & _active(host)
    return doubled


class Copies:
    def __init__(self, lab):
        self._hosts = lab.hosts
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._watch, daemon=True)
        self.seen = set()
        self.last_address_holder = NODE1

    def start(self):
        self._thread.start()

    def stop(self):
        self._stopped.set()
        self._thread.join()

    def address_holders(self):
        return [name for name, host in self._hosts.items() if _has_address(host)]

    def current(self):
        return set().union(*(_active_on_both(*pair) for pair in itertools.combinations(self._hosts.values(), 2)))

    def _watch(self):
        while not self._stopped.wait(INTERVAL_S):
            self.seen = self.seen | self.current()
            holders = self.address_holders()
            if len(holders) == 1:
                self.last_address_holder = holders[0]
