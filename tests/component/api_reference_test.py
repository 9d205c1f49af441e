#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Checks docs/reference/openapi.json against the programs, and rest-api.md and json.md against openapi.json.

    api_reference_test.py BUILD [UNITTEST ARGUMENTS]

openapi.json is edited by hand. With MAINSTAY_WRITE_MANUAL=1 in the environment, the test first regenerates the pages' tables from it."""
import contextlib
import http.client
import json
import os
import pathlib
import re
import ssl
import subprocess
import sys
import unittest

from gate.gate_process import GateProcess

try:
    from jsonschema import Draft202012Validator, ValidationError
except ImportError:
    Draft202012Validator = None

BUILD = None
ROOT = pathlib.Path(__file__).resolve().parents[2]
REFERENCE = ROOT / "docs/reference"
API = json.loads((REFERENCE / "openapi.json").read_text(encoding="utf-8"))
SCHEMAS = API["components"]["schemas"]
OPERATIONS = {(method.upper(), path): operation for path, item in API["paths"].items() for method, operation in item.items()}
ROUTE_SOURCES = ("core/api/server/gate.cpp", "core/api/session/routes.cpp", "core/api/session/session.cpp")
BLOCK = re.compile(r"^(<!-- BEGIN ([\w ]+) -->\n).*?(^<!-- END -->$)", re.M | re.S)
REMEDY = "regenerate the tables: MAINSTAY_WRITE_MANUAL=1 tests/component/api_reference_test.py BUILD"

# The real outputs must contain every documented key, except these: the daemons are listed only on a machine that runs systemd.
UNREACHABLE_KEYS = {("Status", f"daemons[].{key}") for key in ("name", "active", "enabled")}
# The outages of a drill require a second node. tests/lab/nightly/drills.py validates them.
UNREACHABLE_KEYS |= {("Drills", f"drills[].{phase}[].{key}") for phase in ("outages", "restore_outages")
                     for key in ("resource", "downtime_ms", "before", "after")}
# So does an offline node. tests/lab/nightly/incidents.py validates it.
UNREACHABLE_KEYS |= {("Availability", f"nodes[].offline[].{key}") for key in ("from", "to")}
# Details require an agent that reports them. tests/lab/nightly/broken_replicas.py checks these keys.
UNREACHABLE_KEYS |= {("Status", f"details[].{key}") for key in ("resource", "node", "summary", "values", "fit_for_promotion")}
# Commands require an agent that declares them. daemon/agent_records_test.cpp checks these keys.
UNREACHABLE_KEYS |= {("Agent", f"actions[].{key}") for key in ("help", "arguments", "destructive")}
REQUEST_SCHEMAS = {"Login", "Command", "HostLogin", "HostCommand"}

# Replaces journalctl. It prints the log of the test's own daemon and sessions in the format short-unix.
JOURNALCTL = """#!/bin/sh
sed -E 's/^(<.>)?/1766584800.123456 node1 mainstayd[1]: /' '{log}'
"""

# node2 is lost and must be fenced. Web has reached its migration threshold, the start of Mail is pending, and Old is an orphan.
CIB = """<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" admin_epoch="0" epoch="9" num_updates="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config><cluster_property_set id="options"><nvpair id="healing" name="self-healing" value="true"/>
</cluster_property_set></crm_config><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>
  <primitive id="Fence" class="stonith" type="fence_example"/>
  <group id="Site">
    <primitive id="Web" {dummy}><operations><op id="Web-monitor" name="monitor" interval="10s"/></operations></primitive></group>
  <primitive id="Mail" {dummy}>
    <meta_attributes id="Mail-meta"><nvpair id="Mail-role" name="target-role" value="Started"/></meta_attributes></primitive>
  <clone id="DB-clone"><meta_attributes id="DB-meta"><nvpair id="DB-promotable" name="promotable" value="true"/></meta_attributes>
    <primitive id="DB" class="ocf" provider="pacemaker" type="Stateful"/></clone>
</resources><constraints><rsc_location id="Site-node1" rsc="Site" node="node1" score="50"/>
  <rsc_order id="Mail-later" first="Site" then="Mail" kind="Optional"/><rsc_ticket id="Mail-site" rsc="Mail" ticket="site"/>
</constraints></configuration>
<status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
  <transient_attributes id="1"><instance_attributes id="status-1">
    <nvpair id="status-1-failures" name="fail-count-Web#monitor_10000" value="INFINITY"/>
    <nvpair id="status-1-DB" name="master-DB" value="10"/>
  </instance_attributes></transient_attributes>
  <lrm id="1"><lrm_resources>
    <lrm_resource id="Web" {dummy}><lrm_rsc_op id="Web_last_0" {started}/>
      <lrm_rsc_op id="Web_last_failure_0" operation="monitor" interval="10000" call-id="2" rc-code="7" op-status="0"
        transition-key="2:1:0:x" transition-magic="0:7;2:1:0:x" last-rc-change="1766584800" exit-reason="no process"/></lrm_resource>
    <lrm_resource id="Mail" {dummy}><lrm_rsc_op id="Mail_last_0" operation="start" interval="0" call-id="-1" rc-code="193" op-status="-1"
      transition-key="3:1:0:x" transition-magic="-1:193;3:1:0:x"/></lrm_resource>
    <lrm_resource id="Old" {dummy}><lrm_rsc_op id="Old_last_0" {started}/></lrm_resource>
  </lrm_resources></lrm></node_state>
<node_state id="2" uname="node2" in_ccm="false" crmd="offline" join="down" expected="member"/></status></cib>
""".format(dummy='class="ocf" provider="heartbeat" type="Dummy"',
           started='operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:x"')


def name_of(reference):
    return reference["$ref"].rsplit("/", 1)[1]


def resolved(node):
    if "$ref" not in node:
        return node
    _, _, section, name = node["$ref"].split("/")
    return API["components"][section][name]


def closed(node):
    """Returns a copy that rejects undocumented keys. The published schemas allow them, because later releases add keys."""
    if isinstance(node, list):
        return [closed(item) for item in node]
    if not isinstance(node, dict):
        return node
    copy = {key: closed(value) for key, value in node.items()}
    return {**copy, "additionalProperties": False} if "properties" in node else copy


CLOSED_COMPONENTS = {"schemas": closed(SCHEMAS)}


def validate(name, value):
    Draft202012Validator({"$ref": f"#/components/schemas/{name}", "components": CLOSED_COMPONENTS}).validate(value)


def documented_keys(schema, path=""):
    """Yields (path, schema, is required) for each key. It does not follow references."""
    if "items" in schema:
        yield from documented_keys(schema["items"], path + "[]")
    for key, child in schema.get("properties", {}).items():
        child_path = f"{path}.{key}".lstrip(".")
        yield child_path, child, key in schema.get("required", ())
        yield from documented_keys(child, child_path)


def present_keys(name, schema, value, path=""):
    """Yields (schema name, path) for each key of a valid value."""
    if "$ref" in schema:
        yield from present_keys(name_of(schema), resolved(schema), value)
    elif "items" in schema:
        for item in value:
            yield from present_keys(name, schema["items"], item, path + "[]")
    elif "properties" in schema:
        for key, child in value.items():
            child_path = f"{path}.{key}".lstrip(".")
            yield name, child_path
            yield from present_keys(name, schema["properties"][key], child, child_path)


def table(header, rows):
    return "\n".join([f"| {' | '.join(header)} |", "|---" * len(header) + "|", *(f"| {' | '.join(row)} |" for row in rows)])


def schema_link(name, page="json.md"):
    return f"[{name}]({page}#{name.lower()})" if name == "Resource" or "x-commands" in SCHEMAS[name] else name


def type_text(schema):
    if "$ref" in schema:
        return schema_link(name_of(schema))
    if "items" in schema:
        return "array of " + type_text(schema["items"]) + ("" if "$ref" in schema["items"] else "s")
    return schema["type"] if isinstance(schema["type"], str) else " or ".join(schema["type"])


def keys_table(name):
    rows = []
    for path, schema, is_required in documented_keys(SCHEMAS[name]):
        # The table of errors lists the values of error.code.
        values = ", ".join(f"`{value}`" for value in schema.get("enum", ()) if name != "Error")
        rows.append((f"`{path}`", type_text(schema) + ("" if is_required else ", optional"),
                     schema["description"] + (f" Values: {values}." if values else "")))
    return table(("Key", "Type", "Description"), rows)


def output_section(name):
    schema = SCHEMAS[name]
    commands = "\n".join(f"    mainstay {command}" for command in schema["x-commands"])
    shape = f" The output is an {type_text(schema)}." if "items" in schema else ""
    parts = [commands, schema["description"] + shape]
    return "\n\n".join(parts + [keys_table(name)] if any(documented_keys(schema)) else parts)


def body_text(body):
    return ", ".join(schema_link(name_of(media["schema"])) if "$ref" in media["schema"] else f"`{media_type}`"
                     for media_type, media in body.get("content", {}).items())


def routes_table():
    return table(("Request", "Purpose", "Request body", "Response body"),
                 [(f"`{method} {path}`", each["summary"], body_text(each.get("requestBody", {})), body_text(each["responses"]["200"]))
                  for (method, path), each in OPERATIONS.items()])


def errors_table():
    errors = {status: response for each in OPERATIONS.values() for status, response in each["responses"].items() if "$ref" in response}
    return table(("Status", "`error.code`", "Cause"),
                 [(status, f"`{name_of(error)}`", resolved(error)["description"]) for status, error in sorted(errors.items())])


def regenerated(page):
    generators = {"keys": keys_table, "output": output_section, "routes": routes_table, "errors": errors_table}

    def replacement(block):
        kind, *args = block[2].split()
        return f"{block[1]}\n{generators[kind](*args)}\n\n{block[3]}"
    return BLOCK.sub(replacement, page)


class Description(unittest.TestCase):
    maxDiff = None

    def test_schemas_are_valid_and_every_key_has_a_description(self):
        for name, schema in SCHEMAS.items():
            Draft202012Validator.check_schema(schema)
            self.assertEqual([path for path, key, _ in documented_keys(schema) if not key.get("description")], [], name)

    def test_references_resolve(self):
        for section, name in re.findall(r'"\$ref": "#/components/(\w+)/([^"]+)"', json.dumps(API)):
            self.assertIn(name, API["components"][section])

    def test_routes_equal_those_in_the_sources(self):
        source = "".join((ROOT / name).read_text(encoding="utf-8") for name in ROUTE_SOURCES)
        routes = set(re.findall(r'"(/(?!api/)[\w/-]+)"', source))
        self.assertEqual(routes, {re.sub(r"\{\w+\}$", "", path) for path in API["paths"]})

    def test_error_codes_equal_those_in_the_sources(self):
        source = (ROOT / "core/api/session/messages.cpp").read_text(encoding="utf-8")
        codes = re.findall(r'(?:case (\d{3})|default):\s+return "(\w+)";', source)
        described = {(status, name_of(response))
                     for each in OPERATIONS.values() for status, response in each["responses"].items() if "$ref" in response}
        self.assertEqual({(status or "500", code) for status, code in codes}, described)
        self.assertCountEqual(SCHEMAS["Error"]["properties"]["error"]["properties"]["code"]["enum"], [code for _, code in codes])

    def test_undocumented_keys_are_rejected(self):
        validate("Error", {"error": {"code": "internal", "message": ""}})
        with self.assertRaises(ValidationError):
            validate("Error", {"error": {"code": "internal", "message": "", "undocumented": 1}})

    def test_pages_match_the_description(self):
        for path in (REFERENCE / "rest-api.md", REFERENCE / "json.md"):
            if os.environ.get("MAINSTAY_WRITE_MANUAL") == "1":
                path.write_text(regenerated(path.read_text(encoding="utf-8")), encoding="utf-8")
            page = path.read_text(encoding="utf-8")
            self.assertEqual(page, regenerated(page), REMEDY)

    def test_every_command_output_has_a_section(self):
        sections = re.findall(r"<!-- BEGIN output (\w+) -->", (REFERENCE / "json.md").read_text(encoding="utf-8"))
        self.assertCountEqual(sections, [name for name, schema in SCHEMAS.items() if "x-commands" in schema])


class RealOutputs(unittest.TestCase):
    """One scenario on a CIB file, a standalone daemon and its API server. It must reach every route and every key."""

    maxDiff = None

    def setUp(self):
        self.seen_keys = set()
        self.seen_operations = set()
        self.cookie = ""
        self.gate = GateProcess(BUILD)
        self.gate.write("journalctl", JOURNALCTL.format(log=self.gate.path("log")), 0o700)
        self.gate.environment["PATH"] = os.path.dirname(self.gate.path("journalctl")) + os.pathsep + os.environ["PATH"]
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        stack.enter_context(self.gate)

    def check(self, name, value):
        validate(name, value)
        self.seen_keys.update(present_keys(name, SCHEMAS[name], value))
        return value

    def mainstay(self, *args):
        result = subprocess.run([self.gate.program("mainstay"), *args], env=self.gate.environment, stdin=subprocess.DEVNULL,
                                capture_output=True, text=True, timeout=60)
        self.assertEqual(result.returncode, 0, (args, result.stderr))
        return result.stdout

    def output(self, name, *args):
        return self.check(name, json.loads(self.mainstay(*args)))

    @contextlib.contextmanager
    def send(self, method, path, body=None, headers=None):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        if path.startswith("/hosts"):
            context.set_alpn_protocols(["mainstay-host/1"])
            context.load_cert_chain(self.gate.path("gate/host.pem"))
        usual = {"Origin": f"https://127.0.0.1:{self.gate.port}", "Content-Type": "application/json", "Cookie": self.cookie}
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", self.gate.port, timeout=60, context=context)) as connection:
            connection.request(method, "/api/v1" + path, None if body is None else json.dumps(body), {**usual, **(headers or {})})
            with connection.getresponse() as response:
                yield response

    def request(self, status, method, path, body=None, headers=None):
        """Checks the request and its response against the description. Returns the body and the headers of the response."""
        route = next(each for each in API["paths"] if re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", each), path.split("?")[0]))
        operation = OPERATIONS[method, route]
        parameters = {resolved(each)["name"] for each in operation.get("parameters", ())}
        self.assertLessEqual({*(headers or ()), *re.findall(r"[?&](\w+)=", path)}, parameters)
        if body is not None and status == 200:
            validate(name_of(operation["requestBody"]["content"]["application/json"]["schema"]), body)
        with self.send(method, path, body, headers) as response:
            media_type = response.getheader("Content-Type").split(";")[0]
            content = response.readline() + response.readline() if media_type == "text/event-stream" else response.read()
        self.assertEqual(response.status, status, (method, path, body, content))
        self.assertIn(str(status), operation["responses"], (method, path))
        described = resolved(operation["responses"][str(status)])
        if status == 200:
            self.seen_operations.add((method, route))
            self.assertEqual([name for name in described.get("headers", ()) if name not in response.headers], [])
        if status != 304:
            self.assertIn(media_type, described["content"], (method, path))
            if media_type == "application/json":
                content = self.check(name_of(described["content"][media_type]["schema"]), json.loads(content))
        return content, response.headers

    def check_cib_file(self):
        self.gate.write("cib.xml", CIB)
        cib = self.gate.path("cib.xml")
        self.output("Status", "-f", cib, "status", "--json")
        for resource in ("Site", "DB-clone"):
            self.output("Explanation", "-f", cib, "explain", resource, "--json")
        self.output("Graph", "-f", cib, "graph", "--json")
        plan = self.output("Transition", "-f", cib, "plan", "--json")
        self.assertIn("Fence", [decision["verb"] for decision in plan["decisions"]])
        self.output("Transition", "simulate", "-x", cib, "--show-scores", "--json")
        self.output("ChangePlan", "-f", cib, "--plan=json", "resource", "disable", "Site")

    def check_login(self):
        self.request(200, "GET", "/version")
        for (method, path), operation in OPERATIONS.items():
            if "security" not in operation:
                self.request(401, method, path)
        login = {"user": self.gate.user, "password": self.gate.password}
        self.request(400, "POST", "/session", {})
        self.request(401, "POST", "/session", {**login, "password": "wrong"})
        self.request(403, "POST", "/session", login, {"Origin": "https://other.example"})
        self.cookie = self.request(200, "POST", "/session", login)[1]["Set-Cookie"].split(";")[0]
        self.assertEqual(self.cookie.split("=")[0], API["components"]["securitySchemes"]["session"]["name"])
        self.request(200, "GET", "/session")

    def check_changes(self):
        self.request(200, "POST", "/commands", {"words": ["property", "set", "stonith-enabled=false"], "reason": "test"})
        create = {"words": ["resource", "create", "Web", "ocf:heartbeat:Dummy", "state=" + self.gate.path("Web.state")]}
        plan, _ = self.request(200, "POST", "/plan", create)
        self.request(409, "POST", "/commands", {**create, "plan": "outdated"})
        self.request(412, "POST", "/commands", create, {"If-Match": '"0.0"'})
        conditions = {"If-Match": f'"{plan["version"]}"', "Idempotency-Key": "create-Web"}
        for _ in range(2):
            self.request(200, "POST", "/commands", {**create, "plan": plan["plan"]}, conditions)
        self.request(200, "POST", "/commands", {"words": ["resource", "enable", "Web", "--wait"]})
        self.request(200, "POST", "/commands", {"words": ["resource", "config"]})
        self.request(400, "POST", "/commands", {"words": []})
        self.request(403, "POST", "/commands", {"words": ["-f", self.gate.path("cib.xml"), "cib"]})
        self.request(501, "POST", "/plan", {"words": ["status"]})

    def check_config_file(self):
        self.request(200, "GET", "/config/schema")
        exported = self.request(200, "GET", "/config")[0].decode()
        apply = {"args": ["apply", "-", "--json", "--check"], "input": "tags: {all: [Web]}\n" + exported}
        plan, _ = self.request(200, "POST", "/plan", apply)
        self.assertEqual(plan["differences"], [{"action": "add", "path": ["tags", "all"], "old": None, "new": ["Web"], "line": 1}])
        self.request(409, "POST", "/commands", {**apply, "plan": "outdated"})
        self.check("ChangePlan", json.loads(self.request(200, "POST", "/commands", {**apply, "plan": plan["plan"]})[0]["output"]))
        self.assertFalse(self.request(200, "POST", "/plan", apply)[0]["changed"])
        web = exported[exported.index("  Web:"):exported.index("missing-sections")]
        many = exported.replace(web, web + "".join(web.replace("Web", f"Web{i}") for i in range(1000)))
        self.assertEqual(len(self.request(200, "POST", "/plan", {**apply, "input": many})[0]["differences"]), 1001)
        self.request(400, "POST", "/plan", {"args": ["apply", "-"]})
        self.request(403, "POST", "/plan", {"args": ["apply", self.gate.path("cib.xml")]})
        for reference in ("env: PATH", "file: " + self.gate.path("cib.xml")):
            text = "alerts: {a: {path: /bin/true, parameters: {token: {%s}}}}\nformat: 1" % reference
            self.assertIn("not available", self.request(400, "POST", "/plan", {**apply, "input": text})[0]["error"]["message"])

    def check_queries(self):
        self.request(200, "GET", "/status")
        self.request(304, "GET", "/status", headers={"If-None-Match": "*"})
        for path in ("/history?since=-1hour&until=now", "/explain/Web", "/agents", "/agents/ocf:heartbeat:Dummy", "/options", "/cib"):
            self.request(200, "GET", path)
        for path in ("/incidents?severity=info&resource=Web", "/availability?node=node1", "/audit"):
            self.request(200, "GET", path)
        self.request(404, "GET", "/explain/Missing")
        self.assertEqual(self.request(200, "GET", "/graph")[0], self.request(200, "GET", "/graph/Web")[0])
        self.request(200, "GET", "/views/resource?subject=Web")
        self.assertIn(b"Location", self.request(200, "POST", "/plan", {"args": ["constraint", "config"]})[0])
        self.output("Health", "status", "--check", "--json")
        event, data = self.request(200, "GET", "/events")[0].decode().splitlines()
        self.assertEqual(event, "event: changed")
        self.check("Changed", json.loads(data.removeprefix("data: ")))

    def check_host_routes(self):
        query = {"verb": "show-conf", "arguments": []}
        self.request(403, "POST", "/hosts/self", query)
        self.request(200, "POST", "/hosts", {"name": "node9", "user": self.gate.user, "password": self.gate.password})
        self.request(200, "POST", "/hosts/self", query)

    def check_undescribed_methods(self):
        for path in API["paths"]:
            for method in ("GET", "POST", "DELETE"):
                if (method, path) not in OPERATIONS:
                    with self.send(method, re.sub(r"\{\w+\}", "Web", path)) as response:
                        self.assertIn(response.status, (400, 404), (method, path))

    def check_operations(self):
        self.output("RollingReboot", "--plan=json", "cluster", "rolling-reboot")
        self.output("Drills", "--plan=json", "drill")
        words = ["drill", "resource", "Web", "--yes", "--json"]
        self.mainstay("resource", "update", "Web", "op", "monitor", "interval=1s")
        report = self.check("Drills", json.loads(self.request(200, "POST", "/commands", {"words": words})[0]["output"]))
        self.assertEqual([drill["result"] for drill in report["drills"]], ["passed"], report)

    def check_notices(self):
        self.mainstay("stonith", "create", "Fence", "fence_example", "action=off", "--disabled", "--force")
        self.assertIn("runs 'off' for a reboot", self.request(200, "GET", "/check")[0]["notices"][-1]["problem"])
        self.mainstay("stonith", "delete", "Fence")

    def check_commands(self):
        # A manual confirmation adds to the fencing history without running a fence agent.
        self.gate.write("nodes.xml", self.mainstay("cib").replace("</nodes>", '<node id="2" uname="node2"/></nodes>'))
        self.mainstay("cib", "push", self.gate.path("nodes.xml"), "--force")
        self.mainstay("stonith", "confirm", "node2", "--force")
        self.output("Status", "status", "--json")
        self.output("Events", "events", "--json")
        self.output("Audit", "audit", "--json")
        self.mainstay("status", "wait")
        self.output("Incidents", "events", "--incidents", "--json")
        self.output("Availability", "availability", "--json")
        self.gate.wait_for_plugin_builds()
        self.output("AgentBuilds", "agent", "list", "--json")
        self.output("Agents", "agents", "--json")
        self.output("Agent", "resource", "describe", "ocf:heartbeat:Dummy", "--json")
        self.output("Properties", "property", "describe", "--json")
        self.output("AgentTest", "agent", "test", "ocf:heartbeat:Dummy", "state=" + self.gate.path("test.state"), "--json")

    def test_outputs_match_the_description(self):
        self.check_cib_file()
        self.check_login()
        self.assertIn("fencing", [finding["check"] for finding in self.request(200, "GET", "/check")[0]["findings"]])
        self.check_changes()
        self.check_config_file()
        self.check_queries()
        self.check_operations()
        self.check_notices()
        self.check_host_routes()
        self.check_undescribed_methods()
        self.request(200, "DELETE", "/session")
        self.check_commands()
        self.assertEqual(self.seen_operations, set(OPERATIONS))
        documented = {(name, path) for name in SCHEMAS.keys() - REQUEST_SCHEMAS for path, _, _ in documented_keys(SCHEMAS[name])}
        self.assertEqual(documented - self.seen_keys - UNREACHABLE_KEYS, set(), "no output contained these documented keys")

    def test_args_is_an_alias_of_words(self):
        self.check_login()
        args = ["property", "set", "stonith-enabled=false"]
        self.assertEqual(self.request(200, "POST", "/plan", {"args": args})[0], self.request(200, "POST", "/plan", {"words": args})[0])
        self.request(400, "POST", "/plan", {"args": args, "words": args})


def is_cluster_node():
    """On a cluster node, 'events' and 'audit' would query the other nodes. Debian's example configuration does not count."""
    try:
        conf = pathlib.Path("/etc/corosync/corosync.conf").read_text(encoding="utf-8")
    except FileNotFoundError:
        return False
    return re.findall(r"(?m)^\s*ring0_addr:\s*(\S+)", conf) != ["127.0.0.1"]


def main():
    global BUILD
    BUILD = sys.argv.pop(1)
    if Draft202012Validator is None:
        print("skipped: python3-jsonschema 4 or later is not installed")
        return 77
    obstacle = ("only root can start login sessions" if os.geteuid() != 0 else
                "this machine is a cluster node" if is_cluster_node() else None)
    if obstacle:
        unittest.skip(obstacle)(RealOutputs)
    if not unittest.main(exit=False).result.wasSuccessful():
        return 1
    if obstacle:
        print(f"skipped the checks of real outputs: {obstacle}")
    return 77 if obstacle else 0


if __name__ == "__main__":
    sys.exit(main())
