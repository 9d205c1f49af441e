# SPDX-License-Identifier: Apache-2.0
"""mainstayd and corosync as services of a cluster: what a restart, an upgrade, a stop and a death of each do.

A new mainstayd takes over what runs. corosync is started with it, started again when it dies, and restarted only after
the resources have moved away.
"""

import os
import shutil
import time

from harness.events import wait_for_answer
from harness.running import built_package

VIP = "192.168.56.10"
ONLINE = r"\* Online: \[ node1 node2 \]"


def vip_on(node):
    return rf"\* VIP\s+\(ocf:heartbeat:IPaddr2\):\s+Started {node}\s*$"


def stays(lab, admin, command):
    """What `command` does on node1 gives it a new mainstayd, and the address stays there all the time."""
    host, begin = lab.hosts["node1"], time.monotonic()
    ask = "systemctl show mainstayd -p MainPID --value"
    before = host.run(ask).out
    admin.type("node1", command)
    wait_for_answer(host, ask, lambda answer: answer.out not in ("0\n", before))
    admin.type_until("node2", "mainstay status", expect=(ONLINE, vip_on("node1")), reject="maintenance")
    where = {entry.hosts for entry in lab.owners.since(begin)}
    admin.claim(where == {("node1",)}, "the address was on node1 all the time")


def test_corosync_service(lab, admin):
    lab.boot_all()
    admin.chapter("Started with mainstayd")
    admin.type("node1", "mainstay cluster setup testcluster node1 node2")
    for node in ("node1", "node2"):
        # Without names in corosync.conf nodes go by their hosts' own, as in Pacemaker.
        admin.type(node, "sed -i '/^[[:space:]]*name: node/d' /etc/corosync/corosync.conf")
        admin.type(node, "systemctl start mainstayd")
        admin.type_until(node, "systemctl is-active corosync", expect="^active$")
    admin.type_until("node1", "mainstay status", expect=ONLINE)
    admin.configure_fencing(["node1", "node2"])
    for node in lab.hosts:
        # A node that returns within this delay is not fenced.
        admin.type("node1", f"mainstay stonith update ipmi-{node} pcmk_delay_base=40s")
    admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 "
                        "op monitor interval=1s")
    admin.type("node1", "mainstay constraint location VIP prefers node1=100")
    admin.type_until("node1", "mainstay status", expect=vip_on("node1"))

    lab.owners.start(VIP)
    lab.owners.wait_single()

    admin.chapter("mainstayd restarted, and its package upgraded: nothing moves")
    stays(lab, admin, "systemctl restart mainstayd")
    package = built_package("mainstay_*.deb")
    shutil.copy(package, lab.hosts["node1"].root + "/root/")
    stays(lab, admin, f"dpkg -i /root/{os.path.basename(package)}")
    admin.type("node1", "mainstay status", expect=vip_on("node1"), reject="maintenance")

    admin.chapter("Gone for longer than others wait: what ran there is stopped before they start it")
    admin.type("node1", "systemctl mask --runtime corosync")
    admin.type("node1", "systemctl kill --kill-whom=main --signal=SIGKILL corosync")
    admin.type_until("node2", "mainstay status", expect="node1: UNCLEAN")
    admin.type("node1", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.10/")
    admin.type("node1", "journalctl -u mainstayd --no-hostname", expect="corosync is still down")
    admin.type("node1", "systemctl status mainstayd", expect="Status: .Waiting for corosync")
    admin.type("node1", "systemctl unmask --runtime corosync")
    admin.type_until("node2", "mainstay status", expect=(ONLINE, vip_on("node1")))

    admin.chapter("corosync killed: it is started again, and the host is back in the ring")
    admin.type("node2", "systemctl kill --kill-whom=main --signal=SIGKILL corosync")
    admin.type_until("node2", "systemctl is-active corosync", expect="^active$")
    admin.type("node2", "systemctl kill --kill-whom=main --signal=SIGTERM corosync")
    admin.type_until("node1", "mainstay property set batch-limit=30")  # It succeeds only when node2 has stored it.
    admin.type_until("node2", "mainstay status", expect=ONLINE)
    admin.type_until("node1", "mainstay status", expect=(ONLINE, vip_on("node1")))

    admin.chapter("A configuration that calls the nodes otherwise")
    admin.type("node1", "mainstay cib | sed 's/uname=\"node\\(.\\)\"/uname=\"node\\1.example.org\"/' > /tmp/cib.xml")
    admin.type("node1", "mainstay cib push --force /tmp/cib.xml",
               expect="node 1 is named 'node1' in this cluster but 'node1.example.org' in the configuration")
    admin.type_until("node1", "mainstay status", expect=(ONLINE, vip_on("node1")))
    admin.type_until("node1", "mainstay cib", expect='uname="node1"', reject="example.org")

    admin.chapter("corosync restarted, as an upgrade of its package does: the address leaves first")
    admin.type("node1", "systemctl restart corosync")
    admin.type("node1", "journalctl -u mainstayd --no-hostname",
               expect="leaving the cluster gracefully")
    admin.type_until("node1", "mainstay status", expect=(ONLINE, vip_on("node1")))

    admin.chapter("corosync stopped: mainstayd is stopped before it")
    admin.type("node1", "systemctl stop corosync")
    admin.type("node1", "systemctl is-active mainstayd", code=None, expect="^inactive$")
    admin.type("node1", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.10/")
    admin.type_until("node2", "mainstay status", expect=vip_on("node2"))

    admin.chapter("mainstayd stopped, and its host shut down: the address moves first")
    for end in (lambda: admin.type("node1", "systemctl stop mainstayd"), lab.hosts["node1"].shut_down):
        admin.type("node1", "systemctl start mainstayd")
        admin.type_until("node2", "mainstay status", expect=(ONLINE, vip_on("node1")))
        begin = time.time()
        end()
        admin.type("node2", f"journalctl -u mainstayd --no-hostname --since=@{begin:.6f}",
                   expect="node requested shutdown node=node1")
        admin.type("node2", "ip -brief -4 addr show eth1", expect=r"192\.168\.56\.10/")
    admin.claim(not lab.bmcs.switched, "no node was fenced")
