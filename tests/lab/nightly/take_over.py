# SPDX-License-Identifier: Apache-2.0
"""A tutorial's cluster of Pacemaker, made by Debian's pcs, is taken over by mainstay while a client asks for its page.
Pacemaker then takes it back, and also takes over a cluster that mainstay created."""

import itertools
import shutil
import time

import pytest

from harness import files, packages, web_cluster
from harness.manual import typed_lines
from harness.running import ROOT, built_package

GUIDE = "docs/migrating-from-pacemaker.md"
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


def create_with_pcs(lab, admin, services):
    admin.chapter("A tutorial's cluster, made by pcs")
    packages.fetch(("pcs",), PACKAGES)
    lab.boot_all()
    for host in lab.hosts.values():
        packages.install(host, ("pcs",), PACKAGES)
        # Debian unstable creates the account as expired, and its apache script cannot create the directory.
        host.run("mkdir -p /run/apache2")
        host.run("rm /usr/sbin/policy-rc.d; echo hacluster:secret | chpasswd; chage -E -1 hacluster; systemctl start pcsd")
    for line in (*CLUSTER, *lab.bmcs.device_commands(["node1", "node2"], "pcs"), *services):
        admin.type("node1", line, timeout=180)


@pytest.mark.requires("pacemakerd")
def test_take_over(lab, admin):
    create_with_pcs(lab, admin, SERVICES)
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

    admin.type("node1", "mainstay resource create Added ocf:pacemaker:Dummy --wait=60")
    roll_back(lab, admin, (r"ClusterIP\s.*Started node1", r"WebSite\s.*Started node1", r"Added\s.*Started"))


@pytest.mark.requires("pacemakerd")
@pytest.mark.parametrize("leave", ("stop pacemaker", "poweroff"))
def test_compat_package_after_a_take_over(lab, admin, leave):
    """Resources that Pacemaker has started are still tied to pacemaker.service: a daemon by its cgroup, and a unit by a drop-in."""
    for host in lab.hosts.values():
        files.write(host.root, "/etc/systemd/system/job.service", "[Service]\nExecStart=sleep infinity\n")
    create_with_pcs(lab, admin, (*SERVICES, "pcs resource create Job systemd:job op stop timeout=20s --disabled",
                                 "pcs constraint location Job prefers node1", "pcs resource enable Job --wait=120"))
    admin.type("node1", "systemctl show -P Before job", expect=r"pacemaker\.service")
    admin.type("node1", "cat /proc/$(pgrep --oldest apache2)/cgroup", expect=r"pacemaker\.service")
    apache = admin.type("node1", "pgrep --oldest apache2").out

    admin.chapter("mainstay takes it over, and replaces Pacemaker's packages")
    admin.type("node1", "mainstay import --take-over", reject="remains in maintenance", timeout=300)
    shutil.copy(built_package("mainstay-pacemaker-compat_*.deb"), lab.hosts["node1"].root + "/root/compat.deb")
    for command in ("apt-get install --yes /root/compat.deb", "systemctl restart pacemaker",
                    "dpkg --remove --force-depends mainstay-pacemaker-compat && dpkg --install /root/compat.deb"):
        admin.type("node1", command, timeout=300)
        admin.type_until("node1", "systemctl is-active pacemaker")
        admin.type("node1", "crm_resource --wait", timeout=120)
        admin.claim(admin.type("node1", "pgrep --oldest apache2").out == apache, "Apache has kept running")
    admin.type("node1", "systemctl show -P TasksMax pacemaker", expect="infinity")

    admin.chapter("The node leaves the cluster")
    admin.type("node1", f"systemd-run --on-active=1s --timer-property=AccuracySec=1ms systemctl {leave}")
    admin.type_until("node2", "mainstay status", timeout=120,
                     expect=(r"OFFLINE: \[ node1 \]", r"WebSite\s.*Started node2", r"Job\s.*Started node2"))
    admin.claim(not lab.bmcs.switched, "no node was fenced")


def switch_to_pacemaker(lab, admin, started):
    """Follows the manual's rollback. `started`: patterns for the resources in the output of crm_mon."""
    maintenance, save, verify = typed_lines(GUIDE, "Check the configuration with Pacemaker")
    *replace, start, end_maintenance = typed_lines(GUIDE, "Switch to Pacemaker")
    admin.type("node1", maintenance)
    for node in lab.hosts:
        admin.type(node, save)
        answer = admin.type(node, f"{verify} 2>&1", code=None, reject="error|invalid")
        admin.claim(answer.code == 0 or "may need attention" in answer.out, "crm_verify has at most warnings")
    for commands in (replace, [start]):
        for node, command in itertools.product(lab.hosts, commands):
            admin.type(node, command)
    admin.type_until("node1", "crm_mon -1", expect=(r"Online: \[ node1 node2 \]", *started), timeout=180)
    admin.type("node1", f"{end_maintenance} && crm_resource --wait")


def roll_back(lab, admin, started):
    """The client must be sending requests."""
    admin.chapter("Pacemaker takes the cluster over")
    begin = time.monotonic()
    switch_to_pacemaker(lab, admin, started)
    admin.type("node1", "crm_mon -1", expect=started, reject=("unmanaged", "maintenance", "Failed", "Stopped"))
    admin.claim(not lab.client.lost(begin), "no request was lost")
    admin.claim(not lab.bmcs.switched, "no node was fenced")


def roll_back_a_new_cluster(lab, admin):
    for host in lab.hosts.values():
        files.write(host.root, "/etc/systemd/system/job.service", "[Service]\nExecStart=sleep infinity\n")
    web_cluster.create(admin, list(lab.hosts))
    lab.client.start(VIP)
    lab.client.wait_answer(time.monotonic())

    admin.chapter("The check refuses what Pacemaker cannot run, and nothing has stopped")
    _, save, verify = typed_lines(GUIDE, "Check the configuration with Pacemaker")
    admin.type("node1", f"{save} && sed -i 's/<resources>/<resources><unknown\\/>/' new.xml && {verify}", code=78)

    # The CIBs of 0.1.0 to 0.3.0 have this feature set, which Debian 12's Pacemaker refuses.
    admin.type("node1", """mainstay cib | sed '/<cib /s/crm_feature_set="[^"]*"/crm_feature_set="3.16.2"/' >old.xml"""
                        " && mainstay cib push old.xml && mainstay cib | grep '<cib '", expect="3.16.2")
    admin.type("node1", "mainstay resource create Job systemd:job --wait && cat /etc/mainstay/guarded-units", expect="job.service")
    roll_back(lab, admin, (r"VIP\s.*Started node2", r"Web\s.*Started node2"))

    admin.chapter("Pacemaker can start the units that mainstay has guarded")
    for node in lab.hosts:
        admin.type(node, f"crm_resource --clear -r Job && crm_resource --ban -r Job -N {node} && crm_resource --wait", timeout=120)
        admin.type(next(other for other in lab.hosts if other != node), "systemctl is-active job")


@pytest.mark.requires("pacemakerd")
def test_roll_back_a_new_cluster(lab, admin):
    lab.boot_all()
    roll_back_a_new_cluster(lab, admin)
