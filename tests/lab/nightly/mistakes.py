# SPDX-License-Identifier: Apache-2.0
"""Mistakes that only a real node can recognize, and the files that a new node requires."""

import pytest

OWN_ADDRESS = "192.168.56.2.* an address of node node2"


def set_up(lab, admin):
    lab.boot_all()
    answer = admin.type("node1", "mainstay cluster setup demo node1 addr=172.16.0.1 addr=192.168.56.1 "
                                 "node2 addr=172.16.0.2 addr=192.168.56.2 --start --wait=60")
    admin.configure_fencing(["node1", "node2"])
    return answer


def test_setup_without_a_cluster_name(lab, admin):
    admin.claim("estroy" not in set_up(lab, admin).out, "the first setup reports no destruction")
    for node in ("node1", "node2"):
        admin.type(node, "mainstay cluster setup node1 node2", code=1, expect="cluster setup NAME node1 node2", reject="--force")
    admin.type("node1", "mainstay cluster setup other node1 node2 --force", expect="node2: .* is destroyed")
    admin.type("node1", "mainstay cluster setup node1 node2 --force")  # Existing scripts may use that name.


def test_address_of_a_node(lab, admin):
    set_up(lab, admin)
    create = "mainstay resource create VIP ocf:heartbeat:IPaddr2 ip=192.168.56.2 cidr_netmask=24 --wait"
    admin.type("node1", create, code=1, expect=OWN_ADDRESS)
    admin.type("node1", f"{create} --force", expect=OWN_ADDRESS)
    admin.type("node1", "mainstay verify", expect=OWN_ADDRESS)
    admin.type("node1", "mainstay check", expect=OWN_ADDRESS)
    admin.type("node1", "mainstay resource delete VIP", expect=OWN_ADDRESS)
    admin.type("node1", "mainstay verify", reject="address of node")
    admin.chapter("An address that corosync does not use")
    admin.type("node1", "ip address add 192.168.56.77/24 dev eth1 && mainstay resource create Own IPaddr2 ip=192.168.56.77",
               expect="which node1 already has")
    admin.type("node1", "mainstay resource create Free IPaddr2 ip=192.168.56.10", reject="Warning")


def test_second_copy_by_a_command(lab, admin):
    set_up(lab, admin)
    admin.type("node1", "mainstay resource create VIP IPaddr2 ip=192.168.56.10 --wait", expect="node1")
    admin.type("node1", "mainstay resource create Twin IPaddr2 ip=192.168.56.10", code=1, expect="manage the same address")
    admin.type("node2", "mainstay resource debug-start VIP", code=1, expect="running on node 'node1'")
    admin.type("node2", "ip -brief address", reject="192.168.56.10")


def test_alert_agent_that_cannot_run(lab, admin):
    set_up(lab, admin)
    admin.type("node1", "mainstay alert create id=missing path=/usr/local/bin/alert",
               expect="on node1: /usr/local/bin/alert does not exist")
    admin.type("node1", "cp /bin/true /usr/local/bin/alert && mainstay verify", reject="alert")
    admin.type("node1", "mainstay check", expect="on node2: /usr/local/bin/alert does not exist", reject="on node1: /usr")
    admin.type("node1", "chmod 700 /root && cp /bin/true /root/alert && mainstay alert create id=private path=/root/alert",
               expect="hacluster has no execute permission for /root")


@pytest.mark.hosts("node1", "node2", "node3")
def test_new_node_receives_secrets_and_booth_files(lab, admin):
    set_up(lab, admin)
    password = lab.bmcs.parameters("node2").split("password=")[1].split()[0]
    admin.type("node1", f"echo {password} | mainstay resource secret ipmi-node2 password")
    admin.type("node1", "mainstay booth setup sites 192.168.56.100 192.168.57.100 arbitrators 192.168.58.1 && mainstay booth sync")
    admin.type("node1", *lab.bmcs.device_commands(["node3"]))
    admin.type("node1", "mainstay cluster node add node3 addr=172.16.0.3 addr=192.168.56.3 --start --wait=60")
    admin.type("node1", "mainstay constraint location ipmi-node2 avoids node1 && mainstay stonith fence node2")
    admin.claim(("node2", "off") in lab.bmcs.switched, "the new node has fenced with the secret")
    admin.type("node3", "stat -c '%a %n' /etc/booth/booth.conf /etc/booth/booth.key", expect=("644 .*conf", "600 .*key"))
