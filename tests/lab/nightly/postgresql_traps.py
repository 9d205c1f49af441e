# SPDX-License-Identifier: Apache-2.0
"""Behavior of PostgreSQL that makes a simple agent lose commits or require an administrator."""

import os
import re

import pytest

from harness.network import SERVICE
from harness.postgresql_cluster import DEBS, NOTE
from harness.postgresql_layouts import DEBIAN
from harness.postgresql_writers import PostgresqlWriters

pytestmark = pytest.mark.hosts(debs=DEBS)
three_nodes = pytest.mark.parametrize("node_count", [3])

AGENT_HOST = "^[^ ]*mainstay-agent-host.*postgresql"
SENDERS = "SELECT string_agg(application_name || ':' || sync_priority, ' ' ORDER BY sync_priority) FROM pg_stat_replication"
SWITCH_WAL = "SELECT pg_logical_emit_message(true, 'test', ''); SELECT pg_switch_wal();"
ARCHIVE = ("archive_mode = on\n"
           "archive_command = 'while [ -e /var/tmp/hang ]; do sleep 0.1; done; mkdir -p ~/archive && cp %p ~/archive/%f'")


def process(cluster, node, kind, name="%"):
    return cluster.sql(node, f"SELECT pid FROM pg_stat_activity WHERE backend_type = '{kind}' AND application_name LIKE '{name}'")


def test_replica_is_no_member_before_the_checkpointer_has_the_list(start_postgresql):
    cluster = start_postgresql()
    cluster.mainstay("node standby node2 --wait")
    cluster.wait_for_sql("node1", "SHOW synchronous_standby_names", "")
    cluster.sql("node1", "CHECKPOINT")
    checkpointer = process(cluster, "node1", "checkpointer")
    cluster.run("node1", f"kill -STOP {checkpointer}")
    cluster.mainstay("node unstandby node2")
    cluster.wait_for_sql("node1", "SELECT sync_state FROM pg_stat_replication", "sync")
    cluster.wait_for_sql("node1", "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'CheckpointStart'", "1")
    # The server calls the replica synchronous, and yet commits without it.
    receiver = process(cluster, "node2", "walreceiver")
    cluster.run("node2", f"kill -STOP {receiver}")
    cluster.sql("node1", "INSERT INTO written VALUES (1)", timeout=4)
    cluster.run("node2", f"kill -CONT {receiver}")
    assert (cluster.members(), cluster.record()["candidates"]) == ({"node1"}, "node2")
    cluster.run("node1", f"kill -CONT {checkpointer}")
    cluster.wait_until_healthy()


@three_nodes
def test_list_changes_on_an_idle_primary(start_postgresql):
    cluster = start_postgresql("autovacuum = off\nwal_sender_timeout = 0\nwal_receiver_timeout = 0\nwal_receiver_status_interval = 1h")
    for frozen, other in (("node3", "node2"), ("node2", "node3")):
        receiver = process(cluster, frozen, "walreceiver")
        cluster.run(frozen, f"kill -STOP {receiver}")
        begin = cluster.sql("node1", "SELECT pg_current_wal_lsn()")
        cluster.sql("node1", f"INSERT INTO written VALUES ({frozen[-1]})")
        assert cluster.members() == {"node1", other}
        cluster.as_postgres("node1", f"pg_waldump -p $PGDATA/pg_wal -t 2 -r LogicalMessage -s {begin} | grep mainstay")
        cluster.run(frozen, f"kill -CONT {receiver}")
        cluster.wait_until_healthy()
        assert cluster.sql("node1", SENDERS) == f"mainstay_ha_{frozen}:1 mainstay_ha_{other}:2"


def test_strict_mode_blocks_clients_but_not_the_agent(start_postgresql):
    """The agent creates the roles while no replica exists."""
    cluster = start_postgresql(mode="strict")
    cluster.mainstay("node standby node2 --wait")
    cluster.wait_for_notice("commits wait, because the mode is strict")
    cluster.as_postgres("node1", "psql -c 'INSERT INTO written VALUES (1)' >/var/tmp/cancelled 2>&1 &")
    cluster.wait_for_sql("node1", "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'", "t")
    # The documented limit: the cancelled commit succeeds with a warning.
    cluster.wait_for_command("node1", "grep -q 'might not have been replicated' /var/tmp/cancelled")
    postmaster = cluster.sql("node1", "SELECT pg_postmaster_start_time()")
    cluster.mainstay("resource update db mode=sync")
    cluster.sql("node1", "INSERT INTO written VALUES (2)")
    assert cluster.sql("node1", "SELECT pg_postmaster_start_time()") == postmaster


def test_overridden_settings(start_postgresql):
    cluster = start_postgresql()
    for value in ("", "ANY 1 (*)"):
        removals = cluster.agent_log("node1").count("recorded the members node1; candidates: none")
        cluster.sql("node1", f"ALTER SYSTEM SET synchronous_standby_names = '{value}'; SELECT pg_reload_conf()")
        cluster.wait_for_sql("node1", "SHOW synchronous_standby_names", "FIRST 1 (mainstay_ha_node2)")
        cluster.wait_until_healthy()
        assert cluster.agent_log("node1").count("recorded the members node1; candidates: none") > removals
    cluster.sql("node1", "ALTER SYSTEM SET synchronous_commit = off; SELECT pg_reload_conf()")
    cluster.wait_for_notice("synchronous_commit is 'off'")
    cluster.sql("node1", "ALTER SYSTEM RESET ALL; ALTER SYSTEM SET restart_after_crash = on; SELECT pg_reload_conf()")
    cluster.run("node2", f"echo 'host all all 10.1.1.1/32 reject' >>{DEBIAN.config_directory}/pg_hba.conf")
    cluster.wait_for_notice("pg_hba.conf has other rules on node2")
    shown = cluster.sql("node1", "SHOW restart_after_crash; SHOW wal_log_hints; SHOW recovery_init_sync_method")
    assert shown.split() == ["off", "on", "syncfs"]


def test_unreplayed_wal_survives_a_restart_and_a_promotion(start_postgresql):
    cluster = start_postgresql()
    cluster.sql("node2", "SELECT pg_wal_replay_pause()")
    cluster.sql("node1", "INSERT INTO written SELECT generate_series(1, 1000000)")
    assert cluster.sql("node2", "SELECT count(*) FROM written") == "0"
    for host in cluster.lab.hosts.values():
        host.power_off()
    os.unlink(f"{cluster.lab.hosts['node1'].root}{DEBIAN.pgdata}/global/pg_control")
    cluster.lab.boot_all()
    cluster.wait_for_notice("cannot use .*reinit --node node1")
    cluster.wait_for_state("node2", "primary")
    assert cluster.sql("node2", "SELECT count(*) FROM written") == "1000000"


def test_interrupted_promotion_keeps_the_wal_of_a_recent_timeline(start_postgresql):
    """A standby's control file names the old timeline until the server writes a buffer."""
    cluster = start_postgresql()
    cluster.mainstay("resource move db-clone node2 --promoted")
    cluster.wait_until_healthy()
    cluster.run("node1", f"kill -STOP {process(cluster, 'node1', 'startup')}")
    cluster.sql("node2", "INSERT INTO written VALUES (1)")
    cluster.signal_postmaster("node2")
    cluster.wait_for_command("node1", f"test -e {DEBIAN.pgdata}/promote")
    for host in cluster.lab.hosts.values():
        host.power_off()
    cluster.lab.boot_all()
    assert cluster.sql(cluster.wait_until_healthy(), "SELECT n FROM written") == "1"


def test_replica_reconnects_over_a_slow_network(start_postgresql):
    """A new connection repeats the current WAL segment, and confirms nothing meanwhile."""
    cluster = start_postgresql(replication_network=f"{SERVICE}.0/24")
    cluster.sql("node1", f"{SWITCH_WAL} SELECT pg_logical_emit_message(true, 'test', repeat('x', 14000000))")
    cluster.run("node1", "tc qdisc add dev eth1 root tbf rate 8mbit burst 32k latency 100ms")
    cluster.run("node2", f"kill {process(cluster, 'node2', 'walreceiver')}")
    cluster.sql("node1", "INSERT INTO written VALUES (1)")
    cluster.wait_for_sql("node2", "SELECT n FROM written", "1")
    assert cluster.wait_until_healthy() == "node1"
    ended = cluster.run("node1", "grep -h 'mainstay_ha_node2.*terminating connection' /var/log/postgresql/*.log", check=False).out
    # A sender that cannot deliver its last message is ended again, and logs that again.
    assert len(set(re.findall(r"\[(\d+)\]", ended))) <= 1, "only the connection for which commits waited may be ended"


def test_restart_keeps_a_primary_that_starts_slowly(start_postgresql):
    cluster = start_postgresql()
    server = f"{DEBIAN.bindir}/postgres"
    cluster.run("node1", f"mv {server} {server}.real && printf '#!/bin/bash\\n[[ $* = *hot_standby* ]] && sleep 1\\n"
                         f"exec -a {server} {server}.real \"$@\"\\n' >{server} && chmod 755 {server}")
    cluster.mainstay("resource restart db-clone")
    assert cluster.wait_until_healthy() == "node1"


def test_limits_can_be_raised_and_lowered(start_postgresql):
    cluster = start_postgresql()
    cluster.configure("node1", "max_connections = 150")
    cluster.sql("node1", "SELECT pg_reload_conf()")
    cluster.mainstay("resource ban db-clone node2 --promoted")
    cluster.mainstay("resource restart db-clone")
    cluster.wait_for_sql("node2", "SHOW max_connections", "150")
    assert cluster.wait_until_healthy() == "node1"
    cluster.mainstay("resource clear db-clone")
    cluster.signal_postmaster("node1")
    cluster.wait_for_state("node2", "primary")
    assert cluster.wait_until_healthy() == "node2"
    cluster.mainstay("resource restart db-clone")
    assert cluster.wait_until_healthy() == "node2"
    assert cluster.sql("node2", "SHOW max_connections") == "100"


@three_nodes
def test_diverged_standby_is_rewound(start_postgresql):
    """node3 is the only one to receive the last WAL, and is away during the failover."""
    cluster = start_postgresql()
    cluster.run("node1", f"kill -STOP {process(cluster, 'node1', 'walsender', 'mainstay_ha_node2')}")
    cluster.sql("node1", "SET synchronous_commit = local; CREATE TABLE diverged ()")
    cluster.wait_for_sql("node3", "SELECT to_regclass('diverged')", "diverged")
    cluster.mainstay("node standby node3")
    cluster.run("node1", "pkill -KILL -u postgres")
    cluster.wait_for_state("node2", "primary")
    cluster.mainstay("node unstandby node3")
    assert cluster.wait_until_healthy() == "node2"
    assert (cluster.repairs("node1"), cluster.repairs("node3")) == (["rewind"], ["rewind"])
    assert cluster.sql("node3", "SELECT to_regclass('diverged')") == ""


@three_nodes
def test_promoted_member_fetches_wal_from_one_that_is_ahead(start_postgresql):
    cluster = start_postgresql()
    cluster.mainstay("resource ban db-clone node3 --promoted")
    cluster.run("node1", f"kill -STOP {process(cluster, 'node1', 'walsender', 'mainstay_ha_node2')}")
    cluster.sql("node1", "SET synchronous_commit = local; CREATE TABLE late ()")
    cluster.wait_for_sql("node3", "SELECT to_regclass('late')", "late")
    cluster.run("node1", "pkill -KILL -u postgres")
    cluster.wait_for_state("node2", "primary")
    assert cluster.wait_until_healthy() == "node2"
    assert (cluster.sql("node2", "SELECT to_regclass('late')"), cluster.repairs("node3")) == ("late", [])


def test_rewind_with_dirty_buffers_little_wal_and_short_timeouts(start_postgresql):
    """The new primary's first checkpoint is slow, and the old one has checkpoints after the fork."""
    cluster = start_postgresql("min_wal_size = 32MB\nmax_wal_size = 48MB\ncheckpoint_timeout = 1h\nidle_session_timeout = 1s")
    cluster.sql("node1", "INSERT INTO written SELECT generate_series(1, 100000); ALTER DATABASE postgres SET statement_timeout = 50")
    cluster.diverge("SET statement_timeout = 0", *["SELECT pg_switch_wal()", "CHECKPOINT"] * 4)
    assert cluster.wait_until_healthy() == "node2"
    assert cluster.repairs("node1") == ["rewind"] and "moving the old data" not in cluster.agent_log("node1")


def test_interrupted_rewind_leads_to_a_copy(start_postgresql):
    cluster = start_postgresql()
    cluster.run("node1", f"printf '#!/bin/sh\\nrm -r {DEBIAN.pgdata}/base/1 {DEBIAN.pgdata}/standby.signal; exec sleep 999' "
                         f">{DEBIAN.bindir}/pg_rewind")
    cluster.diverge()
    cluster.wait_for_command("node1", f"grep -q repair=rewinding {NOTE} && test ! -e {DEBIAN.pgdata}/standby.signal")
    cluster.wait_for_notice("rewinding from node2")
    cluster.lab.hosts["node1"].power_off()
    cluster.lab.bmcs.boot("node1")
    assert cluster.wait_until_healthy() == "node2"
    cluster.run("node1", f"test -d {DEBIAN.pgdata}/base/1")
    cluster.wait_for_command("node1", f"! ls -d {DEBIAN.pgdata}.mainstay/obsolete-*")


def test_busy_backend_ends_with_its_postmaster(start_postgresql):
    cluster = start_postgresql()
    cluster.as_postgres("node1", "psql -c 'DO $$ BEGIN LOOP END LOOP; END $$' >/dev/null 2>&1 &")
    cluster.wait_for_sql("node1", "SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'DO %'", "1")
    backend = cluster.sql("node1", "SELECT pid FROM pg_stat_activity WHERE query LIKE 'DO %'")
    cluster.signal_postmaster("node1")
    cluster.wait_for_state("node2", "primary")
    assert cluster.run("node1", f"kill -0 {backend}", check=False).code != 0
    cluster.wait_until_healthy()


@three_nodes
def test_switchover_despite_a_frozen_replica_and_a_hung_archiver(start_postgresql):
    cluster = start_postgresql(ARCHIVE)
    cluster.run("node1", "touch /var/tmp/hang")
    cluster.sql("node1", SWITCH_WAL)
    last = cluster.sql("node1", "SELECT pg_walfile_name(pg_current_wal_lsn() - 100)")
    with PostgresqlWriters(cluster) as writers:
        writers.wait_for_writes()
        receiver = process(cluster, "node3", "walreceiver")
        cluster.run("node3", f"kill -STOP {receiver}")
        cluster.mainstay("resource move db-clone node2 --promoted")
        writers.wait_for_writes("node2")
        cluster.run("node3", f"kill -CONT {receiver}", check=False)
        cluster.run("node1", "rm /var/tmp/hang")
        assert cluster.wait_until_healthy() == "node2"
        writers.verify()
    cluster.wait_for_command("node1", f"test -f ~postgres/archive/{last}")


@three_nodes
def test_slots_follow_a_failover_and_have_a_limit(start_postgresql):
    cluster = start_postgresql("wal_level = logical\nmin_wal_size = 32MB\nmax_wal_size = 48MB", max_retained_wal="200MB")
    cluster.sql("node1", "SELECT pg_create_physical_replication_slot('backup'), pg_create_logical_replication_slot('feed', 'pgoutput')")
    cluster.wait_for_notice("the logical slot feed")
    cluster.mainstay("node standby node3 --wait")
    cluster.sql("node1", (SWITCH_WAL + "CHECKPOINT;") * 6)
    cluster.sql("node2", "CHECKPOINT")
    cluster.mainstay("resource move db-clone node2 --promoted")
    cluster.mainstay("node unstandby node3")
    assert (cluster.wait_until_healthy(), cluster.repairs("node3")) == ("node2", [])
    assert cluster.sql("node1", "SELECT count(*) FROM pg_replication_slots WHERE slot_name IN ('backup', 'feed')") == "2"

    cluster.mainstay("node standby node3 --wait")
    oldest = cluster.sql("node2", "SELECT pg_walfile_name(pg_current_wal_lsn())")
    cluster.sql("node2", (SWITCH_WAL + "CHECKPOINT;") * 15)
    cluster.wait_for_sql("node2", f"CHECKPOINT; SELECT count(*) FROM pg_ls_waldir() WHERE name = '{oldest}'", "0")
    cluster.mainstay("node unstandby node3")
    assert (cluster.wait_until_healthy(), cluster.repairs("node3")) == ("node2", ["copy"])


def test_full_connection_table_is_no_failure(start_postgresql):
    cluster = start_postgresql("max_connections = 10")
    started = cluster.sql("node1", "SELECT pg_postmaster_start_time()")
    cluster.run("node1", f"pkill -STOP -f '{AGENT_HOST}'")
    cluster.sql("node1", "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE application_name = 'mainstay'")
    cluster.as_postgres("node1", "for i in $(seq 12); do psql -c 'SELECT pg_sleep(999)' >/dev/null 2>&1 & done")
    cluster.wait_for_command("node1", "grep -q 'too many clients' /var/log/postgresql/postgresql-15-main.log")
    cluster.run("node1", f"pkill -CONT -f '{AGENT_HOST}'")
    cluster.wait_for_notice("cannot connect to the server.*too many clients")
    cluster.run("node1", "pkill -INT -f '^postgres: .* SELECT'")
    assert cluster.wait_until_healthy() == "node1"
    assert cluster.sql("node1", "SELECT pg_postmaster_start_time()") == started


def test_frozen_postmaster_fails_over(start_postgresql):
    cluster = start_postgresql()
    with PostgresqlWriters(cluster) as writers:
        writers.wait_for_writes()
        cluster.signal_postmaster("node1", "STOP")
        writers.wait_for_writes("node2")
        cluster.wait_until_healthy()
        writers.verify()


def test_damaged_replica_is_copied_but_a_wrong_configuration_is_not(start_postgresql):
    cluster = start_postgresql()
    cluster.configure("node2", "ssl = on  # missing\nssl_cert_file = '/missing'")
    cluster.signal_postmaster("node2")
    cluster.wait_for_notice("exited repeatedly")
    cluster.run("node2", f"sed -i /missing/d {DEBIAN.config_directory}/postgresql.conf")
    cluster.wait_until_healthy()
    assert cluster.repairs("node2") == []
    cluster.mainstay("node standby node2 --wait")
    cluster.run("node2", f"rm {DEBIAN.pgdata}/pg_wal/0*0*0*[0-9A-F]")
    cluster.mainstay("node unstandby node2")
    cluster.wait_until_healthy()
    assert cluster.repairs("node2") == ["copy"]
