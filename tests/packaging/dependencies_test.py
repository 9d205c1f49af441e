# SPDX-License-Identifier: Apache-2.0
"""dnf installs, swaps, upgrades and removes mainstay's packages among the cluster packages of each distribution."""

import stat

import pytest

from harness import rpms
from harness.distributions import EL9
from harness.manual import inline_command
from harness.process import call
from harness.releases import COMMITS, PREVIOUS_RELEASE
from harness.running import ROOT

COMPAT = "mainstay-pacemaker-compat"
CLIENTS = {"pcs", "pcs-snmp", "sbd", "booth-site", "dlm", "resource-agents", "fence-agents-all"}
PACEMAKER = {"pacemaker", "pacemaker-cli"}
RELEASED = COMMITS[PREVIOUS_RELEASE]


def documented(part):
    return inline_command("docs/install.md", "Replacing Pacemaker's packages", part).removeprefix("dnf ")


@pytest.fixture
def system(tmp_path, stubs, mainstay):
    return rpms.System(tmp_path, distribution=stubs, mainstay=mainstay)


@pytest.fixture(scope="session")
def released(tmp_path_factory):
    if call("git", "-C", ROOT, "cat-file", "-e", RELEASED, check=False).code != 0:
        pytest.skip(f"the git history does not contain {PREVIOUS_RELEASE}")
    return rpms.as_repository(rpms.build_mainstay(tmp_path_factory.mktemp("released"), EL9, RELEASED))


def test_install_with_all_clients_and_remove(system, distribution):
    system.dnf(f"install mainstay {COMPAT} {' '.join(CLIENTS)}")
    assert {COMPAT, "pacemaker-schemas", *CLIENTS} <= system.installed().keys()
    assert not PACEMAKER & system.installed().keys()
    assert (system.root / distribution.sbin[1:] / "crm_mon").resolve() == system.root / "usr/bin/mainstay"
    unit = (system.root / "usr/lib/systemd/system/mainstayd.service").read_text()
    assert f"ExecStart={distribution.sbin}/mainstayd\n" in unit
    assert (system.root / "usr/sbin").exists() == (distribution.sbin == "/usr/sbin")

    system.dnf("remove mainstay")
    assert not [name for name in system.installed() if "mainstay" in name]
    assert {"sbd", "dlm", "pacemaker-schemas"} <= system.installed().keys()
    assert not list(system.root.glob("usr/**/*mainstay*"))


@pytest.mark.parametrize("package, expected", [("mainstay", "corosync"), ("mainstay-remote", "mainstay-remote")])
def test_only_cluster_nodes_get_corosync(system, package, expected):
    system.dnf(f"install {package}")
    assert {"corosync", "mainstay-remote"} & system.installed().keys() == {expected}


def test_swap_from_pacemaker_and_back(system):
    system.dnf(f"install pacemaker {' '.join(CLIENTS)}")
    before = system.installed().keys()
    system.dnf("install mainstay")
    assert system.installed().keys() == before | {"mainstay"}

    system.dnf(documented("swap pacemaker"))
    assert system.installed().keys() == before - PACEMAKER | {"mainstay", COMPAT}
    for directory in ("etc/pacemaker", "var/lib/pacemaker", "var/lib/pacemaker/cib"):
        assert stat.S_IMODE((system.root / directory).stat().st_mode) == 0o750

    system.dnf(documented(f"swap {COMPAT}"))
    assert system.installed().keys() == before | {"mainstay"}


def test_installing_pacemaker_never_removes_mainstay(system):
    system.dnf(f"install {COMPAT} pcs")
    before = system.installed()
    for name in ("pacemaker", "pacemaker-cli", "pacemaker-remote"):
        answer = system.dnf(f"install {name}", check=False)
        assert answer.code != 0 and "conflicts with" in answer.out, answer.out
    system.dnf("upgrade")
    assert system.installed() == before
    system.dnf("install --allowerasing pacemaker")
    assert {"mainstay", "pacemaker", "pcs"} <= system.installed().keys()


def test_the_repository_does_not_replace_pacemaker(system):
    system.dnf("install pcs booth-site")
    system.dnf("upgrade")
    assert "pacemaker" in system.installed()
    assert not [name for name in system.installed() if "mainstay" in name]


def test_pcs_names_bring_the_tools_of_tutorials(system, distribution):
    system.dnf("install mainstay-pcs")
    assert COMPAT in system.installed()
    for tool in ("pcs", "crm_verify"):
        assert (system.root / distribution.sbin[1:] / tool).resolve() == system.root / "usr/bin/mainstay"


def test_pcs_names_leave_pacemaker_installed(system):
    system.dnf("install pacemaker pcs")
    system.dnf(documented("swap pcs"))
    assert {"mainstay-pcs", *PACEMAKER} <= system.installed().keys()
    assert not {"pcs", COMPAT} & system.installed().keys()


def test_selinux_package_follows_the_policy(system):
    system.dnf("install mainstay")
    assert not {"mainstay-selinux", "selinux-policy-targeted"} & system.installed().keys()
    system.dnf("remove mainstay")
    system.dnf("install selinux-policy-targeted")
    system.dnf("install mainstay")
    assert "mainstay-selinux" in system.installed()


def test_upgrade_from_released_version(tmp_path, stubs, released, mainstay):
    system = rpms.System(tmp_path, distribution=stubs, released=released)
    system.dnf(f"install --setopt=install_weak_deps=False mainstay {COMPAT} mainstay-pcs crmsh")
    system.add_repository("mainstay", mainstay)
    system.dnf("upgrade")
    versions = {version for name, version in system.installed().items() if "mainstay" in name}
    assert len(versions) == 1 and versions != {PREVIOUS_RELEASE}
    assert not PACEMAKER & system.installed().keys()
    assert (system.root / "usr/share/pacemaker/pacemaker-3.9.rng").exists()
    system.dnf("install sbd dlm booth-site")
