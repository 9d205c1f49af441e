# SPDX-License-Identifier: Apache-2.0
"""Remote and guest nodes: their commands, reports and failures. docs/remote-nodes.md describes the behavior."""

import json
import time

import pytest

from harness import files, web_cluster
from harness.bmc import PASSWORD
from harness.remote_cluster import DEBS, FAR, KEY, SECRET, TOOLS, RemoteCluster
from harness.running import ROOT

pytestmark = pytest.mark.hosts(debs=DEBS)
both_sizes = pytest.mark.parametrize("node_count", [2, 3])
VIP = "192.168.56.50"
ON_FAR = (rf"VIP.*Started {FAR}", rf"unit.*Started {FAR}", rf"Promoted: \[ {FAR} \]")
ELSEWHERE = (r"VIP.*Started node", r"unit.*Started node")
TROUBLE = ("Failed", "UNCLEAN", "FAILED")


@pytest.fixture
def host_names(node_count):
    return [f"node{number + 1}" for number in range(node_count)] + [FAR]


@pytest.fixture
def cluster(lab):
    made = RemoteCluster(lab)
    for host in lab.hosts.values():
        files.write(host.root, "/etc/systemd/system/idle.service", "[Service]\nExecStart=/bin/sleep infinity\n")
        files.link(host.root, "/usr/lib/ocf/resource.d/pacemaker/remote", "missing")
    made.start()
    return made


def add_services(cluster):
    """Two native agents, and a script that sets its promotion score with crm_attribute."""
    for line in (f"resource create VIP IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=1h --group web",
                 "resource create unit systemd:idle --group web",
                 f"constraint location web prefers {FAR}=100",
                 "resource create db ocf:lab:Logged promotable --disabled",
                 f"constraint location db-clone avoids {' '.join(cluster.nodes)}",
                 "resource enable db-clone"):
        cluster.cli(line)
    cluster.shows(*ON_FAR, "Health: OK")


def check_monitoring(cluster):
    """The monitor's interval is an hour, so only an event can cause this recovery."""
    cluster.type(FAR, f"ip address del {VIP}/24 dev eth1")
    cluster.type_until(FAR, "ip address", expect=VIP, timeout=20)
    cluster.shows(*ON_FAR, f"VIP.* on {FAR} returned")
    cluster.cli(f"resource cleanup VIP node={FAR}")
    cluster.shows(*ON_FAR, reject=TROUBLE)


@both_sizes
def test_resources_outlive_the_connection(lab, cluster):
    cluster.add_remote()
    add_services(cluster)
    cluster.type(FAR, "mainstay stonith config", expect=r"password=\*+", reject=PASSWORD)
    for line in ("resource create Own ocf:heartbeat:Dummy", "property set stonith-enabled=false", "stonith fence node1"):
        cluster.type(FAR, f"mainstay {line}", code=1, expect=f"remote node {FAR} is not allowed to change")
    cluster.type(FAR, f"{TOOLS}/crm_attribute -l forever -n data-status -v LATEST && {TOOLS}/crm_attribute -n db_REPL_INFO -s db -v far1")
    cluster.type(FAR, f"{TOOLS}/crm_node -n; {TOOLS}/crm_attribute -l reboot -n color -v red", expect=f"^{FAR}$")
    check_monitoring(cluster)
    before = cluster.actions()

    cluster.chapter("The connection moves")
    holder = cluster.node_of(FAR)
    cluster.cli(f"resource move {FAR}")
    assert cluster.node_of(FAR) != holder
    check_monitoring(cluster)

    cluster.chapter("The connection's node restarts its daemon, then dies")
    cluster.type(cluster.node_of(FAR), "systemctl restart mainstayd")
    cluster.shows(*ON_FAR, "Health: OK")
    cluster.lose(cluster.node_of(FAR))
    check_monitoring(cluster)
    assert cluster.actions() == before
    cluster.type(cluster.shell, f"{TOOLS}/crm_attribute -N {FAR} -l reboot -n color -G", expect="value=red")

    cluster.chapter("mainstay-remoted is restarted, upgraded and killed")
    for command in ("systemctl restart mainstay-remoted", "dpkg -i /var/cache/mainstay-lab/*.deb",
                    "systemctl kill --kill-who=main -s KILL mainstay-remoted"):
        cluster.type(FAR, f": >/var/log/actions; {command}")
        cluster.type_until(FAR, "cat /var/log/actions", expect="monitor db")
        cluster.shows(*ON_FAR, "Health: OK")
        assert set(cluster.actions().splitlines()) == {"monitor db"}
    check_monitoring(cluster)
    assert not lab.bmcs.switched


@both_sizes
def test_loss_and_shutdown(lab, cluster):
    cluster.add_remote()
    add_services(cluster)
    lab.owners.start(VIP)
    begin = time.monotonic()

    cluster.chapter("An orderly stop and a shutdown are not fenced")
    cluster.type(FAR, "systemctl stop mainstay-remoted")
    cluster.shows(*ELSEWHERE, "RemoteOFFLINE", f"{FAR} is offline", reject=TROUBLE)
    cluster.cli("check", code=78, expect=f"not connected to remote node {FAR}")
    cluster.type(FAR, "systemctl start mainstay-remoted")
    cluster.shows(*ON_FAR)
    lab.hosts[FAR].shut_down()
    cluster.shows(*ELSEWHERE, "RemoteOFFLINE", reject=TROUBLE)
    lab.hosts[FAR].boot()
    cluster.shows(*ON_FAR, "Health: OK")

    cluster.chapter("The whole cluster stops and starts")
    cluster.cli("cluster stop --all")
    cluster.type(FAR, "ip address", reject=VIP)
    cluster.cli("cluster start --all --wait")
    cluster.shows(*ON_FAR, "Health: OK")
    assert not lab.bmcs.switched

    cluster.chapter("A node that is cut off is fenced before its address moves")
    lab.bmcs.dead_boards.add(FAR)
    lab.network.set_cables(FAR, "down", ("eth0",))
    cluster.type_until(cluster.shell, "mainstay status", expect=ELSEWHERE)
    assert lab.bmcs.switched == [(FAR, "off")]
    lab.bmcs.dead_boards.clear()
    lab.bmcs.boot(FAR)
    cluster.shows(*ON_FAR)
    assert lab.bmcs.switched == [(FAR, "off"), (FAR, "on")]
    assert not lab.owners.doubles(begin)


def test_keys_and_removal(lab, cluster):
    cluster.chapter("A cluster of 0.2.0 has no secret")
    for node in cluster.nodes:
        cluster.type(node, f"rm {SECRET}")
    cluster.cli(f"--plan cluster node add-remote {FAR}")
    cluster.cli(f"cluster node add-remote {FAR} colour=red", code=1)
    cluster.type(FAR, f"! test -e {KEY}")
    cluster.cli("cluster node add-remote other node2", code=1, expect="running cluster node")
    cluster.add_remote()
    cluster.type(FAR, f"! test -e {SECRET} && stat -c %a {KEY}", expect="400")
    cluster.cli(f"cluster node add-remote other {FAR}", code=1, expect="key of another node")
    cluster.type(FAR, "systemctl start mainstayd; systemctl is-active mainstayd", code=3)
    cluster.type("node1", "systemctl start mainstay-remoted; systemctl is-active mainstay-remoted", code=3)

    cluster.chapter("A different secret is reported and replaced")
    cluster.type("node2", f"echo other >{SECRET}")
    cluster.cli("check", code=78, expect="authkey on node2 differs")
    cluster.cli("cluster authkey remote", code=1, expect="--force")
    cluster.cli("cluster authkey remote --force")
    cluster.cli("check")

    cluster.chapter("Removal stops the resources first")
    add_services(cluster)
    cluster.cli(f"node maintenance {FAR}")
    cluster.cli(f"cluster node remove-remote {FAR}", code=1, expect="would not stop")
    cluster.cli(f"node unmaintenance {FAR}")
    cluster.cli(f"cluster node clear {FAR}", code=1, expect="remove-remote")
    cluster.cli(f"cluster node remove-remote {FAR}")
    cluster.shows(*ELSEWHERE, reject=("Remote", *TROUBLE))
    cluster.type(FAR, f"! test -e {KEY} && ! systemctl is-enabled mainstay-remoted && ip address", reject=VIP)
    cluster.cli("cib", reject=f'uname="{FAR}"')

    cluster.chapter("A host that is off is added, and set up later through its API server")
    lab.hosts[FAR].shut_down()
    cluster.cli(f"cluster node add-remote {FAR} --skip-offline", expect=f"Warning: .*cluster authkey remote {FAR}")
    lab.hosts[FAR].boot()
    cluster.type(FAR, f"systemctl stop ssh; echo hacluster:{web_cluster.PASSWORD} | chpasswd; systemctl start mainstay-gate.socket")
    cluster.cli(f"host auth {FAR} -u hacluster -p {web_cluster.PASSWORD}")
    cluster.cli(f"cluster authkey remote {FAR}")
    cluster.shows(*ON_FAR)

    cluster.chapter("Backup, destroy and restore")
    digest = cluster.type("node1", f"mainstay config backup saved && md5sum {SECRET}").out
    cluster.cli("cluster destroy --all --yes")
    for host in lab.hosts:
        cluster.type(host, f"! test -e {SECRET} && ! test -e {KEY}")
    cluster.cli("config restore saved.tar.bz2")
    cluster.type("node2", f"md5sum {SECRET}", expect=digest)
    assert not lab.bmcs.switched


def test_reports(lab, cluster):
    cluster.cli(f"cluster node add-remote {FAR} --wait", expect=f"Warning:.*fence {FAR}")
    cluster.cli("check", code=78, expect=f"no device can fence {FAR}")
    cluster.type("node1", lab.bmcs.device_commands([FAR])[0])
    add_services(cluster)
    cluster.shows("3 resources running. 3 of 3 nodes online")
    cluster.cli("resource ban web node1 && mainstay resource ban web node2")
    cluster.shows(f"cannot fail over: no node other than {FAR} could run it")
    cluster.cli("resource clear web")
    cluster.check_reports(FAR, "remote", "VIP")
    cluster.type(FAR, "mainstay status", expect=(*ON_FAR, "mainstay-remoted: active/enabled"))
    cluster.cli("check", expect="0 errors, 0 warnings")
    cluster.cli(f"plan --node-down {FAR}", expect=(f"{FAR}.*fenced", "web.*node"))
    cluster.cli(f"plan --standby {FAR}", expect="web.*node", reject="fenced")
    cluster.cli(f"plan --node-down {cluster.node_of(FAR)}", reject=("web", "VIP"))
    cluster.cli(f"node attribute {FAR} rack=2")
    cluster.cli("config export | tee c.yaml && sed -i '/rack/s/2/3/' c.yaml && mainstay apply c.yaml --yes")
    cluster.cli(f"node attribute {FAR}", expect="rack=3")
    assert [each["node"] for each in json.loads(cluster.cli("--plan=json cluster rolling-reboot"))["nodes"]] == ["node2", "node1"]
    cluster.cli(f"drill standby {FAR} --yes", code=1, expect="only cluster nodes")
    before = cluster.actions()
    cluster.cli(f"drill standby {cluster.node_of(FAR)} --yes")
    assert cluster.actions() == before
    cluster.cli("events", expect=FAR, reject="ongoing")


@pytest.mark.requires("chromedriver")
def test_web_ui(cluster):
    cluster.add_remote()
    add_services(cluster)
    with cluster.web_ui() as page:
        page.wait_text("remote", "can be fenced")
        page.picture(f"{ROOT}/out/browser/remote-node.png")
        page.go(f"node/{FAR}")
        page.wait_text("Remote node", "web")
        page.press("Start standby")
        page.apply()
    cluster.shows(*ELSEWHERE, f"RemoteNode {FAR}: standby")


@both_sizes
def test_guest_node(lab, cluster):
    cluster.cli(f"resource create vm ocf:lab:Machine {lab.bmcs.parameters(FAR)} --wait")
    cluster.cli(f"cluster node add-guest {FAR} vm --wait")
    add_services(cluster)
    cluster.shows(rf"GuestOnline: \[ {FAR} \]")
    cluster.cli("check", expect="0 errors")
    check_monitoring(cluster)
    assert not lab.bmcs.switched
    lab.owners.start(VIP)
    begin = time.monotonic()

    cluster.chapter("A guest that is cut off is recovered by a restart of its machine")
    lab.network.set_cables(FAR, "down", ("eth0",))
    cluster.await_boot(FAR)
    cluster.shows(*ON_FAR)
    assert not lab.owners.doubles(begin)
    cluster.cli("resource cleanup")
    cluster.shows(*ON_FAR, "Health: OK")

    cluster.chapter("Removal keeps the machine running")
    cluster.cli(f"cluster node remove-guest {FAR}")
    cluster.shows(*ELSEWHERE, "vm.*Started", reject=("Guest", *TROUBLE))
    cluster.type(FAR, f"! test -e {KEY} && ip address", reject=VIP)
    assert not lab.bmcs.switched

    cluster.chapter("If the machine does not stop, its host is fenced")
    cluster.cli(f"cluster node add-guest {FAR} vm --wait")
    cluster.shows(*ON_FAR)
    host = cluster.node_of("vm")
    cluster.shell = next(node for node in cluster.nodes if node != host)
    cluster.type(host, "touch /run/machine-stop-fails")
    lab.network.set_cables(FAR, "down", ("eth0",))
    cluster.shows(*ON_FAR, f"vm.*Started (?!{host})", timeout=150)
    assert (host, "off") in lab.bmcs.switched
    assert not lab.owners.doubles(begin)


@pytest.mark.parametrize("node_count", [3])
def test_guest_left_on_a_stopped_node(lab, cluster):
    for line in (f"resource create vm ocf:lab:Machine {lab.bmcs.parameters(FAR)} --disabled",
                 "constraint location vm prefers node2=100",
                 "resource enable vm --wait",
                 f"cluster node add-guest {FAR} vm --wait",
                 f"resource create VIP IPaddr2 ip={VIP} cidr_netmask=24 --disabled",
                 f"constraint location VIP prefers {FAR}=100",
                 "resource enable VIP",
                 "resource create unit systemd:idle",
                 f"constraint location unit avoids {FAR} node2"):
        cluster.cli(line)
    cluster.shows(ON_FAR[0], "vm.*Started node2", "Health: OK")
    lab.owners.start(VIP)
    begin = time.monotonic()

    cluster.chapter("A node shuts down, and its unmanaged machine keeps running")
    cluster.cli("resource unmanage vm")
    cluster.cli("cluster stop node2")
    cluster.shows("vm.* in an unknown state", reject=" down\\.")

    cluster.chapter("The other nodes form a new cluster, which does not start the guest's address")
    lab.network.set_cables("node1", "down", ("eth0",))
    for node in ("node1", "node3"):
        cluster.type(node, "systemctl kill -s KILL corosync")
    for node in ("node1", "node3"):
        cluster.type_until(node, "! systemctl is-active idle && mainstay status", expect="WITHOUT quorum")
    lab.network.set_cables("node1", "up", ("eth0",))
    cluster.shows(r"\* Online: \[ node1 node3 \]", "unit.*Started node", reject=ELSEWHERE[0])
    cluster.type(FAR, "ip address", expect=VIP)

    cluster.chapter("The node returns")
    cluster.cli("cluster start node2 --wait")
    cluster.cli("resource manage vm")
    cluster.shows(ON_FAR[0], "Health: OK")
    assert not lab.owners.doubles(begin)
    assert not lab.bmcs.switched
