# SPDX-License-Identifier: Apache-2.0
"""Each option of the fencer and each statement of an agent's metadata, as a table of commands and the agent calls that they cause.

nightly/fencer_options.py runs the same table against Pacemaker's fencer.
"""

import os
import shlex
import shutil
import time
from dataclasses import dataclass, replace

import pytest

from harness.managed_cluster import FENCE_LOG, MAINSTAY, PACEMAKER, ManagedCluster, read_lines
from harness.process import poll
from harness.running import AGENT_SOURCES

VARIANTS = ("port", "nodeid", "library", "bmc", "kdump", "no_list", "no_reboot", "no_on", "automatic", "required", "on_target")
LISTED = "pcmk_host_list=vm"
NO_DEVICE, TIMED_OUT = 105, 124
SHORT = 4  # A timeout that expires, in seconds. The agent must log its call before that, also on a busy machine.
ASKS_TWICE = {"calls": "a status plug=vm, a status plug=vm, a off plug=vm"}


@dataclass(frozen=True)
class Row:
    option: str
    devices: tuple  # "[VARIANT] NAME=VALUE..." for the devices a, b, c
    command: str  # the arguments of stonith_admin
    calls: str  # as fence_table logs them
    code: int = 0
    levels: tuple = ()  # "TARGET INDEX DEVICE..."
    output: str = ""
    waits: float = 0  # the command takes at least so many seconds
    in_any_order: bool = False
    pacemaker: dict = None  # the fields that differ there; see docs/reference/compatibility.md


TABLE = (
    Row("pcmk_host_list", ("'pcmk_host_list=x,y;z vm'",), "-F vm", "a off plug=vm"),
    Row("pcmk_host_list in another case", ("pcmk_host_list=VM",), "-F vm", "a off plug=vm"),
    Row("pcmk_host_list without the target", ("pcmk_host_list=vm2",), "-F vm", "", NO_DEVICE),
    Row("pcmk_host_map", ("'pcmk_host_map=x:1;vm:2,3'",), "-F vm", "a off plug=2,3"),
    Row("pcmk_host_map with = and blanks", ("'pcmk_host_map=x=1 vm=2'",), "-F vm", "a off plug=2"),
    Row("pcmk_host_map with an escape", (r"'pcmk_host_map=vm:web\ one'",), "-F vm", "a off plug=web one"),
    Row("pcmk_host_check=none", ("pcmk_host_check=none",), "-F vm", "a off plug=vm"),
    Row("pcmk_host_check=status", ("pcmk_host_check=status",), "-F vm", "a status plug=vm, a off plug=vm", pacemaker=ASKS_TWICE),
    Row("pcmk_host_check=dynamic-list", ("pcmk_host_check=dynamic-list pcmk_host_map=vm:7 lists=7",), "-F vm", "a list, a off plug=7"),
    Row("a device that lists the target", ("lists=x,vm",), "-F vm", "a list, a off plug=vm"),
    Row("a device that lists others", ("lists=x",), "-F vm", "a list", NO_DEVICE),
    Row("a device whose list fails", ("fails=list pcmk_list_retries=1",), "-F vm", "a list", NO_DEVICE),
    Row("an agent without list", ("no_list",), "-F vm", "a status plug=vm, a off plug=vm", pacemaker=ASKS_TWICE),
    Row("an agent without list and status", ("kdump",), "-F vm", "a off port=vm"),
    Row("a BMC without a host list", ("bmc",), "-F vm", "", NO_DEVICE,
        pacemaker=ASKS_TWICE | {"code": 0}),
    Row("pcmk_host_argument", (f"{LISTED} pcmk_host_argument=outlet",), "-F vm", "a off outlet=vm"),
    Row("pcmk_host_argument=none", (f"{LISTED} pcmk_host_argument=none",), "-F vm", "a off"),
    Row("an agent with port", (f"port {LISTED}",), "-F vm", "a off port=vm"),
    Row("a fixed plug", (f"{LISTED} plug=4",), "-F vm", "a off plug=4"),
    Row("plug=dynamic", (f"{LISTED} plug=dynamic",), "-F vm", "a off plug=vm", pacemaker={"calls": "a off plug=dynamic"}),
    Row("an agent with nodeid", ("nodeid pcmk_host_list=node1",), "-U node1", "a on plug=node1 nodeid=1"),
    Row("nodeid of another host", (f"nodeid {LISTED}",), "-F vm", "a off plug=vm"),
    Row("action", (f"{LISTED} action=status",), "-F vm", "a off plug=vm", pacemaker={"calls": "a status plug=vm"}),

    Row("pcmk_reboot_action", (f"{LISTED} pcmk_reboot_action=cycle",), "-B vm", "a cycle plug=vm"),
    Row("pcmk_off_action", (f"{LISTED} pcmk_off_action=disable",), "-F vm", "a disable plug=vm"),
    Row("pcmk_on_action", (f"{LISTED} pcmk_on_action=enable",), "-U vm", "a enable plug=vm"),
    Row("pcmk_list_action", ("pcmk_list_action=other-list lists=vm",), "-F vm", "a other-list, a off plug=vm"),
    Row("pcmk_status_action", ("pcmk_host_check=status pcmk_status_action=query",), "-F vm", "a query plug=vm, a off plug=vm",
        pacemaker={"calls": "a query plug=vm, a query plug=vm, a off plug=vm"}),
    Row("pcmk_monitor_action", (f"{LISTED} pcmk_monitor_action=other-monitor",), "-Q a", "a other-monitor"),
    Row("two attempts by default", (f"{LISTED} fails=off",), "-F vm", "a off plug=vm, a off plug=vm", TIMED_OUT, pacemaker={"code": 1}),
    Row("pcmk_off_retries", (f"{LISTED} fails=off pcmk_off_retries=1",), "-F vm", "a off plug=vm", TIMED_OUT, pacemaker={"code": 1}),
    Row("pcmk_reboot_retries", (f"{LISTED} fails=reboot pcmk_reboot_retries=3",), "-B vm", ", ".join(["a reboot plug=vm"] * 3), TIMED_OUT,
        pacemaker={"code": 1}),
    Row("... with the agents' library", (f"library {LISTED} fails=off,reboot pcmk_reboot_retries=3",), "-B vm",
        ", ".join(["a off plug=vm"] * 3), TIMED_OUT, pacemaker={"code": 1, "calls": ", ".join(["a reboot plug=vm"] * 3)}),
    Row("pcmk_on_retries", (f"{LISTED} fails=on pcmk_on_retries=1",), "-U vm", "a on plug=vm", 1),
    Row("pcmk_status_retries", ("pcmk_host_check=status fails=status pcmk_status_retries=1",), "-F vm", "a status plug=vm", NO_DEVICE),
    Row("pcmk_monitor_retries", (f"{LISTED} fails=monitor,list pcmk_monitor_retries=1 pcmk_list_retries=1",), "-Q a", "a monitor", 1,
        pacemaker={"calls": "a monitor, a list"}),
    Row("pcmk_off_timeout", (f"{LISTED} hangs=off pcmk_off_timeout={SHORT}",), "-F vm -t 500", "a off plug=vm", TIMED_OUT, waits=SHORT),
    Row("pcmk_reboot_timeout", (f"{LISTED} hangs=reboot pcmk_reboot_timeout={SHORT}s",), "-B vm -t 500", "a reboot plug=vm", TIMED_OUT,
        waits=SHORT),
    Row("pcmk_off_timeout without reboot", (f"no_reboot {LISTED} hangs=off pcmk_off_timeout={SHORT}",), "-B vm -t 500", "a off plug=vm",
        TIMED_OUT, waits=SHORT),
    Row("... that is the longer one", (f"no_reboot {LISTED} hangs=off pcmk_off_timeout={SHORT} pcmk_reboot_timeout=1",), "-B vm",
        "a off plug=vm", TIMED_OUT, waits=SHORT),
    Row("... with reboot", (f"{LISTED} hangs=reboot pcmk_off_timeout=500 pcmk_reboot_timeout={SHORT}",), "-B vm", "a reboot plug=vm",
        TIMED_OUT, waits=SHORT),
    Row("pcmk_on_timeout", (f"{LISTED} hangs=on pcmk_on_timeout={SHORT}",), "-U vm -t 500", "a on plug=vm", 1, waits=SHORT,
        pacemaker={"code": TIMED_OUT}),
    Row("--timeout", (f"{LISTED} hangs=off",), f"-F vm -t {SHORT}", "a off plug=vm", TIMED_OUT, waits=SHORT),
    Row("pcmk_delay_base", (f"{LISTED} pcmk_delay_base=1s",), "-F vm", "a off plug=vm", waits=1),
    Row("pcmk_delay_base by target", (f"{LISTED} 'pcmk_delay_base=x:500s;vm:1s'",), "-F vm", "a off plug=vm", waits=1),
    Row("pcmk_delay_max limits the base", (f"{LISTED} pcmk_delay_base=500s pcmk_delay_max=1s",), "-F vm", "a off plug=vm", waits=1),
    Row("no delay before on", (f"{LISTED} pcmk_delay_base=500s",), "-U vm", "a on plug=vm"),
    Row("--delay", (f"{LISTED} pcmk_delay_base=1s",), "-F vm --delay 1", "a off plug=vm", waits=2),
    Row("--delay -1", (f"{LISTED} pcmk_delay_base=500s",), "-F vm --delay -1", "a off plug=vm"),

    Row("reboot", (LISTED,), "-B vm", "a reboot plug=vm"),
    Row("reboot with the agents' library", (f"library {LISTED}",), "-B vm", "a off plug=vm, a on plug=vm",
        pacemaker={"calls": "a reboot plug=vm"}),
    Row("an agent without reboot", (f"no_reboot {LISTED}",), "-B vm", "a off plug=vm"),
    Row("an agent without on", (f"no_on {LISTED}",), "-U vm", "", NO_DEVICE),
    Row("on_target for another host", (f"on_target {LISTED}",), "-U vm", "", NO_DEVICE),
    Row("on_target for this node", ("on_target pcmk_host_list=node1",), "-U node1", "a on plug=node1"),
    Row("automatic", (f"automatic {LISTED}", f"required {LISTED}"), "-U vm", "a on plug=vm, b on plug=vm", in_any_order=True),
    Row("automatic outside the level", (LISTED, LISTED, f"automatic {LISTED}"), "-U vm", "a on plug=vm, c on plug=vm", levels=("vm 1 a",)),
    Row("automatic that fails", (LISTED, f"automatic {LISTED} fails=on pcmk_on_retries=1"), "-U vm", "a on plug=vm, b on plug=vm", 1,
        levels=("vm 1 a",)),

    Row("the next level", (f"{LISTED} fails=off pcmk_off_retries=1", LISTED, LISTED), "-F vm", "a off plug=vm, c off plug=vm",
        levels=("vm 1 a b", "vm 2 c")),
    Row("a level with a missing device", (LISTED,), "-F vm", "a off plug=vm", levels=("vm 1 none", "vm 2 a")),
    # Pacemaker ignores patterns for a target that has ever had a level of its own.
    Row("a level by pattern", 2 * ("pcmk_host_list=box",), "-F box", "b off plug=box, a off plug=box", levels=("@^bo 1 b a",)),
    Row("a level in another case", (LISTED, LISTED), "-F vm", "a off plug=vm, b off plug=vm", levels=("VM 1 a b",),
        pacemaker={"levels": ("vm 1 a b",)}),
    Row("a reboot by two devices", (LISTED, LISTED), "-B vm", "a off plug=vm, b off plug=vm, a on plug=vm, b on plug=vm",
        levels=("vm 1 a", "vm 1 b")),
    Row("... that stay off", (f"{LISTED} pcmk_reboot_action=off", f"no_on {LISTED}"), "-B vm", "a off plug=vm, b off plug=vm",
        levels=("vm 1 a b",)),
    Row("... of a fabric", (f"automatic {LISTED}", f"on_target {LISTED}"), "-B vm", "a off plug=vm, b off plug=vm", levels=("vm 1 a b",)),

    Row("--list", ("lists=vm", "lists=x", "pcmk_host_list=x"), "-l vm", "a list, b list", output="a\n1 fence device", in_any_order=True),
    Row("--query of an unknown device", (), "-Q a", "", NO_DEVICE),
)


class Table:
    def __init__(self, cluster, admin):
        self.cluster, self.admin = cluster, admin
        self.log = cluster.lab.hosts["node1"].root + FENCE_LOG

    def configure(self, row):
        """Returns the commands that undo it."""
        commands, undo = [], []
        for name, device in zip("abc", row.devices):
            words = shlex.split(device)
            agent = "fence_table" if "=" in words[0] else f"fence_table_{words.pop(0)}"
            commands.append(f"-R {name} -a {agent} " + " ".join(f"-o {shlex.quote(word)}" for word in (f"label={name}", *words)))
            undo.append(f"-D {name}")
        for target, index, *devices in map(str.split, row.levels):
            commands.append(f"-r '{target}' -i {index} -v {' -v '.join(devices)}")
            undo.append(f"-d '{target}' -i {index}")
        self.run_all(commands)
        return undo

    def run_all(self, commands):
        wait = ["crm_resource --wait"] if self.cluster.manager == MAINSTAY else []  # it starts and stops the devices
        self.cluster.run(" && ".join([*(f"stonith_admin {command}" for command in commands), *wait, f"rm -f {FENCE_LOG}"]))

    def check(self, row):
        """Returns what was wrong, or nothing."""
        if self.cluster.manager == PACEMAKER:
            row = replace(row, **(row.pacemaker or {}), waits=row.waits / 2)  # its timers round to whole seconds
        undo = self.configure(row)
        begin = time.monotonic()
        result = self.cluster.run(f"stonith_admin {row.command} 2>&1", check=False)
        took = time.monotonic() - begin
        expected = row.calls.split(", ") if row.calls else []
        if result.code == row.code == 0 and row.command.startswith("-B"):  # the "on" follows the answer
            poll(f"the calls of {row.option}", lambda: len(read_lines(self.log)) >= len(expected), 30)
        if self.cluster.manager == MAINSTAY:
            self.cluster.settle()
        calls = read_lines(self.log)
        self.run_all(undo)
        order = sorted if row.in_any_order else list
        if (order(calls), result.code) == (order(expected), row.code) and row.output in result.out and took >= row.waits:
            self.admin.say(f"{row.option}: {row.calls or 'no call'}")
            return None
        return f"{row.option}: exit code {result.code} after {took:.1f} s, calls {calls}, output {result.out!r}"


def protects_the_configuration(cluster, admin):
    admin.chapter("stonith_admin changes only what it has registered")
    tool = f"{MAINSTAY.tools}/stonith_admin"
    admin.type("node1", "mainstay stonith create own fence_table_bmc op start timeout=90s op stop timeout=90s --wait=60")
    admin.type("node1", "mainstay verify", code=78, expect="own cannot fence any node")
    admin.type("node1", "mainstay cib >cib.xml && mainstay -f cib.xml import", code=None, expect="own cannot fence any node")
    admin.type("node1", "mainstay stonith create old external/ipmi", code=1, expect="Use fence_ipmilan")
    admin.type("node1", "mainstay stonith level add 1 typo own --force && mainstay verify", code=78,
               expect="typo, which is not a cluster node")
    admin.type("node1", "mainstay stonith level add 1 node1 own")
    for arguments in ("-D own", "-R own -a fence_table", "-r node1 -i 1 -v other", "-d node1 -i 1"):
        admin.type("node1", f"{tool} {arguments}", code=1, expect="was not registered by stonith_admin")
    admin.type("node1", "mainstay stonith level clear")
    admin.chapter("Only stonith_admin fences other hosts, and they do not become nodes")
    admin.type("node1", f"{tool} -R any -a fence_table -o label=any -o pcmk_host_check=none")
    admin.type("node1", "mainstay stonith fence typo", code=1, expect="no node named typo")
    admin.type("node1", f"{tool} -F \"$(printf 'vm\\naction=on')\"", code=105)
    admin.type("node1", f"{tool} -F vm --tag backup && {tool} -H vm", expect=r"off of vm .* for stonith_admin\.backup")
    admin.type("node1", "mainstay cib", reject='uname="vm"')
    admin.chapter("The only node fences itself on request")
    admin.type("node1", f"{tool} -F NODE1")
    admin.claim(read_lines(cluster.lab.hosts["node1"].root + FENCE_LOG)[-1] == "any off plug=node1", "the agent got the node's name")
    admin.type_until("node1", "systemctl is-active mainstayd", code=3)


def check_table(lab, admin, manager):
    sbin = f"{lab.hosts['node1'].root}/usr/sbin"
    shutil.copy(f"{AGENT_SOURCES}/fence_table", f"{sbin}/fence_table")
    for variant in VARIANTS:
        os.symlink("fence_table", f"{sbin}/fence_table_{variant}")
    cluster = ManagedCluster(lab, manager)
    cluster.set_up()
    admin.chapter(f"The table under {manager.name}")
    table = Table(cluster, admin)
    faults = [fault for row in TABLE if (fault := table.check(row))]
    admin.claim(not faults, "\n".join(faults) or f"all {len(TABLE)} rows hold")
    if manager == MAINSTAY:
        protects_the_configuration(cluster, admin)


@pytest.mark.hosts("node1")
def test_fencer_options(lab, admin):
    check_table(lab, admin, MAINSTAY)
