# SPDX-License-Identifier: Apache-2.0
"""Runs docs/howto/load-balancer.md with Debian's HAProxy. Each node runs Apache, whose page names the node."""

import pytest

from harness import how_to, packages
from harness.running import ROOT

PACKAGES = f"{ROOT}/out/lab/packages"
PAGE = "load-balancer"
NODES = ("node1", "node2")
REQUEST = "curl -sS --max-time 2 http://localhost:8080/"
ROLES = ("started", "promoted", "unpromoted")


def await_codes(admin, node, codes, resource="db-clone", option=""):
    """`codes` are those of the three checks."""
    checks = [f"curl -s {option} -o /dev/null -w '%{{http_code}} ' http://{node}:9665/resources/{resource}/{role}" for role in ROLES]
    admin.type_until("balancer", "; ".join(checks), expect=f"^{codes} $")


def await_primary(admin, node):
    admin.type_until("balancer", f"for i in 1 2 3 4; do {REQUEST}; done", expect=f"from {node}", reject=f"from (?!{node})", timeout=90)


def set_up(lab, admin):
    packages.fetch(["haproxy"], PACKAGES)
    lab.boot_all()
    packages.install(lab.hosts["balancer"], ["haproxy"], PACKAGES)
    admin.type("node1", "mainstay cluster setup field node1 node2 --start --enable --wait=100")
    admin.configure_fencing(NODES)
    for node in NODES:
        admin.type(node, "systemctl enable --now apache2")
    admin.type("node1", "mainstay resource create db ocf:pacemaker:Stateful promotable --wait")
    admin.type("node1", "mainstay resource move db-clone node1 --promoted || true")
    how_to.run(admin.type, PAGE, "Enable the checks")
    how_to.run(admin.type, PAGE, "Configure the load balancer")
    await_primary(admin, "node1")


@pytest.mark.hosts(*NODES, "balancer")
def test_load_balancer(lab, admin):
    set_up(lab, admin)
    for option in ("", "--head", "-X OPTIONS"):
        await_codes(admin, "node1", "200 200 503", option=option)
        await_codes(admin, "node2", "200 503 200", "db", option)
    await_codes(admin, "node1", "404 404 404", "nothing")
    admin.type("balancer", "curl -s -w '%{http_code}' http://node1:9665/metrics", expect="^404$")

    admin.chapter("Graceful restarts and a refresh fail no check")
    checks = "while [ ! -e /run/enough ]; do curl -s -w '%{http_code}\\n' http://node1:9665/resources/db-clone/promoted; done"
    admin.type("balancer", f"cat >/run/checks <<'END'\n{checks}\nEND")
    admin.type("balancer", "systemd-run --unit=checks -p StandardOutput=file:/run/codes sh /run/checks")
    for command in ("systemctl restart mainstayd", "mainstay resource refresh db", "systemctl restart mainstayd"):
        admin.type("node1", f"{command} && mainstay status wait 30")
    admin.type("balancer", "touch /run/enough")
    admin.type_until("balancer", "systemctl is-active checks", code=None, expect="inactive")
    admin.type("balancer", "sort /run/codes | uniq -c", expect=r"\d\d 200$", reject=r" (?!200)\d{3}$")

    admin.chapter("A switchover")
    admin.type("node1", "mainstay resource move db-clone node2 --promoted")
    await_primary(admin, "node2")
    await_codes(admin, "node1", "200 503 200")

    admin.chapter("The daemon hangs")
    admin.type("node1", "kill -STOP $(pidof mainstayd)")
    await_codes(admin, "node1", "503 503 503")
    admin.type("node1", "kill -CONT $(pidof mainstayd)")
    await_codes(admin, "node1", "200 503 200")

    admin.chapter("A partition, in which the primary is fenced")
    lab.network.set_cables("node1", "down", ("eth0",))
    admin.type_until("node1", "mainstay stonith history", expect="of node2 .*successful")
    lab.network.set_cables("node1", "up", ("eth0",))
    await_primary(admin, "node1")
    lab.bmcs.boot("node2")
    await_codes(admin, "node2", "200 503 200")

    admin.chapter("A stop leaves no last answer")
    admin.type("node1", "mainstay cluster stop")
    admin.type("balancer", "curl -s -w '%{http_code}' http://node1:9665/resources/db-clone/started", expect="^503$")
    await_primary(admin, "node2")
