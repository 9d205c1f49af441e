# SPDX-License-Identifier: Apache-2.0
"""What a package leaves on a host when it is gone again."""

import os
import re

from .lab import LABS

# The host itself writes here while it runs, and so do the tools that install packages.
BUSY = (r"^/(proc|sys|dev|tmp|root/rpmdb|var/log|var/tmp|var/lib/systemd|var/cache|var/lib/(dpkg|apt|PackageKit)"
        r"|run/(systemd|log|udev|user|host|lock))(/|$)")
# Users and groups stay when a package goes, by the rules of every distribution: their files may still be somewhere.
ACCOUNTS = r"^/etc/(passwd|group|shadow|gshadow|subuid|subgid)-?$|^/etc/\.pwd\.lock$"


class Footprint:
    """Made before a package is installed; `ignored`: a pattern of what somebody else writes meanwhile."""

    def __init__(self, host, ignored="^$"):
        self._host, self._ignored = host, ignored
        self._before = self._files()

    def differences(self):
        """[(what, path)] of files that were left behind, are gone or were changed."""
        after, before = self._files(), self._before
        found = [("left behind", path) for path in after if path not in before]
        found += [("gone", path) for path in before if path not in after]
        found += [("changed", path) for path in before if path in after and before[path] != after[path]]
        # The machine below goes on changing; the host's own layer holds what the host did.
        return sorted((what, path) for what, path in found
                      if path.startswith("/run/") or os.path.lexists(self._host.folder + "/up" + path))

    def _files(self):
        """{path: type, mode, size and time of change of content} of the whole host."""
        # The lab's directory may contain whole Debian installations.
        command = rf"find / -xdev -path '{LABS}' -prune -o -printf '%p\t%y %m %s %T@\n'; find /run -printf '%p\t%y %m\n'"
        listed = self._host.run(command, timeout=300).out
        found = {}
        for line in listed.splitlines():
            path, _, what = line.partition("\t")
            if not any(re.search(pattern, path) for pattern in (BUSY, ACCOUNTS, self._ignored)):
                # A folder's time changes by what came and went in it.
                found[path] = " ".join(what.split()[:2]) if what.startswith("d") else what
        return found
