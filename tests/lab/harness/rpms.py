# SPDX-License-Identifier: Apache-2.0
"""Builds RPMs without compiling, and installs them with dnf in a temporary root directory."""

import os
import re
from pathlib import Path

from .distributions import EL9
from .process import call
from .running import ROOT

SPEC = "packaging/rpm/mainstay.spec"
# Replaces the compilation: it creates each missing file that CMake will install.
EMPTY_PROGRAMS = r'''#!/bin/sh
find build -name cmake_install.cmake -exec sed -n 's/^ *file(INSTALL .* TYPE [EM].* FILES "\(.*\)")$/\1/p' {} + |
  xargs -n 1 install -D /dev/null
'''


def rpmbuild(directory, source, macros, mode="-bb"):
    """Returns the directory of the packages."""
    macros = {"_topdir": directory, "_rpmfilename": "%%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm", **macros}
    call("rpmbuild", mode, "--nodeps", "--without=check", *(f"--define={name} {value}" for name, value in macros.items()), str(source),
         timeout=900)
    return directory / "RPMS"


def build_stubs(directory, stubs):
    """Each file of a stub contains the name of its package, so that it conflicts with any other file at its path."""
    head = "Name: stubs\nVersion: 1\nRelease: 1\nSummary: stubs\nLicense: none\nBuildArch: noarch\nAutoReqProv: no\n%description\n"
    packages, install = [], []
    for stub in stubs:
        packages += [f"%package -n {stub.name}", f"Version: {stub.version}", "Summary: stub", *stub.tags, f"%description -n {stub.name}",
                     f"%files -n {stub.name}", *stub.files, stub.scripts]
        for entry in stub.files:
            path = "%{buildroot}" + entry.split()[-1]
            install.append(f"mkdir -p {path}" if "%dir" in entry else f"echo '# {stub.name}' | install -D -m 644 /dev/stdin {path}")
    directory.mkdir(exist_ok=True)
    (directory / "stubs.spec").write_text("\n".join([head, *packages, "%install", *install, ""]))
    return rpmbuild(directory, directory / "stubs.spec", {})


def libraries_required_by(packages):
    required = call("rpm", "--query", "--requires", "--nosignature", "--package", *map(str, packages)).out.split()
    return sorted({name for name in required if ".so" in name or name.startswith("rtld(")})


def source_archive(directory, revision=None):
    """Archives a commit, or else the working tree."""
    git = ("git", "-C", ROOT)
    spec = call(*git, "show", f"{revision}:{SPEC}").out if revision else Path(ROOT, SPEC).read_text()
    name = "mainstay-" + re.search(r"^Version: +(\S+)", spec, re.M).group(1)
    archive = directory / f"{name}.tar.gz"
    if revision:
        call(*git, "archive", f"--prefix={name}/", f"--output={archive}", revision)
    else:
        (directory / "files").write_text(call(*git, "ls-files", "--cached", "--others", "--exclude-standard").out)
        call("tar", "-C", ROOT, "--ignore-failed-read", f"--transform=s,^,{name}/,S", "-czf", str(archive), "-T", str(directory / "files"))
    return archive


def build_mainstay(directory, distribution, revision=None, after_install=""):
    """Runs the real spec and CMake's real installation with a distribution's macros. The compiled programs are empty files."""
    directory.mkdir(exist_ok=True)
    (directory / "empty-programs").write_text(EMPTY_PROGRAMS)
    return rpmbuild(directory, source_archive(directory, revision), mode="-tb", macros={
        **distribution.macros, "dist": f".{distribution.name}", "_sbindir": distribution.sbin, "__cmake_builddir": "build",
        "cmake": "cmake -B build -G Ninja -DCMAKE_INSTALL_PREFIX=/usr -DCMAKE_SKIP_RPATH=ON -DBUILD_TESTING=OFF",
        "cmake_build": f"sh {directory}/empty-programs",
        "cmake_install": "DESTDIR=%{buildroot} cmake --install build" + after_install})


def repack_release(directory, revision, deb):
    """Builds the RPMs of an earlier release with its own spec, from the programs in its Debian package."""
    directory.mkdir(exist_ok=True)
    call("dpkg-deb", "--extract", str(deb), f"{directory}/deb")
    copy = f"cp -a {directory}/deb/usr/bin {directory}/deb/usr/sbin {directory}/deb/usr/libexec %{{buildroot}}/usr/"
    return build_mainstay(directory, EL9, revision,
                          f" && {copy} && cp -a {directory}/deb/usr/lib/*/mainstay %{{buildroot}}%{{_libdir}}/")


def files_of(package):
    return call("rpm", "--query", "--list", "--package", str(package)).out.split()


def as_repository(directory):
    call("createrepo_c", str(directory))
    return directory


class System:
    """A root directory with an rpm database. It has no shell, so the packages' scripts do not run."""

    def __init__(self, root, **repositories):
        self.root = root
        (root / "etc/yum.repos.d").mkdir(parents=True)
        (root / "etc/dnf.conf").write_text("[main]\nbest=True\nclean_requirements_on_remove=True\ntsflags=noscripts,notriggers\n"
                                           f"reposdir={root}/etc/yum.repos.d\n")
        (root / "etc/passwd").write_text("root:x:0:0::/:\nhacluster:x:189:189::/:\n")
        (root / "etc/group").write_text("root:x:0:\nhaclient:x:189:\n")
        for name, directory in repositories.items():
            self.add_repository(name, directory)

    def add_repository(self, name, directory):
        (self.root / f"etc/yum.repos.d/{name}.repo").write_text(f"[{name}]\nname={name}\nbaseurl=file://{directory}\ngpgcheck=0\n")

    def dnf(self, arguments, check=True):
        return call("dnf", "--assumeyes", "--noplugins", f"--config={self.root}/etc/dnf.conf", f"--installroot={self.root}",
                    "--releasever=1", *arguments.split(), check=check, timeout=300, env=dict(os.environ, LC_ALL="C.UTF-8"))

    def installed(self):
        """Maps names to versions."""
        listed = call("rpm", f"--root={self.root}", "--query", "--all", "--queryformat=package %{NAME} %{VERSION}\n").out
        return dict(re.findall(r"^package (\S+) (\S+)$", listed, re.M))
