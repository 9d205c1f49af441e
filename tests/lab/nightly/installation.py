# SPDX-License-Identifier: Apache-2.0
"""Packages built outside this checkout, and `dnf swap` on a node that runs resources."""

import glob
import os
import shutil

import pytest

from harness import distributions, rpms
from harness.manual import inline_command, typed_lines
from harness.process import call
from harness.running import ROOT, built_package
from scenarios import first_cluster

GUIDE = "docs/install.md"
ADDRESS = r"192\.168\.56\.10/24"


def start_address(admin):
    admin.type("node1", "systemctl enable --now mainstayd")
    admin.type_until("node1", "mainstay status", expect=r"\* Online: \[ node1 \]")
    admin.configure_fencing(["node1"])
    admin.type("node1", "mainstay resource create VIP ocf:heartbeat:IPaddr2 ip=192.168.56.10 cidr_netmask=24")
    admin.type_until("node1", "ip -brief -4 addr show eth1", expect=ADDRESS)


def clone(directory):
    call("git", "clone", "--quiet", f"file://{ROOT}", f"{directory}/mainstay", timeout=600)


def unpack_archive(directory):
    archive = call(f"{ROOT}/packaging/build", "source", env=dict(os.environ, OUT=str(directory))).out.strip()
    call("tar", "-C", str(directory), "-xf", archive)


@pytest.mark.hosts("node1", "node2", debs=[])
@pytest.mark.parametrize("obtain", (clone, unpack_archive))
def test_build_outside_the_checkout(lab, admin, tmp_path, obtain):
    obtain(tmp_path)
    tree, = glob.glob(f"{tmp_path}/mainstay*/")
    # With the options of ./test, ccache has all objects.
    environment = dict(os.environ, CMAKE_CXX_COMPILER_LAUNCHER="ccache", CCACHE_BASEDIR=tree.rstrip("/"), CCACHE_NOHASHDIR="1",
                       CCACHE_SLOPPINESS="pch_defines,time_macros")
    call("cmake", "--preset", "release", "-DMAINSTAY_WERROR=ON", cwd=tree, env=environment, timeout=600)
    build, install = typed_lines(GUIDE, "Debian")
    call("sh", "-c", build, cwd=tree, env=environment, timeout=3000)
    for host in lab.hosts.values():
        shutil.copytree(f"{tree}/out", host.root + "/root/out")
    lab.boot_all()
    for node in lab.hosts:
        admin.type(node, f"cd /root && {install} --yes")
    first_cluster.make_the_cluster(lab, admin)
    first_cluster.recover_from_failures(lab, admin)


@pytest.mark.requires("dnf")
@pytest.mark.hosts("node1", debs=[])
def test_swap_keeps_the_node_running(lab, admin, tmp_path):
    """The script that removes Pacemaker's package disables and stops pacemaker.service, which by then represents mainstayd."""
    host = lab.hosts["node1"]
    packages = [built_package(f"{name}-[0-9]*.rpm") for name in ("mainstay", "mainstay-pacemaker-compat")]
    stubs = [distributions.base_system(rpms.libraries_required_by(packages)), *distributions.pacemaker_packages(distributions.EL9),
             distributions.Stub("corosync", "3"), distributions.Stub("resource-agents")]
    repository = rpms.build_stubs(tmp_path, stubs)
    for package in packages:
        shutil.copy(package, repository)
    shutil.copytree(rpms.as_repository(repository), host.root + "/root/repository")
    lab.boot_all()
    host.run("dpkg --remove --force-depends pacemaker pacemaker-cli-utils pacemaker-common; rm -rf /var/lib/pacemaker")
    dnf = "dnf --assumeyes --releasever=9 --nogpgcheck --repofrompath=local,/root/repository"
    admin.type("node1", f"{dnf} install pacemaker mainstay")
    start_address(admin)
    daemon = host.run("systemctl show -P MainPID mainstayd").out

    swap = inline_command(GUIDE, "Replacing Pacemaker's packages", "swap pacemaker")
    for command in (swap, "dnf reinstall mainstay-pacemaker-compat"):
        admin.type("node1", command.replace("dnf", dnf), reject="scriptlet failed|Error")
        admin.type_until("node1", "systemctl is-active pacemaker")
        admin.type("node1", "systemctl is-enabled mainstayd pacemaker", expect=r"\Aenabled\nenabled$")
        admin.type("node1", "crm_mon -1", expect="VIP.*Started node1")
        admin.type("node1", "stat -c '%a %G' /var/lib/mainstay/cib", expect="^750 haclient$")
        admin.claim(host.run("systemctl show -P MainPID mainstayd").out == daemon, "mainstayd was not restarted")
        admin.type("node1", "systemctl show -P PartOf mainstayd", expect=r"^pacemaker\.service$")
