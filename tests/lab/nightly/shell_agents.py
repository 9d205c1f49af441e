# SPDX-License-Identifier: Apache-2.0
"""Shell agents of resource-agents, and units, with the real software of Debian, on two booted hosts: each is judged alone by
`mainstay agent test` and then lives in the cluster. Prints a table; docs/ocf-agents.md has the results.

The selected agents share one cluster. A step may fail only if Agent.own_faults lists it.
"""

import contextlib
import json
import re

import pytest

from harness import packages
from harness.errors import LabError
from harness.narrator import Narrator
from harness.running import ROOT
from harness.shared_disk import SharedDisk
from nightly.shell_agent_list import AGENTS

STEPS = ("start", "monitor", "found again", "failure", "recovery", "move", "stop")
PACKAGES = f"{ROOT}/out/lab/packages"
QUIET = ">/dev/null 2>&1"


class Life:
    """One agent's resource from its creation to its end; every step raises LabError if it did not go as it should."""

    def __init__(self, admin, agent):
        self.admin, self.agent = admin, agent
        self.id = agent.type.replace("-", "")
        self.home, self.other = "node1", "node2"
        self.homes = ("node1", "node2") if agent.shape else ("node1",)

    def sees(self, pattern, timeout=90):
        self.admin.type_until("node1", "mainstay status", expect=pattern, timeout=timeout)

    def runs_on(self, *nodes):
        """The cluster says so, and so does the service."""
        if self.agent.shape == "promotable":
            self.sees(rf"Promoted: \[ {nodes[0]} \]")
        elif self.agent.shape:
            self.sees(rf"Started: \[ {' '.join(nodes)} \]")
        else:
            self.sees(rf"\* {self.id}\s.*Started {nodes[0]}\s*$")
        for node in nodes:
            self.admin.type_until(node, f"{{ {self.agent.alive}; }}{QUIET}", timeout=30)

    def start(self):
        for node in (self.home, self.other):
            if self.agent.prepare:
                self.admin.type(node, self.agent.prepare, timeout=180)
        where = f"--group {self.id}Group " if self.agent.with_address and not self.agent.shape else ""
        if self.agent.with_address:
            self.admin.type("node1", f"mainstay resource create {self.id}Address ocf:heartbeat:IPaddr2 ip=192.168.56.77 "
                            f"cidr_netmask=24 meta agent-implementation=shell {where}")
        shell = "meta agent-implementation=shell " if self.agent.is_script else ""
        self.admin.type("node1", f"mainstay resource create {self.id} {self.agent.name} "
                        f"{self.agent.parameters} op monitor interval=3s {self.agent.monitor} "
                        f"{shell}{where}{self.agent.shape_words} --wait=120", timeout=150)
        if self.agent.with_address and self.agent.shape:
            self.admin.type("node1", f"mainstay constraint colocation add {self.id}Address with {self.id}-clone INFINITY")
            self.sees(rf"\* {self.id}Address\s.*Started node[12]\s*$")
        if not self.agent.shape:
            self.admin.type("node1", f"mainstay resource move {self.id} node1 --wait=120", code=None, timeout=150)
        self.runs_on(*self.homes)

    def monitor(self):
        # Its latency is known once it has been monitored after the first time.
        self.admin.type_until("node1", f"mainstay resource latency {self.id}", expect=rf"{self.id}\b", timeout=30)
        self.admin.type("node1", "mainstay status", reject="Failed Resource Actions")

    def found_again(self):
        """Nobody remembers that it runs: the probe finds it, and it is not started a second time."""
        before = self.admin.type("node1", self.agent.identity).out
        self.admin.type("node1", f"mainstay resource refresh {self.id}")
        self.runs_on(*self.homes)
        self.admin.type("node1", self.agent.identity, expect=re.escape(before.strip()))

    def failure(self):
        self.admin.type("node1", self.agent.breaks)
        self.admin.type_until("node1", "mainstay status --full", expect=rf"{self.id}_monitor_\d+ on node1|fail-count=", timeout=60)

    def recovery(self):
        if self.agent.shape == "promotable":
            # The other one takes over and may keep it.
            self.sees(r"Promoted: \[ node[12] \]")
            self.admin.type_until("node1", f"{{ {self.agent.alive}; }}{QUIET}", timeout=60)
        else:
            self.runs_on(*self.homes)
        self.admin.type("node1", f"mainstay resource cleanup {self.id}")

    def move(self):
        if self.agent.shape:
            self.admin.type("node1", "mainstay node standby node1 --wait=120", timeout=150)
        else:
            self.admin.type("node1", f"mainstay resource move {self.id} node2 --wait=120", timeout=150)
        self.runs_on("node2")
        self.admin.type_until("node1", f"! {{ {self.agent.alive}; }}{QUIET}", timeout=10)

    def stop(self):
        self.admin.type("node1", f"mainstay resource disable {self.id} --wait=120", timeout=150)
        for node in (self.home, self.other):
            self.admin.type_until(node, f"! {{ {self.agent.alive}; }}{QUIET}", timeout=10)
        self.admin.type("node1", "mainstay status", reject="Failed Resource Actions")

    def end(self):
        self.admin.type("node1", "mainstay node unstandby node1", code=None)
        for name in (self.id, f"{self.id}Address")[:2 if self.agent.with_address else 1]:
            self.admin.type("node1", f"mainstay resource delete {name} --force", code=None, timeout=150)
        self.admin.type("node1", "mainstay resource cleanup", code=None)


def judge(admin, agent):
    """What `mainstay agent test` finds wrong with the script alone; it includes the start of what runs already."""
    if agent.prepare:
        admin.type("node2", agent.prepare, code=None, timeout=180)
    script = "--script " if agent.is_script else ""
    out = admin.type("node2", f"mainstay agent test --json {script}{agent.name} {agent.parameters} 2>/dev/null", code=None, timeout=900).out
    if not out.startswith("{"):
        return [out.strip()]
    return [f"{check['check']}: {check['detail']}" for check in json.loads(out)["checks"] if check["result"] == "FAILED"]


def live(admin, agent):
    """{step: what went wrong} of one agent, in its order; what comes after a failed start is not tried."""
    life, results = Life(admin, agent), {}
    for step in STEPS:
        try:
            getattr(life, step.replace(" ", "_"))()
            results[step] = ""
        except LabError as error:
            results[step] = str(error).splitlines()[0]
            admin.say(f"{agent.type}, {step}: {results[step]}")
            if step == "start":
                break
    life.end()
    return results


@pytest.fixture(scope="module")
def admin(request, open_lab, package):
    """One cluster with a shared disk and the software of all selected agents."""
    chosen = [item.callspec.params["agent"] for item in request.session.items if item.module is request.module]
    names = sorted({name for agent in chosen for name in agent.packages})
    packages.fetch(names, PACKAGES)
    with open_lab(request.node, ["node1", "node2"], [package]) as lab, contextlib.closing(SharedDisk(lab, megabytes=64)) as disk:
        for host in lab.hosts.values():
            disk.plug_into(host)
        lab.boot_all()
        for host in lab.hosts.values():
            packages.install(host, names, PACKAGES)
        admin = Narrator(lab)
        admin.type("node1", "mainstay cluster setup field node1 node2")
        admin.type("node1", "mainstay cluster start --all")
        admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 \]", timeout=120)
        admin.configure_fencing(["node1", "node2"])
        yield admin


@pytest.fixture(scope="module")
def rows():
    """The rows of the table, which is printed after the last agent."""
    collected = []
    yield collected
    print("\n" + as_table(collected), flush=True)


@pytest.mark.parametrize("agent", AGENTS, ids=lambda agent: agent.type)
def test_shell_agent(admin, rows, agent):
    admin.chapter(agent.type)
    findings = judge(admin, agent)
    results = live(admin, agent)
    rows.append((agent, findings, results))
    save(rows)
    assert not [f"{step}: {what}" for step, what in results.items() if what and step not in agent.own_faults]


def save(rows):
    with open(f"{ROOT}/out/lab/shell_agents.md", "w", encoding="utf-8") as file:
        file.write(as_table(rows))


def as_table(rows):
    lines = ["| agent | as | " + " | ".join(STEPS) + " | alone |", "|---" * (len(STEPS) + 3) + "|"]
    for agent, findings, results in rows:
        cells = ["-" if step not in results else "yes" if not results[step] else "agent's fault" if step in agent.own_faults
                 else "**no**" for step in STEPS]
        lines.append(f"| {agent.title} | {agent.form} | " + " | ".join(cells) + f" | {'; '.join(findings) or 'all rules'} |")
    return "\n".join(lines) + "\n"
