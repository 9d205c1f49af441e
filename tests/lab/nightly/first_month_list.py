# SPDX-License-Identifier: Apache-2.0
"""The guides that first_month.py tests. The commands that set up, operate and repair each service are in its page."""

from dataclasses import dataclass, replace


@dataclass(frozen=True)
class Breakage:
    """The commands run on the replica."""
    title: str
    cause: str
    repair: str
    summary: str  # a pattern for the replica's details


def firewall_rule(port):
    """The replica keeps its connection, and only notices the loss of all packets after a minute."""
    return Breakage("a firewall rule", f"iptables -I OUTPUT -p tcp --dport {port} -j DROP",
                    f"iptables -D OUTPUT -p tcp --dport {port} -j DROP", "does not respond to this node")


@dataclass(frozen=True)
class Guide:
    name: str
    page: str             # see how_to.blocks()
    packages: tuple
    set_up: tuple         # the sections that create the service
    resource: str         # the one that crashes
    address: str          # the resource of the address to which the client connects
    write: str            # on the client: writes the record $n; exit code 0 means acknowledged
    read: str             # prints all records; on the client, or on each of `stores`
    kill: str             # on a node: kills only the server process, as a crash does, and not its supervisor
    rejoin: str = ""      # the section that repairs a node which has lost its power while it had the address
    stores: tuple = ()    # the web servers, whose logs have the records
    prepare: str = ""     # on each node, before the page's commands
    create: str = "true"  # creates the table; on the client, or with `requires_kernel` on the primary
    replicates: tuple = ()       # patterns in the output of "Check replication" when the replica is up to date
    replica_is_current: tuple = ()  # the same for "Check the replica before a switchover"
    breakages: tuple = ()        # the ways in which the replication is broken
    debs: tuple = ()             # further packages of mainstay
    refused: str = ""            # a command that the page describes as refused
    has_replica: bool = True
    replica: str = ""                   # the resource that crashes on the other node, if it is not `resource`
    requires_kernel: bool = False       # the nodes are emulated machines
    repairs_before_start: bool = False  # `rejoin` starts the cluster itself
    is_synchronous: bool = True         # a power loss loses no acknowledged record
    elects_with_all: bool = False       # after a restart, there is no primary until all instances run
    may_diverge: bool = False           # the former primary may require the section "Recover from replication error 1236"
    ends_persistence: str = ""          # after this command, the primary loses writes in a crash


REQUEST = "curl --silent --fail --max-time 1 --output /dev/null http://192.168.56.10/?record=$n"
REQUESTS = r"grep -oP 'record=\K[0-9]+' /var/log/apache2/access.log"
GETTING_STARTED = Guide(
    name="getting_started", page="getting-started.md", packages=(), set_up=(), resource="Web", address="VIP",
    write=REQUEST, read=REQUESTS, stores=("node1", "node2"), has_replica=False,
    kill="systemctl kill --kill-whom=main --signal=SIGKILL apache2",
    # Apache logs a request after its response.
    is_synchronous=False)

HAPROXY = Guide(
    name="haproxy", page="haproxy", packages=("haproxy",), set_up=("Configure HAProxy", "Create the resources"),
    resource="haproxy", address="haproxy-vip", write=REQUEST, read=REQUESTS, stores=("web1", "web2"),
    kill="kill -KILL $(pgrep --parent $(systemctl show -P MainPID haproxy))", rejoin="Recover a failed node")

DATABASE_SECTIONS = ("Prepare the servers", "Create the resources")
PGDATA = "/var/lib/postgresql/15/main"
PSQL = "PGCONNECT_TIMEOUT=2 PGPASSWORD=APP_PASSWORD /usr/lib/postgresql/15/bin/psql -h 192.168.56.10 -U app -d shop -Atqc"
PAF = Guide(
    name="pgsql", page="postgresql-paf", packages=("postgresql", "resource-agents-paf"), set_up=DATABASE_SECTIONS,
    resource="pgsql", address="pgsql-vip",
    # The hosts inherit this machine's files, which may include PostgreSQL's configuration without its data.
    prepare=f"[ -d {PGDATA} ] || {{ rm -rf /etc/postgresql/15/main; pg_createcluster 15 main; }}",
    replicates=(r"^node[12]\|streaming$",),
    create=f"{PSQL} 'CREATE TABLE written (n integer)'",
    write=f'{PSQL} "INSERT INTO written VALUES ($n)"',
    read=f"{PSQL} 'SELECT n FROM written'",
    kill=f"kill -KILL $(head -1 {PGDATA}/postmaster.pid)",
    rejoin="Rejoin a failed primary", repairs_before_start=True, is_synchronous=False)

POSTGRESQL = replace(
    PAF, name="postgresql", page="postgresql", packages=("postgresql",), set_up=("Set up",), resource="db", address="db-vip",
    debs=("mainstay-agent-postgresql",), replicates=(r"db on node[12]: synchronous replica of node[12]",),
    # The hosts must not share the system identifier of this machine's database.
    prepare="systemctl stop postgresql@15-main; rm -rf /etc/postgresql/15 /var/lib/postgresql/15; pg_createcluster 15 main",
    rejoin="", repairs_before_start=False, is_synchronous=True)

SQL = "mariadb --connect-timeout=1 -h 192.168.56.20 -u app -pAPP_PASSWORD -Nse"
MARIADB = Guide(
    name="mariadb", page="mariadb", packages=("mariadb-server", "bc"), set_up=DATABASE_SECTIONS, resource="db", address="db-vip",
    replicates=(r"readable\s+: 1", r"^Rpl_semi_sync_master_clients\s+1$", r"^Rpl_semi_sync_master_status\s+ON$"),
    replica_is_current=(r"db on node[12]: has received all transactions of node[12]; fit for promotion",),
    debs=("mainstay-agent-mariadb",),
    breakages=(
        firewall_rule(3306),
        Breakage("a stopped I/O thread", "mariadb -e 'STOP SLAVE IO_THREAD'", "mariadb -e 'START SLAVE'", "is not connected to node[12]"),
        Breakage("a duplicate key",
                 "mariadb -e 'SET sql_log_bin = 0; CREATE TABLE shop.taken SELECT MAX(n) + 20 + seq AS n "
                 "FROM shop.written, shop.seq_1_to_20 GROUP BY seq; INSERT INTO shop.written SELECT n FROM shop.taken' && "
                 "until mariadb -e 'SHOW SLAVE STATUS\\G' | grep -q 'Errno: 1062'; do sleep 0.1; done",
                 "mariadb -e 'SET sql_log_bin = 0; DELETE FROM shop.written WHERE n IN (SELECT n FROM shop.taken); DROP TABLE shop.taken; "
                 "START SLAVE'", "has stopped applying transactions, after error 1062")),
    create=f"{SQL} 'CREATE TABLE shop.written (n INTEGER PRIMARY KEY)'",
    write=f'{SQL} "INSERT INTO shop.written VALUES ($n)"',
    read=f"{SQL} 'SELECT n FROM shop.written'",
    kill="kill -KILL $(cat /run/mysqld/mysqld.pid)",
    rejoin="Rejoin a failed primary", may_diverge=True, elects_with_all=True, refused="mainstay resource move db-clone --promoted")

REDIS_CLIENT = "REDISCLI_AUTH=REDIS_PASSWORD redis-cli -h 192.168.56.30"
LOCAL_REDIS = "REDISCLI_AUTH=REDIS_PASSWORD redis-cli"
REDIS = Guide(
    name="redis", page="redis", packages=("redis-server",), set_up=DATABASE_SECTIONS, resource="cache", address="cache-vip",
    replicates=(r"master-cache", r"^slave0:.*state=online"),
    replica_is_current=(r"cache on node[12]: up to date with node[12]; fit for promotion",),
    breakages=(
        firewall_rule(6379),
        Breakage("a wrong password", f"{LOCAL_REDIS} CONFIG SET masterauth wrong && {LOCAL_REDIS} CLIENT KILL TYPE master",
                 f"{LOCAL_REDIS} CONFIG SET masterauth REDIS_PASSWORD", "the connection to node[12] is down"),
        Breakage("a wrong port", f"{LOCAL_REDIS} REPLICAOF $primary 6380", f"{LOCAL_REDIS} REPLICAOF $primary 6379",
                 "the connection to node[12] is down")),
    create=f"{REDIS_CLIENT} PING | grep PONG",
    # If a replica is connected, it must also acknowledge the write.
    write=f"printf 'SADD written %s\\nWAIT 1 500\\nINFO replication\\n' $n | {REDIS_CLIENT} --no-raw | awk "
          r"'NR == 1 { saved = /^\(integer\) 1/ } NR == 2 { copied = /^\(integer\) 1/ } /connected_slaves:0/ { alone = 1 } "
          "END { exit !(saved && (copied || alone)) }'",
    read=f"{REDIS_CLIENT} SMEMBERS written",
    kill="kill -KILL $(cat /run/redis/redis-server.pid)", ends_persistence=f"{LOCAL_REDIS} CONFIG SET appendonly no",
    rejoin="Rejoin a failed primary")

DRBD = Guide(
    name="drbd", page="storage", packages=(), set_up=("Set up DRBD",), resource="Web", replica="Data", address="VIP", requires_kernel=True,
    prepare="""a2enmod -q cgid && cat >/usr/lib/cgi-bin/record <<'EOF' && chmod +x /usr/lib/cgi-bin/record
#!/bin/sh
echo "$QUERY_STRING" | dd of=/var/www/html/records oflag=append conv=notrunc,fsync status=none && printf 'Status: 204\\n\\n'
EOF""",
    create="install -o www-data /dev/null /var/www/html/records && sync",
    replicates=(r"^UpToDate/UpToDate$",),
    write="curl --silent --fail --max-time 5 http://192.168.56.10/cgi-bin/record?$n",
    read="curl --silent --fail --max-time 60 http://192.168.56.10/records",
    kill="pkill -KILL -x apache2 || drbdadm down web")

GUIDES = (GETTING_STARTED, HAPROXY, POSTGRESQL, PAF, MARIADB, REDIS, DRBD)
