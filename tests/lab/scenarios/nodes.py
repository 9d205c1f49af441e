# SPDX-License-Identifier: Apache-2.0
"""A third host comes into a cluster of two and leaves it again, while the cluster works. A backup brings back what was."""

import os
import shutil

import pytest

VIP = "192.168.56.10"
CONF = "cat /etc/corosync/corosync.conf"


def vip_on(node):
    return rf"\* VIP\s+\(ocf:heartbeat:IPaddr2\):\s+Started {node}\s*$"


def use_log_directories_of_enterprise_linux(host):
    shutil.rmtree(host.root + "/var/log/corosync")
    os.makedirs(host.root + "/var/log/cluster", exist_ok=True)


@pytest.mark.hosts("node1", "node2", "node3")
def test_nodes(lab, admin):
    for name in ("node2", "node3"):
        use_log_directories_of_enterprise_linux(lab.hosts[name])
    lab.boot_all()
    admin.chapter("Two hosts")
    admin.type("node1", "mainstay cluster setup testcluster node1 node2 --start")
    admin.type_until("node1", "mainstay status", expect=r"\* Online: \[ node1 node2 \]")
    admin.configure_fencing(["node1", "node2"])
    admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 meta resource-stickiness=1 --wait")
    lab.owners.start(VIP)
    lab.owners.wait_single()

    admin.chapter("Addresses that are taken")
    admin.type("node3", "ip address add 192.168.56.20/24 dev eth1")
    admin.type("node1", "mainstay cib >/tmp/cib.xml")
    twins = "VIP.*Twin|Twin.*VIP"
    for option, code in (("", 1), ("--force", 0)):
        admin.type("node1", f"mainstay -f /tmp/cib.xml resource create Twin ocf:heartbeat:IPaddr2 ip={VIP} {option}", code, twins)
    admin.type("node1", "mainstay verify /tmp/cib.xml", code=78, expect=twins)
    taken = r"another machine \([0-9a-f:]+\) also uses 192\.168\.56\.20"
    admin.type("node1", "mainstay resource create Taken ocf:heartbeat:IPaddr2 ip=192.168.56.20 op monitor interval=1s", expect=taken)
    admin.type_until("node1", "mainstay status", expect=taken)
    admin.type("node1", "mainstay resource delete Taken")
    admin.type("node3", "ip address del 192.168.56.20/24 dev eth1")

    admin.type("node1", "mainstay resource create Typo systemd:apche2", code=1, expect="unit does not exist.*--force")

    admin.chapter("A third comes")
    admin.say("clusters that earlier releases set up have a logfile in a directory that only Debian has")
    admin.type("node1", r"sed -i 's,^logging {,&\n    to_logfile: yes\n    logfile: /var/log/corosync/corosync.log,' "
                        "/etc/corosync/corosync.conf")
    admin.type("node1", *lab.bmcs.device_commands(["node3"]))
    admin.type("node1", "mainstay cluster node add node3 --start",
               expect=("node3: successful distribution of the file 'corosync authkey'", "node1: Succeeded",
                       "node3: Starting Cluster"))
    admin.type_until("node3", "mainstay status", expect=(r"\* Online: \[ node1 node2 node3 \]", vip_on("node.")))
    admin.type("node2", CONF, expect="name: node3", reject="two_node")
    admin.type("node3", "test -s /var/log/corosync/corosync.log")
    admin.type("node2", "corosync-quorumtool -s", expect="Expected votes: +3", reject="2Node")
    admin.type("node1", "mainstay cluster node add node3", code=1, expect="is already a member of the cluster")
    admin.type("node1", "mainstay resource move VIP node3")
    admin.type_until("node1", "mainstay status", expect=vip_on("node3"))

    admin.chapter("It leaves: what ran there moves first")
    admin.type("node3", "mainstay cluster node remove node3", code=1, expect="cannot remove the local node")
    admin.type("node1", "mainstay cluster node remove node3",
               expect=("node3: Successfully destroyed cluster", "Corosync configuration reloaded",
                       "still refers to the removed node 'node3'. Fence devices: 'ipmi-node3'"))
    admin.type("node1", "mainstay stonith delete ipmi-node3")
    admin.type_until("node2", "mainstay status", expect=(r"\* Online: \[ node1 node2 \]", vip_on("node[12]")), reject="node3")
    admin.type("node2", CONF, expect="two_node: 1", reject="node3")
    admin.type("node2", "corosync-quorumtool -s", expect="Expected votes: +2")
    admin.type("node3", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.10/")

    admin.chapter("A backup comes back, on all hosts")
    admin.type("node1", "mainstay config backup /root/before")
    admin.type("node1", "mainstay resource delete VIP")
    admin.type("node1", "mainstay config restore /root/before.tar.bz2", code=1, expect="the cluster is running on this node")
    admin.type("node1", "mainstay cluster stop --all")
    admin.type("node1", "mainstay quorum update wait_for_all=0", expect="Succeeded")
    admin.type("node2", "mainstay quorum config", expect="wait_for_all: 0")
    admin.type("node1", "mainstay config restore /root/before.tar.bz2", expect="Sending 'cib.xml' to 'node1', 'node2'")
    admin.claim(not lab.bmcs.switched, "no node was fenced")

    admin.chapter("Only one of them starts, and fences the other")
    admin.type("node2", "mainstay cluster start")
    admin.type_until("node2", "mainstay status", expect=r"Offline nodes: node1\. .*mainstay quorum unblock --force")
    admin.type("node2", "mainstay quorum unblock --force")
    admin.type_until("node2", "mainstay status", expect=vip_on("node2"))
    lab.bmcs.boot("node1")
    admin.type("node1", "mainstay cluster start")
    admin.type_until("node1", "mainstay status", expect=(r"\* Online: \[ node1 node2 \]", vip_on("node2")))
    admin.type("node2", "mainstay events VIP", expect="VIP started on node2", reject="membership")
    admin.type("node1", "mainstay cluster report /root/report")
    admin.type("node1", "tar tf /root/report.tar.bz2", expect=("node1/journal.txt", "node2/status.txt", "cib.xml", "checkpoints/"))
    admin.claim(not lab.owners.doubles(0), "the address was never on two hosts")
