# SPDX-License-Identifier: Apache-2.0
"""The live status, the health check, explanations and graphs, and the metrics as a real Prometheus server reads them."""

import json
import pathlib
import re
import shlex

import pytest

from harness import files, web_cluster
from harness.running import ROOT
from nightly.broken_replicas import AGENT

SHIPPED = "/usr/share/mainstay/monitoring"
CHECK = "mainstay status --check"


@pytest.mark.parametrize("node_count", (2, 3))
def test_health_check_and_watch(lab, admin, host_names):
    lab.boot_all()
    admin.type("node1", CHECK, code=2, expect="^CRITICAL - cluster is not currently running")
    admin.type("node1", "systemd-run -u watch -p StandardOutput=file:/root/watch mainstay status --watch --json")
    latest = "tail -n 1 /root/watch"
    admin.type_until("node1", latest, expect='"error"')
    web_cluster.create(admin, host_names)
    admin.type_until("node1", CHECK, expect=rf"^OK - 2 resources running.* \| nodes_online={len(host_names)};.* resources_down=0;")
    admin.type("node1", "mainstay status", expect="^Health: OK - ")
    admin.type("node1", f"runuser -u nobody -- {CHECK}", code=3, expect="^UNKNOWN - ")
    admin.type_until("node1", latest, expect='"level":"OK"')

    admin.chapter("The watch continues through a restart and a hang of the daemon")
    admin.type("node1", "systemctl restart mainstayd")
    admin.type_until("node1", CHECK)
    admin.type("node1", "mainstay node maintenance node2")
    admin.type_until("node1", CHECK, code=1, expect="^WARNING - .*node2 is in maintenance mode")
    admin.type_until("node1", latest, expect="node2 is in maintenance mode")
    admin.type("node1", "mainstay node unmaintenance node2 --wait")
    admin.type("node1", f"systemctl kill --kill-who=main -s STOP mainstayd && {CHECK}", code=2, expect="did not respond")
    admin.type_until("node1", "grep -c 'did not respond' /root/watch")
    admin.type("node1", "systemctl kill --kill-who=main -s CONT mainstayd", code=None)
    admin.type_until("node1", latest, expect='"level":"OK"')

    admin.chapter("On a terminal")
    admin.type("node1", "script -qec 'stty rows 10; timeout --foreground --preserve-status 3 mainstay status --watch' /dev/null | cat -v",
               expect=("Health: .*OK", "more lines do not fit"))
    slow = "mainstay resource create Slow ocf:heartbeat:Delay startdelay=4 stopdelay=0 mondelay=0 --wait"
    admin.type("node1", f"script -qec '{slow}' /dev/null | cat -v", expect=r"Waiting for .*\(\d s\) start Slow on node")
    admin.type("node1", "mainstay resource restart Slow", reject="Waiting for")


@pytest.mark.requires("dot")
def test_root_cause_and_graph(lab, admin, host_names):
    lab.boot_all()
    web_cluster.create(admin, host_names)
    for line in ("resource create vpn-ip ocf:heartbeat:IPaddr2 ip=10.99.0.1 --force", "resource create vpn ocf:heartbeat:Dummy",
                 "resource create app ocf:heartbeat:Dummy", "constraint colocation add vpn with vpn-ip", "constraint order vpn then app",
                 "constraint order Site then app", "status wait"):
        admin.type("node1", f"mainstay {line}")
    admin.type("node1", CHECK, code=2, expect="^CRITICAL - vpn-ip, vpn and app are down")
    admin.type("node1", "mainstay explain app", expect=(r"1\. app .*vpn", r"2\. vpn .*with vpn-ip", "Root cause: vpn-ip cannot run"))
    admin.type("node1", "mainstay graph app | dot -Tplain", expect=("^edge app vpn ", "^edge app Web ", '^edge vpn "vpn-ip" '),
               reject="Warning|ipmi")

    web_cluster.add_user(admin, "alice", "read xpath /cib deny id Site")
    status, graph = web_cluster.request(admin, "alice", "/graph")
    assert (status, [each["id"] for each in graph["resources"]]) == (200, ["vpn-ip", "vpn", "app"])
    assert web_cluster.request(admin, "alice", "/graph/Web")[0] == 404
    assert web_cluster.request(admin, "alice", "/commands", ["status", "--watch"])[0] == 400


def query(expression):
    return f"promtool query instant http://127.0.0.1:9090 {shlex.quote(expression)}"


@pytest.mark.requires("prometheus")
@pytest.mark.parametrize("node_count", (3,))
def test_prometheus(lab, admin, host_names):
    lab.boot_all()
    web_cluster.create(admin, host_names, "--start")
    for node in host_names:
        admin.type(node, "systemctl enable --now mainstay-metrics.socket")
    settings = {"global": {"scrape_interval": "3s", "evaluation_interval": "3s"}, "rule_files": [f"{SHIPPED}/prometheus-rules.yml"],
                "scrape_configs": [{"job_name": "web", "static_configs": [{"targets": [f"{node}:9664" for node in host_names]}]}]}
    admin.type("node1", f"echo {shlex.quote(json.dumps(settings))} >/etc/prometheus/prometheus.yml && systemctl restart prometheus")
    admin.type_until("node1", query("count(count_over_time(mainstay_health[1m]) > 2)"), expect="=> 3 ")
    admin.type_until("node1", query("ALERTS"), reject="=>")

    admin.chapter("Every documented metric, and every query of the dashboard, has a sample")
    for host in lab.hosts.values():
        files.write(host.root, "/usr/lib/ocf/resource.d/site/Db", AGENT, 0o755)
    admin.type("node1", "mainstay resource create db ocf:site:Db promotable --wait")
    admin.type("node1", "mainstay node attribute node1 rack=1 && mainstay constraint location Site prefers node3=5")
    admin.type("node3", "systemctl kill --signal=SIGKILL apache2")
    admin.type_until("node1", query('ALERTS{alertstate="firing"}'), expect='MainstayResourceFailed.*node="node3", resource="Web"')
    documented = set(re.findall(r"^\| `((?:mainstay|ha_cluster)_\w+)`", pathlib.Path(ROOT, "docs/reference/metrics.md").read_text(), re.M))
    admin.shows_commands = False
    scrape = admin.type_until("node1", "curl -sSf http://node3:9664/metrics", expect=[rf"^{name}(_count)?[{{ ]" for name in documented])
    assert set(re.findall(r"^# TYPE (\w+)", scrape.out, re.M)) == documented
    shipped = lab.hosts["node1"].run(f"cat {SHIPPED}/*").out
    assert {re.sub(r"(?<=seconds)_(sum|count)$", "", name) for name in re.findall(r"\b(?:mainstay|ha_cluster)_\w+", shipped)} <= documented
    for panel in json.loads(lab.hosts["node1"].run(f"cat {SHIPPED}/grafana-dashboard.json").out)["panels"]:
        for target in panel["targets"]:
            admin.type_until("node1", query(target["expr"].replace("$cluster", "web")), expect="=>")
    admin.type("node1", "mainstay resource delete db")

    admin.chapter("A lost node, and a resource without a node")
    admin.type("node1", "mainstay constraint location Site avoids node1 node2")
    lab.hosts["node3"].power_off()
    admin.type_until("node1", query("ALERTS"), timeout=120,
                     expect=("MainstayNodeFenced", 'MainstayNodeOffline.*node="node3"', 'MainstayResourceDown.*resource="Web"'))
