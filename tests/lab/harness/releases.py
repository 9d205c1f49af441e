# SPDX-License-Identifier: Apache-2.0
"""The packages of earlier releases, which are in the test data."""

import glob
import platform

from .errors import CannotRun
from .host import Host
from .packages import copy_in

PREVIOUS_RELEASE = "0.5.0"
REFUSED_RELEASE = "0.4.0"
COMMITS = {PREVIOUS_RELEASE: "57005088", REFUSED_RELEASE: "e515d30a"}


def released_debs(directory: str, release: str, names=("mainstay",)) -> list[str]:
    found = [deb for name in names for deb in glob.glob(f"{directory}/{release}/{name}_*.deb")]
    if len(found) != len(names):
        raise CannotRun(f"the packages of {release} are not in {directory}")
    if platform.freedesktop_os_release().get("VERSION_CODENAME") != "bookworm":
        raise CannotRun("the packages of earlier releases require the libraries of Debian 12")
    return found


def apt_install(host: Host, debs: list[str]) -> str:
    """Copies the packages to the host, and returns the command that installs them."""
    without_archive = "-o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts=/dev/null"  # Its lists take seconds to read.
    return f"apt-get {without_archive} install --yes --allow-downgrades --no-install-recommends {' '.join(copy_in(host, debs))}"


def running_version(unit: str = "mainstayd") -> str:
    """The command that prints the version of the unit's process, which can differ from that of the installed program."""
    return f"/proc/$(systemctl show -P MainPID {unit})/exe --version"
