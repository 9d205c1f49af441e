# SPDX-License-Identifier: Apache-2.0
"""The rolling upgrade of scenarios/upgrade.py from 0.1.0, in maintenance mode and with resources that move."""

import os
import shutil

import pytest

from harness.running import AGENT_SOURCES
from scenarios.upgrade import FIRST_RELEASE, Upgrade, released_debs


@pytest.fixture
def debs(pytestconfig):
    return released_debs(pytestconfig.option.released)


@pytest.mark.parametrize("node_count", [2, 3])
@pytest.mark.parametrize("moving", [False, True], ids=["maintenance", "moving"])
def test_upgrade_from_first(lab, admin, package, moving):
    Upgrade(lab, admin, package, FIRST_RELEASE, moving).tell(with_writers=True)


@pytest.mark.parametrize("node_count", [2])
def test_target_of_an_abandoned_live_migration_is_probed(lab, admin, package):
    """The history of 0.1.0 lacks the target, so its DC would stop the resource only on the source."""
    upgrade = Upgrade(lab, admin, package, FIRST_RELEASE, moving=True)
    upgrade.start_the_old_cluster()
    upgrade.last = "node2"
    upgrade.upgrade("node1")
    for host in lab.hosts.values():
        os.makedirs(f"{host.root}/usr/lib/ocf/resource.d/lab")
        shutil.copy(f"{AGENT_SOURCES}/gated", f"{host.root}/usr/lib/ocf/resource.d/lab/Gated")
    admin.type("node1", "mainstay status", expect="Current DC: node2")
    admin.type("node1", "mainstay resource create Vm ocf:lab:Gated op monitor interval=1s meta allow-migrate=true --disabled --wait")
    admin.type("node1", "mainstay constraint location Vm prefers node2=50 && mainstay resource enable Vm --wait")
    admin.type("node2", "touch /run/gated/hold-migrate_to-Vm")
    admin.type("node1", "mainstay constraint location add pull Vm node1 100")
    admin.type_until("node2", "cat /var/log/gated", expect="begin migrate_to Vm")
    admin.type("node1", "echo started >/run/gated/state-Vm")  # The virtual machine arrives.
    admin.type("node1", "mainstay constraint remove pull")
    admin.type("node2", "rm /run/gated/hold-*")
    admin.type_until("node2", "cat /var/log/gated", expect="end migrate_to Vm")
    admin.type("node1", "mainstay resource disable Vm")
    admin.type_until("node1", "ls /run/gated", reject="state-Vm")
