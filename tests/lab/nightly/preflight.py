# SPDX-License-Identifier: Apache-2.0
"""`mainstay check` is clean on a good cluster, and finds a planted misconfiguration for each of its checks."""

import json
import os
import re
import time

import pytest

from harness import bmc, web_cluster
from harness.files import write
from harness.process import call

NODES = ["node1", "node2", "node3"]
BLOCK = "INPUT -p udp --dport 5405 -j DROP"
# Containers share the kernel's clock, so the skew is planted in the process that reads it.
CLOCK_AHEAD = """#define _GNU_SOURCE
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
int clock_gettime(clockid_t clock, struct timespec *now) {
  const int result = syscall(SYS_clock_gettime, clock, now);
  now->tv_sec += clock == CLOCK_REALTIME ? 60 : 0;
  return result;
}
"""


def findings(admin, arguments=""):
    answer = admin.lab.hosts["node1"].run(f"mainstay check --json {arguments}", check=False, timeout=300)
    report = json.loads(answer.out)
    admin.say(f"check {arguments}: {answer.seconds:.1f} s, {json.dumps(report['findings'], indent=1)}")
    assert answer.code == (78 if report["errors"] else 0)
    assert all(finding["remedy"] for finding in report["findings"])
    assert bmc.PASSWORD not in answer.out
    return report["findings"]


def expect(found, *wanted):
    """Each of `wanted` is the check, the severity, the node and a pattern of the problem. Nothing else may be found."""
    def matches(found, check, severity, node, pattern):
        return (found["check"], found["severity"], found["node"]) == (check, severity, node) and re.search(pattern, found["problem"])

    assert [each for each in wanted if not any(matches(finding, *each) for finding in found)] == []
    assert [finding for finding in found if not any(matches(finding, *each) for each in wanted)] == []


def plant(admin, node, fault, repair, *wanted, arguments=""):
    admin.type(node, fault)
    expect(findings(admin, arguments), *wanted)
    admin.type(node, repair)


def wrapper(program, line):
    """The commands that replace a program in the PATH with a script, and that restore it."""
    path = f"/usr/local/bin/{program}"
    return f"printf '#!/bin/sh\\n%s\\n' '{line}' >{path} && chmod +x {path}", f"rm {path}"


@pytest.mark.hosts(*NODES)
def test_before_setup(lab, admin):
    write(lab.hosts["node2"].root, "/root/ahead.c", CLOCK_AHEAD)
    call("cc", "-shared", "-fPIC", "-o", lab.hosts["node2"].root + "/root/ahead.so", lab.hosts["node2"].root + "/root/ahead.c")
    lab.boot_all()
    named = " ".join(NODES)
    admin.chapter("Bare nodes: node2 over ssh, node3 through its API server")
    admin.type("node3", f"echo hacluster:{web_cluster.PASSWORD} | chpasswd && systemctl start mainstay-gate.socket")
    admin.type("node1", f"mainstay host auth node3 -p {web_cluster.PASSWORD}")
    admin.type("node3", "systemctl stop ssh")
    admin.type("node1", f"mainstay check {named}", expect=("^ok +ports", "^skipped +agents", "^0 errors, 0 warnings"))

    def planted(node, fault, repair, *wanted, arguments=named):
        plant(admin, node, fault, repair, *wanted, arguments=arguments)

    admin.chapter("Ports, in each direction and on each link")
    for chain, blocked, sender in (("INPUT -s", "node2", "node3"), ("OUTPUT -d", "node3", "node2")):
        rule = f"{chain} 172.16.0.3 -p udp --dport 5405 -j DROP"
        planted("node2", f"iptables -A {rule}", f"iptables -D {rule}", ("ports", "error", blocked, rf"from {sender} \S+ on UDP port 5405"))
    for number, node in enumerate(NODES, 1):
        admin.type(node, f"ip address add fd00::{number}/64 dev eth1 nodad")
    two_links = " ".join(f"{node} addr=172.16.0.{number} addr=fd00::{number}" for number, node in enumerate(NODES, 1))
    expect(findings(admin, two_links))
    planted("node1", "ip6tables -A INPUT -p udp --dport 5406 -j DROP", "ip6tables -F",
            ("ports", "error", "node1", r"node2 .*node3 .*UDP port 5406 \(link 1\)"), arguments=two_links)
    planted("node2", "systemd-run --unit=squatter --socket-property=ListenDatagram=5405 sleep 600",
            "systemctl stop squatter.socket && systemctl stop 'squatter.*'",
            ("ports", "error", "node2", "other than corosync uses UDP port 5405"))

    admin.chapter("Names")
    hide, restore = "cp /etc/hosts /root/hosts && sed -i", "cp /root/hosts /etc/hosts"
    planted("node2", f"{hide} /node3/d /etc/hosts", restore, ("names", "warning", "node2", "cannot resolve the name node3"))
    planted("node1", f"{hide} 's/.* node1/127.0.1.1 node1/' /etc/hosts", restore, ("names", "error", "", "only to loopback"))
    planted("node2", "hostname other", "hostname node2", ("names", "warning", "node2", "host name of node2 is 'other'"))
    expect(findings(admin, "node1 node2 addr=172.16.0.77"), ("names", "error", "node2", "does not have that address"))

    admin.chapter("Clocks, versions and access")
    planted("node2", *wrapper("mainstay", 'LD_PRELOAD=/root/ahead.so exec /usr/bin/mainstay "$@"'),
            ("clocks", "warning", "node2", r"at least \d\d\.\d s ahead"))
    planted("node2", *wrapper("mainstay", 'TZ=EST5 exec /usr/bin/mainstay "$@"'), ("clocks", "warning", "", "UTC-05:00 on node2"))
    planted("node2", *wrapper("corosync", r'printf "version \0473.0.1\047"'), ("versions", "warning", "", "corosync.*3.0.1 on node2"))
    planted("node2", "systemctl stop ssh", "systemctl start ssh", ("access", "error", "node2", "Connection refused"))
    admin.type("node1", f"mainstay check {named} --strict")

    admin.chapter("Setup and start name a closed port")
    admin.type("node2", f"iptables -A {BLOCK}")
    for command in ("setup testcluster node1 node2 --start", "start --all"):
        admin.type("node1", f"mainstay cluster {command}", expect=r"^Warning: node2 \S+ receives nothing from node1 .*UDP port 5405")
    admin.type("node2", f"iptables -D {BLOCK}")
    admin.type("node1", "mainstay cluster start --all", reject="Error|Warning")
    expect(findings(admin), ("fencing", "error", "", "no fence device is configured"))


def plant_corosync_files(admin):
    admin.chapter("corosync.conf and the key")
    conf, key = "/etc/corosync/corosync.conf", "/etc/corosync/authkey"
    plant(admin, "node2", f"cp {conf} /root/conf && echo '# A comment' >>{conf}", "true")
    plant(admin, "node2", f"sed -i 's/^totem {{/&\\n token: 4000/' {conf}", f"cp /root/conf {conf}",
          ("corosync", "error", "node2", "corosync.conf on node2 differs from that on node1, node3"))
    plant(admin, "node3", f"cp {key} /root/key && head -c 256 /dev/urandom >{key}", f"cp /root/key {key}",
          ("corosync", "error", "node3", "key on node3 differs"))


def plant_agents_and_units(admin):
    admin.chapter("Agents, programs and units")
    admin.type("node1", "mainstay resource meta Web guard-unit=false")
    admin.type_until("node1", "systemctl show -P DropInPaths apache2", reject="mainstay-guard")
    plant(admin, "node1", "systemctl enable apache2", "systemctl disable apache2", ("units", "warning", "node1", "apache2 is enabled"))
    plant(admin, "node2", "systemctl disable mainstayd", "systemctl enable mainstayd", ("units", "warning", "node2", "not on node2"))
    plant(admin, "node2", "systemctl mask apache2", "systemctl unmask apache2", ("agents", "error", "node2", "Web may run.*masked"))
    agent = "/usr/lib/ocf/resource.d/heartbeat/Needy"
    for node in NODES:
        admin.type(node, rf"sed 's/^validate-all).*/validate-all) check_binary needed;;/' {os.path.dirname(agent)}/Dummy >{agent} && "
                         f"chmod +x {agent} && ln -s /bin/true /usr/bin/needed")
    admin.type("node1", "mainstay resource create Needy ocf:heartbeat:Needy --group Site --wait=60")
    plant(admin, "node2", "mv /usr/bin/needed /root", "mv /root/needed /usr/bin", ("agents", "error", "node2", "command: needed"))
    plant(admin, "node2", f"mv {agent} /root", "true", ("agents", "error", "node2", "ocf:heartbeat:Needy is not available"))
    admin.say("a node that may not run the resource does not require its agent")
    plant(admin, "node1", "mainstay constraint location Site avoids node2",
          "mainstay resource delete Needy && mainstay constraint remove location-Site-node2--INFINITY")


def plant_fencing_and_failover(lab, admin):
    admin.chapter("Fence devices, from each node")
    rule = f"OUTPUT -d {lab.bmcs.address('node3')} -j REJECT"
    runner = re.search(r"ipmi-node3.*Started (\w+)", admin.type("node1", "mainstay status").out)[1]
    other = "node2" if runner == "node1" else "node1"
    plant(admin, other, f"iptables -A {rule}", f"iptables -D {rule}", ("fencing", "error", other, "cannot query fence device ipmi-node3"))
    admin.chapter("Failover")
    plant(admin, "node1", "mainstay node standby node1 node2 --wait=60", "mainstay node unstandby --all --wait=60",
          ("failover", "error", "node3", "do not fail over: VIP, Web"))
    plant(admin, "node1", "mainstay stonith disable ipmi-node3 --wait=60", "mainstay stonith enable ipmi-node3 --wait=60",
          ("fencing", "error", "", "no device can fence node3"), ("failover", "error", "node3", "do not fail over"))
    plant(admin, "node1", "mainstay cluster stop node2", "mainstay cluster start node2", ("failover", "warning", "node2", "offline"),
          ("failover", "error", "node1", "lose quorum"), ("failover", "error", "node3", "lose quorum"))
    admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 node3 \]")
    admin.chapter("A device that controls a machine that is off")
    lab.hosts["spare"].power_off()
    admin.type("node1", f"mainstay stonith update ipmi-node2 ip={lab.bmcs.address('spare')} --wait=60")
    admin.type_until("node1", "mainstay status", expect="reports that node2 is powered off")
    plant(admin, "node1", "true", f"mainstay stonith update ipmi-node2 ip={lab.bmcs.address('node2')} --wait=60",
          ("fencing", "error", "", "ipmi-node2 has reported the node as off while it was running"))


@pytest.mark.hosts(*NODES, "spare")
def test_running_cluster(lab, admin):
    lab.boot_all()
    web_cluster.create(admin, NODES[:2])
    admin.chapter("A new node moves nothing, and the command warns that it cannot be fenced")
    admin.type("node1", "mainstay cluster node add node3 --start --enable --wait=90", expect="^Warning: no device can fence node3")
    admin.type_until("node3", "mainstay status", expect=(r"Online: \[ node1 node2 node3 \]", r"Web\s.*Started node2"))
    admin.type("node1", " && ".join(lab.bmcs.device_commands(NODES)[-2:]) + " && mainstay resource move Site node3")

    admin.chapter("A good cluster is clean and is not disturbed")
    before, since = web_cluster.configuration(admin, "node1"), time.time()
    admin.type("node1", "mainstay check --strict", reject="^(skipped|warning|error)")
    assert web_cluster.configuration(admin, "node1") == before
    for node in NODES:
        admin.type(node, f"journalctl -q -u corosync -u mainstayd --since @{since:.3f}", reject=r"corosync\[|transition")

    plant_corosync_files(admin)
    plant_agents_and_units(admin)
    plant_fencing_and_failover(lab, admin)

    admin.chapter("The REST API and ACLs")
    web_cluster.add_user(admin, "reader", "read xpath /cib")
    web_cluster.add_user(admin, "partial", "read xpath /cib deny id Web")
    admin.type("node2", "systemctl enable apache2 && mainstay resource meta Web guard-unit=false")
    admin.type_until("node2", "systemctl show -P DropInPaths apache2", reject="mainstay-guard")
    status, report = web_cluster.request(admin, "reader", "/check")
    assert status == 200
    expect(report["findings"], ("units", "warning", "node2", "apache2"))
    assert web_cluster.request(admin, "partial", "/check")[0] == 403
    admin.type("node1", "runuser -u reader -- mainstay check --strict", code=78, expect="apache2 is enabled on node2")

    admin.chapter("A stopped cluster")
    admin.type("node1", "mainstay cluster stop --all")
    expect(findings(admin), ("units", "warning", "node2", "apache2"))
    admin.claim(not lab.bmcs.switched, "no node was fenced")
