# SPDX-License-Identifier: Apache-2.0
"""A host of an EL profile: NetworkManager configures its interfaces, firewalld runs, and dnf installs mainstay."""

import glob
import os
import re
import shutil
from pathlib import Path

from .. import distributions, files, rpms
from ..host import Host
from ..process import call
from ..running import built_package
from . import image

# The directory into which rpmbuild writes, and from which the manual installs.
BUILT = "/root/rpmbuild/RPMS"
PACKAGES = ("mainstay", "mainstay-remote", "mainstay-pacemaker-compat", "mainstay-pcs")
# Their files are part of the image.
INSTALLED = (distributions.Stub("corosync", "3"), distributions.Stub("resource-agents"), distributions.Stub("fence-agents-all"))
ENABLED = ("sshd", "NetworkManager", "NetworkManager-wait-online", "firewalld")
CONNECTION = """[connection]
id={interface}
type=ethernet
interface-name={interface}

[ipv4]
method=manual
address1={address}/24

[ipv6]
method=link-local
"""


def built_rpms():
    return [built_package(f"{name}-[0-9]*.rpm") for name in PACKAGES]


class ElHost(Host):
    release = None
    web_unit = "httpd"
    ssh_unit = "sshd"
    web_settings = "/etc/httpd/conf.d"

    def base_directory(self):
        return image.base_directory(os.path.dirname(self.lab.folder), self.release)

    def create_disk(self, hosts, keys):
        super().create_disk(hosts, keys)
        call("systemctl", f"--root={self.root}", "enable", *ENABLED)
        for interface, address in self.lab.network.addresses(self.number).items():
            files.write(self.root, f"/etc/NetworkManager/system-connections/{interface}.nmconnection",
                        CONNECTION.format(interface=interface, address=address), 0o600)
        self.offer(built_rpms())

    def install_debs(self, packages):
        """The test installs RPMs instead, with install()."""

    def attach(self):
        super().attach()
        for interface in self.lab.network.addresses(self.number):
            call("ip", "-n", self.lab.network.namespace(self.name), "address", "flush", "dev", interface)

    def offer(self, packages):
        """Replaces the contents of BUILT, and lets the distribution's repository satisfy the dependencies of these RPMs."""
        shutil.rmtree(self.root + BUILT, ignore_errors=True)
        for package in packages:
            directory = f"{self.root}{BUILT}/{str(package).split('.')[-2]}"
            os.makedirs(directory, exist_ok=True)
            shutil.copy(package, directory)
        libraries = rpms.libraries_required_by([*built_rpms(), *packages])
        self._copy_libraries(libraries)
        shutil.copytree(self._stubs(libraries), self.root + image.REPOSITORY, dirs_exist_ok=True)
        rpms.as_repository(self.root + image.REPOSITORY)

    def install(self, *names):
        """Returns the command that installs these packages of mainstay."""
        return "dnf install " + " ".join(f"{BUILT}/*/{name}-[0-9]*.rpm" for name in names)

    def _stubs(self, libraries):
        directory = Path(self.lab.folder, f"stubs-{len(libraries)}")
        if not directory.exists():
            rpms.build_stubs(directory, [distributions.base_system(libraries, without=image.WITHHELD), *INSTALLED])
        return directory / "RPMS"

    def _copy_libraries(self, required):
        """The RPMs were linked with this machine's libraries, which stand for the packages of EPEL."""
        known = dict(re.findall(r"^\s*(\S+) .* => (\S+)$", call("/sbin/ldconfig", "--print-cache").out, re.M))
        direct = {known[name] for name in {entry.partition("(")[0] for entry in required} if name in known}
        self.copy_libraries_of(direct, direct)

    def copy_libraries_of(self, programs, more=frozenset()):
        for library in more | set(re.findall(r"=> (/\S+)", call("ldd", *programs, check=False).out)):
            if not glob.glob(f"{self.root}/usr/lib/*/{os.path.basename(library)}"):
                shutil.copy(library, self.root + os.path.realpath(os.path.dirname(library)))


class El9Host(ElHost):
    release = 9


class El10Host(ElHost):
    release = 10


PROFILES = {"el9": El9Host, "el10": El10Host}
