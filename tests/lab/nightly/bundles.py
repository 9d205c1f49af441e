# SPDX-License-Identifier: Apache-2.0
"""Bundles with podman, from an image that was made for Pacemaker."""

import pytest

from harness import containers
from harness.process import poll
from harness.remote_cluster import ACTIONS, DEBS, FAR, SECRET, RemoteCluster
from harness.running import ROOT

AGENTS = "storage-map source-dir=/usr/lib/ocf/resource.d/lab target-dir=/usr/lib/ocf/resource.d/lab"
ADDRESSES = "network ip-range-start=192.168.56.60 host-interface=eth1 host-netmask=24"
HOST_NETWORK = "network=host run-command=/usr/sbin/pacemaker_remoted network control-port=3122"
RUNNING = (r"db-\d.*\sPromoted", r"db-\d.*\sUnpromoted")


def with_podman(lab):
    for host in lab.hosts.values():
        containers.install_podman(host)
    return RemoteCluster(lab)


def create_bundle(cluster, options, meta=""):
    for host in cluster.lab.hosts.values():
        containers.build_image(host)
    cluster.cli(f"resource bundle create db container podman image={containers.IMAGE} promoted-max=1 {options} {AGENTS} {meta} --disabled")
    cluster.cli("resource create inner ocf:lab:Logged op monitor interval=2s monitor interval=3s role=Promoted bundle db")
    cluster.cli("resource enable db")


def all_containers(lab):
    return {name: pid for host in lab.hosts.values() for name, pid in containers.started(host).items()}


@pytest.mark.parametrize("node_count, network, meta", [(2, ADDRESSES, ""), (3, HOST_NETWORK, "meta container-attribute-target=host")],
                         ids=["addresses", "control_port"])
def test_promotable(lab, network, meta):
    cluster = with_podman(lab)
    cluster.start()
    for node in cluster.nodes:  # as after an upgrade from 0.2.0
        cluster.type(node, f"rm {SECRET}")
    create_bundle(cluster, f"replicas=2 {network}", meta)
    cluster.shows(*RUNNING, "Health: OK - 1 resource running", r"GuestOnline: \[ db-0 db-1 \]")
    host, inside = cluster.node_of("db-podman-0"), "podman exec db-podman-0"
    cluster.type(host, f"{inside} cut -d' ' -f1-3 {SECRET}", expect="^mainstay-node-key 1 db-0$")
    cluster.type(host, "podman inspect db-podman-0 --format '{{range .Mounts}}{{println .Source}}{{end}}'", reject=SECRET)
    cluster.type(host, f"{inside} touch /.mainstay/bin/mainstay", code=1, expect="Read-only")
    cluster.type(host, f"{inside} /usr/sbin/crm_node -n; {inside} cat {ACTIONS}", expect=("^db-0$", "start inner.*yes"))
    cluster.cli("node attribute; mainstay status --full", expect=rf"Node: {host if meta else 'db-0'}.*\n.*master-inner")
    cluster.cli("check", expect="0 errors")
    cluster.cli("explain db", expect=host)
    cluster.cli("--plan cluster rolling-reboot")
    cluster.cli("config export >c.yaml && mainstay plan c.yaml", expect="matches the file")
    before = all_containers(lab)

    cluster.chapter("A restart of mainstayd and a failure of the service leave the containers running")
    cluster.type(host, "systemctl restart mainstayd")
    cluster.shows(*RUNNING, "Health: OK")
    cluster.type(host, f"{inside} sh -c 'rm $(find /run -name Stateful*)'")
    cluster.shows(*RUNNING, "inner.* on db-0 returned")
    assert all_containers(lab) == before

    cluster.chapter("A killed container is recovered before its monitor's 60 s")
    cluster.type(host, f"kill -KILL {before['db-podman-0']}")
    poll("a new container", lambda: all_containers(lab).get("db-podman-0") not in (None, "0", before["db-podman-0"]), 30, 0.5)
    cluster.shows(*RUNNING)
    assert all_containers(lab)["db-podman-1"] == before["db-podman-1"]
    assert not lab.bmcs.switched

    cluster.chapter("A container's host dies")
    cluster.lose(host)
    cluster.shows(*RUNNING)

    cluster.chapter("Deletion leaves nothing")
    cluster.cli("resource delete db")
    cluster.shows(reject="db-")
    assert not all_containers(lab)
    cluster.type(cluster.shell, "ls /var/lib/mainstay/bundles", code=None, reject="db-")
    assert not lab.bmcs.switched


@pytest.mark.hosts("node1", "node2", FAR, debs=DEBS)
def test_on_a_remote_node(lab):
    cluster = with_podman(lab)
    cluster.start()
    cluster.add_remote()
    cluster.cli("constraint location regexp%^db$ avoids node1 node2")
    create_bundle(cluster, f"replicas=1 {HOST_NETWORK}")
    cluster.shows(rf"db-0.*\sPromoted {FAR}", "Health: OK")
    before = all_containers(lab), cluster.type(FAR, f"podman exec db-podman-0 cat {ACTIONS}").out
    cluster.lose(cluster.node_of(FAR))
    cluster.shows(rf"db-0.*\sPromoted {FAR}", "Health: OK")
    assert (all_containers(lab), cluster.type(FAR, f"podman exec db-podman-0 cat {ACTIONS}").out) == before
    cluster.type(FAR, "systemctl stop mainstay-remoted")
    assert not all_containers(lab)
    assert not lab.bmcs.switched


@pytest.mark.requires("chromedriver")
@pytest.mark.hosts("node1", "node2", FAR, debs=DEBS)
def test_reports_of_replicas_and_guests(lab):
    cluster = with_podman(lab)
    cluster.start()
    create_bundle(cluster, f"replicas=2 {ADDRESSES}")
    cluster.cli(f"resource create vm ocf:lab:Machine {lab.bmcs.parameters(FAR)} --wait")
    cluster.cli(f"cluster node add-guest {FAR} vm --wait")
    cluster.cli(f"resource create app ocf:heartbeat:Dummy && mainstay constraint location app prefers {FAR}")
    cluster.shows(*RUNNING, f"app.*Started {FAR}")
    cluster.cli("config export | tee c.yaml && mainstay plan c.yaml", expect=(f"remote-node: {FAR}", containers.IMAGE, "matches the file"))
    with cluster.web_ui() as page:
        page.wait_text(FAR, "guest", "db")
        page.picture(f"{ROOT}/out/browser/guest-node.png")
        page.go(f"node/{FAR}")
        page.wait_text("Guest node", "app")
        page.go("resource/db")
        page.wait_text("inner")
        page.picture(f"{ROOT}/out/browser/bundle.png")
    cluster.check_reports(FAR, "guest", "app")
    cluster.check_reports("db-0", "bundle", "inner")


@pytest.mark.hosts("alone")
def test_standalone(lab):
    cluster = with_podman(lab)
    lab.boot_all()
    cluster.cli("cluster start")
    cluster.cli("property set stonith-enabled=false")
    create_bundle(cluster, f"replicas=2 replicas-per-host=2 {ADDRESSES}")
    cluster.shows(*RUNNING)
    cluster.cli(f"resource bundle create web container podman image={containers.IMAGE} 'run-command=httpd -f -h /etc' "
                "'options=--stop-signal KILL' network ip-range-start=192.168.56.70 host-interface=eth1 port-map port=80 --wait")
    cluster.type_until("alone", "curl -s 192.168.56.70/group", expect="haclient")
    cluster.cli("cluster stop")
    assert not all_containers(lab)
