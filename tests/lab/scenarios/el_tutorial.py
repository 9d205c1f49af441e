# SPDX-License-Identifier: Apache-2.0
"""The classic tutorial with pcs on hosts with the layout of Enterprise Linux: enrolment by password, a virtual IP address and httpd."""

import time

import pytest

from harness.el import El9Host

VIP = "192.168.56.10"
PASSWORD = "correct-horse"
STATUS_PAGE = "<Location /server-status>\\n SetHandler server-status\\n Require local\\n</Location>\\n"


def runs_on(node):
    return tuple(rf"{name}\s+\(\S+\):\s+Started {node}\s*$" for name in ("ClusterIP", "WebSite"))


def follow_the_tutorial(lab, admin):
    lab.boot_all()
    admin.chapter("On every host")
    for name, host in lab.hosts.items():
        admin.type(name, "command -v apt dpkg perl tar bzip2 iptables apache2", code=1, reject=".")
        admin.type(name, host.install("mainstay", "mainstay-pacemaker-compat", "mainstay-pcs"), reject="scriptlet failed|[Ww]arning")
        admin.type(name, "systemctl disable --now sshd")
        admin.type(name, "firewall-cmd --permanent --add-service=high-availability --add-service=http && firewall-cmd --reload")
        admin.type(name, f"echo hacluster:{PASSWORD} | chpasswd && systemctl enable --now pcsd")
        admin.type(name, f"printf '{STATUS_PAGE}' >/etc/httpd/conf.d/status.conf")

    admin.chapter("The cluster")
    admin.type("node1", "pcs host auth node1 node2 -u hacluster -p wrong", code=1, expect="incorrect user name or password")
    admin.type("node1", f"pcs host auth node1 node2 -u hacluster -p {PASSWORD}", expect=("^node1: Authorized$", "^node2: Authorized$"))
    admin.type("node1", "pcs cluster setup mycluster node1 node2", expect="successfully set up")
    admin.type("node1", "pcs cluster start --all")
    admin.type_until("node1", "pcs status", expect=r"Online: \[ node1 node2 \]")
    admin.configure_fencing(["node1", "node2"], "pcs")
    admin.type("node1", "crm_verify -L -V")

    admin.chapter("The service")
    for line in (f"pcs resource create ClusterIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=30s",
                 "pcs resource create WebSite ocf:heartbeat:apache configfile=/etc/httpd/conf/httpd.conf"
                 ' statusurl="http://localhost/server-status" op monitor interval=1min',
                 "pcs constraint colocation add WebSite with ClusterIP INFINITY", "pcs constraint order ClusterIP then WebSite",
                 "pcs constraint location WebSite prefers node1=50"):
        admin.type("node1", line)
    admin.type_until("node1", "pcs status", expect=runs_on("node1"), reject="Failed")
    admin.type("node1", "systemctl is-active httpd")  # The native agent starts the unit, and the script does not.
    lab.client.start(VIP)
    lab.client.wait_answer(time.monotonic(), "node1")

    admin.chapter("Failover")
    admin.type("node1", "pcs cluster stop node1")
    admin.type_until("node2", "pcs status", expect=(r"OFFLINE: \[ node1 \]", *runs_on("node2")), reject="Failed")
    lab.client.wait_answer(time.monotonic(), "node2")
    admin.type("node2", "pcs cluster start node1")
    admin.type_until("node2", "pcs status", expect=(r"Online: \[ node1 node2 \]", "node1: Online", "node2: Online"), reject="Failed")


@pytest.mark.hosts("node1", "node2", debs=[], kind=El9Host)
def test_tutorial(lab, admin):
    follow_the_tutorial(lab, admin)
