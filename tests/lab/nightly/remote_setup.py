# SPDX-License-Identifier: Apache-2.0
"""Adding and removing remote and guest nodes: hosts that are not ready, concurrent commands and the key files."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.manual import typed_lines
from harness.remote_cluster import DEBS, FAR, KEY, SECRET, RemoteCluster

pytestmark = pytest.mark.hosts("node1", "node2", FAR, debs=DEBS)
SET_UP_LATER = {"expect": f"Warning: .*cluster authkey remote {FAR}", "reject": "Error"}
ROUNDS = 5


@pytest.fixture
def cluster(lab):
    made = RemoteCluster(lab)
    made.start()
    made.type("node1", lab.bmcs.device_commands([FAR])[0])
    return made


def at_once(cluster, *lines):
    """Runs one `cluster node` command on each cluster node, and returns the exit codes."""
    def run(node, line):
        return cluster.type(node, f"mainstay cluster node {line}", code=None, reject="not set up").code

    with ThreadPoolExecutor() as workers:
        return list(workers.map(run, cluster.nodes, lines))


@pytest.mark.parametrize("kind, options", [("remote", "op start timeout=5s"), ("guest", "vm remote-connect-timeout=5s")],
                         ids=["connection", "machine"])
def test_host_that_is_not_ready(lab, cluster, kind, options):
    add, remove = f"cluster node add-{kind} {FAR} {options}", f"cluster node remove-{kind} {FAR}"
    cluster.cli(f"resource create vm ocf:lab:Machine {lab.bmcs.parameters(FAR)} --wait")
    cluster.cli(f"constraint location vm prefers {cluster.node_of('vm')}")

    cluster.chapter("The host is unreachable")
    cluster.type(FAR, "systemctl stop ssh")
    cluster.cli(add, **SET_UP_LATER)
    cluster.shows(f"{FAR} is offline until", "vm.*Started")
    cluster.cli("resource cleanup && mainstay resource refresh && systemctl restart mainstayd")
    cluster.shows(f"{FAR} is offline until", "vm.*Started")
    cluster.cli(f"cluster authkey remote {FAR}", code=1)
    cluster.cli(remove, expect="Warning: .*was not changed", reject="Error")
    cluster.shows("Health: OK", "2 nodes configured")

    cluster.chapter("A cluster node is unreachable")
    cluster.type(FAR, "systemctl start ssh")
    cluster.type("node2", "systemctl stop ssh")
    cluster.cli(add, **SET_UP_LATER)
    cluster.cli(remove)
    cluster.type("node2", "systemctl start ssh")

    cluster.chapter("The package is installed later")
    cluster.type(FAR, "dpkg --purge mainstay-remote")
    cluster.cli(add, **SET_UP_LATER)
    cluster.shows(f"{FAR} is offline until", "vm.*Started")
    cluster.type(FAR, "dpkg -i /var/cache/mainstay-lab/mainstay-remote_*.deb")
    cluster.cli(f"cluster authkey remote {FAR}")
    cluster.shows(rf"{kind.title()}Online: \[ {FAR} \]", "Health: OK")
    assert not lab.bmcs.switched


def test_disabled_connection_at_startup(lab, cluster):
    """As in Pacemaker, only startup-fencing=false prevents fencing. The manual's migration relies on that."""
    restart = "mainstay cluster stop --all && mainstay cluster start --all --wait"
    cluster.cli(f"cluster node add-remote {FAR} meta target-role=Stopped")
    cluster.cli(f"property set startup-fencing=false && {restart}")
    cluster.shows("RemoteOFFLINE", f"ipmi-{FAR}.*Started", reject="UNCLEAN")
    cluster.cli(f"resource enable {FAR} --wait && mainstay property set startup-fencing=true")
    cluster.shows("RemoteOnline")
    assert not lab.bmcs.switched
    cluster.cli(f"resource disable {FAR} --wait && {restart}")
    cluster.await_boot(FAR)


def test_address_of_a_node_that_has_the_secret(lab, cluster):
    cluster.type("node1", f"tar -cP /etc/pacemaker | ssh {FAR} 'tar -xP && systemctl start mainstay-remoted'")
    cluster.cli(f"resource create {FAR} ocf:pacemaker:remote --force --wait")
    cluster.cli(f"cluster node add-remote other {FAR} --force", code=1, expect=f"another node, {FAR}")
    cluster.cli(f"resource create other ocf:pacemaker:remote server={FAR} --disabled --force")
    cluster.cli("cluster node remove-remote other", expect="Warning: .*not changed", reject="Run there")
    cluster.type(FAR, f"! test -e {KEY} && systemctl is-active mainstay-remoted")
    cluster.shows("RemoteOnline", "Health: OK")
    assert not lab.bmcs.switched


@pytest.mark.hosts("node1", "node2", FAR, "far2", debs=DEBS)
def test_concurrent_commands(lab, cluster):
    for _ in range(ROUNDS):
        cluster.chapter("Both commands must create the secret")
        for node in cluster.nodes:
            cluster.type(node, f"rm {SECRET}")
        assert at_once(cluster, f"add-remote {FAR}", "add-remote far2") == [0, 0]
        cluster.type("node1", f"ssh node2 cat {SECRET} | cmp {SECRET}")
        cluster.shows(rf"RemoteOnline: \[ {FAR} far2 \]", reject="Failed")
        assert at_once(cluster, f"remove-remote {FAR}", "remove-remote far2") == [0, 0]

        cluster.chapter("One host gets two names")
        codes = at_once(cluster, f"add-remote name0 {FAR}", f"add-remote name1 {FAR}")
        assert sorted(codes) == [0, 1]
        name = f"name{codes.index(0)}"
        cluster.shows(rf"RemoteOnline: \[ {name} \]", reject=("Failed", "OFFLINE"))

        cluster.chapter("One node is removed twice")
        assert sorted(at_once(cluster, f"remove-remote {name}", f"remove-remote {name}")) == [0, 1]
        cluster.shows("Health: OK", "2 nodes configured")
        cluster.cli("cib", reject=f'uname="{name}"')
        cluster.type(FAR, f"! test -e {KEY}")
    assert not lab.bmcs.switched


def test_replacing_the_secret(lab, cluster):
    cluster.cli(f"cluster node add-remote {FAR} --wait")
    digest = cluster.type(FAR, f"md5sum {KEY}").out
    for line in typed_lines("docs/remote-nodes.md", "Replacing the secret"):
        cluster.type("node1", line)
    cluster.type(FAR, f"systemctl restart mainstay-remoted && md5sum {KEY}", reject=digest)
    cluster.type_until(FAR, "mainstay status", expect="Health: OK")
    assert not lab.bmcs.switched


def test_only_own_keys_are_deleted(cluster):
    purge = "dpkg --purge mainstay-remote mainstay"
    cluster.cli(f"cluster node add-remote {FAR} --wait")
    cluster.type(FAR, f"echo diskless >{SECRET} && {purge} && ! test -e /etc/mainstay && test -e {SECRET}")

    cluster.chapter("The administrator's secret stays, and its copy does not")
    cluster.type("node1", f"echo mine >{SECRET} && mainstay cluster authkey remote --force")
    cluster.cli("cluster destroy --all --yes", reject="Error")
    cluster.type("node2", f"! test -e {SECRET}")
    cluster.type("node1", f"{purge} && cat {SECRET}", expect="^mine$")

    cluster.chapter("Pacemaker keeps the secret after a rollback")
    cluster.type("node2", f"mainstay cluster authkey remote && touch /var/lib/pacemaker/cib/cib.xml && {purge} && test -s {SECRET}")
