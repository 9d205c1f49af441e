# SPDX-License-Identifier: Apache-2.0
"""The databases that replication.py tests. The commands that set up, check and rejoin each one are in its page in docs/howto."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Database:
    name: str
    page: str          # in docs/howto
    packages: tuple
    replicates: tuple  # patterns in the output of "Check replication" when the replica is up to date
    create: str        # on the client: creates the table
    write: str         # on the client: writes the row $n; exit code 0 means acknowledged
    read: str          # on the client: prints all rows
    kill: str          # on the primary: kills the server
    complete_installation: str = ""  # on each node, before the page's commands
    stays_away: str = ""  # the failed action, if the administrator must rejoin the former primary
    may_diverge: bool = False  # the former primary may require the section "Recover from replication error 1236"


PGDATA = "/var/lib/postgresql/15/main"
PSQL = "PGPASSWORD=APP_PASSWORD psql -h 192.168.56.10 -U app -d shop -Atqc"
POSTGRESQL = Database(
    name="pgsql",
    page="postgresql",
    packages=("postgresql",),
    # The hosts inherit this machine's files, which may include PostgreSQL's configuration without its data.
    complete_installation=f"[ -d {PGDATA} ] || {{ rm -rf /etc/postgresql/15/main; pg_createcluster 15 main; }}",
    replicates=(r"pgsql-status\s+: PRI", r"pgsql-status\s+: HS:sync", r"pgsql-data-status\s+: STREAMING\|SYNC", r"^node[12]\|sync$"),
    create=f"{PSQL} 'CREATE TABLE written (n integer)'",
    write=f'{PSQL} "INSERT INTO written VALUES ($n)"',
    read=f"{PSQL} 'SELECT n FROM written'",
    kill=f"kill -KILL $(head -1 {PGDATA}/postmaster.pid)",
    stays_away=r"\* pgsql.*")

SQL = "mariadb -h 192.168.56.20 -u app -pAPP_PASSWORD -Nse"
MARIADB = Database(
    name="mariadb",
    page="mariadb",
    packages=("mariadb-server", "bc"),
    replicates=(r"readable\s+: 1", r"^Rpl_semi_sync_master_clients\s+1$", r"^Rpl_semi_sync_master_status\s+ON$"),
    create=f"{SQL} 'CREATE TABLE shop.written (n INTEGER PRIMARY KEY)'",
    write=f'{SQL} "INSERT INTO shop.written VALUES ($n)"',
    read=f"{SQL} 'SELECT n FROM shop.written'",
    kill="kill -KILL $(ps -o ppid= $(cat /run/mysqld/mysqld.pid)) $(cat /run/mysqld/mysqld.pid)",
    may_diverge=True)

REDIS_CLIENT = "REDISCLI_AUTH=REDIS_PASSWORD redis-cli -h 192.168.56.30"
REDIS = Database(
    name="redis",
    page="redis",
    packages=("redis-server",),
    replicates=(r"master-cache", r"^slave0:.*state=online"),
    create=f"{REDIS_CLIENT} PING | grep PONG",
    # If a replica is connected, it must also acknowledge the write.
    write=f"printf 'SADD written %s\\nWAIT 1 500\\nINFO replication\\n' $n | {REDIS_CLIENT} --no-raw | awk "
          r"'NR == 1 { saved = /^\(integer\) 1/ } NR == 2 { copied = /^\(integer\) 1/ } /connected_slaves:0/ { alone = 1 } "
          "END { exit !(saved && (copied || alone)) }'",
    read=f"{REDIS_CLIENT} SMEMBERS written",
    kill="kill -KILL $(cat /run/redis/redis-server.pid)")

DATABASES = (POSTGRESQL, MARIADB, REDIS)
