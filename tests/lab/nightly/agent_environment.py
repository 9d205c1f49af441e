# SPDX-License-Identifier: Apache-2.0
"""What an OCF agent is told: the same resources live the same life under Pacemaker and under mainstay, with an agent that
records the environment of its every action; the records are compared.

A primitive, one that can migrate, a group, a clone, a unique clone and a promotable clone with notifications are started,
driven off a node, let back and stopped.
"""

import os
import re
import shutil

import pytest

from harness.running import AGENT_SOURCES

RECORDS = "/var/log/recorded"

# Variables that differ, and why.
DIFFERENCES = {
    "PATH|HA_SBIN_DIR|HA_RSCTMP|MAINSTAY_SOCKET": "where the commands are that agents call, and what these need",
    "OCF_RESKEY_crm_feature_set": "of another release",
    "OCF_CHECK_LEVEL": "mainstay tells it also where it is 0",
    "OCF_RESKEY_CRM_meta_(allow_migrate|interleave|priority|promotable|resource_stickiness)":
        "mainstay tells all meta attributes of the resource, of which some are for whoever runs the agent",
    "OCF_RESKEY_CRM_meta_record_pending": "for Pacemaker's executor",
    "(HA|PCMK)_(LOGFILE|logfile|cluster_type|quorum_type|mcp|service|watchdog)":
        "for Pacemaker's own programs; mainstay has one log, the journal",
    "INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID|LANG|VALGRIND_OPTS": "left over from Pacemaker's start by systemd",
}
# Which instance of a clone is which has a meaning only if they can be told apart.
ANONYMOUS = ("Each", "Inner", "Role")


def nvpairs(kind, owner, **values):
    pairs = "".join(f'<nvpair id="{owner}-{kind}-{name}" name="{name.replace("_", "-")}" value="{value}"/>'
                    for name, value in values.items())
    return f'<{kind}_attributes id="{owner}-{kind}">{pairs}</{kind}_attributes>' if pairs else ""


def primitive(name, operations="", **meta):
    return (f'<primitive id="{name}" class="ocf" provider="lab" type="Recorder">{nvpairs("instance", name, colour="red")}'
            f'{nvpairs("meta", name, **meta)}<operations>'
            f'<op id="{name}-monitor" name="monitor" interval="7s" timeout="21s"/>'
            f'<op id="{name}-start" name="start" interval="0s" timeout="31s"/>{operations}</operations></primitive>')


def clone(name, inner, **meta):
    return f'<clone id="{name}">{nvpairs("meta", name, **meta)}{inner}</clone>'


PROMOTED = '<op id="Role-promoted" name="monitor" role="Promoted" interval="8s" timeout="22s"/>'
RESOURCES = "<resources>" + "".join([
    primitive("Single", priority="3"),
    primitive("Mover", allow_migrate="true"),
    f'<group id="Group">{primitive("First")}{primitive("Second")}</group>',
    clone("Everywhere", primitive("Each"), interleave="true"),
    clone("Counted", primitive("Number"), globally_unique="true", clone_max="2", clone_node_max="2"),
    clone("Grouped", f'<group id="Members">{primitive("Inner")}</group>', clone_max="2"),
    clone("Roles", primitive("Role", operations=PROMOTED), promotable="true", notify="true"),
]) + "</resources>"


def prefers(resource, node, score, role=""):
    return f'<rsc_location id="{resource}-{node}{role}" rsc="{resource}" node="{node}" score="{score}"{role}/>'


CONSTRAINTS = "<constraints>" + "".join(
    [prefers(name, "node1", 1000) for name in ("Single", "Mover", "Group")] +
    [f'<rsc_location id="Roles-{node}" rsc="Roles"><rule id="Roles-{node}-rule" role="Promoted" score="{score}">'
     f'<expression id="Roles-{node}-where" attribute="#uname" operation="eq" value="{node}"/></rule></rsc_location>'
     for node, score in (("node1", 1000), ("node2", 500))]) + "</constraints>"


def option(name, value):
    return f"crm_attribute -t crm_config -n {name} -v {value}"


def live(admin, tools, until_idle):
    """The life of the resources, by Pacemaker's own commands, to whose names mainstay answers, too; returns the records
    of each stage."""
    def do(*commands):
        for command in commands:
            admin.type("node1", f"PATH={tools}:$PATH; {command}")
        admin.type("node1", until_idle, timeout=150)
        return collect(admin.lab)

    resources = RESOURCES.replace("</resources>", admin.lab.bmcs.devices_xml(list(admin.lab.hosts)) + "</resources>")
    return {
        "probe": do(option("stop-all-resources", "true"),
                    f"cibadmin --replace --scope resources --xml-text '{resources}'",
                    f"cibadmin --replace --scope constraints --xml-text '{CONSTRAINTS}'"),
        "start": do(option("stop-all-resources", "false")),
        "off node1": do("crm_standby -N node1 -v on"),
        "back": do("crm_standby -N node1 -v off"),
        "stop": do(option("stop-all-resources", "true")),
    }


def collect(lab):
    """{(node, resource, action, …): [environment]} of all actions since the last time."""
    found = {}
    for node, host in lab.hosts.items():
        folder = host.root + RECORDS
        for name in sorted(os.listdir(folder)):
            with open(f"{folder}/{name}", encoding="utf-8") as file:
                action, *lines = file.read().rstrip("\0").split("\0")
            os.unlink(f"{folder}/{name}")
            told = dict(line.split("=", 1) for line in lines)
            about = [told.get(f"OCF_RESKEY_CRM_meta_{part}", "") for part in ("interval", "notify_type", "notify_operation")]
            found.setdefault((node, told.get("OCF_RESOURCE_INSTANCE", ""), action, *about), []).append(told)
    return found


def comparable(told):
    """Without what means nothing: the order of lists, and numbers of instances that cannot be told apart."""
    out = dict(told)
    for name, value in told.items():
        if name.startswith("OCF_RESKEY_CRM_meta_notify_"):
            out[name] = sorted(re.sub(r":\d+", "", value).split())
        elif name == "OCF_RESKEY_CRM_meta_clone" and told["OCF_RESOURCE_INSTANCE"] in ANONYMOUS:
            out[name] = "a number"
    return out


def compare(of_pacemaker, of_mainstay):
    """Sentences about what is different and has no reason in DIFFERENCES."""
    complaints = []
    for stage, theirs in of_pacemaker.items():
        ours = of_mainstay[stage]
        for key in sorted(theirs.keys() | ours.keys()):
            where = f"{stage}: {' '.join(filter(None, key))}"
            if key not in ours or key not in theirs:
                # A monitor that recurs may run a last time or not.
                if not key[3] or stage == "start":
                    complaints.append(f"{where}: only under {'Pacemaker' if key in theirs else 'mainstay'}")
                continue
            old, new = comparable(theirs[key][-1]), comparable(ours[key][-1])
            for name in sorted(old.keys() | new.keys()):
                excused = any(re.fullmatch(pattern, name) for pattern in DIFFERENCES)
                if old.get(name) != new.get(name) and not excused:
                    complaints.append(f"{where}: {name} is {new.get(name)!r}, with Pacemaker {old.get(name)!r}")
    return complaints


@pytest.mark.requires("pacemakerd")
def test_agent_environment(lab, admin):
    for host in lab.hosts.values():
        os.makedirs(f"{host.root}/usr/lib/ocf/resource.d/lab")
        shutil.copy(f"{AGENT_SOURCES}/recorder", f"{host.root}/usr/lib/ocf/resource.d/lab/Recorder")
        os.makedirs(host.root + RECORDS)
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup field node1 node2")

    def run_under(daemon, tools, until_idle):
        for node in lab.hosts:
            admin.type(node, f"systemctl start corosync {daemon}")
        admin.type_until("node1", f"{tools}/crm_mon -1", expect=r"Online: \[ node1 node2 \]", timeout=120)
        records = live(admin, tools, until_idle)
        for node in lab.hosts:
            admin.type(node, f"systemctl stop {daemon}")
        return records

    admin.chapter("Under Pacemaker")
    of_pacemaker = run_under("pacemaker", "/usr/sbin", "crm_resource --wait")
    admin.chapter("Under mainstay")
    of_mainstay = run_under("mainstayd", "/usr/libexec/mainstay/crm", "mainstay resource enable Single --wait=120")
    admin.chapter("What agents were told")
    complaints = compare(of_pacemaker, of_mainstay)
    for complaint in complaints:
        admin.say(complaint)
    admin.claim(not complaints, f"{sum(len(found) for found in of_pacemaker.values())} kinds of actions were told the same")
