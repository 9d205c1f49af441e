# SPDX-License-Identifier: Apache-2.0
"""The scripts of a Debian suite, unpacked into a directory. They run with the programs of this host."""

import fcntl
import functools
import glob
import hashlib
import os
import shutil
import subprocess

SUITES = ("bookworm", "trixie", "sid")
PACKAGES = "^(resource-agents|pacemaker|pacemaker-resource-agents|drbd-utils|fence-agents|fence-agents-(common|ipmilan|redfish))$"
# What a set replaces on a host.
PATHS = ("/usr/lib/ocf", "/usr/share/fence", "/usr/sbin/fence_ipmilan", "/usr/sbin/fence_redfish")


def output(*words, **options):
    return subprocess.run(words, check=True, capture_output=True, text=True, **options).stdout


@functools.cache
def unpack(suite):
    """Returns the root directory of the suite's current scripts. Raises CalledProcessError if the mirror does not have them."""
    directory = f"{os.environ.get('MAINSTAY_LAB_DIR', '/var/lib/mainstay-lab')}/scripts/{suite}"
    os.makedirs(f"{directory}/lists/partial", exist_ok=True)
    with open(f"{directory}/lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        packages = download(suite, directory)
        # Another test may still use the scripts of earlier packages, so each set has its own directory.
        root = f"{directory}/root-{hashlib.sha256(' '.join(packages).encode()).hexdigest()[:12]}"
        if not os.path.exists(root):
            for package in packages:
                output("dpkg-deb", "--extract", package, f"{root}.new")
            os.rename(f"{root}.new", root)
    return root


def download(suite, directory):
    mirror = output("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian").split()[0]
    with open(f"{directory}/sources.list", "w", encoding="utf-8") as file:
        file.write(f"deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] {mirror} {suite} main\n")
    settings = {"Dir::Etc::SourceList": f"{directory}/sources.list", "Dir::Etc::SourceParts": "/dev/null", "Dir::Cache": directory,
                "Dir::State::Lists": f"{directory}/lists", "Dir::State::status": "/dev/null", "Acquire::Languages": "none"}
    apt = [f"-o{name}={value}" for name, value in settings.items()]
    output("apt-get", *apt, "update")
    names = [line.split()[0] for line in output("apt-cache", *apt, "search", "--names-only", PACKAGES).splitlines()]
    shutil.rmtree(f"{directory}/packages", ignore_errors=True)
    os.mkdir(f"{directory}/packages")
    output("apt-get", *apt, "download", *names, cwd=f"{directory}/packages")
    return sorted(glob.glob(f"{directory}/packages/*.deb"))


def install(host, suite):
    """Replaces the scripts of a lab host, as an upgrade of its packages would."""
    root = unpack(suite)
    for path in PATHS:
        output("cp", "--archive", "--remove-destination", "--no-target-directory", root + path, host.root + path)
