# SPDX-License-Identifier: Apache-2.0
"""The rolling upgrade of scenarios/upgrade.py from 0.2.0."""

import pytest

from scenarios.upgrade import Upgrade, released_debs

RELEASE = "0.2.0"


@pytest.fixture
def debs(pytestconfig):
    return released_debs(f"{pytestconfig.option.released}/{RELEASE}")


@pytest.mark.parametrize("node_count", [2, 3])
def test_upgrade_from_second(lab, admin, package):
    Upgrade(lab, admin, package, RELEASE, moving=False).tell(with_writers=True)
