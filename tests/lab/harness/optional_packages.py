# SPDX-License-Identifier: Apache-2.0
"""The cluster packages that the machine may have, but that a host has only if its test installs them."""

import os
import re
import shutil

from .process import call

OPTIONAL = re.compile(r"pcs(-snmp)?|crmsh|sbd|booth(-pacemaker)?|corosync-(qdevice|qnetd|notifyd)|dlm-controld|drbd-utils|"
                      r"pacemaker-remote|resource-agents-paf|(lib)?mainstay(-.+)?")
STATE = ("/var/lib/pcsd", "/var/lib/mainstay", "/var/lib/mainstay-gate", "/etc/mainstay", "/etc/booth")


def _entries(root):
    """(package name, paragraph) of dpkg's status file."""
    with open(f"{root}/var/lib/dpkg/status", encoding="utf-8") as file:
        return [(text.split(None, 2)[1], text) for text in file.read().split("\n\n") if text.strip()]


def status_of_a_host():
    """The text of dpkg's status file on a new host."""
    return "".join(f"{text}\n\n" for name, text in _entries("") if not OPTIONAL.fullmatch(name))


def purge(root):
    """Removes the packages from a host's disk. Their scripts expect a running system, so they are skipped."""
    names = [name for name, _ in _entries(root) if OPTIONAL.fullmatch(name)]
    if not names:
        return
    for script in (f"{root}/var/lib/dpkg/info/{name}.{kind}" for name in names for kind in ("prerm", "postrm")):
        if os.path.exists(script):
            os.unlink(script)
    call("chroot", root, "dpkg", "--purge", "--force-depends", "--force-unsafe-io", "--no-triggers", *names, timeout=180)
    for directory in STATE:
        shutil.rmtree(root + directory, ignore_errors=True)
