# SPDX-License-Identifier: Apache-2.0
"""Two hosts without ssh, made a cluster from one of them by a password, in the words of a tutorial for pcs; then what strangers and
old keys can do, which is nothing.
"""

import pytest

from harness.bmc import PASSWORD as BMC_PASSWORD

VIP = "192.168.56.10"
PASSWORD = "correct-horse"


def runs_on(node):
    return rf"VIP\s+\(ocf:heartbeat:IPaddr2\):\s+Started {node}\s*$"


def refuse_strangers(admin):
    admin.chapter("Users and programs without rights")
    admin.type("node1", "runuser -u nobody -- mainstay status", code=1, expect="only root and members of the group haclient")
    admin.type("node1", "runuser -u nobody -- test -w /run/mainstay-gate/session.sock", code=1)
    admin.type("node1", "cat /proc/$(systemctl show -P MainPID mainstay-gate)/status",
               expect=r"^CapEff:\s+0000000000000000$", reject=r"^Uid:.*\s0\s")
    admin.type("node2", "usermod --expiredate 1 hacluster")
    admin.type("node1", f"mainstay host auth node2 -p {PASSWORD}", code=1, expect="this account is not permitted to log in")
    admin.type("node2", "usermod --expiredate '' hacluster")


def follow_the_daemon(admin):
    admin.chapter("pacemaker.service follows mainstayd, and lets systemd restart it after a hang")
    old = admin.type("node2", "systemctl show -P MainPID mainstayd").out.strip()
    admin.type("node2", f"NOTIFY_SOCKET=/run/systemd/notify systemd-notify --no-block --pid={old} WATCHDOG=trigger")
    admin.type_until("node2", "systemctl show -P MainPID mainstayd", reject=f"^(0|{old})$")
    admin.type_until("node2", "systemctl is-active mainstayd pacemaker", expect=r"\Aactive\nactive$")
    for one, other in (("mainstayd", "pacemaker"), ("pacemaker", "mainstayd")):
        admin.type("node2", f"systemctl stop {one}")
        admin.type_until("node2", f"systemctl is-active {other}", code=3, expect="^inactive")
        admin.type("node2", f"systemctl start {one}")
        admin.type_until("node2", f"systemctl is-active {other}")
        admin.type_until("node2", "pcs status", expect=r"Online: \[ node1 node2 \]")


def renew_trust(admin):
    admin.chapter("A new key for a host, and nobody notices")
    admin.type("node2", "mainstay host rekey", expect=("node1: accepts only the new key", "node2: accepts only the new key"))
    admin.type("node1", "mainstay status pcsd", expect=("node1: Online", "node2: Online"))
    admin.type("node2", "mainstay status pcsd", expect=("node1: Online", "node2: Online"))

    admin.chapter("Who is let go manages nobody, until he is invited")
    admin.type("node2", "pcs host deauth node1", expect="'node1' still has the corosync key, so it can join")
    admin.type("node1", "pcs cluster stop node2 --via gate", code=1, expect="node2")
    foreign = admin.type("node1", "mainstay host invite", expect="^mainstay host auth node1 --code").out.split()[-1]
    admin.type("node1", f"mainstay host auth node2 --code {foreign}", code=1,
               expect="'node2': the invitation code was created by a host with a different key")
    line = admin.type("node2", "mainstay host invite").out.splitlines()[-1]
    admin.type("node1", line, expect="^node2: Authorized$")
    admin.type("node1", line, code=1, expect="already used")
    admin.type("node1", "mainstay status pcsd", expect="node2: Online")


def show_certificate(admin):
    admin.chapter("Browsers see the company's certificate, hosts still each other's keys")
    seen = "openssl s_client -connect node2:2224 </dev/null 2>/dev/null | grep ^subject"
    for name in ("ours", "other"):
        admin.type("node1", f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={name} -keyout {name}.key -out {name}.crt 2>/dev/null")
    admin.type("node1", "pcs pcsd certkey ours.crt other.key", code=1, expect="does not match the certificate")
    admin.type("node1", seen, expect="CN ?= ?node2")
    admin.type("node1", "pcs pcsd certkey ours.crt ours.key && pcs pcsd sync-certificates", expect="node2: Certificate and key updated")
    admin.type("node1", seen, expect="CN ?= ?ours")
    admin.type("node1", "pcs status pcsd", expect=("node1: Online", "node2: Online"))

    admin.chapter("A host by another address than its name's")
    admin.type("node1", f"pcs host auth twin addr=192.168.56.2:2224 -p {PASSWORD} && pcs status pcsd twin", expect="twin: Online")
    admin.type("node1", "pcs host deauth twin")


@pytest.mark.hosts("node1", "node2", debs=["mainstay", "mainstay-pacemaker-compat", "mainstay-pcs"])
def test_gate(lab, admin):
    lab.boot_all()
    for host in lab.hosts.values():
        host.run("systemctl disable --now ssh")
    admin.type("node1", "command -v crm sbd", code=1)  # The cluster packages of the machine must not reach the hosts.

    admin.chapter("On every host")
    for name in lab.hosts:
        admin.type(name, f"printf '{PASSWORD}\\n{PASSWORD}\\n' | passwd hacluster")
        admin.type(name, "systemctl start pcsd")
        admin.type(name, "systemctl enable pcsd")
        admin.type(name, "systemctl status pcsd", expect="PCS GUI and remote configuration interface")

    admin.chapter("A password lets node1 manage both")
    admin.type("node1", "pcs cluster auth node1 node2 -u hacluster -p wrong --force", code=1, expect="incorrect user name or password")
    admin.type("node1", f"pcs cluster auth node1 node2 -u hacluster -p {PASSWORD} --force",
               expect=("^node1: Authorized$", "^node2: Authorized$"))

    admin.chapter("The cluster")
    admin.type("node1", f"pcs host auth later addr=192.168.56.2 -p {PASSWORD}")
    admin.type("node1", "pcs cluster setup --name testcluster node1 node2", expect="successfully set up")
    admin.type("node1", "grep -q '^later ' /var/lib/mainstay/known-hosts && pcs host deauth later")  # It may become a remote node.
    admin.type("node1", "pcs cluster start --all", expect=("node1: Starting Cluster...", "node2: Starting Cluster..."))
    admin.type_until("node1", "corosync-cfgtool -s", expect=("^Local node ID 1", r"2:\s+connected"))
    admin.type_until("node1", "corosync-cmapctl | grep members", expect=r"runtime.members.2.status \(str\) = joined")
    admin.type("node1", "pcs status corosync", expect=("Membership information", r"1 +1 node1 \(local\)"))
    admin.type_until("node1", "pcs status", expect=r"Online: \[ node1 node2 \]")
    admin.type_until("node1", "pcs status pcsd", expect=("node1: Online", "node2: Online"))
    admin.type_until("node2", "pcs status pcsd", expect=("node1: Online", "node2: Online"))

    admin.chapter("An address")
    admin.type("node1", "crm_verify -L -V", code=78, expect="STONITH")
    admin.configure_fencing(["node1", "node2"], "pcs")
    admin.type("node1", "crm_verify -L -V")
    admin.type("node1", f"echo {BMC_PASSWORD} | mainstay resource secret ipmi-node1 password")
    admin.type("node2", "cat /var/lib/pacemaker/lrm/secrets/ipmi-node1/password", expect=f"^{BMC_PASSWORD}$")
    admin.type("node1", "mainstay stonith sbd status", expect=r"^node2: +(YES|NO) \|")
    admin.type("node1", f"pcs resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=10s")
    admin.type_until("node1", "pcs status", expect=runs_on("node1"))
    admin.type("node1", "ip addr show", expect=rf"inet {VIP}/24 brd 192\.168\.56\.255 scope global secondary")

    admin.chapter("It moves when its host is stopped")
    admin.type("node1", "pcs cluster stop node1", expect="node1: Stopping Cluster")
    admin.type("node1", "pcs status", code=1, expect="cluster is not currently running on this node")
    admin.type_until("node2", "pcs status", expect=(r"Online: \[ node2 \]", r"OFFLINE: \[ node1 \]", runs_on("node2")))
    admin.type("node2", "pcs cluster start node1", expect="node1: Starting Cluster")
    admin.type_until("node2", "pcs status", expect=r"Online: \[ node1 node2 \]")

    admin.type("node1", "pcs status", expect=("^PCSD Status:$", "^  node1: Online$", "^  node2: Online$"))

    refuse_strangers(admin)
    follow_the_daemon(admin)
    renew_trust(admin)
    show_certificate(admin)

    admin.chapter("Who did what")
    admin.type("node2", "mainstay audit", expect=(
        "node1 .*hacluster from .*: allow host node1 to manage this host: denied: incorrect user name or password",
        "node2 .*hacluster from .*: allow host node1 to manage this host: done", "node2 .*host node1: write corosync.conf: done",
        "node1 .*root: .*VIP.*: done"), reject=(PASSWORD, "wrong --force"))

    admin.chapter("Who leaves the cluster manages it no longer")
    admin.type("node1", "pcs cluster node remove node2")
    admin.type("node2", "pcs cluster stop node1 --via gate", code=1, expect="requesting host is not authorized")
