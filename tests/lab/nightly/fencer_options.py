# SPDX-License-Identifier: Apache-2.0
"""The table of scenarios/fencer_options.py against Pacemaker's fencer."""

import pytest

from harness.managed_cluster import PACEMAKER
from scenarios.fencer_options import check_table


@pytest.mark.requires("pacemakerd")
@pytest.mark.hosts("node1")
def test_fencer_options_under_pacemaker(lab, admin):
    check_table(lab, admin, PACEMAKER)
