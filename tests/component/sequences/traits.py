#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Compares the traits that the agent host finds in each tested script with a table: traits.py BUILD [SUITE...]

Without a suite, it examines the installed scripts."""

import json
import os
import pathlib
import platform
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "lab"))

from harness import script_sets  # noqa: E402
from world import ENVIRONMENT, apart  # noqa: E402

SKIPPED = 77
BOOKWORM = {"IPaddr2": "refuses-ipv4-label route-by-prefix", "IPsrcaddr": "route-by-prefix", "fence_ipmilan": "needs-ipmitool"}
TRIXIE = {**BOOKWORM, "apache": "prefers-curl", "Filesystem": "refuses-outer-space", "mysql": "always-checks-clone",
          "HealthCPU": "validates-in-monitor", "HealthIOWait": "validates-in-monitor", "IPaddr2": "inherits-metric route-by-metric",
          "IPsrcaddr": "route-by-metric keepalived-protocol marks-default-route restores-static-route"}
SID = {**TRIXIE, "Filesystem": "unmount-modifiers refuses-outer-space", "portblock": "chooses-firewall marks-both-actions",
       "IPaddr2": "checks-link bans-without-interface inherits-metric route-by-metric"}
EXPECTED = {"bookworm": BOOKWORM, "trixie": TRIXIE, "sid": SID}


def differences(build, suite, scripts):
    command = [f"{build}/bin/mainstay-agent-host", "--catalog", f"{build}/lib/mainstay/agents"]
    catalog = apart(scripts, lambda: json.loads(subprocess.check_output(command, env=ENVIRONMENT)))
    agents = catalog["agents"] + catalog["partial"]
    assert set(SID) <= {agent["type"] for agent in agents}
    return [f"{suite}: {agent['type']} has the traits '{agent['script_traits']}' instead of '{expected}'" for agent in agents
            if agent["script_traits"] != (expected := EXPECTED[suite].get(agent["type"], ""))]


def main(build, *suites):
    installed = platform.freedesktop_os_release().get("VERSION_CODENAME")
    if os.geteuid() != 0 or not suites and (installed not in EXPECTED or not os.path.exists("/usr/sbin/fence_ipmilan")):
        print("skipped: requires root, and the resource agents and fence agents of Debian 12 or 13")
        return SKIPPED
    sets = {suite: script_sets.unpack(suite) for suite in suites} or {installed: ""}
    found = [line for suite, scripts in sets.items() for line in differences(os.path.abspath(build), suite, scripts)]
    print("\n".join(found))
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
