# SPDX-License-Identifier: Apache-2.0
"""Runs docs/howto/haproxy.md, and then each failure in its table."""

import pytest

from harness import how_to, packages
from harness.running import ROOT

PACKAGES = f"{ROOT}/out/lab/packages"
PAGE = "haproxy"
NODES = ("node1", "node2")
BACKENDS = ("web1", "web2")
CLIENT = "client1"
BOTH_STARTED = r"Started: \[ node1 node2 \]"
CONFIGURATION = "/etc/haproxy/haproxy.cfg"


def await_pages(admin, backends=BACKENDS):
    """Both requests succeed, and each of `backends` answers at least one."""
    how_to.run(admin.type_until, PAGE, "Check the load balancer", {"a client": CLIENT}, expect=[f"from {name}" for name in backends])


def address_on(node):
    return rf"haproxy-vip\s.*Started {node}$"


def clean_up(admin, active):
    how_to.run(admin.type, PAGE, "Recover a failed node")
    admin.type_until(active, "mainstay status", expect=(BOTH_STARTED, address_on(active)), reject="Failed Resource Actions")
    await_pages(admin)


def set_up(lab, admin):
    """Returns the node that has the address, and the other node."""
    packages.fetch(["haproxy"], PACKAGES)
    lab.boot_all()
    for node in NODES:
        packages.install(lab.hosts[node], ["haproxy"], PACKAGES)
    for backend in BACKENDS:
        admin.type(backend, "systemctl start apache2")
    admin.type("node1", "mainstay cluster setup field node1 node2 --start --wait=100")
    admin.configure_fencing(NODES)
    how_to.run(admin.type, PAGE, "Configure HAProxy")
    how_to.run(admin.type, PAGE, "Create the resources")
    status = admin.type_until("node1", "mainstay status resources", expect=(BOTH_STARTED, address_on("node[12]")))
    await_pages(admin)
    return NODES if "Started node1" in status.out else NODES[::-1]


@pytest.mark.hosts(*NODES, *BACKENDS, CLIENT)
def test_haproxy(lab, admin):
    first, second = set_up(lab, admin)

    admin.chapter("A web server fails")
    admin.type("web1", "systemctl stop apache2")
    await_pages(admin, ["web2"])
    admin.type("web1", "systemctl start apache2")
    await_pages(admin)

    admin.chapter("HAProxy crashes")
    admin.type(first, "systemctl kill --signal=SIGKILL haproxy")
    admin.type_until(first, "mainstay status", expect=(BOTH_STARTED, address_on(first), rf"haproxy.* on {first} returned"))
    clean_up(admin, first)
    admin.type(first, "journalctl -u mainstayd", expect="resource=haproxy-vip", reject="action=stop.*haproxy-vip|haproxy-vip.*action=stop")

    admin.chapter("HAProxy fails to start")
    admin.type(first, f"echo invalid-keyword >>{CONFIGURATION} && systemctl kill --signal=SIGKILL haproxy")
    admin.type_until(first, "mainstay status", expect=(rf"Stopped: \[ {first} \]", address_on(second)), timeout=120)
    await_pages(admin)
    admin.type(first, f"sed -i '$d' {CONFIGURATION}")
    clean_up(admin, second)

    admin.chapter("The node with the address loses power")
    lab.hosts[second].power_off()
    admin.type_until(first, "mainstay status", expect=address_on(first), timeout=120)
    admin.type(first, "mainstay stonith history", expect=f"of {second} .*successful")
    await_pages(admin)
    lab.bmcs.boot(second)
    admin.type(second, "mainstay cluster start --wait=100")
    clean_up(admin, first)
