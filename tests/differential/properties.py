#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`property set` accepts each cluster property that the installed Pacemaker describes, with its default.

    properties.py PROGRAM

The exit code is 77 if Pacemaker is not installed.
"""

import os
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree

DAEMONS = [f"/usr/lib/pacemaker/pacemaker-{name}" for name in ("based", "controld", "schedulerd")]
SET_BY_CLUSTER = {"cluster-infrastructure", "dc-version", "have-watchdog"}


def described():
    for daemon in DAEMONS:
        for parameter in ElementTree.fromstring(subprocess.check_output([daemon, "metadata"])).iter("parameter"):
            default = parameter.find("content").get("default")
            if default and parameter.get("name") not in SET_BY_CLUSTER:
                yield f"{parameter.get('name')}={default}"


def main(program):
    if not all(map(os.path.exists, DAEMONS)):
        print("skipped: Pacemaker is not installed")
        return 77
    settings = sorted(set(described()))
    assert len(settings) > 30, settings
    refused = 0
    for setting in settings:
        with tempfile.NamedTemporaryFile(suffix=".xml") as cib:
            subprocess.run(["/usr/sbin/cibadmin", "--empty"], stdout=cib, check=True)
            refused += subprocess.run([program, "-f", cib.name, "property", "set", setting], check=False).returncode != 0
    print(f"{refused} of {len(settings)} properties were refused")
    return 1 if refused else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
