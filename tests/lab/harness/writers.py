# SPDX-License-Identifier: Apache-2.0
"""Clients that change the configuration from all nodes at once, and the check that no acknowledged change is lost."""

import itertools
import re
import threading
import xml.etree.ElementTree as ET

from . import files
from .errors import LabError
from .faults import STORE

ANSWER_TIMEOUT_S = 120
PAUSE_S = 0.2
MAY_BE_LOST = "the change is lost if"
TAG = "written"


class Writers:
    """All writers extend one tag, which is a read-modify-write of one element, and one set of meta attributes."""

    def __init__(self, hosts, resource):
        self._hosts, self._resource = hosts, resource
        self._numbers = itertools.count(1)
        self._threads = []
        self._has_tag = False
        self._done = threading.Event()
        self.acknowledged = []  # (XPath of the element that the change created, the command)
        self.unanswered = []

    def prepare(self, host):
        """Without this call, the writers only set attributes."""
        host.run(f"mainstay tag create {TAG} {self._resource}")
        self._has_tag = True

    def start(self):
        self._done.clear()
        self._threads = [threading.Thread(target=self._write, args=(host,), daemon=True) for host in self._hosts]
        for thread in self._threads:
            thread.start()

    def stop(self):
        """Returns when every command has ended."""
        self._done.set()
        for thread in self._threads:
            thread.join()

    def remove_changes(self, host):
        """Returns the configuration to its size before the writers began."""
        cib = ET.fromstring(host.run("mainstay cib").out)
        for parent in list(cib.find("configuration").iter()):
            parent[:] = [child for child in parent if not re.fullmatch(r"[Ww]\d+", child.get("name") or child.get("id", ""))]
        files.write(host.root, "/root/unwritten.xml", ET.tostring(cib, encoding="unicode"))
        host.run("mainstay cluster cib-push unwritten.xml --config")
        self.acknowledged.clear()

    def lost(self, host):
        """The acknowledged commands whose change is missing in the node's live CIB."""
        return self._missing(host.run("mainstay cib").out)

    def lost_on_disk(self, host):
        """The same for the newest generation on the node's disk."""
        return self._missing(host.run(f"cat {STORE}/cib/cib.xml").out)

    def _missing(self, text):
        cib = ET.fromstring(text)
        return [command for path, command in self.acknowledged if cib.find(path) is None]

    def _changes(self, host):
        number = next(self._numbers)
        if number % 5 == 0 and self._has_tag:
            return [(f".//primitive[@id='W{number}']", f"resource create W{number} ocf:heartbeat:Dummy --disabled --no-default-ops"),
                    (f".//tag[@id='{TAG}']/obj_ref[@id='W{number}']", f"tag update {TAG} add W{number}")]
        where = f"resource meta {self._resource}" if number % 2 else f"node attribute {host.name}"
        return [(f".//nvpair[@name='w{number}']", f"{where} w{number}=1")]

    def _write(self, host):
        while not self._done.wait(PAUSE_S):
            for path, command in self._changes(host):
                try:
                    answer = host.run(f"mainstay {command}", check=False, timeout=ANSWER_TIMEOUT_S)
                except LabError as error:
                    if host.pid is not None and "no end after" in str(error):
                        self.unanswered.append(f"{host.name}: {command}")
                    break
                if answer.code == 0 and MAY_BE_LOST not in answer.out:
                    self.acknowledged.append((path, f"{host.name}: {command}"))
