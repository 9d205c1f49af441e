# SPDX-License-Identifier: Apache-2.0
"""The databases that replication.py takes through their days: each a value, set up as their agents' documentation says."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Database:
    name: str
    packages: tuple
    service: str       # which the cluster starts from now on, not systemd
    prepare: tuple     # on each node
    first_copy: tuple  # (node, command): the replica's data
    cluster: tuple     # typed on node1
    replicates: tuple  # what status shows when the replica has all
    replica: str       # on the client: succeeds then
    create: str        # on the client: the table
    write: str         # the row $n, acknowledged by exit code 0
    read: str          # all rows
    kill: str          # the primary
    rejoin: tuple      # on the node that was the primary, by hand
    stays_away: str = ""  # what has failed there, if the agent leaves it to the operator to bring the old primary back


PG = "/usr/lib/postgresql/15/bin"
PGDATA = "/var/lib/postgresql/15/main"
PGCONF = "/etc/postgresql/15/main"
PG_SETTINGS = r"listen_addresses = '*'\nwal_keep_size = 1GB\nrestart_after_crash = off\nwal_sender_timeout = 20s\n"
PSQL = "psql -h 192.168.56.10 -U postgres -Atqc"


def pg_copy(source):
    return f"rm -rf {PGDATA} && su postgres -c '{PG}/pg_basebackup -h {source} -U postgres -D {PGDATA} -X stream'"


POSTGRESQL = Database(
    name="pgsql",
    packages=("postgresql",),
    service="postgresql",
    prepare=(f"[ -d {PGDATA} ] || {{ rm -rf {PGCONF}; pg_createcluster 15 main; }}",
             f"printf \"{PG_SETTINGS}\" > {PGCONF}/conf.d/replication.conf",
             f"echo 'host all postgres samenet trust' >> {PGCONF}/pg_hba.conf",
             f"echo 'host replication postgres samenet trust' >> {PGCONF}/pg_hba.conf"),
    first_copy=(("node1", "systemctl start postgresql@15-main"), ("node2", pg_copy("node1")),
                ("node1", "systemctl stop postgresql@15-main")),
    cluster=(
        "mainstay cluster cib pgsql_cfg",
        "mainstay -f pgsql_cfg property set no-quorum-policy=ignore",
        "mainstay -f pgsql_cfg resource defaults resource-stickiness=INFINITY",
        "mainstay -f pgsql_cfg resource defaults migration-threshold=1",
        "mainstay -f pgsql_cfg resource create vip-master IPaddr2 ip=192.168.56.10 nic=eth1 cidr_netmask=24 "
        "op start timeout=60s interval=0s on-fail=restart op monitor timeout=60s interval=10s on-fail=restart "
        "op stop timeout=60s interval=0s on-fail=block",
        "mainstay -f pgsql_cfg resource create vip-rep IPaddr2 ip=172.16.0.10 nic=eth0 cidr_netmask=24 "
        "meta migration-threshold=0 op start timeout=60s interval=0s on-fail=stop "
        "op monitor timeout=60s interval=10s on-fail=restart op stop timeout=60s interval=0s on-fail=ignore",
        f"mainstay -f pgsql_cfg resource create pgsql pgsql pgctl={PG}/pg_ctl psql=/usr/bin/psql pgdata={PGDATA} "
        f"config={PGCONF}/postgresql.conf socketdir=/run/postgresql rep_mode=sync node_list='node1 node2' "
        "primary_conninfo_opt='keepalives_idle=60 keepalives_interval=5 keepalives_count=5' "
        "master_ip=172.16.0.10 restart_on_promote=true "
        "op start timeout=60s interval=0s on-fail=restart op monitor timeout=60s interval=4s on-fail=restart "
        "op monitor timeout=60s interval=3s on-fail=restart role=Master op promote timeout=60s interval=0s on-fail=restart "
        "op demote timeout=60s interval=0s on-fail=stop op stop timeout=60s interval=0s on-fail=block "
        "op notify timeout=60s interval=0s",
        "mainstay -f pgsql_cfg resource master msPostgresql pgsql master-max=1 master-node-max=1 clone-max=2 clone-node-max=1 "
        "notify=true",
        "mainstay -f pgsql_cfg resource group add master-group vip-master vip-rep",
        "mainstay -f pgsql_cfg constraint colocation add master-group with Master msPostgresql INFINITY",
        "mainstay -f pgsql_cfg constraint order promote msPostgresql then start master-group symmetrical=false score=INFINITY",
        "mainstay -f pgsql_cfg constraint order demote msPostgresql then stop master-group symmetrical=false score=0",
        "mainstay cluster cib-push pgsql_cfg"),
    replicates=(r"pgsql-status\s+: PRI", r"pgsql-status\s+: HS:sync", r"pgsql-data-status\s+: STREAMING\|SYNC"),
    replica=f"{PSQL} 'SELECT sync_state FROM pg_stat_replication' | grep -x sync",
    create=f"{PSQL} 'CREATE TABLE written (n integer)'",
    write=f'{PSQL} "INSERT INTO written VALUES ($n)"',
    read=f"{PSQL} 'SELECT n FROM written'",
    kill=f"kill -KILL $(head -1 {PGDATA}/postmaster.pid)",
    # The new primary may have gone another way: a fresh copy, and the agent's lock, which tells of that, is removed.
    rejoin=(pg_copy("172.16.0.10"), "rm /var/lib/pgsql/tmp/PGSQL.lock", "mainstay resource cleanup msPostgresql"),
    stays_away=r"\* pgsql.*")


def with_address(database, master, address):
    """The address for clients is where the database is promoted, and not before."""
    return (f"mainstay resource create {database}-vip IPaddr2 ip={address} cidr_netmask=24",
            f"mainstay constraint colocation add {database}-vip with Promoted {master} INFINITY",
            f"mainstay constraint order promote {master} then start {database}-vip")


SQL = "mariadb -h 192.168.56.20 -u client -psecret -Nse"
MARIADB = Database(
    name="mariadb",
    packages=("mariadb-server", "bc"),
    service="mariadb",
    prepare=("install -d -o mysql -g mysql /var/log/mysql",
             r"printf '[mysqld]\nbind-address = 0.0.0.0\nlog_bin = binlog\nserver_id = %s\n' $(hostname | tr -d a-z) "
             "> /etc/mysql/mariadb.conf.d/90-replication.cnf",
             "systemctl start mariadb",
             "mariadb -e \"SET sql_log_bin = 0; GRANT ALL ON *.* TO copy IDENTIFIED BY 'secret'; GRANT ALL ON *.* TO copy@localhost "
             "IDENTIFIED BY 'secret'; GRANT ALL ON shop.* TO client IDENTIFIED BY 'secret'\"",
             "systemctl stop mariadb"),
    # As after a dump of node1 was read on node2.
    first_copy=(("node1", "systemctl start mariadb && mariadb -e 'CREATE DATABASE shop' && systemctl stop mariadb"),
                ("node2", "systemctl start mariadb && mariadb -e \"SET sql_log_bin = 0; CREATE DATABASE shop; "
                          "SET GLOBAL gtid_slave_pos = '0-1-1'\" && systemctl stop mariadb")),
    cluster=(
        "mainstay resource create db ocf:heartbeat:mariadb node_list='node1 node2' replication_user=copy replication_passwd=secret "
        "op monitor interval=4s timeout=30s op monitor interval=3s timeout=30s role=Promoted promotable notify=true",
        *with_address("db", "db-clone", "192.168.56.20")),
    replicates=(r"readable\s+: 1",),
    replica=f"{SQL} \"SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'\" | grep -w 1",
    create=f"{SQL} 'CREATE TABLE shop.written (n INTEGER PRIMARY KEY)'",
    write=f'{SQL} "INSERT INTO shop.written VALUES ($n)"',
    read=f"{SQL} 'SELECT n FROM shop.written'",
    kill="kill -KILL $(ps -o ppid= $(cat /run/mysqld/mysqld.pid)) $(cat /run/mysqld/mysqld.pid)",
    rejoin=("mainstay resource cleanup db",))

REDIS_CLIENT = "redis-cli -h 192.168.56.30 --no-raw"
REDIS = Database(
    name="redis",
    packages=("redis-server",),
    service="redis-server",
    # With all on disk: the agent promotes a killed primary again, which would come back empty.
    prepare=("sed -i 's/^bind .*/bind 0.0.0.0/; s/^protected-mode .*/protected-mode no/; s/^appendonly .*/appendonly yes/; "
             "s/^appendfsync .*/appendfsync always/' /etc/redis/redis.conf",),
    first_copy=(),
    cluster=(
        "mainstay resource create cache ocf:heartbeat:redis op monitor interval=4s op monitor interval=3s role=Promoted "
        "promotable notify=true",
        *with_address("cache", "cache-clone", "192.168.56.30")),
    replicates=(r"master-cache",),
    replica=f"{REDIS_CLIENT} INFO replication | grep 'slave0:.*state=online'",
    create=f"{REDIS_CLIENT} PING",
    # Acknowledged by the replica, too, if there is one.
    write=f"printf 'SADD written %s\\nWAIT 1 500\\nINFO replication\\n' $n | {REDIS_CLIENT} | awk "
          r"'NR == 1 { saved = /^\(integer\) 1/ } NR == 2 { copied = /^\(integer\) 1/ } /connected_slaves:0/ { alone = 1 } "
          "END { exit !(saved && (copied || alone)) }'",
    read="redis-cli -h 192.168.56.30 SMEMBERS written",
    kill="kill -KILL $(cat /run/redis/redis-server.pid)",
    rejoin=("mainstay resource cleanup cache",))

DATABASES = (POSTGRESQL, MARIADB, REDIS)
