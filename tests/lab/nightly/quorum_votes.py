# SPDX-License-Identifier: Apache-2.0
"""The health and the forecasts count the votes of the nodes and of the quorum device."""

import pytest

from harness import packages, web_cluster
from harness.running import ROOT

PACKAGES = f"{ROOT}/out/lab/packages"
STOPPED = r"Web\) would be stopped .*the partition has no quorum"
NO_QUORUM = "cannot fail over: the cluster has no quorum without node2"


@pytest.mark.hosts("node1", "node2", "arbiter")
def test_silent_quorum_device(lab, admin):
    packages.fetch(("corosync-qdevice", "corosync-qnetd"), PACKAGES)
    lab.boot_all()
    for name, host in lab.hosts.items():
        packages.install(host, ("corosync-qnetd" if name == "arbiter" else "corosync-qdevice",), PACKAGES)
    web_cluster.create(admin, ["node1", "node2"])
    admin.type("arbiter", "mainstay qdevice destroy net && mainstay qdevice setup model net --enable --start")
    admin.type("node1", "mainstay quorum device add model net host=arbiter algorithm=ffsplit && useradd -G haclient alice")
    for stop, start, host in (("systemctl stop corosync-qnetd", "systemctl start corosync-qnetd", "arbiter"),
                              ("systemctl stop corosync-qdevice", "systemctl start corosync-qdevice", "node1")):
        admin.type_until("node1", "mainstay quorum status", expect=r"Total votes:\s+3")
        admin.type_until("node1", "mainstay status", expect="^Health: OK")
        admin.type("node1", "mainstay plan --node-down node2", expect=r"Web\) would be moved", reject=STOPPED)
        admin.type(host, stop)
        admin.type_until("node1", "runuser -u alice -- mainstay status",
                         expect=("^Health: WARNING", "The quorum device gives no vote", NO_QUORUM))
        admin.type("node1", "mainstay plan --node-down node2", expect="the partition has no quorum")
        admin.type(host, start)
    admin.type_until("node1", "mainstay status", expect="^Health: OK")
    admin.type("node1", "mainstay quorum device remove")
    admin.type_until("node1", "mainstay status", expect="^Health: OK")


@pytest.mark.hosts("node1", "node2", "node3")
def test_two_of_three_nodes(lab, admin):
    lab.boot_all()
    web_cluster.create(admin, ["node1", "node2", "node3"])
    admin.type("node1", "mainstay plan --node-down node1", reject="quorum")
    admin.type("node1", "mainstay cluster stop node2")
    admin.type_until("node1", "mainstay plan --node-down node1", expect=STOPPED)
    admin.type("node1", "mainstay plan --node-down node1 --quorum yes", reject=STOPPED)
