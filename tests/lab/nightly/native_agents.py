# SPDX-License-Identifier: Apache-2.0
"""Native agents in a cluster with fencing: without their scripts, with scripts that are replaced, and with a site's environment."""

import os
import signal

import pytest

from harness import graceful_service, script_sets
from harness.files import write

NODES = ("node1", "node2", "node3")
AGENTS = "/usr/lib/ocf/resource.d/heartbeat"
PORT = "protocol=tcp portno=80 ip=192.168.56.10"
WAIT = "/usr/libexec/mainstay/crm/crm_resource --wait"
# The result is compared with systemd's reading of the same file.
SETTINGS = """https_proxy = http://proxy.example:3128 \r
SITE_A="two  words \\"quoted\\" \\n" 'and $more'
SITE_B=a\\ b"c" \\
 continued # not a comment
# SITE_C=comment
export SITE_D=ignored
PCMK_fail_fast=yes
"""
SHOW = "env | grep -E '^(https_proxy|SITE_)' | sort"


def create_cluster(lab, admin, nodes):
    admin.type("node1", f"mainstay cluster setup native {' '.join(nodes)} --start --wait=120", timeout=150)
    for command in lab.bmcs.device_commands(nodes):
        admin.type("node1", command)
    admin.type("node1", WAIT)


@pytest.mark.parametrize("missing", ["/usr/sbin/fence_*", "/usr/bin/ipmitool"], ids=["scripts", "ipmitool"])
def test_fencing_without_the_scripts(lab, admin, missing):
    lab.boot_all()
    for node in lab.hosts:
        admin.type(node, f"rm {missing}")
    create_cluster(lab, admin, NODES[:2])
    admin.type("node1", "mainstay check", reject="error:")
    admin.chapter("A wrong password")
    admin.type("node1", "mainstay stonith update ipmi-node2 password=wrong && mainstay check", code=78, expect="user name and the password")
    admin.type("node1", f"mainstay stonith update ipmi-node2 {lab.bmcs.parameters('node2')} && mainstay resource cleanup && {WAIT}")
    admin.chapter("The BMC is silent for 10 s")
    admin.type("node1", "mainstay resource update ipmi-node2 op monitor interval=2s timeout=6s")
    bmc = lab.bmcs.pid("node2")
    os.kill(bmc, signal.SIGSTOP)
    admin.type_until("node1", "mainstay status", expect="ipmi-node2.*monitor on node1", reject="not configured|Ipmitool")
    os.kill(bmc, signal.SIGCONT)
    admin.type("node1", WAIT)
    admin.type("node1", "mainstay status", expect=r"ipmi-node2\s.*Started node1", reject="not configured|not installed")
    admin.chapter("A reboot, and then the obsolete parameter action=off")
    admin.type("node1", "mainstay stonith fence node2", timeout=90)
    lab.bmcs.boot("node2")
    admin.type("node2", "mainstay cluster start --wait=60", timeout=90)
    admin.type("node1", "mainstay stonith update ipmi-node2 action=off --force")
    admin.type("node1", "mainstay verify", expect="fence device ipmi-node2 has the deprecated parameter action, and runs 'off'")
    admin.type("node1", "mainstay stonith fence node2", timeout=90)
    admin.type("node1", WAIT)
    switched = [state for _, state in lab.bmcs.switched]
    admin.claim(switched == ["off", "on", "off"], f"node2 was rebooted, and then stays off: {switched}")


@pytest.mark.hosts(*NODES)
def test_scripts_change_under_running_resources(lab, admin):
    lab.boot_all()
    create_cluster(lab, admin, NODES)
    for name, words in (("Block", f"portblock {PORT} action=block"), ("Address", "IPaddr2 ip=192.168.56.10"),
                        ("Files", "Filesystem device=tmpfs fstype=tmpfs directory=/srv/files"), ("Web", "apache"),
                        ("Unblock", f"portblock {PORT} action=unblock")):
        admin.type("node1", f"mainstay resource create {name} ocf:heartbeat:{words} op monitor interval=1s --group Site")
    admin.type("node1", f"mainstay constraint location Site prefers node1=100 && {WAIT}")
    server = admin.type("node1", "cat /run/apache2/apache2.pid").out
    for suite in script_sets.SUITES[1:]:
        admin.chapter(f"The scripts of {suite} are installed, and mainstayd restarts")
        for host in lab.hosts.values():
            script_sets.install(host, suite)
        admin.type("node1", "systemctl restart mainstayd")
        admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 node3 \]")
        admin.type("node1", f"mainstay resource refresh && {WAIT}")
        admin.type("node1", "mainstay status --full", expect="Health: OK", reject="shell agent used")
        admin.type("node1", "mainstay check", reject="tested versions", code=None)
        admin.claim(admin.type("node1", "cat /run/apache2/apache2.pid").out == server, "the web server was not restarted")
    # The newest portblock script fails to stop a resource that was started with an older one, because its nftables table is missing.
    admin.type("node1", f"mainstay resource restart Site && {WAIT}")
    admin.chapter("The scripts monitor and stop what the plugins have started, and the reverse")
    for implementation, target in (("shell", "node2"), ("", "node3")):
        admin.type("node1", f"mainstay resource meta Site agent-implementation={implementation} && {WAIT}")
        admin.type("node1", f"mainstay resource move-with-constraint Site {target} && {WAIT}", timeout=120)
        admin.type("node1", "mainstay status", expect=rf"Unblock\s.*Started {target}", reject="FAILED")
        admin.type("node1", "curl -s --max-time 5 http://192.168.56.10/", expect=target)
        for node in set(NODES) - {target}:
            admin.type(node, "ip address; findmnt; pgrep -a apache2; iptables -S; nft list ruleset", code=None,
                       reject=r"192\.168\.56\.10/|/srv/files|sbin/apache2|dports? 80")
    admin.chapter("A script that no plugin was tested with")
    admin.type("node3", f"sed -i 's/^OCF_RESKEY_force_unmount_default=.*/OCF_RESKEY_force_unmount_default=safe/' {AGENTS}/Filesystem")
    admin.type("node1", f"mainstay resource refresh Files && {WAIT}")
    notice = rf"n node3, the script {AGENTS}/Filesystem \(digest \w+\) is newer than the tested versions"
    admin.type_until("node1", "mainstay agent list", expect=notice)
    admin.type("node1", "mainstay check", expect=("ok +agents", notice), code=None)
    admin.claim(not lab.bmcs.switched, "no node was fenced")


@pytest.mark.hosts("node1")
def test_environment_of_the_site(lab, admin):
    host = lab.hosts["node1"]
    write(host.root, "/etc/default/pacemaker", SETTINGS)
    lab.boot_all()
    admin.type("node1", f"""sed -i "2i {SHOW} >/run/seen-by-resource" {AGENTS}/Dummy""")
    write(host.root, "/usr/sbin/fence_site", f"#!/bin/sh\n{SHOW} >/run/seen-by-device\nexec /usr/sbin/fence_dummy\n", 0o755)
    admin.type("node1", "mainstay cluster setup site node1 --start --wait=120", timeout=150)
    admin.type("node1", "mainstay stonith create device fence_site pcmk_host_list=node1")
    admin.type("node1", f"mainstay resource create A ocf:heartbeat:Dummy meta agent-implementation=shell && {WAIT}")
    expected = admin.type("node1", f"systemd-run --quiet --pipe -p EnvironmentFile=/etc/default/pacemaker {SHOW}", expect="SITE_B").out
    for file in ("resource", "device"):
        admin.claim(admin.type("node1", f"cat /run/seen-by-{file}").out == expected, f"the {file}'s agent has the same variables")
    admin.type("node1", "mainstay cib >/root/cib.xml; mainstay import -f /root/cib.xml", reject="proxy",
               expect=("export SITE_D in /etc/default/pacemaker, line 6, has no effect",
                       "PCMK_fail_fast in /etc/default/pacemaker, line 7"))


@pytest.mark.hosts(*NODES)
@pytest.mark.parametrize("node_count, meanwhile, status", [
    (2, "systemctl restart --no-block mainstayd", {"reject": "[Ff]ailed"}),
    (3, "systemctl kill --kill-who=main -s KILL mainstayd", {"expect": "the stop action had not succeeded when mainstayd exited"})],
    ids=["restart", "kill"])
def test_graceful_stop_without_an_address(lab, admin, node_count, meanwhile, status):
    for host in lab.hosts.values():
        graceful_service.install(host)
    lab.boot_all()
    create_cluster(lab, admin, NODES[:node_count])
    admin.type("node1", "mainstay resource create Graceful systemd:graceful --disabled"
                        " && mainstay constraint location Graceful prefers node2 && mainstay resource enable Graceful --wait")
    graceful_service.stop_without_an_address(admin, "node2", meanwhile)
    admin.type("node1", "mainstay status", **status)
    assert not lab.bmcs.switched
