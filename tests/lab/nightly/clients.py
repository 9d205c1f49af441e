# SPDX-License-Identifier: Apache-2.0
"""Debian's pcs and crmsh, unmodified, make and run a cluster of two, as tutorials tell it. The same lines are typed on a cluster of
Pacemaker beside; after each, both must have the same configuration and the same resources on the same nodes in the same roles.
"""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness import cluster_state, packages
from harness.errors import LabError
from harness.lab import Lab
from harness.process import poll
from harness.running import ROOT

CLIENTS = ("pcs", "crmsh")
PACKAGES = f"{ROOT}/out/lab/packages"
STATUS = "mainstay status"
TIMEOUT_S = 180
SETTLED_S = 60
# {line of the state: why only one of them has it}
DIFFERENCES = {r"op id='\w+-reload-agent-interval-0s'": "mainstay's own Dummy reloads as agents of OCF 1.1 do, and says so",
               r"^Pacemaker: cluster_property_set id='cib-bootstrap-options'$": "Pacemaker creates it for its own version and state"}
# pcs gives its daemons a minute to start a cluster: its manual has this for hosts that are busy.
PATIENT = f"--request-timeout={TIMEOUT_S}"


def install(hosts):
    """On all hosts at once: it mostly waits for the disk."""
    def into(host):
        packages.install(host, CLIENTS, PACKAGES)
        host.run("rm /usr/sbin/policy-rc.d; echo hacluster:secret | chpasswd; chage -E -1 hacluster; systemctl start pcsd")

    with ThreadPoolExecutor() as workers:
        list(workers.map(into, hosts))


def runs(name, node):
    return rf"\* {name}\s+\(.*\):\s+Started {node}\s*$"


class Client:
    """Types lines that must succeed on both clusters, and what `mainstay status` or the configuration must then show."""

    def __init__(self, admin, beside):
        self.admin, self.beside, self.lines = admin, beside, 0
        self.different = []  # lines of the state that only one of them has, or had
        self.comparing = False  # only a running cluster has a state

    def type(self, line, expect=(), **options):
        self.lines += 1
        with ThreadPoolExecutor() as workers:
            theirs = workers.submit(self.beside.run, line, timeout=TIMEOUT_S)
            self.admin.type("node1", line, expect=expect, reject=("Traceback", "ERROR"), timeout=TIMEOUT_S, **options)
            theirs.result()
        if self.comparing:
            self.compare(line)

    def compare(self, line):
        """Waits until both clusters are in the same state, but for what has been told before: each takes its time to come there."""
        found = []

        def same():
            ours = cluster_state.read(self.admin.lab.hosts["node1"])
            found[:] = [each for each in cluster_state.differences(ours, cluster_state.read(self.beside))
                        if each not in self.different and not any(re.search(known, each) for known in DIFFERENCES)]
            return not found

        try:
            poll("the same state", same, SETTLED_S, interval=0.5)
        except LabError:
            self.different += found
            self.admin.say("\n-- ".join([f"Not as on Pacemaker after this: {line}", *found]))

    def status(self, expect=(), reject=()):
        self.admin.type_until("node1", STATUS, expect=expect, reject=reject)

    def configured(self, expect=(), reject=()):
        self.admin.type("node1", "mainstay config", expect=expect, reject=reject)


def set_up(pcs):
    pcs.type("pcs host auth node1 node2 -u hacluster -p secret", "node2: Authorized")
    pcs.type("pcs cluster setup tutorial node1 node2", "has been successfully set up")
    pcs.type(f"pcs cluster start --all --wait={TIMEOUT_S} {PATIENT}", "node2: Started")
    pcs.type(f"pcs cluster enable --all {PATIENT}", "node2: Cluster Enabled")
    pcs.status(r"Online: \[ node1 node2 \]")
    pcs.type("pcs status", ("pacemaker: active/enabled", "2 nodes configured"))
    pcs.status("mainstayd: active/enabled")
    pcs.type("pcs status corosync", "node2")
    pcs.type("pcs cluster status", "Cluster Status")
    pcs.type("pcs quorum status", "Quorate:")


def use_pcs(pcs):
    for line in pcs.admin.lab.bmcs.device_commands(["node1", "node2"], "pcs"):
        pcs.type(line)
    pcs.type("pcs property set no-quorum-policy=stop cluster-recheck-interval=5min")
    pcs.type("pcs property config", "cluster-recheck-interval(: |=)5min")
    pcs.type("pcs property unset cluster-recheck-interval")
    pcs.type("pcs resource standards", "^ocf$")
    pcs.type("pcs resource providers", "^heartbeat$")
    pcs.type("pcs resource agents ocf:heartbeat", "^IPaddr2$")
    pcs.type("pcs resource describe ocf:heartbeat:IPaddr2", "cidr_netmask")
    pcs.type("pcs resource create ClusterIP ocf:heartbeat:IPaddr2 ip=192.168.56.10 cidr_netmask=24 op monitor interval=10s --wait=120",
             "is running on node")
    pcs.type("pcs resource create Website systemd:apache2 op monitor interval=10s")
    pcs.type("pcs constraint colocation add Website with ClusterIP INFINITY")
    pcs.type("pcs constraint order ClusterIP then Website")
    pcs.type("pcs constraint location Website prefers node1=50")
    pcs.type("pcs constraint", "start (resource .)?ClusterIP.? then start (resource .)?Website")
    pcs.status((runs("ClusterIP", "node."), runs("Website", "node.")))
    pcs.type("pcs resource config ClusterIP", "ip=192.168.56.10")
    pcs.type("pcs resource update ClusterIP op monitor interval=15s")
    pcs.type("pcs resource meta ClusterIP resource-stickiness=100")
    pcs.type("pcs resource defaults update resource-stickiness=1")
    pcs.type("pcs resource defaults", "resource-stickiness=1")
    pcs.type("pcs resource op defaults update timeout=60s")
    pcs.configured(("resource-stickiness=1", "interval=15s", "timeout=60s"))

    pcs.type("pcs resource move ClusterIP node2", "has been removed")
    pcs.status(runs("ClusterIP", "node2"))
    pcs.type("pcs resource ban ClusterIP node2 --wait=120")
    pcs.status(runs("ClusterIP", "node1"))
    pcs.type("pcs resource clear ClusterIP")
    pcs.configured(reject="cli-ban")
    pcs.type("pcs resource disable Website --wait=120", "is not running on any node")
    pcs.type("pcs resource enable Website --wait=120", "is running on node")
    pcs.type("pcs resource restart Website")
    pcs.type("pcs resource cleanup")
    pcs.type("pcs resource refresh ClusterIP")
    pcs.type("pcs resource failcount", "No failcounts")
    pcs.type("pcs resource unmanage Website")
    pcs.status(r"Website.*\(.*unmanaged")
    pcs.type("pcs resource manage Website")

    pcs.type("pcs resource create D1 ocf:heartbeat:Dummy --group services")
    pcs.type("pcs resource create D2 ocf:pacemaker:Dummy --group services --before D1")
    pcs.type("pcs resource group list", "^services: D2 D1")
    pcs.type("pcs resource create Everywhere ocf:heartbeat:Dummy clone")
    pcs.status(r"Started: \[ node1 node2 \]")
    pcs.type("pcs resource status", "Everywhere-clone")
    pcs.type("pcs resource delete Everywhere")
    pcs.type("pcs resource delete D2")
    pcs.status(reject=("Everywhere", r"\* D2"))

    pcs.type("pcs tag create web ClusterIP Website")
    pcs.type("pcs tag", "ClusterIP")
    pcs.type("pcs tag remove web")
    pcs.type("pcs node attribute node1 site=a")
    pcs.type("pcs constraint location D1 rule score=100 site eq a")
    pcs.type("pcs node standby node1")
    pcs.status((r"node1: standby", runs("ClusterIP", "node2")))
    pcs.type("pcs node unstandby node1")
    pcs.type("pcs node maintenance node2")
    pcs.status(r"node2: maintenance")
    pcs.type("pcs node unmaintenance node2")
    pcs.type("pcs alert create path=/bin/true id=tell")
    pcs.type("pcs acl role create reader read xpath /cib")
    pcs.configured(("/bin/true", "services"))
    pcs.type("pcs cluster cib /root/work.xml")
    pcs.type("pcs -f /root/work.xml resource create D3 ocf:heartbeat:Dummy")
    pcs.type("pcs cluster cib-push /root/work.xml --config --wait=120", "CIB updated")
    pcs.status(runs("D3", "node."))
    pcs.type("pcs resource update D3 fake=new --agent-validation")
    pcs.type("pcs resource cleanup D3 operation=monitor interval=10s")
    pcs.type("pcs status xml", '<resource id="D3"')
    pcs.type("pcs constraint ticket add site D3")
    pcs.status(r"D3.*Stopped")
    pcs.type("crm_ticket --ticket site --grant --force")
    pcs.status(runs("D3", "node."))
    pcs.type("pcs cluster verify")
    pcs.type("pcs config", "192.168.56.10")


def use_crm(crm):
    crm.type("crm status", r"Online: \[ node1 node2 \]")
    crm.type("crm configure show", "primitive ClusterIP IPaddr2")
    crm.type("crm configure property maintenance-mode=false")
    crm.type("crm configure primitive c1 ocf:heartbeat:Dummy op monitor interval=20s")
    crm.type("printf 'primitive c2 ocf:pacemaker:Dummy\\nprimitive c3 ocf:heartbeat:Dummy\\ncommit\\n' | crm configure")
    crm.type("crm configure group cg c1 c2")
    crm.type("crm configure colocation with_cg inf: c3 cg")
    crm.type("crm configure order after_cg Mandatory: cg c3")
    crm.type("crm configure location at_home cg 50: node1")
    crm.type("crm configure show cg", "group cg c1 c2")
    crm.status((runs("c1", "node1"), runs("c3", "node1")))
    crm.type("crm configure verify")
    crm.type("crm configure rsc_defaults migration-threshold=5")
    crm.type("crm -w resource stop c3")
    crm.status(r"c3.*Stopped")
    crm.type("crm -w resource start c3")
    crm.type("crm resource move cg node2")
    crm.status(runs("c1", "node2"))
    crm.type("crm resource clear cg")
    crm.type("crm resource ban c3 node2")
    crm.type("crm resource unban c3")
    crm.type("crm resource locate c1", "is running on: node")
    crm.type("crm resource meta c3 set priority 5")
    crm.type("crm resource cleanup c3")
    crm.type("crm resource constraints c3", "with_cg")
    crm.type("crm resource scores", "c3")
    crm.type("crm node standby node2")
    crm.status(r"node2: standby")
    crm.type("crm node online node2")
    crm.type("crm node attribute node1 set rack 7")
    crm.type("crm node attribute node1 show rack", "value=7")
    crm.type("crm ra classes", "ocf")
    crm.type("crm ra info IPaddr2", "cidr_netmask")
    crm.type("crm configure delete at_home")
    crm.configured("migration-threshold=5", "at_home")
    crm.type("crm cluster status", "corosync")


@pytest.mark.hosts("node1", "node2", debs=["mainstay", "mainstay-pacemaker-compat"])
def test_clients(lab, admin):
    packages.fetch(CLIENTS, PACKAGES)
    with Lab(lab.hosts) as pacemaker:
        for each in (lab, pacemaker):
            each.boot_all()
        install([*lab.hosts.values(), *pacemaker.hosts.values()])
        use(admin, Client(admin, pacemaker.hosts["node1"]))


def use(admin, client):
    admin.chapter("pcs makes a cluster")
    set_up(client)
    client.comparing = True
    admin.chapter("pcs")
    use_pcs(client)
    pcs_lines = client.lines
    admin.chapter("crmsh")
    use_crm(client)
    client.comparing = False
    admin.chapter("It is stopped, and returns")
    # Here alone: Debian's cibsecret does not find its Pacemaker.
    admin.type("node1", "crm resource secret c3 set fake hush && crm resource secret c3 show fake", expect="hush")
    client.configured("fake=lrm://", "hush")
    client.type("pcs config backup /root/saved")
    client.type("pcs resource delete ClusterIP")
    client.type(f"pcs cluster stop --all {PATIENT}", "node2: Stopping Cluster")
    admin.type("node1", "systemctl is-active mainstayd corosync", code=3, reject="^active")
    client.type(f"pcs config restore /root/saved.tar.bz2 {PATIENT}", "node2: Succeeded")
    client.type(f"pcs cluster start --all --wait={TIMEOUT_S} {PATIENT}")
    client.status(runs("ClusterIP", "node."))
    admin.type("node1", "dpkg --remove --force-depends mainstay-pacemaker-compat && systemctl is-enabled mainstayd")
    admin.type("node1", "ls /etc/systemd/system/multi-user.target.wants", reject="pacemaker")
    admin.say(f"{pcs_lines} lines of pcs, {client.lines - pcs_lines} of crmsh and of the end")
    admin.claim(not client.different, "both clusters came to the same states")
