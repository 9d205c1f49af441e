#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The resources of load.py on two booted nodes with fencing: the times of large changes, and of commands on the DC."""

import concurrent.futures
import os
import statistics
import sys

sys.dont_write_bytecode = True
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "lab"))
from harness.running import chosen_debs, run_lab, script_options  # noqa: E402
from load import primitive  # noqa: E402

TOOLS = "/usr/libexec/mainstay/crm"
SMALL_COMMANDS = ("crm_node -n", "crm_attribute -l reboot -n color -v $run", "crm_attribute -l reboot -n color -G",
                  "attrd_updater -n color -U a$run", "attrd_updater -n color -Q")
POLL_PAUSE = 1


def timed(host, command, runs=1):
    """The seconds of each run, measured inside the host."""
    script = f"for run in $(seq {runs}); do begin=$EPOCHREALTIME; {command} >/dev/null 2>&1 || exit; echo $begin $EPOCHREALTIME; done"
    lines = host.run(f"bash -c '{script}'", timeout=600).out.splitlines()
    return [float(end) - float(begin) for begin, end in map(str.split, lines)]


def print_times(name, times):
    print(f"{name:45} median {1000 * statistics.median(times):7.1f} ms   slowest {1000 * max(times):7.1f} ms", flush=True)


def daemon_usage(host):
    """The CPU seconds and the peak megabytes of mainstayd."""
    stat, peak = host.run("cd /proc/$(systemctl show -P MainPID mainstayd) && cat stat && grep VmHWM status").out.splitlines()
    return sum(map(int, stat.split()[13:15])) / os.sysconf("SC_CLK_TCK"), int(peak.split()[1]) / 1024


def measure_change(host, name, command):
    before, _ = daemon_usage(host)
    polls = []
    with concurrent.futures.ThreadPoolExecutor() as pool:
        change = pool.submit(timed, host, f"{command} >/dev/null 2>&1 && mainstay status wait 500")
        while not polls or not change.done():
            concurrent.futures.wait([change], POLL_PAUSE)
            polls += timed(host, "mainstay status")
    after, peak = daemon_usage(host)
    print(f"{name:45} {change.result()[0]:.1f} s; the DC used {after - before:.1f} s of CPU and at most {peak:.0f} MB")
    print_times("  status meanwhile", polls)


def designated_controller(lab, admin):
    return lab.hosts[admin.type("node1", "mainstay status").out.split("Current DC: ")[1].split()[0]]


def measure(lab, admin, count, totem):
    admin.shows_commands = False
    lab.boot_all()
    admin.type("node1", f"mainstay cluster setup load node1 node2 {'totem ' + totem if totem else ''} --start --wait=90")
    admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 \]")
    admin.configure_fencing(list(lab.hosts))
    host = designated_controller(lab, admin)
    for each in lab.hosts.values():
        each.run("mainstay cib >/root/empty.xml")
    resources = "".join(primitive(number, "Dummy") for number in range(count))
    with open(host.root + "/root/load.xml", "w", encoding="utf-8") as file:
        file.write(host.run("mainstay cib").out.replace("</resources>", resources + "</resources>"))
    measure_change(host, f"start {count} resources", "mainstay cib push /root/load.xml")
    admin.type("node1", "mainstay status | grep -c 'Dummy.*Started'", expect=rf"^{count}$")
    print(f"The CIB has {int(host.run('mainstay cib | wc -c').out) / 1e6:.1f} MB. The load average is {os.getloadavg()[0]:.1f}.")
    print_times("status", timed(host, "mainstay status", 5))
    for command in SMALL_COMMANDS:
        print_times(command, timed(host, f"{TOOLS}/{command}", 9))
    host.run("mainstay config export 2>/dev/null | sed '0,/interval: 10s/s//interval: 11s/' >changed.yaml")
    print_times("apply one change", timed(host, "mainstay apply changed.yaml"))
    host.run("mainstay status wait 500")
    measure_change(host, "drain node2", "mainstay node standby node2")
    admin.type("node1", "mainstay status | grep -c 'Dummy.*Started node1'", expect=rf"^{count}$")
    restart = "systemctl restart mainstayd; until mainstay status wait 500; do sleep 0.1; done"
    print_times("restart mainstayd on node1", timed(lab.hosts["node1"], restart))
    host = designated_controller(lab, admin)
    lab.hosts["node1"].run(f"cd /run/resource-agents && ls Dummy-* | head -n {count * 2 // 5} | xargs rm")
    all_run = f"until [ $(ls /run/resource-agents | grep -c Dummy) = {count} ]; do sleep 0.5; done; mainstay status wait 500"
    print_times(f"recover from {count * 2 // 5} failures", timed(lab.hosts["node1"], all_run))
    measure_change(host, "probe all again", "mainstay resource refresh --force")
    measure_change(host, "delete all", "mainstay cib push /root/empty.xml --force")
    admin.type("node1", "ls /run/resource-agents | grep Dummy | wc -l", expect="^0$")
    assert not lab.bmcs.switched, "a node was fenced"


def add_options(parser):
    parser.add_argument("--count", type=int, default=10_000)
    parser.add_argument("--totem", help="an option of corosync, such as seqno_unchanged_const=2")


if __name__ == "__main__":
    given = script_options(__doc__, add_options)
    sys.exit(run_lab(["node1", "node2"], lambda lab, admin: measure(lab, admin, given.count, given.totem), chosen_debs(given), given.keep))
