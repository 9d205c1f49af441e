# SPDX-License-Identifier: Apache-2.0
"""Reads the commands and the sample output of the manual's pages."""

import re

from .running import ROOT


def section_of(page, heading):
    with open(f"{ROOT}/{page}", encoding="utf-8") as file:
        found = re.search(rf"^## {re.escape(heading)}\n(.*?)(?=^## |\Z)", file.read(), re.M | re.S)
    assert found, f"{page} has no section '{heading}'"
    return found.group(1)


def typed_lines(page, heading):
    """Returns the commands in a section's indented code blocks, without comments. Fenced blocks contain output."""
    section = re.sub(r"^```.*?^```$", "", section_of(page, heading), flags=re.M | re.S)
    code = "\n".join(line[4:] for line in section.split("\n") if line.startswith("    "))
    lines = [re.sub(r"\s+#.*$|^#.*$", "", line) for line in code.replace("\\\n", " ").split("\n")]
    commands = [re.sub(r"\s{2,}", " ", line) for line in lines if line]
    assert commands, f"the section '{heading}' of {page} has no commands"
    return commands


def shown_output(page, heading):
    """Returns a pattern for each line of a section's output block. The patterns allow resources on either node."""
    block = re.search(r"^```text\n(.*?)^```$", section_of(page, heading), re.M | re.S).group(1)
    patterns = [r"\s+".join(map(re.escape, line.split())) for line in block.splitlines() if line]
    return tuple(re.sub(r"(Started\\s\+node)\d$", r"\1[12]", pattern) for pattern in patterns)
