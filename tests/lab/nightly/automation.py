# SPDX-License-Identifier: Apache-2.0
"""What playbooks do to Pacemaker: they write cib.xml on stopped nodes, control pacemaker.service and install its package."""

import pytest

from harness import packages
from harness.errors import LabError
from harness.running import ROOT

CIB = "/var/lib/pacemaker/cib/cib.xml"
COMPAT = ["mainstay", "mainstay-pacemaker-compat", "mainstay-pcs"]
PACKAGES = f"{ROOT}/out/lab/packages"


def write_offline(admin, node, setting):
    admin.type(node, f"pcs -f {CIB} property set {setting} && chown hacluster:haclient {CIB} && rm -f {CIB}.sig")


def start(admin, nodes):
    for node in nodes:
        admin.type(node, "systemctl start corosync pacemaker")
    admin.type_until(nodes[0], "mainstay status", expect=rf"Online: \[ {' '.join(nodes)} \]", timeout=120)


@pytest.mark.hosts("node1", "node2", "node3", debs=COMPAT)
def test_offline_edits_lose_no_acknowledged_change(lab, admin):
    nodes = list(lab.hosts)
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup offline " + " ".join(nodes))
    start(admin, nodes)
    admin.configure_fencing(nodes)
    admin.type("node1", "mainstay cib >old.xml && mainstay resource create First ocf:heartbeat:Dummy --wait=60")

    admin.chapter("An edit on one node of a stopped cluster takes effect")
    admin.type("node1", "mainstay cluster stop --all")
    write_offline(admin, "node3", "batch-limit=17")
    start(admin, nodes)
    admin.type("node1", "mainstay config", expect=("batch-limit.*17", "First"))

    admin.chapter("An edit on a node that has missed a change does not")
    admin.type("node3", "systemctl stop pacemaker corosync")
    admin.type("node1", "mainstay resource create Second ocf:heartbeat:Dummy --wait=60 && mainstay cluster stop node1 node2")
    for limit in range(20, 25):
        write_offline(admin, "node3", f"batch-limit={limit}")
    start(admin, nodes)
    admin.type("node3", "mainstay config", expect=("batch-limit.*17", "Second"))

    admin.chapter("Neither does an older file on all nodes")
    admin.type("node1", "mainstay cluster stop --all")
    for node in nodes:
        admin.type("node1", f"scp -q old.xml {node}:{CIB}")
    start(admin, nodes)
    admin.type("node2", "mainstay status", expect=("cib.xml was edited or damaged.*is older than", "First", "Second"))


@pytest.mark.hosts("alone", debs=COMPAT)
def test_unit_follows_the_daemon(lab, admin):
    lab.boot_all()
    state = "systemctl show -P SubState pacemaker"
    admin.type("alone", "mainstay cluster setup single alone && systemctl start pacemaker")
    admin.type("alone", "systemctl is-active mainstayd")
    admin.type("alone", state, expect="^running$")
    admin.type("alone", "systemctl list-units --all --state=not-found", reject="sbd")
    admin.type("alone", "pcs --force -- qdevice destroy net")

    admin.chapter("Neither a restart of the unit nor the end of its process affects the daemon")
    pid = admin.type("alone", "systemctl show -P MainPID mainstayd").out.strip()
    admin.type("alone", "systemctl kill --signal=KILL pacemaker && systemctl restart pacemaker")
    admin.type("alone", "systemctl show -P MainPID mainstayd", expect=f"^{pid}$")

    admin.chapter("A restart of the daemon leaves the resources running")
    admin.type("alone", "mainstay property set stonith-enabled=false && mainstay resource create D ocf:heartbeat:Dummy --wait=60")
    admin.type("alone", "systemctl restart mainstayd")
    admin.type_until("alone", state, expect="^running$")
    admin.type("alone", "journalctl -u mainstayd", reject="resource=D action=stop")

    admin.chapter("The stop returns when the daemon has stopped")
    admin.type("alone", "systemctl stop pacemaker; systemctl is-active mainstayd", code=3, expect="^inactive$")

    admin.chapter("The start fails with the daemon's, which systemd keeps retrying")
    admin.type("alone", "chmod -x /usr/sbin/mainstayd && systemctl start pacemaker", code=1)
    admin.type("alone", "chmod +x /usr/sbin/mainstayd")
    admin.type_until("alone", "systemctl is-active mainstayd pacemaker", expect=r"\Aactive\nactive$")


@pytest.mark.hosts("alone", debs=COMPAT)
def test_apt_keeps_the_packages_of_a_running_node(lab, admin):
    packages.fetch(["--reinstall", "pacemaker", "pacemaker-cli-utils", "pacemaker-common"], PACKAGES)
    lab.boot_all()
    admin.type("alone", "mainstay cluster setup single alone && systemctl start pacemaker")
    with pytest.raises(LabError, match="refusing to install Pacemaker"):
        packages.install(lab.hosts["alone"], ["pacemaker"], PACKAGES)
    admin.type("alone", "systemctl is-active mainstayd && readlink -f /usr/sbin/crm_mon", expect="mainstay$")
    admin.type("alone", "systemctl stop pacemaker")
    packages.install(lab.hosts["alone"], ["pacemaker"], PACKAGES)
    admin.type("alone", "readlink -f /usr/sbin/crm_mon", expect="crm_mon$")
