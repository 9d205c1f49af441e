# SPDX-License-Identifier: Apache-2.0
"""Script agents on three fenced nodes: reports from other nodes, misbehaving scripts, many watches and a node's shutdown."""

import json
import shlex

import pytest

from harness.narrator import Narrator

NODES = ["node1", "node2", "node3"]
SETTLE = "/usr/libexec/mainstay/crm/crm_resource --wait --timeout=240s"
AGENT = r"""#!/bin/sh
[ "$1" = meta-data ] && exec sed -n 's/^#META //p' "$0"
#META <resource-agent name="Unruly"><version>1.0</version><parameters><parameter name="mode"><content type="string"/></parameter>
#META </parameters><actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
#META <action name="monitor" timeout="20s" interval="10s"/></actions></resource-agent>
state=$HA_RSCTMP/$OCF_RESOURCE_INSTANCE
case $1-$OCF_RESKEY_mode in
start-complain) echo "cannot open /srv/data" >&2; exit 1 ;;
start-hang) exec sleep 600 ;;
start-flood) yes flood >&2 ;;
start-swarm) for _ in $(seq 2000); do sleep 601 >/dev/null 2>&1 & echo $!; done >"$state" ;;
start-*) sleep 602 >/dev/null 2>&1 & echo $! >"$state" ;;
stop-*) [ ! -e "$state" ] || kill $(cat "$state") 2>/dev/null; rm -f "$state" ;;
monitor-*) [ -e "$state" ] && read -r pid <"$state" && kill -0 "$pid" || exit 7 ;;
esac
exit 0
"""


@pytest.fixture(scope="module")
def admin(request, open_lab, package):
    with open_lab(request.node, NODES, [package]) as lab:
        lab.boot_all()
        admin = Narrator(lab)
        for host in lab.hosts.values():
            path = "/usr/lib/ocf/resource.d/lab/Unruly"
            host.run(f"mkdir -p $(dirname {path}) && printf %s {shlex.quote(AGENT)} >{path} && chmod +x {path}")
        admin.type("node1", "mainstay cluster setup scripts " + " ".join(NODES))
        admin.type("node1", "mainstay cluster start --all")
        admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 node2 node3 \]", timeout=120)
        admin.configure_fencing(NODES)
        yield admin


def create(admin, name, node, words, only=True):
    """Creates a resource that prefers `node`, or that runs only there."""
    others = " ".join(other for other in NODES if other != node)
    place = f"avoids {others}" if only else f"prefers {node}=50"
    admin.type("node1", f"mainstay resource create {name} {words} --disabled && mainstay constraint location {name} {place} && "
               f"mainstay resource enable {name}")


def test_other_nodes_show_error_output_and_builds(admin):
    create(admin, "Bad", "node3", "ocf:lab:Unruly mode=complain")
    admin.type_until("node1", "mainstay status --full", expect=r"Bad start on node3 .*\n +> cannot open /srv/data")
    admin.type("node2", "mainstay explain Bad", expect="> cannot open /srv/data")

    admin.chapter("ACLs hide the output")
    admin.type("node1", "useradd -G haclient reader && mainstay acl role create all read xpath /cib && "
               "mainstay acl user create reader all && mainstay acl enable")
    admin.type("node1", "runuser -u reader -- mainstay status --full", expect="Bad start on node3", reject="/srv/data")
    admin.type("node1", "mainstay acl disable && mainstay resource delete Bad")

    admin.chapter("A new build on one node, and a restart of its daemon")
    admin.type("node1", "mainstay resource create D ocf:heartbeat:Dummy op monitor interval=5s clone --wait=60")
    admin.type_until("node1", "mainstay agent list", expect=[f"ocf:heartbeat:Dummy +{node} " for node in NODES], reject="different")
    digest = admin.type("node2", "cd /usr/lib/*/mainstay/agents && echo >>dummy.so && sha256sum dummy.so").out[:12]
    expected = [f"Dummy +node2 .* {digest}", "different builds of ocf:heartbeat:Dummy"]
    admin.type_until("node1", "mainstay agent list", expect=expected)
    admin.type("node2", "systemctl try-restart mainstayd")
    admin.type_until("node2", "mainstay agent list", expect=[*expected, "Dummy +node1", "Dummy +node3"])
    admin.type("node1", "mainstay status", reject="Failed")
    admin.type("node1", "mainstay resource delete D")


def test_unruly_scripts_affect_only_their_own_resources(admin):
    create(admin, "Good", "node2", "ocf:lab:Unruly op monitor interval=10min")
    admin.type_until("node1", "mainstay resource config Good", expect="Monitoring: events")
    create(admin, "swarm", "node2", "ocf:lab:Unruly mode=swarm op start timeout=200s op monitor interval=10min")
    admin.type("node1", SETTLE, timeout=260)
    for mode in ("hang", "flood"):
        create(admin, mode, "node2", f"ocf:lab:Unruly mode={mode} op start timeout=30s")
    admin.type_until("node2", "pgrep -fx 'sleep 600' && pgrep -fx 'yes flood'")
    old = admin.type("node2", "cat /run/resource-agents/Good").out.strip()
    admin.type("node2", f"kill -KILL {old}")
    admin.type_until("node2", f"pgrep -fx 'sleep 602' | grep -vx {old}")
    admin.type("node2", "pgrep -fx 'sleep 600' && pgrep -fx 'yes flood'")  # The recovery did not wait for their timeouts.
    admin.type("node1", SETTLE, timeout=260)
    failures = json.loads(admin.type("node1", "mainstay status --json").out)["failures"]
    failed = sorted((each["resource"], each["operation"]) for each in failures)
    assert failed == [("Good", "monitor"), ("flood", "start"), ("hang", "start")]
    admin.type("node1", "mainstay resource delete Good swarm hang flood")
    admin.type_until("node2", "pgrep -x 'sleep|yes'", code=1)


def test_150_resources_on_one_node_are_watched(admin):
    admin.type("node1", "mainstay node standby node1 node3")
    admin.type("node1", "mainstay resource create Many ocf:lab:Unruly op monitor interval=10min "
               "clone globally-unique=true clone-max=150 clone-node-max=150 && " + SETTLE, timeout=260)
    admin.type("node1", "mainstay cib | grep -c 'mainstay-watched=\"true\"'", expect=r"^150$")
    old = admin.type("node2", "pgrep -d' ' -fx 'sleep 602'").out.strip()
    admin.type("node2", f"kill -KILL {old}")
    admin.type_until("node2", "pgrep -cfx 'sleep 602'", expect=r"^150$", timeout=240)
    admin.type("node1", "mainstay resource delete Many && mainstay node unstandby --all", timeout=260)


def test_no_start_on_a_node_that_shuts_down(admin):
    """`anything` starts its daemon in a login session, which systemd ends before mainstayd stops the resource."""
    admin.type("node3", "systemctl unmask systemd-logind && systemctl start systemd-logind")
    create(admin, "S", "node3", "ocf:heartbeat:anything binfile=/usr/bin/sleep cmdline_options=603 op monitor interval=10min", only=False)
    admin.type_until("node1", "mainstay resource config S", expect=r"Monitoring: events \(on node3\)")
    admin.type("node3", "cat /proc/$(pgrep -fx '/usr/bin/sleep 603')/cgroup", expect=r"session-\w+\.scope")
    moment = admin.type("node1", "date +%s.%6N").out.strip()
    admin.lab.hosts["node3"].shut_down()
    admin.type_until("node1", "mainstay status", expect=[r"OFFLINE: \[ node3 \]", r"S\s.*Started node[12]"])
    admin.lab.hosts["node3"].boot()
    admin.type("node3", f"journalctl -u mainstayd --since @{moment}", expect="resource=S action=stop", reject="resource=S action=start")
    admin.type("node1", "mainstay stonith history", reject="node3")
