# SPDX-License-Identifier: Apache-2.0
"""Reads the commands of the pages in docs/howto, so that tests run exactly what the pages show."""

import re

from .errors import LabError
from .manual import section_of


def blocks(page, section):
    """The section's code blocks as (hosts, script). The first line of each block is a comment that names the hosts.

    `page` is the name of a how-to, or a path below docs.
    """
    path = f"docs/{page}" if page.endswith(".md") else f"docs/howto/{page}.md"
    found = re.findall(r"^```sh\n# on (.*?)\n(.*?)^```", section_of(path, section), re.M | re.S)
    if not found:
        raise LabError(f"{path} has no commands under the heading '{section}'")
    return [(re.split(r", | and ", hosts), f"set -e\n{script}".rstrip()) for hosts, script in found]


def run(command_runner, page, section, roles=None, **checks):
    """Runs the section with Narrator.type or Narrator.type_until. `roles` maps names such as "the primary" to hosts."""
    for hosts, script in blocks(page, section):
        for host in hosts:
            command_runner((roles or {}).get(host, host), script, **checks)


def lines(page, section):
    """The commands of a section that has one on each line, without their comments."""
    return [line.split("#")[0].strip() for _, script in blocks(page, section) for line in script.split("\n")[1:]]
