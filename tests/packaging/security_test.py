# SPDX-License-Identifier: Apache-2.0
"""The SELinux module and the firewalld services, read by the tools of SELinux and firewalld."""

import bz2
import re
import subprocess
from pathlib import Path

import pytest
from firewall.core.io.service import service_reader

from harness import rpms
from harness.distributions import EL9
from harness.manual import section_of
from harness.process import call
from harness.running import ROOT

# Debian's policy has other names for these types. Enterprise Linux and Fedora declare them in the module rhcs.
CLUSTER_TYPES = ("cluster_exec_t", "cluster_var_lib_t", "cluster_var_run_t", "cluster_unit_file_t")


@pytest.fixture(scope="session")
def file_contexts(tmp_path_factory):
    """The file contexts of Debian's base policy with mainstay's module. The policy is only unpacked, never loaded."""
    directory = tmp_path_factory.mktemp("policy")
    call("sh", "-c", "apt-get download selinux-policy-default && dpkg --extract *.deb .", cwd=directory, timeout=600)
    base = bz2.decompress((directory / "usr/share/selinux/default/base.pp.bz2").read_bytes())
    policy = subprocess.check_output(["/usr/libexec/selinux/hll/pp"], input=base)
    (directory / "base.cil").write_bytes(re.sub(rb"(?m)^\((selinuxuser|userprefix).*$", b"", policy))  # they name users of other modules
    (directory / "rhcs.cil").write_text("".join(f"(type {name})(roletype object_r {name})\n" for name in CLUSTER_TYPES))
    call("secilc", "--disable-neverallow", "base.cil", "rhcs.cil", f"{ROOT}/packaging/selinux/mainstay.cil", cwd=directory, timeout=600)
    return directory / "file_contexts"


def cluster_labels(file_contexts, paths):
    labels = call("matchpathcon", "-m", "file", "-f", str(file_contexts), *paths).out
    return dict(re.findall(r"^(\S+)\s+\w+:object_r:(cluster_\w+)", labels, re.M))


def test_labels_of_the_packaged_files(file_contexts, mainstay, distribution):
    files = [path for package in mainstay.glob("*.rpm") for path in rpms.files_of(package)]
    assert cluster_labels(file_contexts, files) == {
        f"{distribution.sbin}/mainstayd": "cluster_exec_t",
        "/usr/lib/systemd/system/mainstayd.service": "cluster_unit_file_t",
        f"{distribution.sbin}/mainstay-remoted": "cluster_exec_t",
        "/usr/lib/systemd/system/mainstay-remoted.service": "cluster_unit_file_t",
        "/var/lib/mainstay": "cluster_var_lib_t"}
    assert "/usr/share/selinux/packages/targeted/mainstay.cil" in files
    assert "/usr/lib/firewalld/services/mainstay.xml" in files


def test_labels_of_the_files_created_at_run_time(file_contexts, distribution):
    run = "/var/run" if distribution == EL9 else "/run"  # the policy translates the other name
    paths = (f"{run}/mainstay/mainstayd.sock", "/var/lib/mainstay/cib/cib.xml", f"{run}/mainstay-gate", "/var/lib/mainstay-gate/key.pem")
    assert cluster_labels(file_contexts, paths) == {paths[0]: "cluster_var_run_t", paths[1]: "cluster_var_lib_t"}


def test_firewalld_services_open_the_documented_ports():
    documented = {}
    for protocols, ports, service in re.findall(r"^\| ([A-Za-z ]+) ([\d-]+)\b.*\| `(mainstay.*)` \|$",
                                                section_of("docs/install.md", "Firewall ports"), re.M):
        documented.setdefault(service, set()).update((ports, protocol) for protocol in protocols.lower().split(" and "))
    services = Path(ROOT, "packaging/firewalld").glob("*.xml")
    assert {path.stem: set(service_reader(path.name, str(path.parent)).ports) for path in services} == documented
