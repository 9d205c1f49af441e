# SPDX-License-Identifier: Apache-2.0
"""The rolling upgrade of scenarios/upgrade.py from 0.1.0, in maintenance mode and with resources that move."""

import pytest

from scenarios.upgrade import FIRST_RELEASE, Upgrade, released_debs


@pytest.fixture
def debs(pytestconfig):
    return released_debs(pytestconfig.option.released)


@pytest.mark.parametrize("node_count", [2, 3])
@pytest.mark.parametrize("moving", [False, True], ids=["maintenance", "moving"])
def test_upgrade_from_first(lab, admin, package, moving):
    Upgrade(lab, admin, package, FIRST_RELEASE, moving).tell(with_writers=True)
