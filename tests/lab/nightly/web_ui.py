# SPDX-License-Identifier: Apache-2.0
"""The web UI in Chromium: everyday tasks, and the agreement of its views with the command line.

The tests share one cluster for each number of nodes. Screenshots are saved in out/browser/."""

import json
import os
import re
import sys

import pytest

from harness import varied_cluster, web_cluster
from harness.narrator import Narrator
from harness.running import ROOT

pytest.importorskip("selenium")
sys.path.append(f"{ROOT}/tests/browser")
import axe  # noqa: E402
from browser import Browser, Keys, inside_network  # noqa: E402

pytestmark = pytest.mark.requires("chromedriver")
PICTURES = f"{ROOT}/out/browser"
MARKUP = '<img src=x onerror="alert(1)"> & <b>bold</b>'


class Page(Browser):
    """A browser window, and a shell on node1."""

    def __init__(self, lab, axe_source):
        super().__init__({name: f"192.168.56.{number}" for number, name in enumerate(lab.hosts, 1)})
        self.lab, self.admin, self.axe_source = lab, Narrator(lab), axe_source

    def cli(self, line, **checks):
        return self.admin.type_until("node1", f"mainstay {line}", **checks).out

    def status(self):
        return json.loads(self.lab.hosts["node1"].run("mainstay status wait >/dev/null 2>&1; mainstay status --json").out)

    def nodes_of(self, name, role=None):
        return sorted({node for each in instances(self.status()["resources"])[name] for node in each["nodes"]
                       if role in (None, each["role"])})

    def look(self, name):
        self.wait("the end of the message", lambda: not self.text("#toast"))
        self.check_appearance(name, self.axe_source, PICTURES)


def instances(resources, found=None):
    """The primitive instances at and below each configured resource."""
    found = {} if found is None else found
    for resource in resources:
        instances(resource.get("children", ()), found)
        found.setdefault(resource["id"].split(":")[0], []).extend(leaves(resource))
    return found


def leaves(resource):
    return [leaf for child in resource["children"] for leaf in leaves(child)] if "children" in resource else [resource]


@pytest.fixture(scope="module", params=(2, 3))
def window(request, open_lab, package):
    os.makedirs(PICTURES, exist_ok=True)
    axe_source = axe.load(PICTURES)
    nodes = [f"node{number + 1}" for number in range(request.param)]
    with open_lab(request.node, nodes, [package]) as lab:
        lab.boot_all()
        varied_cluster.create(Narrator(lab), nodes)
        with inside_network(lab.network.client), Page(lab, axe_source) as opened:
            opened.log_in("https://node1:2224/", "hacluster", web_cluster.PASSWORD)
            yield opened


@pytest.fixture
def page(window):
    window.status()
    window.driver.refresh()
    window.wait("the health banner", lambda: window.text(".health"))
    yield window
    assert [line for line in window.complaints() if "Failed to load resource" not in line] == []


def compare_with_status(page):
    status = page.status()
    page.go("overview")
    page.driver.refresh()
    page.wait_text(status["verdict"]["text"], selector=f".health.{status['verdict']['level'].lower()}")
    for node in status["nodes"]:
        name, state, load, _ = page.rows("[aria-label=Nodes]")[node["name"]]
        assert state == (next(key for key in ("maintenance", "standby", "online") if node[key]) if node["online"] else "offline")
        assert ("DC" in name, int(load)) == (node["dc"], sum(not each.startswith("ipmi") for each in node["resources"]))
    page.go("fencing")
    rows = page.rows("[aria-label=Devices]")
    assert all(name.startswith("ipmi") for name in rows)
    page.go("resources")
    page.driver.execute_script("""const next = () => document.querySelector('.fold[aria-expanded=false], .more button');
        while (next()) { next().click(); }""")
    assert not rows.keys() & page.rows().keys()
    rows |= page.rows()
    expected = instances(status["resources"])
    assert rows.keys() == expected.keys()
    for name, own in expected.items():
        _, state, nodes, agent, _ = rows[name]
        assert set(re.findall(r"node\d", nodes)) == {node for each in own for node in each["nodes"]}, name
        assert re.findall(r"(node\d)\s*promoted", nodes) == [each["nodes"][0] for each in own if each["role"] == "Promoted"], name
        assert state.startswith("started" if nodes else "disabled" if own[0].get("target_role") == "Stopped" else "stopped"), name
        assert ("unmanaged" in state) == (not all(each["managed"] for each in own)), name
        assert own[0]["id"].split(":")[0] != name or agent == own[0]["agent"]
    return expected


def test_views_agree_with_the_status(page):
    expected = compare_with_status(page)
    for name, own in expected.items():
        page.go(f"resource/{name}")
        for node, (_, state) in page.rows("[aria-label='State on each node']").items():
            roles = [each["role"].lower() for each in own if node in each["nodes"]]
            assert re.findall(r"\b(?:started|promoted|unpromoted|stopped)\b", state) == (roles or ["stopped"]), (name, node)
        assert not page.text("main .notice"), name
    for node in page.status()["nodes"]:
        page.go(f"node/{node['name']}")
        assert set(page.rows()) == {each["id"] for each in page.status()["resources"] if any(
            node["name"] in leaf["nodes"] for leaf in leaves(each))}


def constraint_facts(value):
    """Every name, role, action and score in the JSON of a constraint."""
    if isinstance(value, dict):
        ignored = ("id", "set_id", "type", "in_effect", "as_string")
        return [fact for key, each in value.items() if key not in ignored for fact in constraint_facts(each)]
    if isinstance(value, list):
        return [fact for each in value for fact in constraint_facts(each)]
    return [] if value in (None, "Started") else [str(value).lower()]


def test_constraints_agree_and_survive_their_forms(page):
    def configured():
        lists = json.loads(page.lab.hosts["node1"].run("mainstay constraint config --output-format=json").out)
        return {each["attributes"]["constraint_id"]: constraint_facts(each) for kind in lists.values() for each in kind}

    before = configured()
    page.go("constraints")
    rows = page.rows()
    assert rows.keys() == before.keys()
    for name, facts in before.items():
        assert [fact for fact in facts if fact not in " ".join(rows[name]).lower()] == [], name
        page.press("Edit", row=name)
        page.submit({})
        page.apply("No resource would")
    assert configured() == before
    page.wait_text("pgsql-ip runs with Promoted pgsql-clone", "promote pgsql-clone, then start pgsql-ip", "backup avoids erp")


def test_constraints_are_created_edited_and_deleted(page):
    page.go("constraints")
    sets = {"Resources of set 1": "reports", "Resources of set 2": "archive"}
    for kind, values, change, expected in (
            ("location", {"Resource": "reports", "Node": "node2", "Score": "5"}, {"Score": "-7"}, "reports node2 -7"),
            ("location rule", {"Resource": "pgsql-clone", "Role": "Promoted", "Rule": "site eq a"}, {"Rule": "site eq b"}, "Promoted.* b"),
            ("colocation", {"Resource": "reports", "With resource": "pgsql-clone"}, {"With role": "Unpromoted"}, "with Unpromoted"),
            ("colocation set", sets, {"Score": "-INFINITY"}, "set reports set archive.*score=-INFINITY"),
            ("order", {"First resource": "pgsql-clone", "Then resource": "reports"}, {"First action": "promote"}, "promote.*start reports"),
            ("order set", sets, {"Sequential": "false", "Kind": "Optional"}, "reports sequential=false set archive.*Optional"),
            ("ticket", {"Resource": "archive", "Ticket": "c"}, {"Loss policy": "freeze"}, "add c archive.*freeze"),
            ("ticket set", {**sets, "Ticket": "c"}, {"Ticket": "d"}, "ticket=d")):
        page.press("Add constraint")
        page.submit({"Type": kind, "ID": "trial", **values})
        page.apply()
        page.press("Edit", row="trial")
        page.submit(change)
        page.apply()
        page.cli("constraint config --output-format=cmd | grep trial", expect=expected)
        page.press("Delete", row="trial")
        page.apply()
        page.wait("the deletion", lambda: "trial" not in page.rows())


def test_fencing_and_properties(page):
    page.go("fencing")
    page.press("Add fence device")
    page.type("Search", "kdump")
    page.press("stonith:fence_kdump")
    page.submit({"Name": "kdump", "pcmk_host_list": "node2"})
    page.apply("kdump would be started")
    page.status()
    page.go("fencing")
    page.press("Add level")
    page.submit({"Target": "node2", "Devices": "kdump"})
    page.apply()
    page.press("Edit", row="kdump")
    page.submit({"Level": "2", "Devices": "kdump ipmi-node2"})
    page.apply()
    page.cli("stonith level config", expect="Level 2 - kdump,ipmi-node2", reject="Level 1")
    page.press("Delete", row="kdump, ipmi-node2")
    page.apply()
    page.press("kdump")
    page.press("Delete")
    page.apply()
    page.cli("stonith config", reject="kdump")

    secret = re.search(r"password=\S+", page.cli("stonith config ipmi-node2"))[0]
    page.go("resource/ipmi-node2?tab=Parameters")
    page.press("Advanced")
    assert secret.split("=")[1] not in page.driver.execute_script("return document.getElementById('field-password').value")
    page.submit({"pcmk_delay_max": "1s"})
    page.apply()
    page.cli("stonith config ipmi-node2", expect=(re.escape(secret), "pcmk_delay_max=1s"))
    for tab, name, command in (("Cluster properties", "stonith-timeout", "property config"),
                               ("Resource defaults", "failure-timeout", "resource defaults"),
                               ("Operation defaults", "timeout", "resource op defaults")):
        for value, check in (("77s", "expect"), ("", "reject")):
            page.status()
            page.go("properties")
            page.driver.refresh()
            page.press(tab)
            page.submit({name: value})
            page.apply()
            page.cli(command, **{check: f"{name}.*77s"})


def test_tasks_on_groups(page):
    page.go("resources")
    page.type("Search by name, agent, address or description", "56.21")
    assert list(page.rows()) == ["shop", "shop-ip"]
    page.press("shop")
    target = next(node for node in page.lab.hosts if node not in page.nodes_of("shop"))
    page.press("Move")
    page.submit({"Node": target})
    page.apply("Group shop", "would be moved")
    assert page.nodes_of("shop") == [target]
    for button, count in (("Disable", 0), ("Enable", 1)):
        page.press(button)
        page.apply("Group shop")
        assert len(page.nodes_of("shop")) == count
    page.press("Meta attributes")
    page.submit({"resource-stickiness": "200"})
    page.apply()
    page.press("Add member")
    page.press("ocf:heartbeat:IPaddr2")
    page.submit({"Name": "shop-ip2", "ip": "192.168.56.40", "cidr_netmask": "24"})
    page.apply("shop-ip2 would be started")
    page.admin.type_until(page.nodes_of("shop")[0], "ip -brief -4 addr", expect=r"56\.40/24")
    page.press("Operations")
    page.press("Edit", row="monitor")
    page.submit({"timeout": "45s"})
    page.apply()
    page.cli("resource config shop", expect=("resource-stickiness=200", "timeout=45s"))


def test_switchover_and_restart(page):
    target = page.nodes_of("pgsql", "Unpromoted")[-1]
    page.go("resource/pgsql-clone")
    page.press("Switch over")
    page.submit({"Node": target})
    page.apply("promoted", "pgsql-ip")
    assert page.nodes_of("pgsql", "Promoted") == page.nodes_of("pgsql-ip") == [target]
    host = page.lab.hosts[page.nodes_of("Web")[0]]
    before = host.run("systemctl show -P MainPID apache2").out
    page.go("resource/Web")
    page.wait_text(f"Web on {host.name}", "Every 10 s", selector="[aria-label='Monitor latency']")
    page.press("Restart")
    page.apply("Web")
    assert host.run("systemctl show -P MainPID apache2").out not in (before, "0\n")


def test_a_database_is_healthy_degraded_or_failed(page):
    def set_scores(nodes, score):
        for node in nodes:
            page.admin.type("node1", f"/usr/libexec/mainstay/crm/crm_attribute -N {node} -l reboot -n master-pgsql -v {score}")

    def show(state, banner, *texts):
        page.go("overview")
        page.wait_text(*texts, selector=banner)
        page.resize(1280, 800)
        page.picture(f"{PICTURES}/database-{state}.png")
        page.go("resource/pgsql-clone")
        page.wait_text("Promotion score")
        page.picture(f"{PICTURES}/database-{state}-clone.png")

    (primary,), replicas = page.nodes_of("pgsql", "Promoted"), page.nodes_of("pgsql", "Unpromoted")
    try:
        show("healthy", ".health.ok", "running")
        page.go("overview")
        assert primary in page.text(".resources")
        set_scores(replicas, "-INFINITY")
        show("degraded", ".health.warning", "cannot fail over")
        page.go("overview")
        page.wait_text("pgsql-clone cannot fail over", "The promotion scores are", selector=".problems")
        assert page.driver.execute_script("return document.querySelectorAll('.problems li').length") == 1
        page.cli(f"resource ban pgsql-clone {primary} --promoted")
        show("failed", ".health.critical", "pgsql-clone is not promoted")
    finally:
        page.cli("resource clear pgsql-clone")
        set_scores(replicas, 5)
        page.resize(1440, 900)
    page.wait_text("running", selector=".health.ok")


def test_a_broken_replica_is_shown_with_its_details(page):
    """The private attribute stands for an agent's report. broken_replicas.py tests the way from the agent to it."""
    replica = page.nodes_of("pgsql", "Unpromoted")[0]
    update = f"/usr/libexec/mainstay/crm/attrd_updater -p -N {replica} -n '#mainstay-details-pgsql'"
    page.admin.type("node1", rf"{update} -U 'fit_for_promotion=false\nsummary={MARKUP}\nlag_seconds=12'")
    try:
        page.go("overview")
        page.wait_text(f"The replica of pgsql-clone on {replica} is broken", MARKUP, selector=".problems")
        page.go("resource/pgsql-clone")
        page.wait_text("Details from the agent", "broken replica", "lag_seconds = 12")
        page.look("broken-replica")
    finally:
        page.admin.type("node1", f"{update} -D")


def test_a_form_does_not_overwrite_a_change_that_it_has_not_shown(page):
    page.go("constraints")
    page.press("Edit", row="mail-home")
    page.cli("constraint location add mail-home mail node2 score=70 --force")
    page.submit({"Score": "60"})
    page.wait_text("Another user has changed this", selector="#dialog")
    page.press("Cancel")
    page.cli("constraint location config --full", expect=r"score:70\) \(id:mail-home")


def test_maintenance_by_keyboard(page):
    page.go("overview")
    for name in ("node2", "Start maintenance"):
        page.tab_to(name)
        page.keys(Keys.ENTER)
    page.wait("a plan", lambda: page.text("#dialog .plan"))
    page.keys(Keys.ESCAPE)
    assert page.focused() == "Start maintenance"
    page.keys(Keys.ENTER)
    page.wait("a plan", lambda: page.text("#dialog .plan"))
    page.tab_to("Apply")
    page.keys(Keys.ENTER)
    page.wait_text("node2 is in maintenance mode", selector=".health.warning")
    compare_with_status(page)
    page.go("overview")
    page.press("End maintenance")
    page.apply()
    page.wait_text("running", selector=".health.ok")


def test_configuration(page):
    page.go("configuration")
    assert page.driver.execute_script("return document.querySelector('textarea').value") == page.cli("config export 2>/dev/null")
    page.submit({"YAML": "properties:\n  bach-limit: 9\nformat: 1"})
    page.wait_text("input:2", "batch-limit", selector="#dialog [role=alert]")
    page.press("Cancel")
    page.cli("property set migration-limit=2")
    page.submit({"YAML": "properties:\n  batch-limit: 9\nformat: 1"})
    page.wait_text("Another user has changed this", selector="#dialog [role=alert]")
    page.press("Cancel")
    page.press("Overwrite that change")
    page.press("Preview")
    page.apply("Configuration changes", "batch-limit", "migration-limit")
    page.cli("property config", expect="batch-limit: 9")
    page.press("Checkpoints")
    page.press("Compare")
    page.apply("remove", "batch-limit")
    page.cli("property config", reject="batch-limit")
    page.press("Checks")
    page.press("Run checks")
    page.wait_text("failover", selector=".checks")
    report = json.loads(page.cli("check --json", code=None))
    assert {name: cells[1] for name, cells in page.rows().items()} == {each["id"]: each["result"] for each in report["checks"]}
    page.look("checks")
    page.press("Command")
    page.submit({"Command": "constraint config"})
    page.wait_text(page.cli("constraint config").strip(), selector="#dialog .output")


def test_what_if_and_the_loss_of_a_node(page):
    lost = list(page.lab.hosts)[-1]
    page.go("what-if")
    for event, label, subject in (("fail", "Resource", f"erp-ip@{page.nodes_of('erp')[0]}"), ("", "Node", lost)):
        page.type("Event", event)
        page.type(label, subject)
        plan = json.loads(page.lab.hosts["node1"].run(f"mainstay plan --json --{event or 'node-down'} {subject}").out)
        assert plan["steps"]
        page.wait_text(plan["summary"], *(step["text"] for step in plan["steps"]))
    page.lab.hosts[lost].power_off()
    page.cli("stonith history", expect=f"of {lost} .* successful")
    page.lab.bmcs.boot(lost)
    page.cli("status --check", timeout=120)
    compare_with_status(page)
    page.go("timeline")
    page.type("Severity of incidents", "critical")
    page.type("Node", lost)
    page.wait_text(f"{lost} was lost", selector="[aria-label=Incidents]")
    page.wait("the chart", lambda: page.driver.execute_script(
        "return document.querySelector('.track .fenced') && document.querySelector('.track .unplanned')"))
    assert not page.driver.execute_script("return document.querySelector('.incident .info')")


def test_failures_and_appearance(page):
    page.go("overview")
    page.admin.type(page.nodes_of("mail")[0], "systemctl kill -s KILL mail")
    page.cli("resource update vpn-ip ip=10.99.0.1 cidr_netmask= --force")
    compare_with_status(page)
    assert list(page.rows())[:3] == ["vpn", "vpn-ip", "mail"]
    page.go("overview")
    page.driver.refresh()
    page.wait_text("vpn-ip is down", "Unable to find nic", "This also keeps vpn down", "mail-app failed earlier")
    for view in ("overview", "resources", "resource/erp", "resource/vpn", "resource/backup", "resource/VIP?tab=Parameters", "timeline",
                 "resource/pgsql?tab=Operations", "what-if?node=node2", "constraints", "fencing", "properties", "configuration",
                 "configuration?tab=Checkpoints", "new", "node/node1"):
        page.go(view)
        page.look(re.sub(r"\W+", "-", view))
    page.press("Start standby")
    page.wait("a plan", lambda: page.text("#dialog .plan"))
    page.resize(390, 500)
    assert page.driver.execute_script("return document.querySelector('#dialog .primary').getBoundingClientRect().bottom <= innerHeight")
    page.look("plan")
    page.press("Cancel")
    page.go("constraints")
    page.press("Edit", row="storage-then-erp")
    page.look("constraint-form")
    page.go("resource/vpn-ip?tab=Parameters")
    page.submit({"ip": "192.168.56.12"})
    page.apply()
    page.status()
    page.go("overview")
    page.press("Clean up", row="mail-app")
    page.apply()
    page.wait_text("running", selector=".health.ok")


def test_text_stays_text_and_acls_apply(page):
    page.cli(f"resource description reports '{MARKUP}'")
    for view in ("resources", "resource/reports"):
        page.go(view)
        page.wait_text(MARKUP)
    web_cluster.add_user(page.admin, "alice", "read xpath /cib deny id reports deny id Site")
    with Page(page.lab, None) as other:
        other.log_in("https://node1:2224/#resources", "alice", web_cluster.PASSWORD)
        assert "erp" in other.rows() and "reports" not in other.rows()
        other.press("erp")
        other.press("Disable")
        other.press("Apply")
        other.wait_text("ACLs do not allow alice", selector="#dialog [role=alert]")
    for path in ("/views/checkpoints", "/views/checkpoint?subject=1", "/views/latency?subject=Web", "/views/resource?subject=Web"):
        assert list(web_cluster.request(page.admin, "alice", path)[1]) == ["error"]
    page.cli("acl disable")


def test_restart_and_silence_of_the_node(page):
    page.go("overview")
    page.admin.type("node1", "systemctl restart mainstayd")
    page.cli("node standby node2")
    page.wait_text("node2 is in standby", selector=".health")
    page.cli("node unstandby node2")
    page.lab.network.set_cables("node1", "down", ("eth1",))
    try:
        page.wait_text("No response from node1", "old", "node2", selector=".health.warning")
    finally:
        page.lab.network.set_cables("node1", "up", ("eth1",))
    page.wait_text("nodes online", selector=".health")
