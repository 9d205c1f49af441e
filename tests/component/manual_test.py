#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The manual pages have every option and command that the programs have, and no other.

    manual_test.py PAGES MAINSTAY MAINSTAYD [UNITTEST ARGUMENTS]"""
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

PAGES, MAINSTAY, MAINSTAYD = None, None, None
TWO_NODES = """<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
<configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources/><constraints/>
</configuration><status>
<node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
</status></cib>"""


def page(name):
    return pathlib.Path(PAGES, name).read_text(encoding="utf-8").replace("\\", "")


def section(text, name):
    return re.search(rf"^\.SH {name}\n(.*?)(?=^\.SH )", text, re.M | re.S).group(1)


def terms(text):
    """What stands at the head of the paragraphs."""
    return re.findall(r"^\.TP\n(.*)$", text, re.M)


def help_of(program, *words):
    return subprocess.run([program, *(words or ["--help"])], text=True, stdout=subprocess.PIPE, timeout=60, check=True).stdout


class Manual(unittest.TestCase):
    def test_options(self):
        for name, program in (("mainstay.8", MAINSTAY), ("mainstayd.8", MAINSTAYD)):
            with self.subTest(page=name):
                # Newer versions of CLI11 indent an option that has no short form further.
                listed = re.findall(r"^(?: {2}| {10})(-[\w-]+(?:, *-[\w-]+)*)", help_of(program), re.M)
                told = set(re.findall(r"--[\w-]+|-f", " ".join(listed)))
                described = " ".join(terms(section(page(name), "OPTIONS")))
                self.assertEqual(told, set(re.findall(r"(?<![\w-])(--[\w-]+|-f)", described)))

    def test_commands(self):
        told = set(re.findall(r"^  (\w+) ", help_of(MAINSTAY).split("Global options:")[0], re.M))
        described = " ".join(terms(section(page("mainstay.8"), "COMMANDS")))
        self.assertEqual(told, set(re.findall(r"(?<![.\w])\w+", described)))

    def test_the_example_starts_its_resource(self):
        text = pathlib.Path(PAGES, "mainstay.8").read_text(encoding="utf-8").replace("\\e\n", "").replace("\\", "")
        commands = re.findall(r"^mainstay ((?:stonith|resource) .*)", section(text, "EXAMPLES"), re.M)
        with tempfile.NamedTemporaryFile("w", suffix=".xml") as cib:
            cib.write(TWO_NODES)
            cib.flush()
            for command in commands:
                help_of(MAINSTAY, "-f", cib.name, *shlex.split(command))
            self.assertRegex(help_of(MAINSTAY, "simulate", "-S", "-x", cib.name), r"Start +VIP +\( *node[12] \)\s*\n")

    def test_help_is_a_command_too(self):
        self.assertEqual(help_of(MAINSTAY, "help"), help_of(MAINSTAY))
        told = help_of(MAINSTAY, "help", "resource", "create")
        self.assertEqual(told, help_of(MAINSTAY, "resource", "create", "--help"))
        self.assertIn("--wait", told)


if __name__ == "__main__":
    PAGES, MAINSTAY, MAINSTAYD = sys.argv[1:4]
    unittest.main(argv=[sys.argv[0]] + sys.argv[4:])
