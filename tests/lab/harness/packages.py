# SPDX-License-Identifier: Apache-2.0
"""Debian packages that hosts need and the machine itself does not have: fetched by apt once, installed in the hosts."""

import glob
import os
import shutil
import tempfile

from . import files, optional_packages
from .errors import CannotRun, LabError
from .process import call

INSTALL = ("apt-get", "install", "--yes", "--no-install-recommends")


def fetch(names, folder):
    """Puts these packages, and what they need beyond those of a new host, into the folder."""
    os.makedirs(f"{folder}/partial", exist_ok=True)
    try:
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as status:
            status.write(optional_packages.status_of_a_host())
            status.flush()
            call(*INSTALL, "--download-only", "-o", f"Dir::Cache::archives={folder}", "-o", "Debug::NoLocking=1",
                 "-o", f"Dir::State::status={status.name}", *names, timeout=900)
    except LabError as error:
        raise CannotRun(f"packages cannot be fetched: {error}") from error


def install(host, names, folder):
    """In the running host, which has no way to the archive; no service is started."""
    files.write(host.root, "/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755)
    for deb in glob.glob(f"{folder}/*.deb"):
        shutil.copy(deb, host.root + "/var/cache/apt/archives/")
    host.run(f"DEBIAN_FRONTEND=noninteractive {' '.join(INSTALL)} --no-download {' '.join(names)}", timeout=1200)


def copy_in(host, debs):
    """Returns the paths in the host."""
    return [shutil.copy(deb, f"{host.root}/root").removeprefix(host.root) for deb in debs]


def unpack(host, names, folder):
    """Only the files of these packages, before the boot. Their dependencies and conflicts are ignored."""
    os.makedirs(folder, exist_ok=True)
    for name in names:
        if not glob.glob(f"{folder}/{name}_*.deb"):
            try:
                call("apt-get", "download", name, cwd=folder, timeout=900)
            except LabError as error:
                raise CannotRun(f"packages cannot be fetched: {error}") from error
        call("bash", "-o", "pipefail", "-c", 'dpkg-deb --fsys-tarfile "$0" | tar -x --keep-directory-symlink -C "$1"',
             glob.glob(f"{folder}/{name}_*.deb")[0], host.root)


def install_before_boot(host, names):
    """For a virtual machine, whose disk has other packages than the machine's root. Disables the unit of the first package."""
    folder = f"{host.folder}/packages"
    fetch(["-o", f"Dir::State::status={host.root}/var/lib/dpkg/status", *names], folder)
    files.write(host.root, "/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755)
    host.install_debs(glob.glob(f"{folder}/*.deb"))
    call("systemctl", f"--root={host.root}", "disable", names[0])
