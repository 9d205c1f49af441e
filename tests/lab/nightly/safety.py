# SPDX-License-Identifier: Apache-2.0
"""Situations that test the safety rules of ARCHITECTURE.md on booted hosts, each on a new cluster with fencing."""

import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.events import journal_since
from harness.faults import STORE
from harness.files import write
from harness.process import call
from harness.writers import MAY_BE_LOST

VIP = "192.168.56.10"
CRM = "/usr/libexec/mainstay/crm"
AGENTS = "/usr/lib/ocf/resource.d/heartbeat"
CASES = []


def case(hosts, members=None):
    """Registers a case with that many hosts, of which the first `members` form the cluster."""
    def register(function):
        CASES.append(pytest.param(function, hosts, members or hosts, id=function.__name__))
        return function

    return register


def online(*nodes):
    return rf"\* Online: \[ {' '.join(nodes)} \]"


def vip_on(node):
    return rf"\* VIP\s.*Started {node}"


def set_up(lab, admin, nodes):
    for host in lab.hosts.values():
        call("mount", "-t", "tmpfs", "-o", "size=4m,mode=0750", "mainstay-lab-store", host.root + STORE)
    lab.boot_all()
    admin.type("node1", f"mainstay cluster setup safe {' '.join(nodes)} --start --enable --wait=90")
    admin.configure_fencing(nodes)
    admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=2s")
    admin.type("node1", "mainstay constraint location VIP prefers node1=50")
    admin.type_until("node1", "mainstay status", expect=(online(*nodes), vip_on("node1")))
    wait_idle(admin, "node1")
    lab.owners.start(VIP)
    lab.owners.wait_single()


def wait_idle(admin, node):
    admin.type(node, f"{CRM}/crm_resource --wait")


def nobody_was_fenced(lab, admin):
    admin.claim(not lab.bmcs.switched, f"no node was fenced {lab.bmcs.switched or ''}")


@case(hosts=3)
def missing_corosync_conf(lab, admin):
    admin.type("node3", "mainstay cluster stop && mv /etc/corosync/corosync.conf /root/ && systemctl start --no-block mainstayd")
    admin.type_until("node3", "mainstay status", code=None, expect="corosync.conf", reject="with quorum", timeout=20)
    admin.type("node3", "mv /root/corosync.conf /etc/corosync/ && systemctl daemon-reload")
    admin.type_until("node3", "mainstay status", expect=online(*lab.hosts))
    nobody_was_fenced(lab, admin)


@case(hosts=2)
def fenced_node_returns(lab, admin):
    admin.type("node1", "mainstay stonith update ipmi-node1 pcmk_delay_base=30s && mainstay stonith update ipmi-node2 pcmk_delay_base=4s")
    admin.type("node1", "mainstay property set stonith-action=off")
    wait_idle(admin, "node1")
    lab.network.set_cables("node2", "down", ("eth0",))
    admin.type_until("node2", "mainstay status", expect="node1: UNCLEAN")
    admin.type("node2", "for name in a b c; do timeout 1 mainstay node attribute node2 $name=1; done", code=None)
    admin.type_until("node1", "mainstay stonith history", expect="of node2 .* successful")
    admin.type("node1", "mainstay resource create Survivor ocf:heartbeat:Dummy --wait", reject=MAY_BE_LOST)
    lab.network.set_cables("node1", "down", ("eth0",))
    lab.bmcs.boot("node2")
    admin.type_until("node2", "mainstay status", expect="partition WITHOUT quorum")
    lab.network.set_cables("node1", "up", ("eth0",))
    admin.type_until("node2", "mainstay status", expect=online("node1", "node2"))
    admin.type("node2", "mainstay status", expect="Survivor")


@case(hosts=3)
def failed_writes(lab, admin):
    for node in ("node2", "node3"):
        admin.type(node, f"cat /dev/zero >{STORE}/filler", code=1)
    admin.type("node1", "mainstay resource create Acked ocf:heartbeat:Dummy", code=6, expect=MAY_BE_LOST)
    admin.type("node1", "mainstay status", expect=("node2.*No space left", "node3.*No space left"))
    admin.type("node2", f"rm {STORE}/filler")
    admin.type_until("node2", f"grep -c Acked {STORE}/cib/cib.xml")


@case(hosts=2)
def concurrent_commands(lab, admin):
    admin.type("node1", "for k in $(seq 20); do mainstay resource create N$k ocf:heartbeat:Dummy --disabled; done")
    admin.type("node1", "mainstay tag create T VIP")
    admin.type("node1", "for k in $(seq 20); do ssh node$((k % 2 + 1)) mainstay tag update T add N$k & done; wait", reject="Error")
    admin.type("node2", "mainstay cib | grep -c '<obj_ref'", expect="^21$")


@case(hosts=3)
def refresh_of_offline_node(lab, admin):
    admin.type("node1", "mainstay node maintenance node1 --wait && mainstay cluster stop")
    admin.type("node2", "mainstay resource refresh VIP")
    wait_idle(admin, "node2")
    admin.type("node2", "mainstay status", expect=vip_on("node1"))


@case(hosts=4, members=3)
def added_node(lab, admin):
    admin.type("node1", *lab.bmcs.device_commands(["node4"]))
    admin.type("node1", "mainstay cluster node add node4")
    admin.type_until("node1", "mainstay status", expect="node4")
    wait_idle(admin, "node1")
    nobody_was_fenced(lab, admin)
    admin.type("node1", "mainstay cluster start node4")
    admin.type_until("node4", "mainstay status", expect=online(*lab.hosts))


@case(hosts=2)
def remote_node(lab, admin):
    admin.type("node1", "mainstay resource create far ocf:pacemaker:remote server=192.168.56.99 op start timeout=5s")
    wait_idle(admin, "node1")
    admin.type("node1", "mainstay status", expect="remote node far is offline", reject=("UNCLEAN", "must be fenced"))


@case(hosts=2)
def stalled_corosync(lab, admin):
    admin.type("node1", "mainstay property set maintenance-mode=true && mainstay cluster stop node2")
    admin.type("node1", "kill -STOP $(pidof corosync)")
    admin.type_until("node1", "mainstay status", code=None, expect="this status is stale", timeout=30)
    admin.type("node1", "kill -CONT $(pidof corosync)")
    admin.type_until("node1", "mainstay status", expect=online("node1"), reject="stale")


@case(hosts=3)
def damaged_store(lab, admin):
    since = time.time()
    admin.type("node3", f"kill -STOP $(pidof mainstayd); truncate -s 0 {STORE}/cib/*; kill -KILL $(pidof mainstayd)")
    journal_since(lab.hosts["node3"], since, "event=sync_done", unit="mainstayd", timeout=30)
    admin.type_until("node3", f"grep -c VIP {STORE}/cib/cib.xml")
    since = time.time()
    admin.type("node3", f"mount --bind -o ro {STORE}/cib {STORE}/cib && kill -KILL $(pidof mainstayd)")
    journal_since(lab.hosts["node3"], since, "event=sync_done", unit="mainstayd", timeout=30)
    admin.type("node1", "mainstay node attribute node1 later=1")
    admin.type_until("node1", "mainstay status", expect="node3.*Read-only file system")
    admin.type("node3", f"mount -o remount,bind,rw {STORE}/cib")
    admin.type_until("node3", f"grep -c later {STORE}/cib/cib.xml")
    nobody_was_fenced(lab, admin)


@case(hosts=2)
def restart_with_attributes(lab, admin):
    admin.type("node1", "mainstay resource create ping ocf:pacemaker:ping dampen=5s host_list=192.168.56.200 attempts=1 clone")
    for node in lab.hosts:
        admin.type_until(node, "mainstay cib | grep -c 'name=.pingd.'", expect="^2$")
    admin.type("node1", "mainstay constraint location VIP rule score=-INFINITY not_defined pingd")
    begin = time.monotonic()
    admin.type("node1", "systemctl restart mainstayd")
    wait_idle(admin, "node1")
    admin.type("node1", "mainstay status", expect=vip_on("node1"))
    admin.claim({entry.hosts for entry in lab.owners.since(begin)} == {("node1",)}, "the address was on node1 all the time")


@case(hosts=2)
def brief_network_outage(lab, admin):
    admin.type("node1", "ip addr flush dev eth1; ip link set eth1 down; sleep 1; ip link set eth1 up; ip addr add 192.168.56.1/24 dev eth1")
    wait_idle(admin, "node1")
    admin.type("node1", "mainstay status --full", expect=vip_on("node1"), reject="start on node1 returned")


@case(hosts=2)
def unit_with_slow_stop(lab, admin):
    unit = r"[Service]\nExecStart=/bin/sh -c \"trap 'sleep 6; exit' TERM; while :; do sleep 1; done\"\nSendSIGKILL=no\nTimeoutStopSec=1\n"
    for node in lab.hosts:
        admin.type(node, f'printf "{unit}KillMode=process\\n" >/etc/systemd/system/db.service && systemctl daemon-reload')
    admin.type("node1", "mainstay resource create DB systemd:db op stop timeout=100s && mainstay constraint location DB prefers node1=50")
    admin.type_until("node1", "mainstay status", expect=r"DB\s.*Started node1")
    wait_idle(admin, "node1")
    admin.type("node1", "mainstay node standby node1 --wait")
    admin.type("node1", "pgrep -f '^/bin/sh -c trap'", code=1)


@case(hosts=2)
def device_outage(lab, admin):
    admin.type("node1", "mainstay property set stonith-max-attempts=1 && mainstay stonith update ipmi-node2 pcmk_reboot_timeout=8s --wait")
    lab.bmcs.end("node2")
    lab.hosts["node2"].power_off()
    admin.type_until("node1", "mainstay stonith history", expect="of node2 .*failed")
    lab.bmcs.start("node2")
    admin.type_until("node1", "mainstay stonith history", expect="of node2 .* successful", timeout=60)


def remove_power_fencing(admin):
    admin.type("node1", "mainstay stonith delete ipmi-node1 && mainstay stonith delete ipmi-node2")


@case(hosts=2)
def device_named_watchdog(lab, admin):
    admin.type("node1", "mainstay stonith create watchdog fence_watchdog pcmk_host_list='node1 node2' --force")
    admin.type("node1", "mainstay property set stonith-watchdog-timeout=60s")
    remove_power_fencing(admin)
    lab.network.set_cables("node1", "down", ("eth0",))
    admin.type_until("node2", "mainstay stonith history", expect="of node1 .*(failed|successful)")
    admin.type("node2", "mainstay stonith history", reject="successful")


@case(hosts=2)
def fabric_fencing(lab, admin):
    for device in ("a", "b"):
        admin.type("node1", f"mainstay stonith create san-{device} fence_dummy status_file=/run/san-{device} "
                            "pcmk_host_list='node1 node2' meta provides=unfencing")
    admin.type("node1", "mainstay stonith level add 1 node2 san-a san-b")
    remove_power_fencing(admin)
    admin.type("node1", "mainstay resource create Data ocf:heartbeat:Dummy meta resource-stickiness=1000")
    admin.type("node1", "mainstay constraint location Data prefers node2=2000")
    admin.type_until("node1", "mainstay status", expect=r"Data\s.*Started node2")
    wait_idle(admin, "node1")
    admin.type("node2", "kill -STOP $(pidof corosync)")
    admin.type_until("node1", "mainstay status", expect=r"Data\s.*Started node1")
    admin.type("node1", "cat /run/san-a /run/san-b", expect="^offoff$")
    admin.say("the fenced node rejoins with its resource running: it stops that and leaves, without being unfenced")
    since = time.time()
    admin.type("node2", "kill -CONT $(pidof corosync)")
    admin.type_until("node2", "systemctl is-active mainstayd", code=3, expect="^inactive$")
    admin.type("node2", "ls /run/resource-agents", reject="Data")
    admin.type("node2", f"journalctl -u mainstayd --since=@{since:.6f}", expect="event=self_fenced", reject="action=on")
    admin.type("node1", "mainstay resource create Later ocf:heartbeat:Dummy --wait=30")
    admin.type("node2", "systemctl start mainstayd")
    admin.type_until("node1", "mainstay status", expect=r"Data\s.*Started node2")


FENCE_DISKS = r"""#!/bin/sh
eval "$(grep -E '^(action|devices)=')"
case ${1:+metadata}$action in
metadata*) echo '<resource-agent name="fence_disks"><parameters><parameter name="devices"/><parameter name="plug"/></parameters><actions>
  <action name="on" on_target="1" automatic="1"/><action name="off"/><action name="monitor"/></actions></resource-agent>' ;;
on) ls $(echo "$devices" | tr , ' ') >/run/registered ;;
monitor) echo "$devices" >/run/monitored ;;
esac
"""


@case(hosts=3)
def disks_change_without_a_restart(lab, admin):
    """storage.py does this with fence_scsi."""
    for host in lab.hosts.values():
        write(host.root, "/usr/sbin/fence_disks", FENCE_DISKS, 0o755)
        host.run("touch /run/a /run/b /run/c /run/d")
    admin.type("node2", "rm /run/d")
    admin.type("node1", "mainstay stonith create disks fence_disks devices=/run/a pcmk_host_list='node1 node2 node3' "
                        "op monitor interval=1s meta provides=unfencing && mainstay constraint location disks prefers node1")
    wait_idle(admin, "node1")
    since = time.time()
    with ThreadPoolExecutor() as clients:
        list(clients.map(lambda node, disk: admin.type_until(node, f"mainstay stonith update-scsi-devices disks add {disk}"),
                         ("node1", "node3"), ("/run/b", "/run/c")))
    admin.type("node2", "mainstay stonith update-scsi-devices disks add /run/d", code=1, expect="unfence node2.*keeps its former disks")
    admin.type("node2", "mainstay stonith update-scsi-devices disks remove /run/a")
    admin.type_until("node1", "cat /run/monitored", expect="^/run/b,/run/c$")
    for node in lab.hosts:
        admin.type(node, "paste -s /run/registered && systemctl restart mainstayd", expect=r"^/run/b\s/run/c$")
        admin.type_until(node, "mainstay status", expect=online(*lab.hosts), reject="unmanaged")
        wait_idle(admin, node)
    admin.type("node1", f"journalctl -u mainstayd --since=@{since:.6f}", expect="action=monitor", reject="resource=VIP action=stop")
    nobody_was_fenced(lab, admin)


def install_script(admin, node, name, edit):
    """A copy of the Dummy script, changed by a sed expression."""
    admin.type(node, f"sed '{edit}' {AGENTS}/Dummy >{AGENTS}/{name} && chmod +x {AGENTS}/{name}")


@case(hosts=2)
def interrupted_start(lab, admin):
    install_script(admin, "node2", "slow", "")
    install_script(admin, "node1", "slow", r"s,^dummy_start() {,&\n  touch /run/half; sleep 15,;s,^dummy_stop() {,&\n  rm -f /run/half,")
    admin.type("node1", "mainstay resource create Slow ocf:heartbeat:slow --disabled && mainstay constraint location Slow prefers node1=50")
    admin.type("node1", "mainstay resource enable Slow")
    admin.type_until("node1", "ls /run/half")
    admin.type("node1", "mainstay constraint location Slow avoids node1 && kill -KILL $(pidof mainstayd)")
    admin.type_until("node2", "ls /run/resource-agents", expect="Slow")
    admin.type("node1", "ls /run/half", code=2)


def outlive_mainstay(admin, before_start=""):
    """All of mainstay's processes on node1 die during a start, whose work continues in another session and as another user."""
    work = "su nobody -s /bin/sh -c 'exec sleep 777'"
    install_script(admin, "node2", "slow", "")
    install_script(admin, "node1", "slow", r"s,^dummy_start() {,&\n  /root/work,")
    write(admin.lab.hosts["node1"].root, "/root/work", f"#!/bin/sh\n(setsid sleep 777 &)\n{work}\n", 0o755)
    if before_start:
        admin.type("node1", before_start)
        admin.type_until("node1", "mainstay status", expect=online("node1", "node2"))
    admin.type("node1", "mainstay resource create Slow ocf:heartbeat:slow --disabled && mainstay constraint location Slow prefers node1=50")
    admin.type("node1", "mainstay resource enable Slow")
    admin.type_until("node1", "pgrep --count --full '^sleep 777'", expect="^2$")
    admin.type("node1", "mainstay constraint location Slow avoids node1 && pids=$(pidof mainstayd mainstay-agent-host) && "
                        "pids=\"$pids $(pgrep -x mainstay-reaper)\" && kill -STOP $pids && kill -KILL $pids")
    admin.type_until("node2", "ls /run/resource-agents", expect="Slow")
    admin.type("node1", "pgrep --list-full --full '^(sleep 777|/bin/sh /usr/lib/ocf.*slow)'", code=1)
    nobody_was_fenced(admin.lab, admin)


@case(hosts=2)
def script_outlives_mainstay(lab, admin):
    outlive_mainstay(admin)


@case(hosts=2)
def script_outlives_mainstay_without_cgroup(lab, admin):
    write(lab.hosts["node1"].root, "/etc/systemd/system/mainstayd.service.d/test.conf", "[Service]\nDelegate=no\n")
    outlive_mainstay(admin, "systemctl daemon-reload && mainstay cluster stop && mainstay cluster start")


@case(hosts=2)
def unusable_agent(lab, admin):
    for node in lab.hosts:
        install_script(admin, node, "gone", "")
    admin.type("node1", "mainstay resource create Kept ocf:heartbeat:gone && mainstay constraint location Kept prefers node2=50")
    admin.type_until("node1", "mainstay status", expect=r"Kept\s.*Started node2")
    wait_idle(admin, "node1")
    admin.type("node2", f"rm {AGENTS}/gone && systemctl restart mainstayd")
    admin.type_until("node1", "ls /run/resource-agents", expect="Kept")
    admin.claim(lab.bmcs.switched[:1] == [("node2", "off")], "node2 was fenced before its resource started elsewhere")


@case(hosts=2)
def crash_before_power_on(lab, admin):
    lab.bmcs.dead_boards.add("node2")
    admin.type("node1", "mainstay stonith fence node2")
    admin.claim(lab.bmcs.ignored.wait(30), "the first power-on had no effect")
    lab.bmcs.dead_boards.clear()
    admin.type("node1", "kill -KILL $(pidof mainstayd)")
    admin.type_until("node1", "mainstay status", code=None, expect=online(*lab.hosts))
    admin.claim(lab.bmcs.switched == [("node2", "off"), ("node2", "on")], "the next daemon switched node2 on")


@case(hosts=2)
def refused_input(lab, admin):
    admin.type("node1", "mainstay resource create C ocf:heartbeat:Dummy clone --disabled && echo '<cib/>' >empty.xml")
    before = admin.type("node1", "mainstay config").out
    for line in ("cluster cib-push empty.xml --config", "resource meta C-clone clone-max=1000000"):
        admin.type("node1", f"mainstay {line}", code=1)
    admin.claim(admin.type("node1", "mainstay config").out == before, "nothing has changed")
    admin.type("node1", "mainstay cluster stop --all")
    admin.type("node1", "mainstay quorum update wait_for_all=yes", code=1)


@case(hosts=2)
def unknown_setting(lab, admin):
    admin.type("node2", "echo 'watchdg = \"/dev/watchdog\"' >>/etc/mainstay/mainstay.conf && systemctl restart mainstayd")
    admin.type_until("node2", "mainstay status", expect=(online(*lab.hosts), r"mainstay\.conf.*watchdg"), timeout=20)


@pytest.mark.parametrize("function, node_count, members", CASES)
def test_safety(lab, admin, function, members):
    admin.chapter(function.__name__)
    set_up(lab, admin, list(lab.hosts)[:members])
    function(lab, admin)
    admin.claim(not lab.owners.doubles(0), "the address was never on two hosts")
