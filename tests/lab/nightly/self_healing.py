# SPDX-License-Identifier: Apache-2.0
"""The README's cluster returns to `Health: OK` after passing faults. The tests only read its status, and type no other command."""

import random
import re
import time
from functools import partial

import pytest

from harness import web_cluster
from harness.errors import LabError
from harness.faults import KINDS, STORE, Kind
from harness.manual import typed_lines
from harness.process import call, poll

HEALING_S = 300  # a retry after the longest pause, then the stable period
DROP_IN = "/etc/systemd/system/apache2.service.d"


def create_as_in_readme(lab, admin):
    lab.boot_all()
    for line in typed_lines("README.md", "A two-node cluster"):
        if device := re.search(r"pcmk_host_list=(\w+)", line):
            line = re.sub(r"ip=\S+ username=\S+ password=\S+ lanplus=1", lab.bmcs.parameters(device.group(1)), line)
        admin.type("node1", line)
    lab.client.start(web_cluster.VIP)
    lab.owners.start(web_cluster.VIP)


def await_health(lab, admin):
    """Returns the node that serves the page."""
    for node in lab.hosts:
        admin.type_until(node, "mainstay status", expect="^Health: OK", timeout=HEALING_S)
    owner = lab.owners.wait_single()
    lab.client.wait_answer(time.monotonic(), owner)
    return owner


def kill_apache(host):
    host.run("systemctl kill --signal=SIGKILL apache2", check=False)


def change_apache(setting, host):
    """Adds a line to Apache's unit and kills Apache. Returns the repair."""
    host.run(f"mkdir -p {DROP_IN} && printf '[Service]\\n%s\\n' '{setting}' >{DROP_IN}/fault.conf && systemctl daemon-reload")
    kill_apache(host)
    return lambda: host.run(f"rm {DROP_IN}/fault.conf && systemctl daemon-reload")


fail_starts = partial(change_apache, "ExecStartPre=/bin/false")
die_soon = partial(change_apache, "ExecStartPost=/usr/bin/systemd-run --on-active=3s --timer-property=AccuracySec=10ms "
                                  "systemctl kill --signal=SIGKILL apache2")


def fail_all_starts(host):
    others = [each for each in host.lab.hosts.values() if each is not host]
    repairs = [fail_starts(each) for each in (*others, host)]
    return lambda: [repair() for repair in repairs]


def end_bmc(host):
    host.lab.bmcs.end(host.name)
    return partial(host.lab.bmcs.start, host.name)


def cut_all_power(host):
    for name in host.lab.hosts:
        host.lab.bmcs.switch_off(name)
    return lambda: [host.lab.bmcs.switch_on(name) for name in host.lab.hosts]


def test_failures_of_resources(lab, admin):
    create_as_in_readme(lab, admin)
    active = await_health(lab, admin)

    admin.chapter("Apache is killed")
    kill_apache(lab.hosts[active])
    admin.type_until(active, "mainstay status", expect=("^Health: WARNING", f"The failures of Web on {active} will be cleared"))
    admin.claim(await_health(lab, admin) == active, "Apache has stayed on its node")
    admin.type(active, "mainstay events", expect="Web.*fail|fail.*Web")

    admin.chapter("The start fails on each node")
    repair = fail_all_starts(lab.hosts[active])
    admin.type_until(active, "mainstay status", expect=("^Health: CRITICAL", "No cleanup is required", "Next attempt to start Web on"))
    admin.type_until(active, "mainstay explain Web", expect="Next attempt to start Web on")
    admin.type_until(active, "mainstay status --json", expect='"next": "retry"')
    repair()
    await_health(lab, admin)
    admin.claim(not lab.owners.doubles(0), "the address was never on two nodes")


def test_service_that_keeps_dying(lab, admin):
    create_as_in_readme(lab, admin)
    first = await_health(lab, admin)
    admin.type(first, f"mainstay constraint location VIP prefers {first}=50")
    repair = die_soon(lab.hosts[first])
    status = admin.type_until(first, "mainstay status", expect=(f"Web is flapping on {first}", rf"Web\s.*Started (?!{first})"), timeout=90)
    second = re.search(r"Web\s.*Started (\w+)", status.out).group(1)
    moved = lab.client.wait_answer(time.monotonic(), second)
    repair()
    admin.claim(await_health(lab, admin) == second, "the service has not moved back to its preferred node")
    admin.claim(not lab.client.lost(moved), "no request was lost after the move")
    admin.type(first, "mainstay status", expect=f"Self-healing does not try Web on {first}, because that would interrupt")
    admin.type(first, f"mainstay plan --node-down {second}", expect=f"Self-healing would then try Web on {first} again")

    admin.chapter("The kept ban gives way when the other node fails")
    lab.hosts[second].power_off()
    lab.client.wait_answer(time.monotonic(), first)
    await_health(lab, admin)


def test_unreachable_bmc(lab, admin):
    create_as_in_readme(lab, admin)
    active = await_health(lab, admin)
    since = time.monotonic()
    repair = end_bmc(lab.hosts[active])
    admin.type_until(active, "mainstay status", expect=f"Next attempt to start ipmi-{active}", timeout=HEALING_S)
    repair()
    await_health(lab, admin)
    admin.claim(not lab.client.lost(since), "no request was lost")
    admin.type(active, "mainstay check", expect="^0 errors, 0 warnings$", reject="self-healing|does not start at boot")


def test_losses_of_nodes(lab, admin):
    create_as_in_readme(lab, admin)

    admin.chapter("One node loses power")
    active = await_health(lab, admin)
    lab.hosts[active].power_off()
    poll("fencing to power the node on", partial(lab.bmcs.is_on, active), 60)
    lab.bmcs.boot(active)
    await_health(lab, admin)

    admin.chapter("All nodes lose power, and one returns")
    cut_all_power(lab.hosts["node1"])
    lab.bmcs.boot("node1")
    admin.type_until("node1", "mainstay status", expect="mainstay quorum unblock --force")
    admin.claim(not lab.owners.current() and not lab.bmcs.is_on("node2"), "the lone node waits")

    admin.chapter("The other node returns too")
    lab.bmcs.boot("node2")
    await_health(lab, admin)
    admin.type("node1", "mainstay events --incidents --severity critical", expect=("power loss of all nodes", r"Downtime: .*VIP.*at least"))

    admin.chapter("The fenced node boots during a partition, and does not fence back")
    call("ip", "-n", lab.network.switch, "link", "set", "node1-eth0", "down")
    before = len(lab.bmcs.switched)
    poll("node2 to be fenced", lambda: ("node2", "on") in lab.bmcs.switched[before:], 60)
    lab.bmcs.boot("node2")
    admin.type_until("node2", "mainstay status", expect="mainstay quorum unblock --force")
    with pytest.raises(LabError):  # A node with quorum would fence after dc-deadtime, which is 20 s.
        poll("another fencing", lambda: len(lab.bmcs.switched) > before + 2, 40)
    call("ip", "-n", lab.network.switch, "link", "set", "node1-eth0", "up")
    await_health(lab, admin)
    admin.claim(not lab.owners.doubles(0), "the address was never on two nodes")


PASSING = (*KINDS, Kind("Apache killed", kill_apache), Kind("Apache cannot start", fail_starts, lasts=True),
           Kind("Apache cannot start anywhere", fail_all_starts, lasts=True), Kind("Apache keeps dying", die_soon, lasts=True),
           Kind("BMC unreachable", end_bmc, lasts=True), Kind("all power lost", cut_all_power, lasts=True))


def suffer(lab, kind, host, seconds):
    repair = kind.strike(host)
    if kind.lasts:
        time.sleep(seconds)
        try:
            lab.bmcs.switch_on(host.name) if kind.name == "power lost" else repair()
        except LabError:
            if kind not in KINDS:  # Otherwise, the fencing of the host has ended the fault.
                raise


def is_serving(lab):
    """Whether all nodes have joined, agree on that, and one serves the page."""
    online = f"Online: [ {' '.join(lab.hosts)} ]"
    try:
        has_joined = all(host.pid is not None and online in host.run("mainstay status wait 20 && mainstay status", check=False).out
                         for host in lab.hosts.values())
    except LabError:  # The host was fenced meanwhile.
        return False
    answers = lab.client.answers(time.monotonic() - 1)
    return has_joined and bool(answers) and answers[-1][0] > time.monotonic() - 1


@pytest.mark.parametrize("node_count", [2, 3])
def test_passing_faults(request, lab, admin):
    """Each fault begins as soon as the service is back, so it often meets the failures that earlier faults have left."""
    seed = request.config.option.seed or random.SystemRandom().randrange(1_000_000)
    dice = random.Random(f"{seed}/{len(lab.hosts)}")
    for host in lab.hosts.values():
        call("mount", "-t", "tmpfs", "-o", "size=16m,mode=0750", "mainstay-lab-store", host.root + STORE)
    lab.boot_all()
    web_cluster.create(admin, list(lab.hosts))
    admin.type("node1", "mainstay property set self-healing=true")
    lab.client.start(web_cluster.VIP)
    lab.owners.start(web_cluster.VIP)
    for number in range(request.config.option.days):
        kind, seconds = dice.choice(PASSING), dice.uniform(0, 15)
        node = dice.choice((lab.owners.wait_single(), dice.choice(list(lab.hosts))))
        admin.say(f"seed {seed}, fault {number + 1}: {kind.name} on {node}" + (f" for {seconds:.1f} s" if kind.lasts else ""))
        suffer(lab, kind, lab.hosts[node], seconds)
        poll("the service and all nodes to be back", partial(is_serving, lab), HEALING_S, 1)
        assert not lab.owners.doubles(0), "the address was on two nodes"
    await_health(lab, admin)
