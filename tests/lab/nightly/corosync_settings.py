# SPDX-License-Identifier: Apache-2.0
"""A second link and a quorum device, Debian's, come to a running cluster and leave it. Changed timeouts, and a request to halt."""

import time

import pytest

from harness import packages
from harness.running import ROOT

PACKAGES = f"{ROOT}/out/lab/packages"
VOTES = "corosync-quorumtool"
# knet multiplies the ping timeout of a new link by a factor that shrinks every second. It reports neither the factor nor its end.
KNET_BACKOFF = 12
EARLIER_PROFILE = "ping timers .* do not suit the fast profile"
PING_TIMEOUTS = "corosync-cmapctl | grep 'runtime.*knet_ping_timeout'"


def set_up(admin):
    admin.chapter("A cluster with options")
    admin.type("node1", "mainstay cluster setup demo node1 addr=172.16.0.1 node2 addr=172.16.0.2 totem token=2000",
               expect="has been successfully set up")
    admin.type("node1", "mainstay cluster start --all --wait=50", expect="node2: Started")
    admin.type("node1", "mainstay cluster config", expect="token: 2000")
    admin.configure_fencing(["node1", "node2"])


def change_links(admin):
    admin.chapter("A second link, while it runs")
    admin.type("node1", "mainstay cluster link add node1=192.168.56.1 node2=192.168.56.2", expect="configuration reloaded")
    admin.type_until("node1", "corosync-cfgtool -s | grep -A4 'LINK ID 1'", expect=r"nodeid:\s+2:\s+connected")
    admin.type("node1", "mainstay cluster link update 1 options link_priority=7", code=1, expect="cluster is running on this node")
    admin.type("node1", "mainstay cluster link remove 1", expect="configuration reloaded")
    admin.type_until("node1", "corosync-cfgtool -s", code=None, reject="LINK ID 1")
    admin.chapter("The cluster moves to another network and back, while it runs")
    for old, network in ((0, "192.168.56"), (1, "172.16.0")):
        admin.type("node1", f"mainstay cluster link add node1={network}.1 node2={network}.2", expect="configuration reloaded")
        admin.type_until("node1", f"corosync-cfgtool -s | grep -A4 'LINK ID {1 - old}'", expect=r"nodeid:\s+2:\s+connected")
        admin.type("node2", f"mainstay cluster link remove {old}", expect="configuration reloaded")
        admin.type_until("node1", "corosync-cfgtool -s", code=None, reject=f"LINK ID {old}")
        admin.type("node2", f"mainstay cluster link remove {1 - old}", code=1, expect="at least one link")
        admin.type("node1", "mainstay cluster stop node2 && mainstay cluster start node2 --wait=50", timeout=90)
        admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 \]")
        admin.type("node1", "mainstay check", code=None, reject="error: .*(link|address)")
    admin.claim(not admin.lab.bmcs.switched, "no node was fenced")


def use_device(lab, admin):
    admin.chapter("A third vote")
    admin.type("arbiter", "mainstay qdevice destroy net && mainstay qdevice setup model net --enable --start", expect="device started")
    admin.say("node1 manages the other hosts without ssh")
    for name in ("node2", "arbiter"):
        code = admin.type(name, "systemctl stop ssh && systemctl enable --now mainstay-gate.socket && mainstay host invite").out.split()[-1]
        admin.type("node1", f"mainstay host auth {name} --code {code}")
    admin.type("node1", "mainstay quorum device add model net host=arbiter algorithm=ffsplit", expect="configuration reloaded")
    admin.type_until("node1", VOTES, code=None, expect=(r"Total votes:\s+3", "Qdevice"))
    admin.type_until("node1", "mainstay quorum device status", expect=r"State:\s+Connected")
    admin.type("node1", "mainstay cluster config", expect=("Quorum Device: net", "host: arbiter"))
    admin.type("arbiter", "mainstay qdevice status net", expect='Cluster "demo"')
    admin.type("arbiter", "mainstay qdevice destroy net", code=1, expect="clusters are using it")
    admin.chapter("By which one host goes on")
    lab.hosts["node2"].power_off()
    admin.type_until("node1", VOTES, code=None, expect=(r"Total votes:\s+2", r"Quorate:\s+Yes"))
    admin.type_until("node1", "mainstay status", expect=(r"OFFLINE: \[ node2 \]", "partition with quorum"))
    lab.bmcs.boot("node2")
    admin.type("node2", "systemctl stop ssh && mainstay cluster start", expect="Starting Cluster")
    admin.type_until("node1", VOTES, code=None, expect=r"Total votes:\s+3")
    admin.chapter("It goes")
    admin.type("node1", "mainstay quorum device remove", expect="configuration reloaded")
    admin.type_until("node1", VOTES, code=None, expect=(r"Expected votes:\s+2", r"Flags:.*2Node"))
    admin.type("node1", "systemctl is-active corosync-qdevice", code=3)
    admin.type("arbiter", "mainstay qdevice stop net && mainstay qdevice disable net && systemctl is-active corosync-qnetd", code=3)


@pytest.mark.hosts("node1", "node2", "arbiter")
def test_corosync_settings(lab, admin):
    packages.fetch(("corosync-qdevice", "corosync-qnetd"), PACKAGES)
    lab.boot_all()
    for name, host in lab.hosts.items():
        packages.install(host, ("corosync-qnetd" if name == "arbiter" else "corosync-qdevice",), PACKAGES)
    set_up(admin)
    change_links(admin)
    use_device(lab, admin)


def expect_ping_timeout(admin, milliseconds):
    for node in ("node1", "node2"):
        admin.type(node, PING_TIMEOUTS, expect=[rf"interface\.{link}\..* = {milliseconds}$" for link in (0, 1)])


def test_second_link_protects_after_a_change_of_the_token(lab, admin):
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup demo node1 addr=172.16.0.1 addr=192.168.56.1 node2 addr=172.16.0.2 addr=192.168.56.2 "
                        "--start --wait=60")
    admin.configure_fencing(["node1", "node2"])
    admin.type("node1", "mainstay cluster profile fast")
    time.sleep(KNET_BACKOFF)
    lab.network.set_cables("node2", "down", ("eth0",))
    admin.type_until("node1", "journalctl -u corosync | tac | sed '/Config reload/q'", expect="link: 0 is down")
    admin.type("node1", "mainstay resource create D ocf:heartbeat:Dummy clone --wait=60")
    admin.type("node1", "journalctl -u corosync", reject="A processor failed")
    admin.claim(not lab.bmcs.switched, "no node was fenced")
    lab.network.set_cables("node2", "up", ("eth0",))
    expect_ping_timeout(admin, 250)

    admin.chapter("The other ways to change the token")
    admin.type_until("node1", "ssh node2 true")
    admin.type("node1", "mainstay cluster profile default")
    expect_ping_timeout(admin, 1500)
    admin.type("node1", "mainstay cluster config update totem token=8000 consensus= crypto hash=sha512")
    expect_ping_timeout(admin, 4000)
    admin.type("node1", "sed -i 's/token: 8000/token: 2000/' /etc/corosync/corosync.conf && mainstay cluster sync")
    admin.type("node1", "mainstay cluster reload corosync")
    expect_ping_timeout(admin, 1000)
    admin.type("node1", "mainstay resource disable D --wait=60 && mainstay status", expect=r"Online: \[ node1 node2 \]")


@pytest.mark.parametrize("node_count", [2, 3])
def test_fast_profile_survives_short_outages_of_its_only_link(lab, admin):
    nodes = list(lab.hosts)
    lab.boot_all()
    admin.type("node1", f"mainstay cluster setup demo {' '.join(nodes)} --start --wait=60")
    admin.configure_fencing(nodes)
    admin.type("node1", "mainstay cluster config update totem token=500 && mainstay check", code=None, expect=EARLIER_PROFILE)
    admin.type("node1", "mainstay cluster profile fast && mainstay check", code=None, reject=EARLIER_PROFILE)
    time.sleep(KNET_BACKOFF)
    for _ in range(10):
        lab.network.drop_packets_for("node2", "eth0", 0.15 * len(nodes) - 0.1)
        time.sleep(1.53)  # no multiple of knet's period
    admin.type("node1", "journalctl -u corosync", reject="A processor failed|link: 0 is down")
    admin.claim(not lab.bmcs.switched, "no node was fenced")


def test_corosync_does_not_halt_below_mainstayd(lab, admin):
    lab.boot_all()
    set_up(admin)
    admin.type("node1", "mainstay resource create D ocf:heartbeat:Dummy clone --wait=60")
    pid = admin.type("node2", "systemctl show -P MainPID corosync").out
    admin.type("node2", "corosync-cfgtool -H", code=None, expect="Could not shutdown")
    admin.type("node2", "systemctl show -P MainPID corosync", expect=pid)
    admin.type_until("node2", "journalctl -u mainstayd", expect="event=corosync_halt_refused")
    admin.type("node2", "systemctl stop mainstayd && corosync-cfgtool -H", reject="Could not shutdown")
    admin.type_until("node2", "systemctl is-active corosync", code=3)
    admin.type("node2", "mainstay cluster start --wait=60 && systemctl stop corosync")
    admin.type_until("node1", "mainstay status", expect=r"OFFLINE: \[ node2 \]")
    admin.claim(not lab.bmcs.switched, "no node was fenced")
