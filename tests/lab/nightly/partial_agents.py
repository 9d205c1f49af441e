# SPDX-License-Identifier: Apache-2.0
"""The partial plugins with the real servers and scripts: the script is skipped while nothing changes, and decides otherwise."""

import pytest

from harness import packages, script_runs, script_sets
from harness.narrator import Narrator
from harness.process import call, poll
from harness.running import built_package
from harness.virtual_host import VirtualHost
from nightly.partial_agent_list import DRBD_DISKS, DRBD_LOSE_PEER, DRBD_PREPARE, DRBD_RESTORE_PEER, PLUGIN_PACKAGES, VIRTUAL_DOMAIN
from nightly.script_events import BY_TYPE, PACKAGES

PGSQL, MYSQL, REDIS = (BY_TYPE[name] for name in ("pgsql", "mysql", "redis"))
AGENTS = (PGSQL, MYSQL, REDIS, VIRTUAL_DOMAIN)
TOOLS = "/usr/libexec/mainstay/crm"
SCORE = f"{TOOLS}/crm_attribute -N node1 -l reboot -n master-S"
PASSWORD = "hunter2-secret"


class Node:
    """A one-node cluster. The resource S is under test, and the monitors of the script resource Clock mark the passing of intervals."""

    def __init__(self, lab, interval, patience):
        self.admin, self.host, self.interval, self.patience = Narrator(lab), lab.hosts["node1"], interval, patience
        script_runs.record(self.host)
        self.type(f"mainstay cluster setup partial node1 --start --wait={patience}")
        self.type("mainstay property set stonith-enabled=false")
        self.type(f"mainstay resource create Clock ocf:heartbeat:Dummy op monitor interval={interval}s meta agent-implementation=shell")

    def type(self, command, **checks):
        return self.admin.type("node1", command, timeout=self.patience + 30, **checks)

    def until(self, command, **checks):
        return self.admin.type_until("node1", command, timeout=self.patience, **checks)

    def settle(self):
        self.type(f"{TOOLS}/crm_resource --wait --timeout={self.patience}s")

    def create(self, agent, words):
        self.type(f"mainstay resource create S {agent.name} {agent.parameters} {words}")
        self.settle()
        self.type("mainstay status resources", expect=rf"{agent.type}\):\s+Started|(Unp|P)romoted.*: \[ node1", reject="FAILED")

    def script_runs_in_three_intervals(self):
        before, end = script_runs.count(self.host, "S"), script_runs.count(self.host, "Clock") + 4
        poll("four monitors of Clock", lambda: script_runs.count(self.host, "Clock") >= end, self.patience, self.interval / 4)
        return script_runs.count(self.host, "S") - before

    def await_skipping(self):
        poll("intervals without the script", lambda: self.script_runs_in_three_intervals() == 0, self.patience)
        self.type("mainstay status", reject="Failed Resource Actions")

    def await_no_skipping(self):
        poll("a script in each interval", lambda: self.script_runs_in_three_intervals() >= 3, self.patience)

    def fails_after(self, command, verdict, repair=":"):
        """Only the script produces a failure."""
        self.await_skipping()
        self.type(command)
        self.until("mainstay status", expect=rf"\* S\b.*(monitor|stop) on node1.*({verdict})")
        self.type(repair)
        self.settle()
        self.type("mainstay resource cleanup S")
        self.settle()


@pytest.fixture(scope="module", params=script_sets.SUITES)
def cluster(request, open_lab, package):
    names = sorted({name for agent in AGENTS for name in agent.packages})
    packages.fetch(names, PACKAGES)
    with open_lab(request.node, ["node1"], [package, *(built_package(f"{name}_*.deb") for name in PLUGIN_PACKAGES)]) as lab:
        lab.boot_all()
        packages.install(lab.hosts["node1"], names, PACKAGES)
        script_sets.install(lab.hosts["node1"], request.param)
        for agent in AGENTS:
            lab.hosts["node1"].run(agent.prepare, timeout=180)
        yield Node(lab, interval=1, patience=100)


@pytest.fixture
def node(cluster):
    yield cluster
    cluster.type("mainstay resource delete S")
    cluster.type("journalctl -u mainstayd", reject=(PASSWORD, "event=agent_host_exited"))


def pid_of(agent):
    return f"$(head -1 {agent.pid_file})"


def freeze(node, agent):
    node.fails_after(f"kill -STOP {pid_of(agent)}; echo {pid_of(agent)} >/run/frozen", "timed out", "kill -CONT $(cat /run/frozen) || :")


def test_pgsql(node):
    node.create(PGSQL, "op monitor interval=1s timeout=4s")
    node.fails_after(f"kill -KILL {pid_of(PGSQL)}", "not running")
    freeze(node, PGSQL)
    # Newer scripts report the missing program, and then fail to stop.
    node.fails_after("mv /usr/lib/postgresql/15/bin/pg_ctl /root/", "not running|not installed",
                     "mv /root/pg_ctl /usr/lib/postgresql/15/bin/")


def test_pgsql_with_monitor_user_and_query(node):
    psql = "cd /; runuser -u postgres -- psql template1 -c"
    node.type("sed -i '1i local all watcher scram-sha-256' /etc/postgresql/15/main/pg_hba.conf; pg_ctlcluster 15 main start")
    node.type(f"""{psql} "create role watcher login password '{PASSWORD}'; create table t (n int); grant select on t to watcher" """)
    node.type("pg_ctlcluster 15 main stop")
    node.create(PGSQL, f"monitor_user=watcher monitor_password={PASSWORD} monitor_sql='select * from t' "
                "op monitor interval=1s on-fail=ignore")
    node.fails_after(f"{psql} 'alter table t rename to u'", "error", f"{psql} 'alter table u rename to t'")
    node.fails_after(f"{psql} 'alter role watcher nologin'", "error", f"{psql} 'alter role watcher login'")


def test_pgsql_with_periodic_work_runs_the_script(node):
    node.create(PGSQL, "check_wal_receiver=true op monitor interval=1s")
    node.await_no_skipping()


def test_mysql_with_test_table(node):
    node.create(MYSQL, "op monitor interval=1s timeout=4s OCF_CHECK_LEVEL=10")
    node.await_skipping()
    node.type(f"mysql -e \"create database d; create table d.t (n int); grant select on d.t to w@localhost identified by '{PASSWORD}'\"")
    node.type(f"mainstay resource update S test_table=d.t test_user=w test_passwd={PASSWORD}")
    node.settle()
    freeze(node, MYSQL)
    node.type("mainstay resource op remove S monitor; mainstay resource op add S monitor interval=1s OCF_CHECK_LEVEL=10 on-fail=ignore")
    node.fails_after("mysql -e 'drop table d.t'", "Failed to select", "mysql -e 'create table d.t (n int)'")


def test_mysql_role_change(node):
    node.create(MYSQL, "op monitor interval=1s role=Promoted monitor interval=2s role=Unpromoted promotable notify=true")
    node.fails_after("mysql -e 'set global read_only=on'", "")


def test_mysql_replica(node):
    """Newer scripts check replication without a check level."""
    is_newer = "OCF_CHECK_LEVEL=10" in node.type("grep -A1 'if ocf_is_ms' /usr/lib/ocf/resource.d/heartbeat/mysql").out
    source = "--no-defaults --user=mysql --datadir=/srv/source"
    node.type(f"mariadb-install-db {source} >/dev/null && systemd-run -u source mariadbd {source} --socket=/srv/source/socket "
              "--bind-address=127.0.0.1 --port=3307 --log-bin --server-id=2")
    node.until("""mysql -S /srv/source/socket -e "grant replication slave on *.* to r@localhost identified by 'r'" """)
    node.create(MYSQL, f"op monitor interval=1s role=Unpromoted {'' if is_newer else 'OCF_CHECK_LEVEL=10'} "
                       "promotable notify=true target-role=Unpromoted")
    node.type("""mysql -e "change master to master_host='127.0.0.1', master_port=3307, master_user='r', master_password='r'; """
              """start slave" """)
    node.until(f"{TOOLS}/crm_attribute -N node1 -l reboot -n readable -G", expect="value=1")
    node.await_skipping()
    node.type("mysql -e 'stop slave sql_thread'")
    node.until(r"mysql -e 'show slave status\G'", expect="Slave_SQL_Running: Yes")  # The script has restarted the thread.
    node.await_skipping()
    node.type("systemctl stop source")
    node.until(f"{TOOLS}/crm_attribute -N node1 -l reboot -n readable -G", expect="value=0")


def test_an_untested_script_runs_every_monitor(node):
    script = "/usr/lib/ocf/resource.d/heartbeat/redis"
    node.create(REDIS, "op monitor interval=1s")
    node.await_skipping()
    node.type(f"cp {script} /root/ && sed -i '2i : changed' {script}")
    node.await_no_skipping()
    node.type(f"cp /root/redis {script}.new && mv {script}.new {script}")  # A monitor may be reading the file.
    node.await_skipping()


def test_redis(node):
    node.type(f"echo 'requirepass {PASSWORD}' >>/etc/redis/redis.conf")
    node.create(REDIS, "op monitor interval=1s timeout=4s role=Promoted promotable notify=true")
    node.fails_after(f"REDISCLI_AUTH={PASSWORD} redis-cli replicaof 127.0.0.1 1", "")
    freeze(node, REDIS)
    node.await_skipping()
    node.type(f"{SCORE} -D")
    node.until(f"{SCORE} -G")


def test_another_server_on_the_socket_confirms_nothing(node):
    node.create(REDIS, "op monitor interval=1s")
    node.await_skipping()
    node.type("systemd-run -u other redis-server /etc/redis/redis.conf --daemonize no --port 0 --pidfile /run/other.pid "
              "--unixsocket /run/other.sock")
    node.until("test -S /run/other.sock")
    node.type("cd /run/redis; ln redis.sock own.sock; ln -f /run/other.sock redis.sock")
    node.await_no_skipping()
    node.type("systemctl stop other; mv /run/redis/own.sock /run/redis/redis.sock")
    node.await_skipping()


def test_virtual_domain_state(node):
    node.create(VIRTUAL_DOMAIN, "op monitor interval=1s")
    node.await_skipping()
    node.type("mainstay resource utilization S cpu=7")
    node.until("mainstay resource utilization S", expect="cpu=1")
    node.await_skipping()
    daemon = node.type("systemctl show -P MainPID libvirtd").out.strip()
    before = script_runs.count(node.host, "S")
    node.type(f"kill -STOP {daemon}")
    poll("the script", lambda: script_runs.count(node.host, "S") > before, node.patience)
    node.type(f"kill -CONT {daemon}")
    node.await_skipping()
    node.type("mainstay resource update S monitor_scripts=/bin/true")
    node.settle()
    node.await_no_skipping()


def test_virtual_domain_events(node):
    """The interval exceeds the test's patience, so only an event can start a monitor."""
    node.create(VIRTUAL_DOMAIN, "op monitor interval=1h")
    node.type("mainstay resource config S", expect="Monitoring: events")
    since = node.type("date +%s.%6N").out.strip()
    # In a container, libvirtd may end the guest itself when it restarts. The script reports an error if that happens during its query.
    node.fails_after("systemctl restart libvirtd; virsh destroy guest || :", "not running|'error'")
    if "resource=S action=monitor rc=1 " in node.type(f"journalctl -u mainstayd --since @{since}").out:
        node.type(f"journalctl --since @{since}", expect="VirtualDomain.*unknown status.*domain not found")
    node.fails_after("virsh destroy guest", "not running")
    node.fails_after(f"kill -KILL {pid_of(VIRTUAL_DOMAIN)}", "not running")


@pytest.mark.hosts("node1", kind=VirtualHost)
def test_drbd(lab):
    host = lab.hosts["node1"]
    host.disks = [f"{lab.folder}/{number}.disk" for number in range(DRBD_DISKS)]
    call("truncate", "--size=16M", *host.disks)
    lab.boot_all()
    host.run(DRBD_PREPARE, timeout=300)
    node = Node(lab, interval=3, patience=200)
    node.type("mainstay resource create S ocf:linbit:drbd drbd_resource=data op monitor interval=3s timeout=60s role=Promoted "
              "op monitor interval=1h timeout=60s role=Unpromoted promotable notify=true target-role=Unpromoted")
    node.until(f"{SCORE} -G", expect="value=10000$")
    node.settle()
    node.type("mainstay resource config S", expect="Monitoring: events")

    node.admin.chapter("Events change the promotion score, although the interval is an hour")
    node.type(DRBD_LOSE_PEER)
    node.until(f"{SCORE} -G", expect="value=1000$")
    node.type(DRBD_RESTORE_PEER)
    node.until(f"{SCORE} -G", expect="value=10000$")

    node.admin.chapter("The script detects a role change and a broken configuration")
    node.type("mainstay resource meta S-clone target-role=Promoted")
    node.settle()
    node.fails_after("drbdadm secondary data", "")
    node.await_skipping()
    node.type("echo broken >/etc/drbd.d/other.res")
    node.until("mainstay status", expect="not found in configuration file")
