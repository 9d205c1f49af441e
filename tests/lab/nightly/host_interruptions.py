# SPDX-License-Identifier: Apache-2.0
"""Interrupts the commands that change whole nodes at each step: by signals, by the loss of their node, and by another administrator.

A wrapper around ssh holds one request of the command, so that a step is done on some nodes and not on the others.
"""

import itertools
import re

import pytest

from harness import files, web_cluster
from nightly.take_over import switch_to_pacemaker

# Some steps run only on the first node. The other one runs the commands, so that these steps use ssh too.
OBSERVER, RUNNER = NODES = ("node1", "node2")
CAUSES = pytest.mark.parametrize("cause", ["SIGINT", "SIGKILL", "node", "administrator"])
# It counts the requests after the one that writes the record, up to the one that removes it.
SSH = """#!/bin/bash
verb=$(sed -n "s/.*'orders.sh' '\\([a-z-]*\\)'.*/\\1/p" <<<"$*")
if [[ $verb == begin-procedure ]]; then
  : >/run/requests
elif [[ -e /run/requests && -e /run/held-request ]]; then
  number=$(flock /run/requests sh -c 'echo >>/run/requests; wc -l </run/requests')
  if [[ $number == "$(cat /run/held-request)" ]]; then
    echo "$verb" >/run/held-verb
    while [[ -e /run/held-request ]]; do sleep 0.05; done
  fi
fi
exec /usr/bin/ssh "$@"
"""
STARTED = (r"VIP\s.*Started node1", r"Web\s.*Started node1")


class Interrupter:
    def __init__(self, lab, admin, cause):
        self.lab, self.admin, self.cause = lab, admin, cause
        lab.boot_all()
        files.write(lab.hosts[RUNNER].root, "/usr/local/bin/ssh", SSH, 0o755)
        files.write(lab.hosts[RUNNER].root, "/root/save-code", '#!/bin/sh\necho "$EXIT_STATUS" >/run/code\n', 0o755)
        web_cluster.create(admin, NODES, "--start")
        admin.type(OBSERVER, f"mainstay resource move Site {OBSERVER} --wait=90")

    def hold(self, command, step):
        """Starts the command, and returns the verb of that request once it is held."""
        self.admin.type(RUNNER, f"rm -f /run/requests /run/held-verb /run/code; echo {step} >/run/held-request; systemd-run --quiet "
                                f"--collect --unit=procedure -p ExecStopPost=/root/save-code mainstay {command}")
        return self.admin.type_until(RUNNER, "cat /run/held-verb", expect=r"\w").out.strip()

    def run(self, command, step, after_boot="true", meanwhile=lambda verb: None):
        """Interrupts the command at that request, and completes it as `status` recommends. Returns whether it was the last request."""
        admin = self.admin
        verb = self.hold(command, step)
        admin.chapter(f"{self.cause} at request {step} ({verb}) of '{command}'")
        admin.type(OBSERVER, "mainstay status", code=None, expect="The command '.*' (is in progress on|was started on) " + RUNNER)
        meanwhile(verb)
        if self.cause == "administrator":
            admin.type(OBSERVER, f"mainstay {command}", code=1, expect="nothing was changed")
            admin.type(RUNNER, "rm /run/held-request")
            admin.type_until(RUNNER, "cat /run/code", expect="^0$", timeout=180)
        else:
            self.interrupt(after_boot)
            admin.type(OBSERVER, self.recommended_command(), timeout=300)
        for node in self.lab.hosts:
            admin.type(node, "mainstay status", code=None, reject="The command '")
        return verb == "end-procedure"

    def interrupt(self, after_boot):
        if self.cause != "node":
            self.admin.type(RUNNER, f"systemctl kill --kill-whom=main --signal={self.cause} procedure")
            self.admin.type_until(RUNNER, "cat /run/code && rm /run/held-request")
            return
        self.lab.hosts[RUNNER].power_off()
        self.admin.type_until(OBSERVER, "mainstay status", code=None, expect="has not finished")
        self.admin.type_until(OBSERVER, "mainstay stonith history", code=None, reject="pending")
        self.lab.bmcs.boot(RUNNER)
        self.admin.type(RUNNER, after_boot)

    def recommended_command(self):
        pattern = r"has not finished\. .* continue it with: (mainstay [^|\n]*)"
        self.admin.type_until(OBSERVER, "mainstay status --check", code=None, reject="^OK")
        return re.search(pattern, self.admin.type_until(OBSERVER, "mainstay status", code=None, expect=pattern).out).group(1)


def steps_of(*procedures):
    """Calls each procedure with 1, 2, ... until it has been interrupted at its last request. It then repeats that one."""
    last = [None] * len(procedures)
    for step in itertools.count(1):
        for index, procedure in enumerate(procedures):
            if procedure(last[index] or step):
                last[index] = last[index] or step
        if all(last):
            return


def await_members(admin, *nodes):
    admin.type_until(OBSERVER, "mainstay status", expect=rf"Online: \[ {' '.join(nodes)} \]", reject="OFFLINE|UNCLEAN")
    digests = {admin.type(node, "cat /etc/corosync/corosync.conf /etc/corosync/authkey | sha256sum").out for node in nodes}
    admin.claim(len(digests) == 1, "the nodes have the same corosync.conf and key")


def apache_of(admin):
    return admin.type(OBSERVER, "systemctl show -P MainPID apache2", reject="^0$").out


@CAUSES
def test_setup_and_restore(lab, admin, cause):
    interrupter = Interrupter(lab, admin, cause)
    admin.type(OBSERVER, f"mainstay config backup /root/site && ssh {RUNNER} 'cat >/root/site.tar.bz2' </root/site.tar.bz2")

    def set_up(step):
        admin.type(OBSERVER, "mainstay cluster destroy --all --yes")
        is_last = interrupter.run("cluster setup fresh node1 node2 --start --wait=120", step)
        await_members(admin, *NODES)
        admin.type(OBSERVER, "mainstay cluster setup fresh node1 node2", code=1, expect="already in a cluster")
        return is_last

    def restore(step):
        admin.type(OBSERVER, "mainstay cluster stop --all")
        is_last = interrupter.run("config restore /root/site.tar.bz2", step, after_boot="mainstay cluster stop")
        admin.type(OBSERVER, "mainstay cluster start --all --wait=120")
        await_members(admin, *NODES)
        admin.type_until(OBSERVER, "mainstay status", expect=("Cluster name: testcluster", r"Web\s.*Started"))
        return is_last

    steps_of(set_up, restore)


@CAUSES
@pytest.mark.hosts("node1", "node2", "node3")
def test_node_add_and_remove(lab, admin, cause):
    interrupter = Interrupter(lab, admin, cause)
    # Without this, the loss of one node while the third is not running would end the quorum.
    admin.type(OBSERVER, "mainstay property set no-quorum-policy=freeze")
    server = apache_of(admin)

    def change(command, members):
        def procedure(step):
            is_last = interrupter.run(command, step, after_boot="mainstay cluster start --wait=120")
            await_members(admin, *members)
            admin.type_until(OBSERVER, "mainstay status", expect=STARTED)
            admin.claim(apache_of(admin) == server, "the web server was not restarted")
            return is_last
        return procedure

    steps_of(change("cluster node add node3 --start --wait=120", lab.hosts), change("cluster node remove node3", NODES))


@CAUSES
@pytest.mark.requires("pacemakerd")
def test_take_over(lab, admin, cause):
    interrupter = Interrupter(lab, admin, cause)
    admin.type(OBSERVER, "mainstay property set dc-deadtime=2s")
    server = apache_of(admin)

    def take_over(step):
        def edit(verb):
            if verb in ("calm-pacemaker", "stop-pacemaker"):
                admin.type(OBSERVER, f"/usr/sbin/crm_attribute --name=cluster-delay --update={60 + step}s")
                expected.append(f"cluster-delay.*{60 + step}s")

        expected = []
        switch_to_pacemaker(lab, admin, STARTED)
        is_last = interrupter.run("import --take-over", step, after_boot="systemctl start corosync", meanwhile=edit)
        await_members(admin, *NODES)
        admin.type_until(OBSERVER, "mainstay status", expect=STARTED, reject="maintenance|unmanaged")
        admin.type(OBSERVER, "mainstay property config", expect=expected)
        admin.claim(apache_of(admin) == server, "the web server was not restarted")
        return is_last

    steps_of(take_over)


@pytest.mark.requires("pacemakerd")
def test_take_over_checks_the_last_configuration(lab, admin):
    interrupter = Interrupter(lab, admin, "SIGKILL")
    admin.type(OBSERVER, "mainstay property set dc-deadtime=2s")
    switch_to_pacemaker(lab, admin, STARTED)
    server, stored = apache_of(admin), "/var/lib/pacemaker/cib/cib.xml"

    admin.chapter("A resource without an agent is added during the take-over")
    interrupter.hold("import --take-over", 1)
    late = '<primitive id="Late" class="ocf" provider="site" type="Late"/>'
    admin.type(OBSERVER, f"/usr/sbin/cibadmin --create -o resources -X '{late}'")
    admin.type(OBSERVER, "mainstay cluster config update totem token=4000", code=1, expect="another command")
    admin.type(RUNNER, "rm /run/held-request")
    admin.type_until(RUNNER, "cat /run/code", expect="^1$", timeout=180)
    admin.type_until(RUNNER, "journalctl -u procedure", expect=("ocf:site:Late", "the take-over is incomplete"))

    admin.chapter("One node's configuration cannot be read")
    for node in NODES:
        admin.type(node, f"sed -i '/id=\"Late\"/d' {stored}")
    admin.type(OBSERVER, f"mv {stored} /root/cib.xml && head -c 500 /root/cib.xml >{stored}")
    admin.type(RUNNER, "mainstay import --take-over", code=1, expect=(f"unable to read Pacemaker's.*{OBSERVER}", "is incomplete"))
    admin.type(OBSERVER, f"mv /root/cib.xml {stored}")

    admin.chapter("The unfinished setup of a node does not permit replacing files that Pacemaker has used")
    admin.type(RUNNER, "cp -p /var/lib/mainstay/unfinished-command /root/record && "
                       "sed -i 's/import --take-over/cluster setup fresh node1 node2/' /var/lib/mainstay/unfinished-command")
    for node in NODES:
        admin.type(node, f"rm -f /var/lib/mainstay/cib/* && touch -d +1min {stored}")
    admin.type(RUNNER, "mainstay cluster setup fresh node1 node2", code=1, expect="seems to be in a cluster already")

    admin.type(RUNNER, "mv /root/record /var/lib/mainstay/unfinished-command && mainstay import --take-over", timeout=300)
    admin.type_until(OBSERVER, "mainstay status", expect=STARTED, reject="maintenance|unmanaged|The command '")
    admin.claim(apache_of(admin) == server, "the web server was not restarted")
