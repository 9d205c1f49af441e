# SPDX-License-Identifier: Apache-2.0
"""Interrupts each command with several steps at each step: by SIGINT, by SIGKILL, by the loss of its node, and by another administrator.

The agent of the resource waits while a file exists, which holds the command at a step.
rolling_reboot.py and host_interruptions.py interrupt the other commands.
"""

import json
import shlex

import pytest

from harness import files, web_cluster

NODES = ("node1", "node2", "node3")
RUNNER = "node3"
HOSTS = pytest.mark.hosts(*NODES, debs=["mainstay", "mainstay-pacemaker-compat"])
AGENT = """#!/bin/sh
state=/run/held-$OCF_RESOURCE_INSTANCE
await_release() { echo "$1" >>/run/actions; while [ -e "/run/hold-$1" ]; do sleep 0.05; done; echo "end of $1" >>/run/actions; }
case $1 in
  start) await_release start; touch "$state" ;;
  stop) rm -f "$state"; await_release stop ;;
  monitor) echo monitor >>/run/actions; [ -e "$state" ] || exit 7 ;;
  meta-data) echo '<resource-agent name="Held"><version>1</version><parameters/><actions>
    <action name="start" timeout="120"/><action name="stop" timeout="120"/><action name="monitor" timeout="20" interval="1"/>
    </actions></resource-agent>' ;;
  *) exit 3 ;;
esac
"""
DISABLE = ("resource disable Held", "resource enable Held")
# The command, its steps, and the change of another administrator with its reversal.
PROCEDURES = {
    "restart": ("resource restart Held", ("stop", "start"), DISABLE),
    "move": ("resource move Held node2", ("stop", "start"), ("resource move-with-constraint Held node2", "resource clear Held")),
    "delete": ("resource delete Held", ("stop",), DISABLE),
    "apply": ("apply /root/without.yaml --yes", ("stop",), DISABLE),
    "drill": ("drill standby node1 --yes", ("stop", "start"), ("node standby node1", "node unstandby node1")),
}


class Cluster:
    def __init__(self, lab, admin):
        self.lab, self.admin = lab, admin
        lab.boot_all()
        for host in lab.hosts.values():
            files.write(host.root, "/usr/lib/ocf/resource.d/lab/Held", AGENT, 0o755)
        admin.type("node1", f"mainstay cluster setup site {' '.join(NODES)} --start --wait=120")
        admin.configure_fencing(NODES)
        admin.type(RUNNER, "mainstay config export >/root/without.yaml")
        self.mainstay("resource create Held ocf:lab:Held")
        self.mainstay(f"constraint location Held avoids {RUNNER}")
        self.reset()

    def mainstay(self, command, **checks):
        return self.admin.type("node1", f"mainstay {command}", **checks)

    def hold(self, *actions):
        for node in NODES[:2]:
            self.lab.hosts[node].run("rm -f /run/hold-*; " + "".join(f"touch /run/hold-{action}; " for action in actions))

    def settle(self):
        self.hold()
        self.admin.type("node1", "crm_resource --wait --timeout=100")

    def reset(self):
        self.mainstay("resource move-with-constraint Held node1 --wait=60 && mainstay resource clear Held --wait=60")
        self.admin.type_until("node1", "mainstay status --check")

    def configuration(self):
        return self.lab.hosts["node1"].run("mainstay config export --with-state").out

    def begin(self, command, step):
        self.hold(step)
        self.admin.type(RUNNER, f"systemd-run --quiet --collect --unit=procedure mainstay {command}")
        self.admin.type_until("node1", "mainstay status --full", expect=rf"Actions In Progress:\n.*{step} Held")

    def signal(self, name):
        self.admin.type(RUNNER, f"systemctl kill --kill-whom=main --signal={name} procedure")

    def await_end(self):
        self.admin.type_until(RUNNER, "systemctl is-active procedure", code=None, reject="^(active|deactivating)")

    def lose_runner(self):
        self.lab.hosts[RUNNER].power_off()
        self.admin.type_until("node1", "mainstay stonith history", expect=f"of {RUNNER} .*successful")
        self.mainstay("stonith history cleanup")
        self.lab.bmcs.boot(RUNNER)
        self.admin.type(RUNNER, "mainstay cluster start --wait=120")

    def apply_remedies(self):
        """Returns the number of commands that `status` has recommended."""
        warnings = json.loads(self.mainstay("status --json", code=0).out)["warnings"]
        remedies = [each["command"] for each in warnings if "interrupted" in each["text"]]
        if remedies:
            self.mainstay("status --check", code=None, reject="^OK")
        for command in remedies:
            self.mainstay(shlex.join(command))
        return len(remedies)


@HOSTS
@pytest.mark.parametrize("name", PROCEDURES)
def test_interruption(lab, admin, name):
    command, steps, (change, reversal) = PROCEDURES[name]
    cluster = Cluster(lab, admin)
    admin.shows_commands = False
    before = cluster.configuration()
    for step in steps:
        has_marks = (name, step) != ("restart", "start")  # The restart has made its last change by then.
        for cause in ("SIGINT", "SIGKILL", "node", "administrator"):
            admin.chapter(f"{cause} during the {step} of '{command}'")
            cluster.begin(command, step)
            cluster.mainstay("status", expect=f"'{name}' is in progress" if has_marks else (), reject="interrupted")
            if cause == "administrator":
                cluster.mainstay(change)
            if cause == "node":
                cluster.lose_runner()
            else:
                cluster.signal("SIGKILL" if cause == "SIGKILL" else "SIGINT")
            cluster.settle()
            cluster.await_end()
            cluster.settle()
            undoes_itself = cause == "administrator" or (cause == "SIGINT" and name != "delete")
            assert cluster.apply_remedies() == int(has_marks and not undoes_itself)
            if cause == "administrator":
                assert cluster.configuration() != before
                cluster.mainstay(reversal)
            cluster.reset()
            assert cluster.configuration() == before


@HOSTS
def test_actions_outside_the_cluster_wait_in_its_queue(lab, admin):
    cluster = Cluster(lab, admin)
    for command in ("resource debug-stop Held", "drill resource Held --yes"):
        admin.chapter(command)
        cluster.hold("stop")
        admin.type("node1", f"rm /run/actions; systemd-run --quiet --collect --unit=procedure mainstay {command}")
        admin.type_until("node1", "cat /run/actions", expect="^stop$")
        # Three monitors are due meanwhile. Each would find the resource stopped, and start it beside the stop.
        admin.type("node1", "timeout 3 sh -c 'until tail -n 1 /run/actions | grep -qvx stop; do sleep 0.1; done'", code=124)
        cluster.hold()
        admin.type_until("node1", "cat /run/actions", expect="^end of stop\nmonitor\n(.*\n)*end of start$")
        admin.type_until("node1", "systemctl is-active procedure", code=None, reject="^active")
        cluster.mainstay("resource cleanup Held")
        cluster.reset()

    admin.chapter("A procedure is still running after a restart of its node's daemon")
    cluster.begin(PROCEDURES["drill"][0], "start")
    admin.type(RUNNER, "systemctl restart mainstayd")
    admin.type_until("node1", "mainstay status", expect="'drill' is in progress")
    cluster.settle()
    cluster.await_end()
    cluster.reset()


@HOSTS
def test_a_stop_that_waits_behind_a_slow_command_does_not_fail(lab, admin):
    cluster = Cluster(lab, admin)
    cluster.mainstay("resource update Held op stop timeout=2s --wait=60")
    cluster.hold("start")
    admin.type("node1", "rm -f /run/actions; systemd-run --quiet --collect --unit=procedure mainstay resource debug-start Held")
    admin.type_until("node1", "cat /run/actions", expect="^start$")
    # The DC would give up 60 s after the timeout of the stop.
    cluster.mainstay("resource disable Held --wait=70", code=1, expect="timed out while the cluster was still running stop Held on node1")
    cluster.settle()
    cluster.mainstay("status", expect=r"Held\s.*Stopped \(disabled\)", reject="Failed")
    admin.claim(not lab.bmcs.switched, "no node was fenced")


@HOSTS
def test_a_node_with_a_read_only_store_is_not_changed(lab, admin):
    lab.boot_all()
    web_cluster.create(admin, NODES)
    admin.type("node2", "mount --bind --read-only /var/lib/mainstay/cib /var/lib/mainstay/cib")
    admin.type("node1", "mainstay cluster node remove node2", code=1, expect="nothing was changed.*/var/lib/mainstay/cib is read-only")
    admin.type("node2", "test -e /etc/corosync/corosync.conf && mainstay status", expect=r"Online: \[ node1 node2 node3 \]")
    admin.type("node2", "umount /var/lib/mainstay/cib")
    admin.type("node1", "mainstay cluster node remove node2 && mainstay status", expect=r"Online: \[ node1 node3 \]")
