# SPDX-License-Identifier: Apache-2.0
"""A tutorial's cluster of Pacemaker, made by Debian's pcs, is taken over by mainstay while a client asks for its page."""

import time

import pytest

from harness import packages
from harness.running import ROOT

VIP = "192.168.56.10"
PACKAGES = f"{ROOT}/out/lab/packages"
CLUSTER = (
    "pcs host auth node1 node2 -u hacluster -p secret",
    "pcs cluster setup mycluster node1 node2",
    "pcs cluster start --all --wait=120",
)
SERVICES = (
    f"pcs resource create ClusterIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=30s",
    "pcs resource defaults update resource-stickiness=100",
    'pcs resource create WebSite ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf statusurl="http://localhost/server-status"'
    " op monitor interval=1min",
    "pcs constraint colocation add WebSite with ClusterIP INFINITY",
    "pcs constraint order ClusterIP then WebSite",
    "pcs constraint location WebSite prefers node1=50",
)


@pytest.mark.requires("pacemakerd")
def test_take_over(lab, admin):
    admin.chapter("A tutorial's cluster, made by pcs")
    packages.fetch(("pcs",), PACKAGES)
    lab.boot_all()
    for host in lab.hosts.values():
        packages.install(host, ("pcs",), PACKAGES)
        host.run("rm /usr/sbin/policy-rc.d; echo hacluster:secret | chpasswd; systemctl start pcsd")
    for line in (*CLUSTER, *lab.bmcs.device_commands(["node1", "node2"], "pcs"), *SERVICES):
        admin.type("node1", line, timeout=180)
    admin.type_until("node1", "pcs status", expect=(r"ClusterIP\s.*Started node1", r"WebSite\s.*Started node1"), timeout=120)
    begin = time.monotonic()
    lab.client.start(VIP)
    lab.client.wait_answer(begin)

    admin.chapter("mainstay takes it over")
    begin = time.monotonic()
    admin.type("node1", "cibadmin --query >before.xml")
    admin.type("node1", "mainstay import", expect=("nodes: node1 node2; resources: 4", "Nothing was changed"), reject="block the takeover")
    admin.type("node1", "mainstay import --take-over", expect="node2: mainstay has taken over", reject="remains in maintenance",
               timeout=300)
    admin.type_until("node1", "mainstay status", expect=(r"ClusterIP\s.*Started node1$", r"WebSite\s.*Started node1$"))

    admin.chapter("Looking back")
    lost = lab.client.lost(begin)
    admin.say(f"the longest time without a page: {lab.client.longest_gap(begin) * 1000:.0f} ms")
    admin.claim(not lost, f"no request was lost {lost[:3] or ''}")
    admin.say("the configuration is the same; resources are heard of sooner")
    admin.type("node1", "diff <(mainstay -f before.xml config | grep -v Monitoring:) <(mainstay config | grep -v Monitoring:)")

    admin.chapter("Pacemaker takes it back, as docs/migrating-from-pacemaker.md describes")
    begin = time.monotonic()
    admin.type("node1", "mainstay resource create Added ocf:pacemaker:Dummy --wait=60")
    admin.type("node1", "mainstay property set maintenance-mode=true && mainstay cib >new.xml")
    for command in ("systemctl disable --now mainstayd", "systemctl enable --now pacemaker"):
        for node in lab.hosts:
            admin.type(node, command)
    admin.type_until("node1", "crm_mon -1", expect=r"Online: \[ node1 node2 \]", timeout=120)
    admin.type("node1", "cibadmin --replace --xml-file new.xml")
    started = (r"ClusterIP\s.*Started node1", r"WebSite\s.*Started node1", r"Added\s.*Started")
    admin.type_until("node1", "crm_mon -1", expect=started, timeout=120)
    admin.type("node1", "crm_attribute -t crm_config -n maintenance-mode -v false && crm_resource --wait")
    admin.type("node1", "crm_mon -1", expect=started, reject=("unmanaged", "maintenance", "Failed"))
    admin.claim(not lab.client.lost(begin), "no request was lost")
