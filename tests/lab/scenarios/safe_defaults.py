# SPDX-License-Identifier: Apache-2.0
"""What the cluster prevents without being asked: units that start by themselves, a fence device for the wrong machine, a session of a
locked account, and a success for a service that dies.
"""

import pytest

from harness import web_cluster
from harness.remote_cluster import DEBS, FAR, RemoteCluster

START = "systemctl start apache2 && systemctl is-active apache2"
UPGRADE = "dpkg -i /root/restarter.deb"
GUARD = "systemctl show -P DropInPaths apache2"
# The unit requires another one, as it would require a shared file system.
UNITS = r"""printf '[Service]\nExecStart=/bin/sleep infinity\n' >/etc/systemd/system/needed.service
mkdir /etc/systemd/system/apache2.service.d && printf '[Unit]\nRequires=needed.service\n' >/etc/systemd/system/apache2.service.d/own.conf
printf '[Service]\nExecStart=/bin/sh -c "sleep 1; false"\n' >/etc/systemd/system/dying.service
mkdir -p /root/restarter/DEBIAN && cd /root/restarter/DEBIAN
printf 'Package: restarter\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n' >control
printf '#!/bin/sh\ninvoke-rc.d apache2 restart\n' >postinst && chmod +x postinst && dpkg-deb -b /root/restarter
rm -f /usr/sbin/policy-rc.d && systemctl enable apache2"""


def reboot(cluster, name):
    host = cluster.lab.hosts[name]
    host.shut_down()
    host.boot()


def guards(cluster):
    cluster.chapter("An enabled unit starts neither at boot nor in a package upgrade")
    for name in cluster.lab.hosts:
        cluster.type(name, UNITS)
    cluster.cli("resource create Web systemd:apache2 --disabled", reject="Warning")
    cluster.cli("constraint location Web prefers node1=50")
    cluster.cli("resource enable Web --wait")
    for name in ("node2", FAR):
        cluster.type_until(name, GUARD, expect="mainstay-guard")
        cluster.type(name, "deb-systemd-invoke restart apache2.service; systemctl is-active apache2", code=3)
    reboot(cluster, "node2")
    cluster.type("node2", "systemctl is-active apache2 needed", code=3)
    cluster.shows(r"Online: \[ node1 node2 \]", r"Web\s.*Started node1", reject="Failed")
    cluster.type("node1", "systemctl restart mainstayd && systemctl restart apache2 && systemctl is-active apache2")

    cluster.chapter("A start by hand works in maintenance mode")
    cluster.cli("property set maintenance-mode=true && mainstay status wait")
    for name in ("node2", FAR):
        cluster.type_until(name, START)
        cluster.type(name, "systemctl stop apache2")
        cluster.type(name, f"{UPGRADE} && dpkg-reconfigure restarter && systemctl is-active apache2", code=3)
        cluster.type(name, f"{START} && systemctl stop apache2")
    cluster.type("node1", f"{UPGRADE} && systemctl is-active apache2")
    cluster.cli("property set maintenance-mode=false && mainstay status wait")
    cluster.type("node2", START, code=3)

    cluster.chapter("The cluster finds a copy that was left running")
    for name in ("node2", FAR):
        cluster.cli("resource unmanage Web")
        cluster.type_until(name, START)
        for member in cluster.nodes:
            cluster.type(member, "systemctl restart mainstayd && mainstay status wait")
        cluster.cli("resource manage Web && mainstay status wait")
        cluster.type(name, "systemctl is-active apache2", code=3)
        cluster.shows(r"Web\s.*Started node1")
    cluster.cli(f"resource move-with-constraint Web {FAR} --wait")
    cluster.cli("resource disable Web --wait")
    cluster.type("node2", "mainstay resource debug-start Web && systemctl is-active apache2 && mainstay resource debug-stop Web")


def waits(cluster):
    cluster.chapter("--wait fails for a service that dies on every node")
    cluster.cli("resource create Dying systemd:dying --wait", code=1, timeout=120)
    cluster.cli("resource delete Dying")

    cluster.chapter("--wait fails if an update stops a resource, or if a standby leaves one running")
    cluster.cli("resource create Plain ocf:heartbeat:Dummy --wait")
    cluster.cli("resource unmanage Plain")
    cluster.cli(f"node standby {cluster.node_of('Plain')} --wait", code=1, expect="'Plain' is running .* unmanaged")
    cluster.cli("node unstandby --all && mainstay resource manage Plain && mainstay status wait")
    cluster.cli("resource update Plain state=/missing/state --wait", code=1, expect="'Plain' is not running")
    cluster.cli("resource delete Plain")


def devices(cluster):
    cluster.chapter("A device that controls another machine is not used")
    bmcs = cluster.lab.bmcs
    cluster.lab.hosts["spare"].power_off()
    for name in ("node2", FAR):
        cluster.cli(f"stonith update ipmi-{name} ip={bmcs.address('spare')}")
        cluster.shows(f"^Health: WARNING.*ipmi-{name} cannot fence {name}")
        cluster.cli(f"stonith fence {name}", code=1, expect="has reported the node as off")
        cluster.cli(f"stonith update ipmi-{name} ip={bmcs.address(name)}")
        cluster.shows("3 of 3 nodes online", reject="cannot fence")
    cluster.cli(f"stonith update ipmi-node2 ip={bmcs.address('spare')}")
    cluster.shows("cannot fence node2")
    cluster.lab.hosts["spare"].boot()
    cluster.type("node1", "systemctl restart mainstayd")  # The next daemon asks at once.
    cluster.shows("3 of 3 nodes online", reject="cannot fence")


def sessions(cluster):
    cluster.chapter("A session ends with its account")
    web_cluster.add_user(cluster, "alice", "write xpath /cib")
    status = "curl -sSk -b alice.jar -o /dev/null -w '%{http_code}' https://node1:2224/api/v1/status"
    for lock, unlock in (("usermod --lock", "usermod --unlock"), ("chage -E 0", "chage -E -1")):
        web_cluster.request(cluster, "alice", "/status")
        cluster.type("node1", status, expect="^200$")
        cluster.type("node1", f"{lock} alice && {status} && {unlock} alice", expect="^401$")


def releases(cluster):
    cluster.chapter("The deletion of the resource, and the end of the cluster, restore the unit")
    cluster.cli("resource delete Web")
    cluster.type("node1", f"{START} && systemctl stop apache2")
    cluster.type_until("node2", GUARD, reject="mainstay-guard")
    cluster.cli("resource create Web systemd:apache2 --wait")
    owner = cluster.node_of("Web")
    cluster.cli("property set maintenance-mode=true && mainstay resource delete Web --force && mainstay resource refresh")
    cluster.type_until(owner, "systemctl show -P Restart apache2", expect="on-abort")
    cluster.cli("property set maintenance-mode=false && mainstay status wait")
    cluster.type(owner, "systemctl is-active apache2 && systemctl stop apache2")
    cluster.cli("resource create Web ocf:heartbeat:apache --disabled")
    cluster.type_until(FAR, GUARD, expect="mainstay-guard")
    cluster.cli(f"cluster node remove-remote {FAR}")
    cluster.type(FAR, START)
    cluster.type("node2", START, code=3)
    cluster.cli("cluster destroy --all --yes")
    cluster.type("node2", START)


@pytest.mark.hosts("node1", "node2", FAR, "spare", debs=DEBS)
def test_safe_defaults(lab):
    cluster = RemoteCluster(lab)
    cluster.nodes.remove("spare")
    cluster.start()
    cluster.add_remote()
    for chapter in (guards, waits, devices, sessions, releases):
        chapter(cluster)
