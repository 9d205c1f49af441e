# SPDX-License-Identifier: Apache-2.0
"""Reads the commands of the pages in docs/howto, so that tests run exactly what the pages show."""

import re

from .errors import LabError
from .running import ROOT


def blocks(page, section):
    """The section's code blocks as (hosts, script). The first line of each block is a comment that names the hosts."""
    with open(f"{ROOT}/docs/howto/{page}.md", encoding="utf-8") as file:
        match = re.search(rf"^## {re.escape(section)}\n(.*?)(?=^## |\Z)", file.read(), re.M | re.S)
    found = re.findall(r"^```sh\n# on (.*?)\n(.*?)^```", match[1], re.M | re.S) if match else []
    if not found:
        raise LabError(f"docs/howto/{page}.md has no commands under the heading '{section}'")
    return [(re.split(r", | and ", hosts), f"set -e\n{script}".rstrip()) for hosts, script in found]


def run(command_runner, page, section, roles=None, **checks):
    """Runs the section with Narrator.type or Narrator.type_until. `roles` maps names such as "the primary" to hosts."""
    for hosts, script in blocks(page, section):
        for host in hosts:
            command_runner((roles or {}).get(host, host), script, **checks)
