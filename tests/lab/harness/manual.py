# SPDX-License-Identifier: Apache-2.0
"""Reads the commands and the sample output of the manual's pages."""

import re

from .running import ROOT


def section_of(page, heading):
    """Returns the text of a section with its subsections. The section of a page's title ends at the first heading."""
    with open(f"{ROOT}/{page}", encoding="utf-8") as file:
        found = re.search(rf"^(#+) {re.escape(heading)}\n(.*)", file.read(), re.M | re.S)
    assert found, f"{page} has no section '{heading}'"
    level = max(2, len(found.group(1)))
    return re.split(rf"^#{{2,{level}}} ", found.group(2), maxsplit=1, flags=re.M)[0]


def typed_lines(page, heading):
    """Returns the commands in a section's indented code blocks, without comments. Fenced blocks contain output."""
    section = re.sub(r"^```.*?^```$", "", section_of(page, heading), flags=re.M | re.S)
    code = "\n".join(line[4:] for line in section.split("\n") if line.startswith("    "))
    lines = [re.sub(r"\s+#.*$|^#.*$", "", line) for line in code.replace("\\\n", " ").split("\n")]
    commands = [re.sub(r"\s{2,}", " ", line) for line in lines if line]
    assert commands, f"the section '{heading}' of {page} has no commands"
    return commands


def inline_command(page, heading, part):
    """Returns the first command in a section's text or tables that contains `part`."""
    found = [span for span in re.findall(r"`([^`]+)`", section_of(page, heading)) if part in span]
    assert found, f"the section '{heading}' of {page} has no command with '{part}'"
    return found[0]


def shown_output(page, heading):
    """Returns a pattern for each line of a section's output block. The patterns allow resources on either node."""
    block = re.search(r"^```text\n(.*?)^```$", section_of(page, heading), re.M | re.S).group(1)
    patterns = [r"\s+".join(map(re.escape, line.split())) for line in block.splitlines() if line]
    return tuple(re.sub(r"(Started\\s\+node)\d$", r"\1[12]", pattern) for pattern in patterns)
