# SPDX-License-Identifier: Apache-2.0
"""The systemd and apache plugins on the systemd of a booted host: runs component_systemd and ocf-tester there. And mainstayd
as a unit whose cgroup is delegated: agent hosts get cgroups of their own.
"""

import os
import shutil

import pytest

from harness import graceful_service
from harness.running import BUILD, TESTS, bring_built


@pytest.mark.hosts("alone")
def test_units(lab, admin):
    host = lab.hosts["alone"]
    bring_built(host, "tests/component_systemd", "lib/mainstay/agents/systemd.so", "lib/mainstay/agents/apache.so")
    for part in ("bin", "lib/mainstay"):
        shutil.copytree(f"{BUILD}/{part}", f"{host.root}{TESTS}/built/{part}")
    lab.boot_all()
    admin.chapter("Units in the hands of an agent")
    admin.type("alone", f"{TESTS}/component_systemd --gtest_brief=1", code=0, timeout=300)
    judge_by_ocf_tester(host, admin)
    confine(admin)
    stop_without_an_address(host, admin)
    work_beside_the_cluster(admin)


def judge_by_ocf_tester(host, admin):
    admin.chapter("Apache as an OCF executable")
    executable = f"{TESTS}/apache"
    with open(host.root + executable, "w", encoding="utf-8") as file:
        file.write(f"#!{TESTS}/built/bin/mainstay-ocf apache\n")
    os.chmod(host.root + executable, 0o755)
    admin.type("alone", f"ocf-tester -n tested {executable}", expect="passed all tests", timeout=300)


def confine(admin):
    admin.chapter("Agent hosts in cgroups of their own, with the capabilities that are declared")
    daemon, mainstay = "/sys/fs/cgroup/system.slice/delegated.service", f"{TESTS}/built/bin/mainstay"
    admin.type("alone", f"systemd-run --unit=delegated -p Type=notify -p Delegate=yes -p KillMode=process "
               f"{TESTS}/built/bin/mainstayd --membership=standalone --run-dir=/run/mainstay --state-dir=/var/lib/mainstay "
               f"--agent-dir={TESTS}/built/lib/mainstay/agents --libexec-dir={TESTS}/built/bin", timeout=60)
    admin.configure_fencing(["alone"], mainstay)
    admin.type("alone", f"{mainstay} resource create D ocf:heartbeat:Dummy op monitor interval=2s --wait=20", timeout=60)
    dummy_host = "/proc/$(pgrep -f '[a]gent-host.*dummy.so')"
    admin.type("alone", f"cat {dummy_host}/cgroup", expect=r"/delegated\.service/host-\d+$")
    admin.type("alone", f"grep CapBnd {dummy_host}/status", expect=r"CapBnd:\s+0+$")
    admin.type("alone", f"{mainstay} resource create U systemd:apache2 op monitor interval=2s --wait=20", timeout=60)
    admin.type("alone", "systemctl is-active apache2", expect="^active$")
    admin.type("alone", "grep CapBnd /proc/$(pgrep -f '[a]gent-host.*systemd.so')/status", expect=r"CapBnd:\s+0+1000$")  # CAP_NET_ADMIN
    admin.type("alone", f"{mainstay} resource disable U --wait=20", timeout=60)
    admin.type("alone", "systemctl is-active apache2", code=3)
    admin.type("alone", f"{mainstay} resource delete D && {mainstay} resource delete U")
    admin.type("alone", f"systemctl stop delegated; test ! -e {daemon}")


def stop_without_an_address(host, admin):
    admin.chapter("A graceful stop does not wait for a connection whose address is gone")
    graceful_service.install(host)
    admin.type("alone", "systemctl start mainstayd")
    admin.type_until("alone", "mainstay status", expect=r"Online: \[ alone \]")
    admin.type("alone", "mainstay resource create Graceful systemd:graceful --wait=30", timeout=60)
    graceful_service.stop_without_an_address(admin, "alone")
    admin.type("alone", "mainstay status", reject="[Ff]ailed")
    admin.type("alone", "mainstay resource delete Graceful && systemctl stop mainstayd")


def work_beside_the_cluster(admin):
    """The installed package; what an administrator does with systemctl meanwhile."""
    admin.chapter("An administrator restarts the web server")
    started = r"Web\s.*Started alone"
    admin.type("alone", "echo 'Redirect / https://localhost/' > /etc/apache2/conf-enabled/https.conf")
    admin.type("alone", "systemctl start mainstayd")
    admin.type_until("alone", "mainstay status", expect=r"Online: \[ alone \]")
    admin.type("alone", "mainstay resource create Web ocf:heartbeat:apache op monitor interval=1s --wait=30", timeout=60)
    admin.type("alone", "systemctl show -p NRestarts -p ActiveEnterTimestampMonotonic apache2")
    admin.type("alone", "for round in 1 2 3; do systemctl restart apache2; done")
    pid = admin.type("alone", "systemctl show -p MainPID apache2").out
    admin.type_until("alone", "mainstay status --full", expect=started, reject="fail-count|[Ff]ailed")
    admin.type("alone", "systemctl show -p MainPID apache2", expect=pid.strip())

    admin.chapter("A daemon that crashed does not wait for units that are starting")
    admin.type("alone", "mkfifo /run/gate; printf '[Service]\\nExecStartPre=/bin/cat /run/gate\\nExecStart=/bin/sleep infinity\\n'"
               " > /run/systemd/system/slow.service; systemctl daemon-reload")
    admin.type("alone", "mainstay resource create Slow systemd:slow")
    admin.type_until("alone", "systemctl is-active slow", code=None, expect="^activating$")
    admin.type("alone", "systemctl kill --kill-whom=main --signal=SIGKILL mainstayd")
    admin.type_until("alone", "systemctl is-active mainstayd", expect="^active$", timeout=8)
    admin.type("alone", "systemctl is-active slow", code=None, expect="^activating$")
    admin.say("the interrupted start has failed, so the unit is stopped and started again")
    admin.type("alone", "mv /run/gate /run/old-gate && touch /run/gate && echo open 1<>/run/old-gate")
    admin.type_until("alone", "mainstay status", expect=(started, r"Slow\s.*Started alone"))

    admin.chapter("The service says itself why it does not start")
    admin.type("alone", "echo Nonsense >> /etc/apache2/ports.conf; systemctl kill -s KILL apache2")
    admin.type_until("alone", "mainstay status --full", expect="Syntax error on line .* of /etc/apache2/ports.conf")
    admin.type("alone", "systemctl stop mainstayd")
