# SPDX-License-Identifier: Apache-2.0
"""ocf:mainstay:postgresql from its RPM on Enterprise Linux, and in the web UI."""

import glob
import sys

import pytest

from harness import packages, web_cluster
from harness.el import PROFILES
from harness.el.host import built_rpms
from harness.manual import typed_lines
from harness.postgresql_cluster import DEBS, PostgresqlCluster
from harness.postgresql_layouts import DEBIAN_BINDIR, ENTERPRISE_LINUX
from harness.postgresql_servers import PACKAGES
from harness.postgresql_writers import PostgresqlWriters
from harness.running import ROOT, built_package
from nightly.el_hosts import prepare

AGENT = "mainstay-agent-postgresql"


def add_postgresql(host):
    """Debian's programs stand for the distribution's."""
    packages.unpack(host, ["postgresql-15", "postgresql-client-15"], f"{PACKAGES}/unpacked")
    host.copy_libraries_of(glob.glob(f"{host.root}{DEBIAN_BINDIR}/*"))


@pytest.mark.parametrize("host_kind", PROFILES.values(), ids=PROFILES)
@pytest.mark.parametrize("debs", [[]], ids=["rpm"])
def test_enterprise_linux(lab, admin, host_kind, debs):
    cluster = PostgresqlCluster(lab, ENTERPRISE_LINUX)
    for host in lab.hosts.values():
        add_postgresql(host)
        host.offer([*built_rpms(), built_package(f"{AGENT}-[0-9]*.rpm")])
    lab.boot_all()
    for node, host in lab.hosts.items():
        host.run("useradd --system --user-group postgres && mkdir -p /etc/postgresql && "
                 f"install -d -o postgres -g postgres /var/log/postgresql /run/postgresql && {cluster.layout.arrange} && "
                 "echo 'd /run/postgresql 0755 postgres postgres' >/etc/tmpfiles.d/postgresql.conf")
        prepare(admin, node)
        admin.type(node, host.install(AGENT), reject="scriptlet failed|[Ww]arning")
        admin.type(node, *typed_lines("docs/howto/postgresql.md", "Set up"))
    with cluster.diagnosed("enterprise-linux"):
        cluster.create_databases()
        cluster.create_cluster()
        cluster.create_resource()
        assert cluster.wait_until_healthy() == "node1"
        with PostgresqlWriters(cluster) as writers:
            writers.wait_for_writes("node1")
            cluster.diverge()
            assert cluster.wait_until_healthy() == "node2" and cluster.repairs("node1") == ["rewind"]
            writers.wait_for_writes("node2")
            lab.hosts["node2"].power_off()
            writers.wait_for_writes("node1")
            cluster.wait_until_healthy(timeout=240)
            writers.verify()


@pytest.mark.hosts(debs=DEBS)
def test_web_ui_shows_the_details(start_postgresql, lab, admin):
    sys.path.append(f"{ROOT}/tests/browser")
    browser = pytest.importorskip("browser")
    cluster = start_postgresql()
    admin.type("node1", f"echo hacluster:{web_cluster.PASSWORD} | chpasswd && systemctl enable --now mainstay-gate.socket")
    with browser.inside_network(lab.network.client), browser.Browser({"node1": "192.168.56.1"}) as page:
        page.log_in("https://node1:2224/", "hacluster", web_cluster.PASSWORD)
        page.go("resources")
        page.press("db-clone")
        timeline = int(cluster.details("node1")["timeline"])
        page.wait_text("state = primary", "state = streaming", "synchronous = 1", f"timeline = {timeline}", "lag_bytes = ")
        cluster.mainstay("resource move db-clone --promoted")
        page.wait_text(f"timeline = {timeline + 1}")
