# SPDX-License-Identifier: Apache-2.0
"""Situations in which ocf:mainstay:postgresql must wait, refuse or keep data, and the cluster's commands around it."""

import json
import re

import pytest

from harness import web_cluster
from harness.postgresql_cluster import DEBS, NOTE, PostgresqlCluster
from harness.postgresql_layouts import DEBIAN
from harness.postgresql_writers import PostgresqlWriters

pytestmark = pytest.mark.hosts(debs=DEBS)
three_nodes = pytest.mark.parametrize("node_count", [3])

PGDATA = DEBIAN.pgdata
AWAIT_IDLE = "/usr/libexec/mainstay/crm/crm_resource --wait"
ROWS = "SELECT string_agg(n::text, ',' ORDER BY n) FROM written"
WAITING = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"


def insert_in_background(cluster, node, number):
    cluster.as_postgres(node, f"psql -c 'INSERT INTO written VALUES ({number})' >/var/tmp/inserted 2>&1 &")
    cluster.wait_for_sql(node, WAITING, "1")


def continue_without_node1(cluster):
    cluster.wait_for_notice("partition WITHOUT quorum", "node2")
    cluster.run("node2", "mainstay quorum unblock --force && mainstay stonith confirm node1 --force")
    cluster.wait_for_notice("node1 may have newer data.*adopt --node node2", "node2")


def lose_node2_and_then_node1(cluster):
    """Leaves node2 running alone, without the row 1."""
    cluster.mainstay("cluster stop node2")
    cluster.sql("node1", "INSERT INTO written VALUES (1)")
    cluster.lab.bmcs.end("node1")  # Fencing would switch it on.
    for host in cluster.lab.hosts.values():
        host.power_off()
    cluster.lab.hosts["node2"].boot()
    continue_without_node1(cluster)


def test_stale_lone_node_waits_for_its_peer(start_postgresql):
    cluster = start_postgresql()
    lose_node2_and_then_node1(cluster)
    assert "Promoted:" not in cluster.mainstay("status", "node2")
    cluster.lab.hosts["node1"].boot()
    assert cluster.wait_until_healthy() == "node1"
    cluster.wait_for_sql("node2", ROWS, "1")


def test_adopt_on_a_lone_node_keeps_the_data_of_its_peer(start_postgresql):
    """Both nodes reach timeline 3 without knowing of each other, which pg_rewind does not notice."""
    cluster = start_postgresql("archive_mode = on\narchive_command = 'test -e /var/tmp/archive && cp %p /var/tmp/archive/%f'")
    cluster.mainstay("cluster stop node2")
    cluster.mainstay("resource restart db-clone")
    cluster.wait_until_healthy(["node1"])
    cluster.mainstay("cluster disable node1")
    cluster.sql("node1", "INSERT INTO written VALUES (1); CHECKPOINT")
    cluster.lab.bmcs.end("node1")
    cluster.lab.hosts["node1"].power_off()
    cluster.mainstay("cluster start", "node2")
    continue_without_node1(cluster)
    cluster.mainstay("resource action db adopt --yes", "node2")
    cluster.wait_until_healthy(["node2"])
    cluster.sql("node2", "INSERT INTO written VALUES (2)")
    assert cluster.wait_for_state("node2", "primary")["timeline"] == "3"
    cluster.lab.hosts["node1"].boot()
    before = cluster.fingerprint("node1", f"{PGDATA}/base")
    cluster.run("node1", f"install -d -o postgres /var/tmp/archive && test -f {PGDATA}/pg_wal/archive_status/00000003.history.ready")
    cluster.mainstay("cluster start", "node1")
    assert cluster.wait_until_healthy() == "node2"
    assert cluster.sql("node1", ROWS) == "2"
    assert cluster.run("node1", "ls /var/tmp/archive").out == "", "the abandoned timeline would collide with the primary's in the archive"
    assert cluster.fingerprint("node1", f"{PGDATA}.mainstay/kept-*/base") == before


def test_commits_wait_until_the_replica_is_fenced(start_postgresql):
    cluster = start_postgresql()
    cluster.lab.bmcs.end("node2")
    cluster.lab.hosts["node2"].power_off()
    insert_in_background(cluster, "node1", 1)
    cluster.wait_for_notice("commits wait until node2 is fenced.*stonith confirm node2")
    assert (cluster.sql("node1", WAITING), cluster.members()) == ("1", {"node1", "node2"})
    cluster.mainstay("stonith confirm node2 --force")
    cluster.wait_for_command("node1", "grep -qx 'INSERT 0 1' /var/tmp/inserted")


@three_nodes
def test_majority_removes_a_replica_without_fencing(start_postgresql):
    cluster = start_postgresql()
    cluster.lab.bmcs.end("node3")
    cluster.lab.hosts["node3"].power_off()
    cluster.sql("node1", "INSERT INTO written VALUES (1)")
    assert cluster.members() == {"node1", "node2"}
    assert "UNCLEAN" in cluster.mainstay("status")


@three_nodes
def test_isolated_primary_acknowledges_nothing(start_postgresql):
    """As with a watchdog, the primary runs on for a long time."""
    cluster = start_postgresql()
    cluster.mainstay("property set no-quorum-policy=freeze")
    cluster.lab.bmcs.end("node1")
    cluster.lab.hosts["node1"].pull_cables()
    insert_in_background(cluster, "node1", 1)
    cluster.wait_for_notice("commits wait", "node1")
    cluster.wait_for_notice("node1: UNCLEAN", "node2")
    assert (cluster.sql("node1", WAITING), cluster.primary("node2")) == ("1", "node1")
    cluster.lab.hosts["node1"].power_off()
    cluster.mainstay("stonith confirm node1 --force")
    cluster.wait_until_healthy(["node2", "node3"])


@pytest.mark.parametrize("hung", ["node1", "node2"])
def test_hung_daemon_and_failed_replica(start_postgresql, hung):
    cluster = start_postgresql()
    with PostgresqlWriters(cluster) as writers:
        cluster.run(hung, "kill -STOP $(pidof mainstayd)")
        writers.wait_for_writes("node1")
        cluster.signal_postmaster("node2")
        cluster.wait_for_sql("node1", "SELECT count(*) FROM pg_stat_replication", "0")
        writers.wait_for_writes()
        cluster.wait_until_healthy()
        writers.verify()


def test_promotion_by_hand_requires_adopt(start_postgresql):
    cluster = start_postgresql()
    record = cluster.record()
    cluster.run("node1", f"mainstay property set maintenance-mode=true && {AWAIT_IDLE}")
    cluster.stop_by_hand("node1")
    cluster.sql("node2", "SELECT pg_promote(); SET synchronous_commit = local; INSERT INTO written VALUES (1)")
    cluster.mainstay("property set maintenance-mode=false")
    cluster.wait_for_notice("was a primary outside the cluster.*adopt --node node2")
    cluster.wait_for_notice("until the data of node2 is adopted")
    assert cluster.record() == record and "Promoted:" not in cluster.mainstay("status")
    cluster.mainstay("resource action db adopt --node node2 --yes")
    assert cluster.wait_until_healthy() == "node2"
    assert cluster.sql("node1", ROWS) == "1"


def test_unmanaged_resource_changes_nothing(start_postgresql):
    cluster = start_postgresql()
    cluster.mainstay("resource unmanage db-clone")
    cluster.stop_by_hand("node2")
    insert_in_background(cluster, "node1", 1)
    cluster.wait_for_notice("commits wait for the replica on node2, because the resource is not managed")
    assert cluster.members() == {"node1", "node2"}
    cluster.mainstay("resource manage db-clone")
    assert cluster.wait_until_healthy() == "node1"


@pytest.mark.parametrize("way", ["property set maintenance-mode={}", "resource meta db-clone maintenance={}"])
def test_replica_is_not_trusted_after_maintenance(start_postgresql, way):
    cluster = start_postgresql()
    cluster.run("node1", f"mainstay {way.format('true')} && {AWAIT_IDLE}")
    cluster.stop_by_hand("node2")
    assert "fit for promotion" not in cluster.mainstay("status")
    cluster.as_postgres("node1", """psql -c "ALTER SYSTEM SET synchronous_standby_names = ''" -c 'SELECT pg_reload_conf()'""")
    cluster.sql("node1", "INSERT INTO written VALUES (1)")
    cluster.lab.hosts["node1"].power_off()
    cluster.run("node2", f"mainstay {way.format('false')} || [ $? = 6 ]")  # The change is durable only after the fencing.
    cluster.wait_for_notice("does not promote the outdated replica on node2", "node2")
    cluster.wait_for_state("node2", "standby", asked="node2")
    assert "Promoted:" not in cluster.run("node2", f"{AWAIT_IDLE} && mainstay status").out
    cluster.lab.bmcs.boot("node1")
    cluster.mainstay("cluster start", "node1")
    assert cluster.wait_until_healthy() == "node1"
    assert cluster.sql("node2", ROWS) == "1"


def test_commits_are_released_in_maintenance(start_postgresql):
    cluster = start_postgresql()
    cluster.run("node1", f"mainstay property set maintenance-mode=true && {AWAIT_IDLE}")
    cluster.stop_by_hand("node2")
    insert_in_background(cluster, "node1", 1)
    assert "commits wait for no replica" in cluster.mainstay("resource action db release --node node1")
    cluster.wait_for_sql("node1", WAITING, "0")
    assert cluster.members() == {"node1"}
    cluster.mainstay("property set maintenance-mode=false")
    assert cluster.wait_until_healthy() == "node1"
    cluster.mainstay("resource move db-clone node2 --promoted")
    assert cluster.sql("node2", ROWS) == "1"


def back_up_and_write(cluster):
    cluster.sql("node1", "INSERT INTO written VALUES (1)")
    cluster.as_postgres("node1", "pg_basebackup -D ~/backup --checkpoint=fast")
    cluster.sql("node1", "INSERT INTO written VALUES (2)")
    cluster.mainstay("resource disable db-clone --wait")
    cluster.as_postgres("node1", "rm -r $PGDATA && cp -a ~/backup $PGDATA")


@pytest.mark.parametrize("label", ["keep", "remove"])
def test_restored_primary_does_not_destroy_newer_rows(start_postgresql, label):
    cluster = start_postgresql()
    back_up_and_write(cluster)
    if label == "remove":
        cluster.as_postgres("node1", "rm $PGDATA/backup_label")
    restored = cluster.fingerprint("node1")
    cluster.mainstay("resource enable db-clone")
    cluster.wait_for_notice("has been restored.*reinit --node node1")
    cluster.wait_until_healthy(["node2"])
    assert (cluster.sql("node2", ROWS), cluster.fingerprint("node1")) == ("1,2", restored)
    cluster.mainstay("resource action db reinit discard=true --node node1 --yes")
    cluster.wait_until_healthy()
    cluster.run("node1", f"! ls -d {PGDATA}.mainstay/kept-*")


def test_restore_as_the_page_describes(start_postgresql):
    cluster = start_postgresql()
    back_up_and_write(cluster)
    cluster.start_by_hand("node1")
    cluster.stop_by_hand("node1")
    cluster.mainstay("resource action db adopt --yes", "node1")
    cluster.mainstay("resource enable db-clone")
    assert cluster.wait_until_healthy() == "node1"
    assert cluster.sql("node2", ROWS) == "1"
    cluster.run("node2", f"test -f {PGDATA}.mainstay/kept-*/PG_VERSION")


def test_missing_directory_and_old_configuration(start_postgresql):
    """An old copy of the cluster's configuration must not bring an old record back."""
    cluster = start_postgresql()
    cluster.run("node1", "mainstay cluster cib /root/old.xml")
    cluster.mainstay("node standby node2 --wait")
    cluster.sql("node1", "INSERT INTO written VALUES (1)")
    cluster.mainstay("resource disable db-clone --wait")
    cluster.run("node1", f"mv {PGDATA} {PGDATA}.unmounted")
    cluster.mainstay("cluster cib-push /root/old.xml --config --force", "node1")
    cluster.wait_for_notice("has disappeared")
    cluster.wait_for_notice("may lack acknowledged commits, and waits for node1")
    cluster.mainstay("constraint location db-clone rule role=Promoted score=1000 '#uname' eq node2")
    cluster.run("node1", f"{AWAIT_IDLE} && mv {PGDATA}.unmounted {PGDATA}")
    cluster.wait_for_sql("node2", f"SELECT pg_is_in_recovery(), ({ROWS})", "f|1")


def test_minor_upgrade_and_the_distribution_units(start_postgresql):
    cluster = start_postgresql()
    cluster.sql("node1", "ALTER SYSTEM SET shared_buffers = '64MB'; SELECT pg_reload_conf()")
    cluster.wait_for_notice("db on node1.*requires a restart")
    with PostgresqlWriters(cluster) as writers:
        for node in ("node2", "node1"):
            writers.wait_for_writes()
            cluster.mainstay(f"node standby {node} --wait")
            cluster.run(node, "systemctl restart postgresql && ! pgrep -x postgres")
            cluster.mainstay(f"node unstandby {node}")
            primary = cluster.wait_until_healthy()
        started = cluster.sql(primary, "SELECT pg_postmaster_start_time()")
        cluster.run(primary, "systemctl restart postgresql")
        assert cluster.sql(primary, "SELECT pg_postmaster_start_time()") == started
        writers.verify()
    assert cluster.sql("node1", "SHOW shared_buffers") == "64MB"


def test_long_copy_shows_progress_and_survives_a_daemon_restart(start_postgresql):
    cluster = start_postgresql()
    cluster.run("node2", f"cd {DEBIAN.bindir} && mv pg_basebackup real && printf '#!/bin/sh\\nexec {DEBIAN.bindir}/real -r 1M \"$@\"' "
                         ">pg_basebackup && chmod +x pg_basebackup")
    cluster.mainstay("resource action db reinit --node node2 --yes")
    cluster.wait_for_notice("db on node2: copying from node1: [1-9][0-9] %")
    copy = cluster.run("node2", "pgrep -ox real").out
    assert "mainstayd.service" not in cluster.run("node2", f"cat /proc/{copy.strip()}/cgroup").out
    cluster.on_each(lambda node: cluster.run(node, "systemctl restart mainstayd"), ["node2"])
    cluster.run("node2", "pkill -KILL -f '^[^ ]*mainstay-agent-host.*postgresql'", check=False)
    cluster.wait_for_notice("db on node2: copying from node1: [5-9][0-9] %")
    assert cluster.run("node2", "pgrep -ox real").out == copy
    assert cluster.wait_until_healthy() == "node1"
    assert "failed" not in cluster.mainstay("status").lower()


def test_copy_waits_for_space(lab):
    cluster = PostgresqlCluster(lab)
    cluster.mount_small_disks(300)
    with cluster.diagnosed("space"):
        cluster.set_up()
        cluster.mainstay("node standby node2 --wait")
        cluster.run("node2", "cat /dev/zero >/var/lib/postgresql/filler", check=False)
        cluster.mainstay("node unstandby node2")
        cluster.wait_for_notice("is full")
        cluster.run("node2", "truncate --size=-40M /var/lib/postgresql/filler")
        cluster.mainstay("resource action db reinit --node node2 --yes")
        cluster.wait_for_notice("the copy requires .* free space.*discard=true")
        cluster.run("node2", f"test -f {PGDATA}/PG_VERSION && rm /var/lib/postgresql/filler")
        cluster.wait_for_command("node2", f"grep -q repair=none {NOTE}")
        cluster.wait_until_healthy()


@three_nodes
def test_asynchronous_nodes_and_mode(start_postgresql):
    cluster = start_postgresql(async_nodes="node3")
    assert cluster.run("node1", "mainstay resource move db-clone node3 --promoted", check=False).code != 0
    cluster.parameters.update(mode="async", async_nodes="")
    cluster.mainstay("resource update db mode=async async_nodes=")
    assert cluster.wait_until_healthy() == "node1"
    cluster.diverge()
    primary = cluster.wait_until_healthy()
    cluster.run("node1", f"grep -aq diverged {PGDATA}.mainstay/wal-*/*")
    cluster.parameters.update(mode="sync")
    cluster.mainstay("resource update db mode=sync")
    assert cluster.wait_until_healthy() == primary


@three_nodes
def test_node_addition_and_removal(lab):
    cluster = PostgresqlCluster(lab)
    with cluster.diagnosed("addition"):
        cluster.boot()
        cluster.create_databases()
        cluster.create_cluster()
        cluster.mainstay("cluster node remove node3")
        cluster.create_resource()
        cluster.wait_until_healthy(["node1", "node2"])
        with PostgresqlWriters(cluster) as writers:
            cluster.mainstay("cluster node add node3 --start")
            cluster.wait_until_healthy()
            cluster.mainstay("resource move db-clone node3 --promoted")
            cluster.wait_until_healthy()
            cluster.mainstay("cluster node remove node1", "node2")
            writers.wait_for_writes("node3")
            writers.verify(["node2", "node3"])
        cluster.wait_for_sql("node2", "SELECT rolname FROM pg_roles WHERE rolname LIKE '%node1' UNION "
                                      "SELECT slot_name FROM pg_replication_slots WHERE slot_name LIKE '%node1'", "")


def test_apply_metrics_checks_and_idle_cost(start_postgresql):
    cluster = start_postgresql()
    cluster.on_each(lambda node: cluster.run(node, "systemctl start mainstay-metrics.socket"))

    def check(node, role):
        return f"curl --silent --fail http://{node}:9664/resources/db-clone/{role}"

    metrics = cluster.run("node1", "curl --silent http://node1:9664/metrics").out
    assert all(f'name="{name}"' in metrics for name in ("timeline", "lag_bytes", "synchronous"))
    cluster.run("node1", f"{check('node1', 'promoted')} && ! {check('node2', 'promoted')} && {check('node2', 'unpromoted')}")

    record = cluster.record()
    cluster.run("node1", "mainstay config export >c.yaml && sed -i 's/pgdata:/max_lag: 8MB, &/' c.yaml && mainstay apply c.yaml --yes")
    assert cluster.wait_until_healthy() == "node1" and cluster.record() == record
    assert json.loads(cluster.mainstay("status --json"))["details"]

    # The agent reconnects every 10 s, so three backends span all of its periodic work.
    for node in cluster.nodes:
        cluster.run(node, f"cd {DEBIAN.bindir} && for each in pg_controldata postgres; do mv $each $each.real && "
                          "printf '#!/bin/sh\\ntouch /var/tmp/ran' >$each && chmod +x $each; done")
    for _ in range(2):
        backend = cluster.sql("node2", "SELECT max(pid) FROM pg_stat_activity WHERE application_name = 'mainstay'")
        cluster.wait_for_sql("node2", f"SELECT count(*) FROM pg_stat_activity WHERE pid = {backend}", "0")
    cluster.on_each(lambda node: cluster.run(node, "test ! -e /var/tmp/ran"))


def test_commands_through_the_rest_api_and_the_scope_of_the_server(start_postgresql, admin):
    cluster = start_postgresql()
    web_cluster.add_user(admin, "reader", "read xpath /cib")
    web_cluster.add_user(admin, "writer", "write xpath /cib")
    words = ["resource", "action", "db", "reinit", "--node", "node2", "--yes"]
    assert web_cluster.request(admin, "reader", "/commands", words)[0] == 403
    assert web_cluster.request(admin, "writer", "/commands", words)[0] == 200
    cluster.wait_for_command("node2", f"test -f {PGDATA}.mainstay/kept-*/PG_VERSION && grep -q repair=none {NOTE}")
    cluster.wait_until_healthy()
    shown = cluster.run("node1", f"cd /proc/$(head -1 {PGDATA}/postmaster.pid) && cat cgroup limits").out
    assert "/mainstay-postgresql-db-" in shown and re.search(r"Max open files +(65536|(\d+) +\2) ", shown)  # or the hard limit
    cluster.run("node1", "! journalctl -q | grep SCRAM-SHA && ! mainstay cib | grep SCRAM && ! mainstay status --full --json | grep SCRAM")
