# SPDX-License-Identifier: Apache-2.0
"""Debian's unmodified OCF scripts with a 30 s monitor: the time from `kill -9` of the main process to the restored service.

Writes a table to out/lab/script_events.md.
"""

import json
import shlex

import pytest

from harness import packages
from harness.narrator import Narrator
from harness.running import ROOT
from nightly.shell_agent_list import AGENTS, on_port

PACKAGES = f"{ROOT}/out/lab/packages"
# A command that succeeds if the service answers.
SERVES = {
    "pgsql": "/usr/lib/postgresql/15/bin/pg_isready -q",
    "mysql": on_port(3306),
    "redis": on_port(6379),
    "nginx": on_port(80),
    "named": on_port(53),
    "slapd": on_port(389),
    "anything": "true",
}
BY_TYPE = {agent.type: agent for agent in AGENTS if agent.type in SERVES}


@pytest.fixture(scope="module")
def admin(request, open_lab, package):
    """A fenced two-node cluster whose resources run on node1."""
    names = sorted({name for agent in BY_TYPE.values() for name in agent.packages} | {"haproxy"})
    packages.fetch(names, PACKAGES)
    with open_lab(request.node, ["node1", "node2"], [package]) as lab:
        lab.boot_all()
        packages.install(lab.hosts["node1"], names, PACKAGES)
        admin = Narrator(lab)
        admin.type("node1", "mainstay cluster setup events node1 node2")
        admin.type("node1", "mainstay cluster start --all")
        admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 \]", timeout=120)
        admin.configure_fencing(["node1", "node2"])
        admin.type("node1", "mainstay node standby node2")
        yield admin


@pytest.fixture(scope="module")
def rows():
    collected = ["| Agent | Monitor begins | Failure recorded | Service restored | Stop | Start |", "|---|--:|--:|--:|--:|--:|"]
    yield collected
    with open(f"{ROOT}/out/lab/script_events.md", "w", encoding="utf-8") as file:
        file.write("\n".join(collected) + "\n")


def create(admin, agent, options=""):
    if agent.prepare:
        admin.type("node1", agent.prepare, timeout=180)
    promoted = "monitor interval=29s role=Promoted" if agent.shape else ""
    admin.type("node1", f"mainstay resource create S {agent.name} {agent.parameters} op monitor interval=30s {promoted} "
               f"{options} {agent.shape_words} --wait=120", timeout=150)


def await_watch(admin):
    admin.type("node1", "/usr/libexec/mainstay/crm/crm_resource --wait --timeout=120s", timeout=150)
    admin.type_until("node1", "mainstay resource config S", expect=r"Monitoring: events \(on node1\)")


def kill_script(agent, serves):
    """A bash script that prints the times of the kill and of the first answer of a new process."""
    return f"""old=$(head -1 {agent.pid_file}); echo $EPOCHREALTIME; kill -KILL $old
        until new=$(head -1 {agent.pid_file}) && [ -n "$new" -a "$new" != $old ] && kill -0 $new && {serves}; do
          sleep 0.02
        done >/dev/null 2>&1
        echo $EPOCHREALTIME"""


def kill_and_await_service(admin, agent):
    script = kill_script(agent, SERVES[agent.type])
    return [float(word) for word in admin.type("node1", f"timeout 25 bash -c {shlex.quote(script)}").out.split()]


def actions_since(admin, moment):
    """{action: (time of its end, duration in seconds)} for the first result of each action of S."""
    found = {}
    for line in admin.lab.hosts["node1"].run(f"journalctl -u mainstayd -o json --since @{moment}").out.splitlines():
        entry = json.loads(line)
        fields = dict(word.split("=", 1) for word in entry["MESSAGE"].split() if "=" in word)
        if fields.get("resource") == "S" and "took_ms" in fields:
            found.setdefault(fields["action"], (int(entry["__REALTIME_TIMESTAMP"]) / 1e6, int(fields["took_ms"]) / 1e3))
    return found


@pytest.fixture(autouse=True)
def deleted_afterwards(admin):
    yield
    admin.type("node1", "mainstay property set maintenance-mode=false")
    admin.type("node1", "mainstay resource delete S", timeout=150)


@pytest.mark.parametrize("name", SERVES)
def test_killed_daemon_recovers(admin, rows, name):
    agent = BY_TYPE[name]
    create(admin, agent)
    await_watch(admin)
    admin.type("node1", "sync")  # PostgreSQL's crash recovery would otherwise flush the whole new data directory.
    killed, served = kill_and_await_service(admin, agent)
    await_watch(admin)
    actions = actions_since(admin, killed)
    admin.say(str(actions))
    if name == "mysql":  # mysqld_safe restarts the server. A stop at that moment would miss the new server.
        assert "stop" not in actions
        rows.append(f"| {name} | | none | {served - killed:.2f} s | | |")
        return
    failed, took = actions["monitor"]
    rows.append(f"| {name} | {(failed - took - killed) * 1000:.0f} ms | {failed - killed:.2f} s | {served - killed:.2f} s "
                f"| {actions['stop'][1]:.2f} s | {actions['start'][1]:.2f} s |")

    admin.chapter("The same after a restart of mainstayd")
    admin.type("node1", "mainstay resource cleanup S && systemctl try-restart mainstayd")
    admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 \]")
    await_watch(admin)
    kill_and_await_service(admin, agent)
    await_watch(admin)


def test_busy_postgresql_backend_is_terminated(admin):
    agent = BY_TYPE["pgsql"]
    create(admin, agent)
    await_watch(admin)
    admin.type("node1", "systemd-run --uid=postgres psql -c 'DO $$$$ BEGIN LOOP END LOOP; END $$$$'")
    backend = admin.type_until("node1", r"pgrep -f '^postgres: .*\[local\] DO'").out.strip()
    kill_and_await_service(admin, agent)
    admin.type("node1", f"kill -0 {backend}", code=1)
    admin.type("node1", "journalctl -u mainstayd -g 'leftover processes'", expect="resource=S")


def test_maintenance_mode_terminates_nothing(admin):
    agent = BY_TYPE["nginx"]
    create(admin, agent)
    await_watch(admin)
    admin.type("node1", "mainstay property set maintenance-mode=true && /usr/libexec/mainstay/crm/crm_resource --wait")
    admin.type("node1", f"kill -KILL $(cat {agent.pid_file})")
    admin.type("node1", "mainstay resource refresh S && /usr/libexec/mainstay/crm/crm_resource --wait --timeout=60s")
    workers = admin.type("node1", "pgrep -d, -f '^nginx: worker'").out.strip()
    admin.type("node1", "mainstay property set maintenance-mode=false")
    await_watch(admin)
    admin.type("node1", f"ps -p {workers}", code=1)


def test_failover_leaves_no_worker_on_the_failed_node(admin):
    agent = BY_TYPE["nginx"]
    packages.install(admin.lab.hosts["node2"], agent.packages, PACKAGES)
    create(admin, agent, "meta migration-threshold=1 resource-stickiness=100")
    admin.type("node1", "mainstay node unstandby node2 --wait=60")
    await_watch(admin)
    admin.type("node1", f"kill -KILL $(cat {agent.pid_file})")
    admin.type_until("node2", on_port(80), timeout=20)
    admin.type("node1", "pgrep -f '^nginx: worker'", code=1)
    admin.type("node1", "mainstay node standby node2")


def test_frozen_unit_fails_its_health_check(admin):
    admin.type("node1", "mainstay resource create S systemd:nginx op monitor interval=2s timeout=2s "
               "meta health-check-url=http://localhost/ --wait=60")
    master = admin.type("node1", "cat /run/nginx.pid").out.strip()
    admin.type("node1", "systemctl kill --signal=STOP nginx")
    admin.type_until("node1", "mainstay status", expect="health check of localhost failed: no response")
    admin.type_until("node1", f"[ $(cat /run/nginx.pid) != {master} ] && curl -fsS -o /dev/null http://localhost/")


def test_haproxy_is_watched_after_reloads(admin):
    """An administrator's reload replaces the process, and the init script has no parameter for the PID file."""
    admin.type("node1", "printf 'listen web\\n bind :8080\\n server self 127.0.0.1:80\\n' >/etc/haproxy/haproxy.cfg")
    admin.type("node1", r"printf '#!/bin/sh\nSYSTEMCTL_SKIP_REDIRECT=1 exec /etc/init.d/haproxy $1\n' >/etc/init.d/proxy && "
                        "chmod +x /etc/init.d/proxy")
    admin.type("node1", "mainstay resource create S lsb:proxy op monitor interval=300s --wait=120")
    await_watch(admin)
    for _ in range(2):
        old = admin.type("node1", "cat /run/haproxy.pid").out.strip()
        admin.type("node1", "/etc/init.d/proxy reload")
        admin.type_until("node1", f"kill -0 {old}", code=1)
        admin.type_until("node1", "grep -w $(cat /run/haproxy.pid) /run/mainstay/processes/S.json")
    await_watch(admin)
    admin.type("node1", "mainstay status", reject="S .*monitor on node1")
    old = admin.type("node1", "cat /run/haproxy.pid && kill -KILL $(cat /run/haproxy.pid)").out.strip()
    admin.type_until("node1", "kill -0 $(cat /run/haproxy.pid) && cat /run/haproxy.pid", reject=f"^{old}$")
