# SPDX-License-Identifier: Apache-2.0
"""The first start of ocf:mainstay:postgresql, with each kind of data and each layout."""

import os
import re

import pytest

from harness import CannotRun
from harness.network import SERVICE
from harness.postgresql_cluster import DEBS, NOTE, PostgresqlCluster
from harness.postgresql_layouts import DEBIAN, ENTERPRISE_LINUX, with_bindir
from harness.postgresql_writers import PostgresqlWriters

pytestmark = pytest.mark.hosts(debs=DEBS)


def newest_layout():
    if not os.path.exists(f"{(bindir := os.environ.get('MAINSTAY_NEWEST_POSTGRESQL', ''))}/postgres"):
        raise CannotRun("MAINSTAY_NEWEST_POSTGRESQL does not name the directory of another PostgreSQL's programs")
    return with_bindir(bindir)


@pytest.mark.parametrize("layout", [lambda: DEBIAN, lambda: ENTERPRISE_LINUX, newest_layout], ids=["debian", "el", "newest"])
def test_setup_switchover_crash_and_rewind(lab, layout):
    cluster = PostgresqlCluster(lab, layout())
    with cluster.diagnosed("setup"):
        assert cluster.set_up() == "node1"
        cluster.sql("node1", "ALTER SYSTEM SET work_mem = '11MB'")
        with PostgresqlWriters(cluster) as writers:
            writers.wait_for_writes("node1")
            cluster.mainstay("resource move db-clone node2 --promoted")
            assert cluster.wait_until_healthy() == "node2"
            cluster.signal_postmaster("node2")
            writers.wait_for_writes("node1")
            assert cluster.wait_until_healthy() == "node1"

            cluster.diverge()
            assert cluster.wait_until_healthy() == "node2"
            assert cluster.repairs("node1") == ["rewind"]
            assert cluster.sql("node1", "SHOW work_mem") == "11MB", "the rewind has replaced the node's configuration"
            assert cluster.sql("node1", "SELECT to_regclass('diverged')") == ""
            assert "diverged" in cluster.run("node1", f"grep -aoh diverged {cluster.layout.pgdata}.mainstay/wal-*/*").out
            writers.wait_for_writes("node2")
            writers.verify()


def prepared(lab, layout=DEBIAN, empty=False):
    cluster = PostgresqlCluster(lab, layout)
    cluster.boot()
    cluster.create_databases(empty)
    cluster.create_cluster()
    return cluster


def test_running_distribution_clusters(lab):
    """Debian starts its cluster at the installation, and the administrator has not stopped either server."""
    cluster = prepared(lab)
    with cluster.diagnosed("running"):
        cluster.on_each(lambda node: cluster.run(node, "systemctl start postgresql@15-main"))
        cluster.create_resource()
        assert cluster.wait_until_healthy() == "node1"
        assert cluster.sql("node2", "SELECT to_regclass('written')") == "written"


def test_node_without_directory_or_configuration(lab):
    cluster = prepared(lab)
    with cluster.diagnosed("bare"):
        cluster.run("node2", "pg_dropcluster 15 main")
        cluster.configure("node1", "work_mem = 13MB")
        cluster.create_resource()
        cluster.wait_until_healthy()
        assert cluster.sql("node2", "SHOW work_mem") == "13MB"
        for node in cluster.nodes:
            assert "manual" in cluster.run(node, "grep -v '^#' /etc/postgresql/15/main/start.conf").out


def test_all_clusters_are_unused(lab):
    cluster = prepared(lab)
    with cluster.diagnosed("unused"):
        cluster.run("node1", "pg_dropcluster 15 main && pg_createcluster 15 main -- --no-sync")
        cluster.create_resource()
        assert cluster.wait_until_healthy() == "node1"


def test_two_databases_require_adopt_and_reinit(lab):
    cluster = prepared(lab)
    with cluster.diagnosed("two-databases"):
        cluster.start_by_hand("node2")
        cluster.sql("node2", "CREATE TABLE other ()")
        cluster.stop_by_hand("node2")
        before = [cluster.fingerprint(node) for node in cluster.nodes]
        cluster.create_resource()
        cluster.wait_for_notice("several nodes have data.*resource action db adopt")
        assert [cluster.fingerprint(node) for node in cluster.nodes] == before

        refused = cluster.run("node1", "mainstay resource action db adopt", check=False)
        assert refused.code != 0 and "--yes" in refused.out and "are lost" in refused.out
        assert "only copy" in cluster.run("node2", "mainstay resource action db reinit --yes", check=False).out
        cluster.mainstay("resource action db adopt --node node1 --yes", "node2")
        cluster.wait_for_notice("has another database.*reinit --node node2")
        cluster.wait_for_state("node1", "primary")
        assert "a primary is running on node1" in cluster.run("node2", "mainstay resource action db adopt --yes", check=False).out
        assert cluster.fingerprint("node2") == before[1]

        cluster.mainstay("resource action db reinit --node node2 --yes")
        assert cluster.wait_until_healthy() == "node1"
        assert cluster.fingerprint("node2", f"{DEBIAN.pgdata}.mainstay/kept-*") == before[1]
        assert re.search(r"action db adopt --yes: done", cluster.mainstay("audit"))


def test_simultaneous_adopt_on_both_nodes(lab):
    cluster = prepared(lab)
    with cluster.diagnosed("simultaneous-adopt"):
        cluster.start_by_hand("node2")
        cluster.sql("node2", "CREATE TABLE other ()")
        cluster.stop_by_hand("node2")
        before = {node: cluster.fingerprint(node) for node in cluster.nodes}
        cluster.create_resource()
        cluster.wait_for_notice("several nodes have data")
        answers = {}
        cluster.on_each(lambda node: answers.update({node: cluster.run(node, "mainstay resource action db adopt --yes", check=False)}))
        winner, loser = cluster.primary(), cluster.replicas()[0]
        assert answers[winner].code == 0
        cluster.wait_for_state(winner, "primary")
        cluster.wait_for_notice(f"has another database.*reinit --node {loser}")
        assert cluster.fingerprint(loser) == before[loser]


def test_clean_restarts_keep_unlogged_tables(lab):
    cluster = prepared(lab)
    with cluster.diagnosed("unlogged"):
        cluster.start_by_hand("node1")
        cluster.sql("node1", "CREATE UNLOGGED TABLE cache AS SELECT 1 AS n; CREATE TABLE logged (n int)")
        cluster.stop_by_hand("node1")
        cluster.create_resource()
        restarts = ((), ("resource restart db-clone",), ("resource disable db-clone --wait", "resource enable db-clone"),
                    ("cluster stop --all", "cluster start --all --wait"))
        for rows, commands in enumerate(restarts, start=1):
            for command in commands:
                cluster.mainstay(command, "node1")
            assert cluster.wait_until_healthy() == "node1"
            assert cluster.sql("node1", "SELECT count(*) FROM cache") == str(rows), commands
            cluster.sql("node1", "INSERT INTO cache VALUES (1); INSERT INTO logged VALUES (1)")
            cluster.wait_for_sql("node2", "SELECT count(*) FROM logged", str(rows))
        for command in ("resource move db-clone node2 --promoted", "node standby node1"):
            cluster.wait_for_command("node2", f"mainstay {command} --plan 2>&1 | grep 'unlogged tables: postgres.public.cache'")
        cluster.wait_for_command("node2", "mainstay resource restart db-clone node1 2>&1 | grep 'nothing was restarted'")
        cluster.mainstay("resource move db-clone node2 --promoted")
        assert cluster.wait_until_healthy() == "node2"
        assert cluster.sql("node2", "SELECT (SELECT count(*) FROM cache), (SELECT count(*) FROM logged)") == "0|4"
        assert cluster.repairs("node1") == []


@pytest.mark.hosts("node1", "node2", "far1", debs=(*DEBS, "mainstay-remote"))
def test_remote_node_stops_no_server(lab):
    cluster = PostgresqlCluster(lab)
    cluster.nodes.remove("far1")
    with cluster.diagnosed("remote"):
        assert cluster.set_up() == "node1"
        since = cluster.sql("node1", "SELECT pg_postmaster_start_time()")
        cluster.run("node1", lab.bmcs.device_commands(["far1"])[0])
        cluster.mainstay("cluster node add-remote far1 --wait")
        cluster.wait_for_command("node1", "mainstay status wait 30 && mainstay status | grep 'a remote node cannot use records'")
        assert cluster.sql("node1", "SELECT pg_postmaster_start_time()") == since


def test_explicit_localhost_stays_and_replication_requires_tls(lab):
    cluster = prepared(lab)
    with cluster.diagnosed("listen"):
        cluster.configure("node1", "listen_addresses = 'localhost'")
        cluster.create_resource()
        assert cluster.wait_until_healthy() == "node1"
        assert cluster.sql("node1", "SHOW listen_addresses").startswith("localhost,")
        cluster.on_each(lambda node: cluster.as_postgres(node, "cd $PGDATA && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=any "
                                                               "-keyout own.key -out own.crt"))
        for setting in ("ssl_key_file = 'own.key'", "ssl_cert_file = 'own.crt'", "ssl = on"):
            cluster.on_each(lambda node, setting=setting: cluster.sql(node, f"ALTER SYSTEM SET {setting}"))
        cluster.on_each(lambda node: cluster.sql(node, "SELECT pg_reload_conf()"))
        cluster.wait_for_sql("node2", "SELECT conninfo LIKE '%channel_binding=require%' FROM pg_stat_wal_receiver", "t")
        cluster.wait_for_sql("node1", "SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)", "t")
        cluster.diverge()
        assert cluster.wait_until_healthy() == "node2"


def test_mount_points_tablespace_and_linked_wal(lab):
    cluster = PostgresqlCluster(lab)
    for directory in ("/srv/data", "/srv/space", "/srv/wal"):
        cluster.mount_small_disks(400, directory)
    cluster.boot()
    cluster.create_databases()
    cluster.on_each(lambda node: cluster.run(
        node, f"mv {DEBIAN.pgdata}/pg_wal/* /srv/wal/ && rmdir {DEBIAN.pgdata}/pg_wal && ln -s /srv/wal {DEBIAN.pgdata}/pg_wal && "
              f"mv {DEBIAN.pgdata}/* /srv/data/ && rmdir {DEBIAN.pgdata} && ln -s /srv/data {DEBIAN.pgdata} && chmod 700 /srv/data && "
              "chown -R postgres: /srv/data /srv/space /srv/wal && install -d -m 700 /srv/{data,space,wal}/lost+found"))
    with cluster.diagnosed("mount-points"):
        cluster.start_by_hand("node1")
        cluster.sql("node1", "CREATE TABLESPACE space LOCATION '/srv/space'; CREATE TABLE far TABLESPACE space AS SELECT 7")
        cluster.stop_by_hand("node1")
        cluster.create_cluster()
        cluster.create_resource()
        cluster.wait_until_healthy()
        cluster.mainstay("resource action db reinit --node node2 --yes")
        cluster.wait_for_command("node2", "test -d /srv/space.mainstay/kept-*/PG_15_* -a -f /srv/data.mainstay/kept-*/PG_VERSION")
        cluster.wait_for_command("node2", f"grep -q repair=none {NOTE}")
        cluster.wait_until_healthy()
        cluster.diverge()
        assert cluster.wait_until_healthy() == "node2"
        assert "the rewind has failed" not in cluster.agent_log("node1")
        for node in cluster.nodes:
            assert cluster.sql(node, "SELECT *, pg_tablespace_location(oid) FROM far, (SELECT max(oid) AS oid FROM pg_tablespace) AS t"
                               ).endswith("|/srv/space")
            assert cluster.run(node, "readlink /srv/data/pg_wal").out.strip() == "/srv/wal"


def test_tls_and_replication_network(lab):
    cluster = prepared(lab, ENTERPRISE_LINUX)
    with cluster.diagnosed("tls"):
        pgdata = ENTERPRISE_LINUX.pgdata
        cluster.as_postgres("node1", "cd $PGDATA && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout server.key "
                                     "-out server.crt -addext subjectAltName=DNS:node1,DNS:node2 && echo 'ssl = on' >>postgresql.conf")
        certificate = cluster.run("node1", f"cat {pgdata}/server.crt").out
        cluster.on_each(lambda node: cluster.as_postgres(node, f"mkdir ~/.postgresql && echo '{certificate}' >~/.postgresql/root.crt"))
        cluster.run("node2", f"install -o postgres /dev/null {pgdata}/own.conf")
        cluster.create_resource(connection_options="sslmode=verify-full", replication_network=f"{SERVICE}.0/24")
        cluster.wait_until_healthy()
        cluster.diverge()
        assert cluster.wait_until_healthy() == "node2"
        assert cluster.sql("node2", "SELECT ssl, client_addr FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)") == f"t|{SERVICE}.1"
        cluster.run("node2", f"test -f {pgdata}/own.conf")


def test_creation_names_what_cannot_work(lab):
    cluster = prepared(lab)
    create = f"mainstay resource create db ocf:mainstay:postgresql pgdata={DEBIAN.pgdata}"
    for wrong, message in (("mode=quorum", "sync"), ("max_lag=16", "a size such as"), ("replication_network=node1", "a network such as")):
        refused = cluster.run("node1", f"{create} {wrong} promotable", check=False)
        assert refused.code != 0 and message in refused.out, refused.out
    cluster.run("node1", f"{create} clone")
    cluster.wait_for_notice("must be a promotable clone")
    cluster.run("node1", "mainstay resource delete db-clone && mainstay property set stonith-enabled=false")
    assert "requires fencing" in cluster.run("node1", f"{create} promotable --disabled").out


def test_another_cluster_manager_cannot_start_it(lab):
    """Pacemaker runs the OCF executable, and has no records."""
    cluster = prepared(lab)
    before = cluster.fingerprint("node1")
    for action in ("start", "promote"):
        refused = cluster.run("node1", f"OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=db OCF_RESKEY_pgdata={DEBIAN.pgdata} "
                                       f"/usr/lib/ocf/resource.d/mainstay/postgresql {action}", check=False)
        assert refused.code != 0 and "records" in refused.out, refused.out
    assert cluster.fingerprint("node1") == before


@pytest.mark.hosts("alone", debs=DEBS)
def test_standalone_node(lab):
    cluster = PostgresqlCluster(lab)
    with cluster.diagnosed("standalone"):
        cluster.boot()
        cluster.create_databases()
        cluster.run("alone", "systemctl enable --now mainstayd")
        cluster.wait_for_command("alone", "mainstay property set stonith-enabled=false")
        cluster.create_resource()
        with PostgresqlWriters(cluster) as writers:
            writers.wait_for_writes()
            cluster.signal_postmaster("alone")
            cluster.wait_for_state("alone", "primary")
            lab.hosts["alone"].power_off()
            lab.hosts["alone"].boot()
            writers.wait_for_writes()
            writers.verify()
