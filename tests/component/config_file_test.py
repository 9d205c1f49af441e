#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Configuration files with real agents and a standalone daemon: config_file_test.py BUILD [UNITTEST ARGUMENTS]"""
import json
import os
import pathlib
import pty
import re
import shlex
import subprocess
import sys
import unittest

from gate.gate_process import GateProcess

try:
    import jsonschema
    import yaml
except ImportError as error:
    print(f"skipped: {error}")
    sys.exit(77)

BUILD = sys.argv.pop(1)
ROOT = pathlib.Path(__file__).resolve().parents[2]
SCHEMA = json.loads((ROOT / "docs/reference/config.schema.json").read_text(encoding="utf-8"))
EMPTY_CIB = '<cib><configuration><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes></configuration></cib>'


def commands(page, heading):
    """The commands of a section that create the configuration."""
    text = (ROOT / page).read_text(encoding="utf-8").split(f"\n## {heading}\n")[1].replace("\\\n", "")
    text = re.split(r"\n(?:## |### Daily work)", text)[0]
    for name, value in re.findall(r"^(\w+)=(\S+)$", text, re.M):
        text = text.replace(f"${name}", value)
    lines = re.findall(r"^ *mainstay (?:-f \S+ )?((?:resource|constraint|property|stonith create) .*)", text, re.M)
    return [shlex.split(re.sub(r" --wait\S*", "", line)) for line in lines]


def guides():
    def storage(heading):
        return commands("docs/howto/storage.md", heading)

    readme = commands("README.md", "A two-node cluster")
    ipmi = [each for each in readme if each[2].startswith("ipmi-")]
    files = storage("File system on a shared disk")
    return {"apache": readme, "drbd": ipmi + storage("DRBD and Apache"), "nfs": ipmi + storage("LVM and NFS"),
            "gfs2": ipmi + storage("GFS2"), "scsi": storage("SCSI reservations on iSCSI"), "sbd": storage("SBD fencing") + files,
            "watchdog": storage("Watchdog fencing") + files,
            **{name: ipmi + commands(f"docs/howto/{name}.md", "Create the resources")
               for name in ("haproxy", "mariadb", "postgresql-paf", "redis")},
            "postgresql": ipmi + commands("docs/howto/postgresql.md", "Set up")}


def yaml_blocks(page):
    return "".join(re.findall(r"^```yaml\n(.*?)^```", (ROOT / page).read_text(encoding="utf-8"), re.M | re.S))


class NodeTest(unittest.TestCase):
    def setUp(self):
        self.node = GateProcess(BUILD).__enter__()
        self.addCleanup(self.node.__exit__)
        self.node.environment.update(IPMI_PASSWORD="…", REPLICATION_PASSWORD="REPLICATION_PASSWORD")
        self.file = self.node.path("cluster.yaml")

    def mainstay(self, *args, code=0, text=""):
        result = subprocess.run([self.node.program("mainstay"), *args], env=self.node.environment, input=text, capture_output=True,
                                encoding="utf-8", timeout=120)
        self.assertEqual(result.returncode, code, (args, result.stdout, result.stderr))
        return result.stderr if code else result.stdout

    def empty_cib(self):
        self.node.write("cib.xml", EMPTY_CIB)
        return "-f", self.node.path("cib.xml")

    def write_group(self, *members):
        group = {name: {"agent": "ocf:heartbeat:Dummy", "parameters": {"state": self.node.path(name)}} for name in members}
        document = {"properties": {"stonith-enabled": False}, "resources": {"G": {"group": group}}, "format": 1}
        self.node.write("cluster.yaml", yaml.dump(document, sort_keys=False))


class Examples(NodeTest):
    def test_examples_equal_their_guides(self):
        examples = {path.stem: path for path in (ROOT / "docs/examples").glob("*.yaml")}
        self.assertCountEqual(examples, guides())
        self.assertIn(yaml_blocks("docs/configuration-as-code.md"), examples["apache"].read_text(encoding="utf-8"))
        for name, steps in guides().items():
            with self.subTest(name):
                jsonschema.Draft7Validator(SCHEMA).validate(yaml.safe_load(examples[name].read_bytes()))
                cib = self.empty_cib()
                for step in steps:
                    self.mainstay(*cib, *step, "--force")  # Not every agent is installed.
                self.mainstay(*cib, "plan", examples[name], "--exit-code")


class Commands(NodeTest):
    def test_schema_is_current(self):
        self.assertEqual(json.loads(self.mainstay("config", "schema")), SCHEMA, "regenerate it with 'mainstay config schema'")
        jsonschema.Draft7Validator.check_schema(SCHEMA)
        self.assertFalse(jsonschema.Draft7Validator(SCHEMA).is_valid({"format": 1, "resources": {"A": {"agnet": "lsb:a"}}}))

    def test_reference_applies_and_exports(self):
        text, cib = yaml_blocks("docs/reference/config-file.md"), self.empty_cib()
        self.mainstay(*cib, "apply", "-", text=text)
        for form in (text, *(self.mainstay(*cib, "config", "export", *option) for option in ([], ["--json"], ["--with-state"]))):
            jsonschema.Draft7Validator(SCHEMA).validate(yaml.safe_load(form))
            self.mainstay(*cib, "plan", "-", "--exit-code", text=form)

    def test_agents_validate(self):
        for resource, message in (("IPadr2", "Did you mean 'IPaddr2'"), ("IPaddr2", "required parameter 'ip'"),
                                  ("IPaddr2, parameters: {ip: 192.0.2.1, cidr_netmsk: 24}", "Did you mean 'cidr_netmask'"),
                                  ("IPaddr2, parameters: {ip: 192.0.2.999}", "the agent rejects")):
            text = f"resources:\n  A: {{agent: ocf:heartbeat:{resource}}}\nformat: 1"
            self.assertRegex(self.mainstay("plan", "-", text=text, code=1), f"input:2: .*{message}")
            self.assertIn(message, self.mainstay("plan", "-", "--force", text=text))

    def test_secret_file_is_relative_to_the_configuration(self):
        self.node.write("url", "https://example.org/hunter\r\n")
        self.node.write("cluster.yaml", "alerts: {hook: {path: /bin/true, recipients: {to: {file: url}}}}\nformat: 1")
        output = self.mainstay("apply", self.file, "--json") + self.mainstay("config", "export")
        self.assertIn('"https://example.org/hunter"', self.mainstay("cib"))
        self.assertNotIn("hunter", output + pathlib.Path(self.node.path("log")).read_text(encoding="utf-8"))

    def test_plan_id_covers_the_cluster_and_the_file(self):
        def plan_id():
            return json.loads(self.mainstay("plan", self.file, "--json"))["plan"]

        self.write_group("A")
        self.mainstay("plan", self.file, "--exit-code", code=5)
        outdated = plan_id()
        self.mainstay("node", "attribute", "node1", "rack=1")
        self.mainstay("--if-plan", outdated, "apply", self.file, code=4)
        self.mainstay("--if-version", "0.0", "apply", self.file, code=3)
        edited = pathlib.Path(self.file).read_text(encoding="utf-8") + "tags: {all: [A]}"
        self.mainstay("--if-plan", plan_id(), "apply", "-", text=edited, code=4)
        self.mainstay("--if-plan", plan_id(), "apply", self.file, "--wait")
        self.assertFalse(json.loads(self.mainstay("apply", self.file, "--json"))["changed"])

    def test_wait_reports_a_failed_start(self):
        text = "properties: {stonith-enabled: false}\nformat: 1\nresources: {A: {agent: ocf:heartbeat:Dummy, parameters: {state: %s}}}"
        self.assertIn("A did not start", self.mainstay("apply", "-", "--wait", text=text % self.node.path("missing/A"), code=1))

    def test_deletion_requires_confirmation(self):
        self.write_group("A", "B")
        self.mainstay("apply", self.file, "--wait")
        self.write_group("B")
        self.assertIn("also interrupts B", self.mainstay("plan", self.file))
        self.assertIn("--yes", self.mainstay("apply", self.file, code=1))
        self.mainstay("resource", "unmanage", "A")
        self.assertIn("unmanaged", self.mainstay("apply", self.file, "--yes", code=1))
        self.mainstay("resource", "manage", "A")
        for answer, meanwhile, code in ((b"n\n", "status", 1), (b"y\n", "node attribute node1 rack=1", 4), (b"y\n", "status", 0)):
            terminal, device = pty.openpty()
            process = self.node.start(self.node.program("mainstay"), "apply", self.file, "--wait", stdin=device, stderr=device)
            os.close(device)
            with open(terminal, "r+b", buffering=0) as stream:
                next(line for line in stream if b"[y/N]" in line)
                self.mainstay(*meanwhile.split())
                stream.write(answer)
                self.assertEqual(process.wait(60), code)
            self.assertEqual([os.path.exists(self.node.path(name)) for name in "AB"], [code != 0, True])


if __name__ == "__main__":
    unittest.main()
