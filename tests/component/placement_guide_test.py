#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the commands of docs/placement.md on a CIB file, and checks what the page states: placement_guide_test.py MAINSTAY"""
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

from cpp_source import ROOT

MAINSTAY = None
RESOURCES = ("DB", "App1", "App2", "Proxy", "VM1", "VM2")
ONLINE = 'in_ccm="true" crmd="online" join="member" expected="member"'
CIB = f"""<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1"><configuration>
<crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources>{"".join(f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy"/>' for name in RESOURCES)}</resources>
<constraints/></configuration>
<status><node_state id="1" uname="node1" {ONLINE}/><node_state id="2" uname="node2" {ONLINE}/></status></cib>"""


class PlacementGuide(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.file = pathlib.Path(directory.name) / "cib.xml"
        self.file.write_text(CIB, encoding="utf-8")
        self.edit("property set stonith-enabled=false")

    def run_mainstay(self, *args):
        result = subprocess.run([MAINSTAY, *args], capture_output=True, text=True, check=False)
        self.assertEqual(result.returncode, 0, (args, result.stderr))
        return result.stdout

    def edit(self, command):
        self.run_mainstay("-f", self.file, *shlex.split(command))

    def follow(self, heading):
        section = (ROOT / "docs/placement.md").read_text(encoding="utf-8").split(f"## {heading}\n")[1].split("\n## ")[0]
        for command in re.findall(r"(?m)^    mainstay (.*)", section):
            self.edit(command)

    def starts(self):
        """Maps each resource that starts to its node, in the order of the starts."""
        output = self.run_mainstay("simulate", "-S", "-x", self.file)
        return dict(re.findall(r"Resource action: (\w+) +start on (\w+)", output))

    def test_rule_excludes_nodes(self):
        self.follow("Rules")
        self.assertEqual(self.starts()["DB"], "node2")
        self.edit("node standby node2")
        self.assertNotIn("DB", self.starts())

    def test_sets_order_and_colocate(self):
        self.follow("Resource sets")
        self.edit("constraint location DB prefers node2")
        starts = self.starts()
        order = [name for name in starts if name in ("DB", "App1", "App2", "Proxy")]
        self.assertEqual((order[0], order[3]), ("DB", "Proxy"))
        self.assertEqual({starts[name] for name in ("DB", "App1", "App2")}, {"node2"})
        self.edit("resource disable App1")
        self.assertEqual([name for name in self.starts() if name in order], ["DB", "App2"])

    def test_utilization_limits_a_node(self):
        self.follow("Utilization")
        self.assertEqual({self.starts()[name] for name in ("VM1", "VM2")}, {"node1", "node2"})
        self.edit("node standby node1")
        self.assertEqual([name for name in self.starts() if name.startswith("VM")], ["VM2"])


if __name__ == "__main__":
    MAINSTAY = sys.argv.pop(1)
    unittest.main()
