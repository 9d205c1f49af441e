# SPDX-License-Identifier: Apache-2.0
"""Resources with slow, logged actions for the random runs: their configuration, the commands on them, and their verdict."""

import os
import re
import shutil
import xml.etree.ElementTree as ET

from . import drawn_options, files, trace
from .commands import Command
from .running import AGENT_SOURCES

STACK, REPLICATED = ("Fs", "Db", "App"), ("Repl", "Front", "Addr")
ORDERS = (trace.Order("Fs", "Db"), trace.Order("Db", "App"), trace.Order("Repl", "Front", promoted=True),
          trace.Order("Repl", "Addr", promoted=True, symmetrical=False))
SLOW_ACTIONS = ("start", "stop", "promote", "demote", "probe", "notify")
MONITOR = "op monitor interval=5s"
CONFIGURATION = (
    f"resource create Fs ocf:lab:Tracer {MONITOR} --group Stack",
    f"resource create Db ocf:lab:Tracer {MONITOR} --group Stack",
    f"resource create Repl ocf:lab:Tracer {MONITOR} op monitor interval=4s role=Promoted promotable",
    *(f"resource create {name} ocf:lab:Tracer {MONITOR}" for name in ("App", "Front", "Addr")),
    "constraint colocation add App with Stack INFINITY",
    "constraint order Stack then App",
    "constraint colocation add Front with Promoted Repl-clone INFINITY",
    "constraint order promote Repl-clone then start Front",
    "constraint colocation add Addr with Promoted Repl-clone INFINITY",
    "constraint order promote Repl-clone then start Addr symmetrical=false",
    "constraint order demote Repl-clone then stop Addr symmetrical=false kind=Optional",
)
TOP_LEVEL = ("Stack", "App", "Repl-clone", "Front", "Addr")

# Each is typed on the node of a resource, and causes the named actions.
TRIGGERS = (
    ("Db", Command("node standby {node}", "node unstandby {node}"), ("stop", "start")),
    ("Front", Command("node standby {node}", "node unstandby {node}"), ("stop", "demote", "promote", "start")),
    ("Db", Command("cluster stop", "cluster start"), ("stop", "start")),
    ("Db", Command("resource ban Stack {node}", "resource clear Stack", STACK), ("stop", "start")),
    ("Db", Command("resource update Fs size={number}", "", STACK), ("stop", "start")),
    ("Front", Command("resource ban Repl-clone {node} --promoted", "resource clear Repl-clone", REPLICATED),
     ("stop", "demote", "promote", "start")),
    ("Db", Command("resource refresh", "", ()), ("probe",)),
)
COMMANDS = (
    Command("resource update Db size={number}", "", ("Db", "App")),
    Command("resource update App size={number}", "", ("App",)),
    Command("resource update Front size={number}", "", ("Front",)),
    Command("resource update Repl size={number}", "", REPLICATED),
    Command("resource disable Db", "resource enable Db", ("Db", "App")),
    Command("resource clear Stack", "", ()),
    Command("resource clear Repl-clone", "", ()),
    Command("resource refresh Db", "", ()),
    Command("resource refresh Repl", "", ()),
)
# The usual maintenance procedures, which must disrupt nothing.
PROCEDURES = (
    Command("resource unmanage Fs && mainstay resource refresh Fs", "resource manage Fs", ()),
    Command("resource meta Stack maintenance=true && mainstay resource refresh Db", "resource meta Stack maintenance=", ()),
    Command("resource meta Repl-clone maintenance=true && mainstay resource refresh Repl", "resource meta Repl-clone maintenance=", ()),
)


class TracedResources:
    """`shared` is the machine's directory that the hosts have as /srv/shared."""

    def __init__(self, shared):
        self.shared = shared

    def install(self, host):
        shutil.copy(f"{AGENT_SOURCES}/tracer", f"{host.root}/usr/lib/ocf/resource.d/lab/Tracer")

    def create(self, host):
        host.run("mainstay cib >traced.xml && " + " && ".join(f"mainstay -f traced.xml {line}" for line in CONFIGURATION)
                 + " && mainstay cluster cib-push traced.xml --config")

    def vary(self, dice, host, others):
        """Draws new options, also for the top-level resources `others`, and describes them."""
        cib = ET.fromstring(host.run("mainstay cib").out)
        described = drawn_options.draw(dice, cib, (*TOP_LEVEL, *others))
        files.write(host.root, "/root/drawn.xml", ET.tostring(cib, encoding="unicode"))
        host.run("mainstay cluster cib-push drawn.xml --config")
        return described

    def slow_down(self, seconds_of):
        """Sets the duration of each action for which seconds_of() does not return None."""
        for action in SLOW_ACTIONS:
            if (seconds := seconds_of(action)) is not None:
                files.write(self.shared, "/slow.new", f"{seconds * 10:.0f}\n")
                os.rename(f"{self.shared}/slow.new", f"{self.shared}/slow-{action}")

    def actions(self):
        with open(f"{self.shared}/trace", encoding="utf-8") as file:
            return trace.parse(file)

    def begun(self, name, since):
        return [action for action in self.actions() if action.name == name and action.begin >= since]

    @staticmethod
    def node_of(status, resource):
        found = re.search(rf"\* {resource}\s+\(ocf:lab:Tracer\):\s+Started (\w+)$", status, re.M)
        return found and found[1]

    def missing(self, status):
        """The first resource that `status` does not show as started, or None."""
        return next((name for name in (*STACK, "Front", "Addr") if not self.node_of(status, name)), None)

    def violations(self, since, excused):
        """`excused` are the resources that had a cause to be stopped or demoted; None: all."""
        actions = self.actions()
        return (trace.overlaps([action for action in actions if action.end >= since]) + trace.disorders(actions, ORDERS, since)
                + ([] if excused is None else trace.needless_disruptions(actions, excused, since)))
