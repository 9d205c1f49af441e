#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Checks docs/reference/agents.md against the metadata of the native agents.

    agent_reference_test.py BUILD [UNITTEST ARGUMENTS]

With MAINSTAY_WRITE_MANUAL=1 in the environment, it first regenerates the page's tables of parameters."""
import json
import os
import pathlib
import re
import subprocess
import sys
import unittest

BUILD = None
PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs/reference/agents.md"
BLOCK = re.compile(r"^(<!-- BEGIN parameters of (\S+) -->\n)(.*?)(^<!-- END parameters -->$)", re.M | re.S)
REMEDY = "regenerate the tables: MAINSTAY_WRITE_MANUAL=1 tests/component/agent_reference_test.py BUILD"


def agent_name(agent):
    """The name as in a resource definition. A plugin that serves a whole class has the name of the class."""
    return ":".join(part for part in (agent["class"], agent["provider"], agent["type"]) if part not in ("", "*"))


def cell(text):
    return re.sub(r"([\\|*<])", r"\\\1", " ".join(text.split()))


def row(parameter):
    default = parameter.get("default", "").replace("|", r"\|")
    notes = [note for key, note in (("required", "**Required.**"), ("deprecated", "**Deprecated.**")) if parameter[key]]
    notes.append(cell(parameter["longdesc"] or parameter["shortdesc"]))
    return f"| `{parameter['name']}` | {parameter['type']} | {f'`{default}`' if default else ''} | {' '.join(notes)} |"


def table(agent):
    lines = ["| Parameter | Type | Default | Description |", "|---|---|---|---|", *map(row, agent["parameters"])]
    return "\n" + ("\n".join(lines) if agent["parameters"] else "This agent has no parameters.") + "\n\n"


class AgentReference(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        command = [f"{BUILD}/bin/mainstay-agent-host", "--catalog", f"{BUILD}/lib/mainstay/agents"]
        cls.catalog = json.loads(subprocess.run(command, stdout=subprocess.PIPE, timeout=120, check=True).stdout)
        cls.tables = {agent_name(agent): table(agent) for agent in cls.catalog["agents"]}
        cls.page = PAGE.read_text(encoding="utf-8")
        if os.environ.get("MAINSTAY_WRITE_MANUAL") == "1":
            cls.page = BLOCK.sub(lambda block: block[1] + cls.tables.get(block[2], block[3]) + block[4], cls.page)
            PAGE.write_text(cls.page, encoding="utf-8")

    def test_all_plugins_load(self):
        self.assertEqual(self.catalog["bad"], [])
        self.assertTrue(self.tables)

    def test_every_table_belongs_to_one_plugin(self):
        self.assertEqual(sorted(block[2] for block in BLOCK.finditer(self.page)), sorted(self.tables))

    def test_every_plugin_has_a_section_with_its_current_table(self):
        sections = dict(re.findall(r"^## ([^\n]+)\n(.*?)(?=^## |\Z)", self.page, re.M | re.S))
        for name, expected in self.tables.items():
            with self.subTest(agent=name):
                self.assertTrue(name in sections, f"{PAGE.name} has no section '## {name}'")
                blocks = {block[2]: block[3] for block in BLOCK.finditer(sections[name])}
                self.assertTrue(name in blocks, f"the section has no marker '<!-- BEGIN parameters of {name} -->'")
                self.assertEqual(blocks[name], expected, REMEDY)


if __name__ == "__main__":
    BUILD = sys.argv.pop(1)
    unittest.main()
