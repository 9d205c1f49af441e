# SPDX-License-Identifier: Apache-2.0
"""The rolling upgrade of scenarios/upgrade.py from 0.4.0, beginning with the node that has the address and the promoted instance."""

import pytest

from scenarios.upgrade import Upgrade, released_debs

RELEASE = "0.4.0"


@pytest.fixture
def debs(pytestconfig):
    return released_debs(f"{pytestconfig.option.released}/{RELEASE}")


@pytest.mark.parametrize("node_count", [3])
def test_upgrade_of_the_active_node_first(lab, admin, package):
    Upgrade(lab, admin, package, RELEASE, moving=False).tell(active_first=True, with_writers=True)
