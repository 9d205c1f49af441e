# SPDX-License-Identifier: Apache-2.0
"""The helper processes of mainstayd hang or are replaced, and the package is upgraded. No healthy resource is disturbed."""

import os
import re
from pathlib import Path

import pytest

from harness.releases import PREVIOUS_RELEASE, apt_install

LIBEXEC = "/usr/libexec/mainstay"
ONLINE = r"\* Online: \[ node1 node2 \]"
ACTIONS = "/run/once.actions"
# This agent sets its promotion score only when its role changes.
AGENT = f"""#!/bin/sh
state=/run/once.state
score() {{ {LIBEXEC}/crm/crm_attribute -l reboot -n master-Db "$@"; }}
case $1 in start|stop|promote|demote) echo "$1" >>{ACTIONS} ;; esac
case $1 in
  meta-data) echo '<resource-agent name="once"><version>1.0</version><parameters/><actions><action name="start" timeout="20s"/>
    <action name="stop" timeout="20s"/><action name="monitor" timeout="20s" interval="10s"/><action name="promote" timeout="20s"/>
    <action name="demote" timeout="20s"/></actions></resource-agent>' ;;
  start|demote) echo 0 >$state; score -v 5 ;;
  promote) echo 8 >$state; score -v 10 ;;
  stop) rm -f $state; score -D ;;
  monitor) exit "$(cat $state 2>/dev/null || echo 7)" ;;
esac
"""
DAEMON_AGENT = """#!/bin/sh
case $1 in
  meta-data) echo '<resource-agent name="daemon"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
  start) setsid sleep 604 >/dev/null 2>&1 & until pgrep -xf 'sleep 604'; do :; done ;;
  stop) pkill -xf 'sleep 604' || true ;;
  monitor) pgrep -xf 'sleep 604' || exit 7 ;;
esac
"""


def write_program(host, path, text):
    file = Path(host.root + path)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding="utf-8")
    file.chmod(0o755)


def wait_idle(admin):
    for node in ("node1", "node2"):
        admin.type_until(node, "mainstay status", expect=ONLINE, reject=("stale", "maintenance"))
        admin.type_until(node, f"{LIBEXEC}/crm/crm_resource --wait")


def set_up(lab, admin):
    """Returns the node on which Db is promoted, and the other node."""
    for host in lab.hosts.values():
        write_program(host, "/usr/lib/ocf/resource.d/lab/once", AGENT)
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup helpers node1 node2 && mainstay cluster start --all")
    admin.type_until("node1", "mainstay status", expect=ONLINE)
    admin.configure_fencing(["node1", "node2"])
    admin.type("node1", "mainstay resource create Db ocf:lab:once promotable --wait")
    wait_idle(admin)
    for node in lab.hosts:
        admin.type(node, f": >{ACTIONS}")
    return sorted(lab.hosts, key=lambda node: lab.hosts[node].run("cat /run/once.state").out, reverse=True)


def assert_undisturbed(lab, admin):
    wait_idle(admin)
    for node in lab.hosts:
        admin.type(node, f"cat {ACTIONS}", reject=r"\w")
    admin.type("node1", "mainstay status --full", expect=(r"master-Db\s*: 10", r"master-Db\s*: 5"), reject="cannot fail over")
    admin.claim(not lab.bmcs.switched, "no node was fenced")


def signal_corosync_helper(admin, node, name):
    admin.type(node, f"kill -{name} $(pgrep -P $(systemctl show mainstayd -p MainPID --value) -f mainstay-corosync)")


def hang_once(lab, node, program, pattern="*"):
    """The next call of `program` whose arguments match the shell pattern stops itself."""
    host = lab.hosts[node]
    os.rename(host.root + program, f"{host.root}{program}.real")
    write_program(host, program, f'#!/bin/sh\ncase "$*" in {pattern}) mkdir /run/hung-{os.path.basename(program)} 2>/dev/null '
                                 f'&& kill -STOP $$ ;; esac\nexec {program}.real "$@"\n')


def test_hung_corosync_helper(lab, admin):
    set_up(lab, admin)
    admin.chapter("The helper of the DC hangs, and a resource fails on the other node")
    dc = re.search(r"Current DC: (\w+)", lab.hosts["node1"].run("mainstay status").out)[1]
    other = "node1" if dc == "node2" else "node2"
    admin.type(dc, "mainstay resource create Web ocf:heartbeat:Dummy state=/run/web op monitor interval=1s --disabled")
    admin.type(dc, f"mainstay constraint location Web avoids {dc} && mainstay resource enable Web --wait")
    signal_corosync_helper(admin, dc, "STOP")
    admin.type(other, "rm /run/web")
    admin.type_until(other, "test -e /run/web", timeout=40)
    assert_undisturbed(lab, admin)

    admin.chapter("After a restart of the daemons, the helpers hang or crash on one node and on both")
    for node in lab.hosts:
        admin.type(node, "systemctl restart mainstayd")
        wait_idle(admin)
    for nodes, name in ((["node2"], "STOP"), (["node1"], "KILL"), (["node2"], "KILL"), (["node1", "node2"], "STOP")):
        count = "journalctl -u mainstayd | grep -c event=corosync_lost"
        before = {node: int(lab.hosts[node].run(count + " || true").out) for node in nodes}
        for node in nodes:
            signal_corosync_helper(admin, node, name)
        for node in nodes:
            admin.type_until(node, count, expect=f"^{before[node] + 1}$")
        assert_undisturbed(lab, admin)


@pytest.mark.parametrize("program, pattern", [("/usr/bin/systemctl", "list-jobs*"), (f"{LIBEXEC}/mainstay-agent-host", "--catalog*")],
                         ids=["systemctl", "catalog"])
def test_hung_helper_during_a_restart(lab, admin, program, pattern):
    set_up(lab, admin)
    admin.type("node1", "mainstay resource create Native ocf:heartbeat:Dummy clone meta agent-implementation=native --wait")
    hang_once(lab, "node2", program, pattern)
    admin.type("node2", "timeout 60 systemctl restart mainstayd", timeout=90)
    admin.type_until("node2", "test -d /run/hung-*")
    assert_undisturbed(lab, admin)
    admin.type("node2", "journalctl -u mainstayd", reject=("catalog_failed", "action_failed"))


def test_hung_cib_writer(lab, admin):
    set_up(lab, admin)
    hang_once(lab, "node2", f"{LIBEXEC}/mainstay-cib-writer")
    admin.type("node1", "mainstay node attribute node1 stored=yes >/run/reply 2>&1 </dev/null &")
    admin.type_until("node1", "mainstay status", expect="waiting for node2 to write the configuration to disk")
    admin.type_until("node2", "grep -c stored /var/lib/mainstay/cib/cib.xml", timeout=40)
    admin.type_until("node1", "mainstay status", reject="waiting for node2")
    admin.type("node1", "cat /run/reply", reject="Warning")


def test_cluster_kill_leaves_the_resources_running(lab, admin):
    """The daemons that scripts start are in the cgroup of mainstayd.service."""
    for host in lab.hosts.values():
        write_program(host, "/usr/lib/ocf/resource.d/lab/daemon", DAEMON_AGENT)
    set_up(lab, admin)
    admin.type("node1", "mainstay resource create Daemon ocf:lab:daemon --disabled && mainstay constraint location Daemon prefers node1")
    admin.type("node1", "mainstay resource enable Daemon --wait && cat /proc/$(pgrep -xf 'sleep 604')/cgroup", expect="mainstayd.service")
    admin.type("node1", "mainstay cluster kill && systemctl is-active mainstayd corosync; pgrep -axf 'sleep 604'",
               expect=r"\A((failed|inactive)\n){2}\d+ sleep 604$")
    admin.type_until("node2", "mainstay status", expect=r"Daemon\s.*Started node2", timeout=90)
    admin.claim(lab.bmcs.switched, "node1 was fenced")


@pytest.mark.hosts(release=PREVIOUS_RELEASE)
@pytest.mark.parametrize("first", ["replica", "primary"])
def test_upgrade_keeps_the_promotion_scores(lab, admin, new_debs, first):
    nodes = set_up(lab, admin)
    for node in nodes if first == "primary" else reversed(nodes):
        admin.type(node, apt_install(lab.hosts[node], new_debs), timeout=300)
        assert_undisturbed(lab, admin)
        admin.type(node, "systemctl restart mainstayd")
        assert_undisturbed(lab, admin)
