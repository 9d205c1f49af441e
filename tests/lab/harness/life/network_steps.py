# SPDX-License-Identifier: Apache-2.0
"""Faults of links, interfaces and name servers. `which` is a node, BOTH, ALL or ACTIVE."""

import os
import subprocess
import time

from .. import files
from ..errors import LabError
from ..network import CLIENT_NUMBER, SERVICE
from ..process import call, poll
from .services import VIP
from .situation import BOTH, step
from .steps import on_each, run_on

CLIENT = f"{SERVICE}.{CLIENT_NUMBER}"


def _address(cluster, node, interface):
    return cluster.lab.network.addresses(cluster.lab.numbers[node])[interface]


@step
def link(cluster, which, interface, state):
    """Sets the switch's port, so that the node sees only its carrier change."""
    for node in cluster.nodes(which):
        try:
            cluster.lab.network.set_cables(node, state, (interface,))
        except LabError:
            if (node, "off") not in cluster.lab.bmcs.switched:  # The port of a fenced node does not exist.
                raise


@step
def carrier_loss(cluster, which, interface, seconds):
    link(which, interface, "down").perform(cluster)
    time.sleep(seconds)
    link(which, interface, "up").perform(cluster)


@step
def ifdown(cluster, which, interface, seconds):
    """The commands that ifupdown runs for a static address, in ifdown and then in ifup."""
    on_each(cluster, which, lambda node: cluster.run(
        node, f"ip -4 addr flush dev {interface} && ip link set {interface} down && sleep {seconds} && "
              f"ip addr add {_address(cluster, node, interface)}/24 brd + dev {interface} && ip link set {interface} up"))


@step
def lose_lease(cluster, which, interface, seconds):
    """A DHCP client removes its address, and later adds it again. The link stays up."""
    def lose(node):
        address = f"{_address(cluster, node, interface)}/24"
        cluster.run(node, f"ip addr del {address} dev {interface} && sleep {seconds} && ip addr add {address} brd + dev {interface}")

    on_each(cluster, which, lose)


@step
def reload_driver(cluster, which, interface, seconds):
    """No interface has that name meanwhile."""
    on_each(cluster, which, lambda node: cluster.run(
        node, f"ip -4 addr flush dev {interface} && ip link set {interface} down && ip link set {interface} name gone && "
              f"sleep {seconds} && ip link set gone name {interface} && "
              f"ip addr add {_address(cluster, node, interface)}/24 brd + dev {interface} && ip link set {interface} up"))


@step
def use_networkd(cluster):
    for node, host in cluster.lab.hosts.items():
        files.write(host.root, "/etc/systemd/network/service.network",
                    f"[Match]\nName=eth1\n[Network]\nAddress={_address(cluster, node, 'eth1')}/24\n")
    run_on(cluster, BOTH, "systemctl unmask systemd-networkd && systemctl start systemd-networkd && "
                          "/lib/systemd/systemd-networkd-wait-online -i eth1 --timeout=30")


@step
def drop_packets(cluster, which, match, percent):
    """`nft flush ruleset` ends the loss."""
    run_on(cluster, which, "nft 'add table inet loss; add chain inet loss in { type filter hook input priority 0; }; "
                           f"add rule inet loss in {match} numgen random mod 100 < {percent} drop'")


@step
def name_server(cluster, state):
    """The nodes query DNS first. A "silent" server drops each query. An "absent" one refuses it, and the nodes' names are only in DNS."""
    run_on(cluster, BOTH, f"rm -f /etc/resolv.conf; echo nameserver {CLIENT} >/etc/resolv.conf && "
                          "sed -i 's/^hosts:.*/hosts: dns files/' /etc/nsswitch.conf")
    if state == "silent":
        call("ip", "netns", "exec", cluster.lab.network.client, "nft",
             "add table inet dns; add chain inet dns in { type filter hook input priority 0; }; add rule inet dns in udp dport 53 drop")
    else:
        run_on(cluster, BOTH, "sed -i /node/d /etc/hosts")


@step
def open_download(cluster):
    """A slow client whose download outlasts the trial."""
    run_on(cluster, BOTH, "truncate -s 1G /var/www/html/large")
    target = f"{cluster.lab.folder}/download"
    curl = subprocess.Popen(["ip", "netns", "exec", cluster.lab.network.client, "curl", "-s", "--noproxy", "*", "--limit-rate", "20k",
                             "--max-time", "400", "-o", target, f"http://{VIP}/large"], stdin=subprocess.DEVNULL)
    cluster.cleanup.callback(curl.wait)
    cluster.cleanup.callback(curl.kill)
    poll("the download to begin", lambda: os.path.exists(target), 20)
