# SPDX-License-Identifier: Apache-2.0
"""What playbooks do to Pacemaker: they write cib.xml on stopped nodes, control pacemaker.service and install its package."""

import time

import pytest

from harness import packages
from harness.errors import LabError
from harness.releases import PREVIOUS_RELEASE, apt_install
from harness.running import ROOT

CIB = "/var/lib/pacemaker/cib/cib.xml"
COMPAT = ["mainstay", "mainstay-pacemaker-compat", "mainstay-pcs"]
PACKAGES = f"{ROOT}/out/lab/packages"


def write_offline(admin, node, setting):
    admin.type(node, f"pcs -f {CIB} property set {setting} && chown hacluster:haclient {CIB} && rm -f {CIB}.sig")


def start(admin, nodes):
    for node in nodes:
        admin.type(node, "systemctl start corosync pacemaker")
    admin.type_until(nodes[0], "mainstay status", expect=rf"Online: \[ {' '.join(nodes)} \]", timeout=120)


@pytest.mark.hosts("node1", "node2", "node3", debs=COMPAT)
def test_offline_edits_lose_no_acknowledged_change(lab, admin):
    nodes = list(lab.hosts)
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup offline " + " ".join(nodes))
    start(admin, nodes)
    admin.configure_fencing(nodes)
    admin.type("node1", "mainstay cib >old.xml && mainstay resource create First ocf:heartbeat:Dummy --wait=60")

    admin.chapter("An edit on one node of a stopped cluster takes effect")
    admin.type("node1", "mainstay cluster stop --all")
    write_offline(admin, "node3", "batch-limit=17")
    start(admin, nodes)
    admin.type("node1", "mainstay config", expect=("batch-limit.*17", "First"))

    admin.chapter("An edit on a node that has missed a change does not")
    admin.type("node3", "systemctl stop pacemaker corosync")
    admin.type("node1", "mainstay resource create Second ocf:heartbeat:Dummy --wait=60 && mainstay cluster stop node1 node2")
    for limit in range(20, 25):
        write_offline(admin, "node3", f"batch-limit={limit}")
    start(admin, nodes)
    admin.type("node3", "mainstay config", expect=("batch-limit.*17", "Second"))

    admin.chapter("Neither does an older file on all nodes")
    admin.type("node1", "mainstay cluster stop --all")
    for node in nodes:
        admin.type("node1", f"scp -q old.xml {node}:{CIB}")
    start(admin, nodes)
    admin.type("node2", "mainstay status", expect=("cib.xml was edited or damaged.*is older than", "First", "Second"))


@pytest.mark.hosts("alone", release=PREVIOUS_RELEASE)
def test_offline_edit_of_a_released_store(lab, admin, new_debs):
    lab.boot_all()
    admin.type("alone", "systemctl start mainstayd")
    admin.type_until("alone", "mainstay property set stonith-enabled=false")
    admin.type("alone", "mainstay cib >old.xml && mainstay resource create Last ocf:heartbeat:Dummy && systemctl stop mainstayd")
    admin.type("alone", apt_install(lab.hosts["alone"], new_debs), timeout=300)
    admin.type("alone", "cp old.xml /var/lib/mainstay/cib/cib.xml && systemctl start mainstayd")
    admin.type_until("alone", "mainstay status", expect=("is older than", "Last"))


@pytest.mark.hosts("node1", "node2", "node3", debs=COMPAT)
def test_files_that_modules_read(lab, admin):
    lab.boot_all()
    for node in lab.hosts:
        admin.type(node, "echo hacluster:secret | chpasswd && systemctl start pcsd")
    known = "python3 -c 'import json; print(*json.load(open(\"/var/lib/pcsd/known-hosts\"))[\"known_hosts\"])'"
    addresses = "grep ring0_addr /etc/corosync/corosync.conf"
    admin.type("node1", f"pcs host auth node1 node2 node3 -u hacluster -p secret && {known}", expect="^node1 node2 node3$")
    admin.type("node1", f"pcs host deauth node3 && {known}", expect="^node1 node2$")

    admin.chapter("A name stands for the address only if all nodes agree on it")
    admin.type("node2", "echo '127.0.1.1 node2' >>/etc/hosts && grep -q '^multi on' /etc/host.conf")
    admin.type("node1", f"pcs cluster setup named node1 node2 --start --wait && {addresses}",
               expect=("addr: node1$", r"addr: [\d.]+$"), reject="addr: node2")
    admin.type("node1", f"pcs cluster node add node3 --start --wait && {addresses}", expect="addr: node3$")
    admin.type_until("node1", "pcs status", expect=r"Online: \[ node1 node2 node3 \]")

    admin.chapter("The tokens of pcsd are kept")
    admin.type("node1", """echo '{"known_hosts": {"old": {"token": "t"}}}' >/var/lib/pcsd/known-hosts""")
    admin.type("node1", f"pcs host auth node3 -u hacluster -p secret && {known}", expect="^old$")


@pytest.mark.hosts("node1", "node2", "node3", debs=COMPAT)
def test_one_auth_authorizes_an_existing_cluster(lab, admin):
    """The role ha_cluster distributes corosync.conf first, and then runs `pcs host auth` on one node."""
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup role node1 node2 node3")
    for node in lab.hosts:
        admin.type(node, "echo hacluster:secret | chpasswd && systemctl start pcsd")
    admin.type("node2", f"echo desk {'1' * 64} >/var/lib/mainstay/known-hosts")
    admin.type("node1", "pcs host auth node1 node2 node3 -u hacluster -p secret", reject="Warning")
    for node in lab.hosts:
        admin.type(node, "pcs status pcsd -- node1 node2 node3", reject="Unable|Offline")
    admin.type("node1", "pcs host auth node1 node2 node3 -u hacluster -p secret")
    admin.type("node2", "grep -v '^#' /var/lib/mainstay/known-hosts | cut -d' ' -f1 | sort | xargs", expect="^desk node1 node2 node3$")


@pytest.mark.hosts("node1", "node2", debs=COMPAT)
def test_clusters_from_scratch(lab, admin):
    """The commands of Pacemaker's tutorial, up to the chapter on DRBD, and the agent that the chapter on GFS2 requires."""
    lab.boot_all()
    for node in lab.hosts:
        admin.type(node, "systemctl start pcsd.service && systemctl enable pcsd.service && echo hacluster:secret | chpasswd")
    admin.type("node1", "pcs host auth node1 node2 -u hacluster -p secret && pcs cluster setup mycluster node1 node2")
    admin.type("node1", "pcs status help && pacemakerd --features", expect="Supporting v3")
    start(admin, list(lab.hosts))
    admin.type("node1", "pgrep '^pacemaker-contr$'")
    admin.type("node1", "pcs stonith list && pcs stonith describe fence_ipmilan && pcs cluster cib stonith_cfg")
    admin.configure_fencing(list(lab.hosts), "pcs -f stonith_cfg")
    for line in ("pcs -f stonith_cfg stonith", "pcs -f stonith_cfg property set stonith-enabled=true", "pcs -f stonith_cfg property",
                 "pcs cluster cib-push stonith_cfg --config", "pcs cluster verify --full", "pcs status corosync",
                 "pcs resource create ClusterIP ocf:heartbeat:IPaddr2 ip=192.168.56.10 cidr_netmask=24 op monitor interval=30s",
                 "pcs resource standards", "pcs resource providers", "pcs resource agents ocf:heartbeat",
                 "pcs resource defaults update resource-stickiness=100", "pcs resource defaults",
                 "pcs resource create WebSite ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf op monitor interval=1min",
                 "pcs resource op defaults update timeout=240s", "pcs resource op defaults",
                 "pcs constraint colocation add WebSite with ClusterIP INFINITY", "pcs constraint order ClusterIP then WebSite",
                 "pcs constraint location WebSite prefers node2=50", "pcs constraint", "crm_simulate -sL", "pcs status wait 60",
                 "pcs node standby node2 --wait", "pcs node unstandby node2 --wait", "pcs resource move WebSite node2"):
        admin.type("node1", line)
    admin.type("node1", "pcs property", expect=("cluster-name", "dc-version", "cluster-infrastructure"))
    admin.type_until("node1", "pcs status", expect=("ClusterIP.*Started node2", "WebSite.*Started node2"))
    admin.type("node1", "pcs cluster cib dlm_cfg && pcs -f dlm_cfg resource create dlm ocf:pacemaker:controld op monitor interval=60s")
    admin.type("node1", "pcs -f dlm_cfg resource clone dlm clone-max=2 clone-node-max=1 && pcs -f dlm_cfg resource status",
               expect="dlm-clone")


@pytest.mark.hosts("alone", debs=COMPAT)
def test_dampened_values_obey_acls(lab, admin):
    lab.boot_all()
    admin.type("alone", "systemctl start mainstayd && useradd -G haclient bob")
    admin.type_until("alone", "mainstay acl role create r read xpath //resources")
    admin.type("alone", "mainstay acl user create bob r && mainstay acl enable && attrd_updater -n held -U hidden -d 1h")
    admin.type("alone", "attrd_updater -n held -Q", expect="hidden")
    admin.type("alone", "runuser -u bob -- attrd_updater -n held -Q", code=None, reject="hidden")


@pytest.mark.hosts("alone", debs=COMPAT)
def test_unit_follows_the_daemon(lab, admin):
    lab.boot_all()
    state = "systemctl show -P SubState pacemaker"
    admin.type("alone", "mainstay cluster setup single alone && systemctl start pacemaker")
    admin.type("alone", "systemctl is-active mainstayd")
    admin.type("alone", state, expect="^running$")
    admin.type("alone", "systemctl list-units --all --state=not-found", reject="sbd")
    admin.type("alone", "pcs --force -- qdevice destroy net")

    admin.chapter("Neither the end of the unit's process nor an installation of the package affects the daemon")
    daemon = "systemctl show -P MainPID mainstayd"
    pid = admin.type("alone", daemon).out.strip()
    admin.type("alone", "systemctl kill --signal=KILL pacemaker")
    admin.type_until("alone", state, expect="^exited$")
    admin.type("alone", "/var/lib/dpkg/info/mainstay-pacemaker-compat.postinst configure")
    admin.type_until("alone", state, expect="^running$")
    admin.type("alone", daemon, expect=f"^{pid}$")

    admin.chapter("A restart of either unit restarts the daemon and leaves the resources running")
    admin.type("alone", "mainstay property set stonith-enabled=false && mainstay resource create D ocf:heartbeat:Dummy --wait=60")
    for unit in ("mainstayd", "pacemaker"):
        pid = admin.type("alone", f"systemctl restart {unit} && {daemon}", reject=f"^(0|{pid})$").out.strip()
        admin.type_until("alone", state, expect="^running$")
    admin.type("alone", "journalctl -u mainstayd", reject="resource=D action=stop")

    admin.chapter("The stop returns when the daemon has stopped")
    admin.type("alone", "mainstay resource create Slow ocf:heartbeat:Delay startdelay=0 mondelay=0 stopdelay=2 --wait=60")
    admin.type("alone", "systemctl stop pacemaker; systemctl is-active mainstayd", code=3, expect="^inactive$")

    admin.chapter("The start fails with the daemon's, which systemd keeps retrying")
    admin.type("alone", "chmod -x /usr/sbin/mainstayd && systemctl start pacemaker", code=1)
    admin.type("alone", "chmod +x /usr/sbin/mainstayd")
    admin.type_until("alone", "systemctl is-active mainstayd pacemaker", expect=r"\Aactive\nactive$")

    admin.chapter("The retries are a second apart, and a stop ends them")
    restarts = "systemctl show -P NRestarts mainstayd"
    stop = "systemctl stop pacemaker; systemctl is-active mainstayd"
    admin.type("alone", "chmod -x /usr/sbin/mainstayd && systemctl kill --kill-whom=main --signal=KILL mainstayd")
    # From version 254 on, systemd retries without a delay while it stops pacemaker.service for the first retry.
    admin.type_until("alone", "systemctl is-active pacemaker", code=3, expect="^(activating|failed)$")
    began, earlier = time.monotonic(), int(admin.type("alone", restarts).out)
    admin.type_until("alone", f"[ $({restarts}) -ge {earlier + 4} ]")
    assert time.monotonic() - began >= 3
    admin.type("alone", stop, code=3, expect="^(inactive|failed)$")

    admin.chapter("A stop also ends the retries after the unit's own start has failed")
    admin.type("alone", "systemctl start pacemaker", code=1)
    admin.type_until("alone", "systemctl is-failed pacemaker")
    admin.type("alone", stop, code=3, expect="^(inactive|failed)$")


@pytest.mark.hosts("alone", debs=COMPAT)
def test_apt_keeps_the_packages_of_a_running_node(lab, admin):
    packages.fetch(["--reinstall", "pacemaker", "pacemaker-cli-utils", "pacemaker-common"], PACKAGES)
    lab.boot_all()
    admin.type("alone", "mainstay cluster setup single alone && systemctl start pacemaker")
    with pytest.raises(LabError, match="refusing to install Pacemaker"):
        packages.install(lab.hosts["alone"], ["pacemaker"], PACKAGES)
    admin.type("alone", "systemctl is-active mainstayd && readlink -f /usr/sbin/crm_mon", expect="mainstay$")
    admin.type("alone", "systemctl stop pacemaker")
    packages.install(lab.hosts["alone"], ["pacemaker"], PACKAGES)
    admin.type("alone", "readlink -f /usr/sbin/crm_mon", expect="crm_mon$")
