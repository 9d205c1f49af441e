# SPDX-License-Identifier: Apache-2.0
"""Every step of scenarios/fencing.py, on two hosts and on three."""

import pytest

from scenarios.fencing import Story, StoryOfThree


def test_fencing_two_hosts(lab, admin):
    Story(lab, admin).tell(everything=True)


@pytest.mark.hosts("node1", "node2", "node3")
def test_fencing_three_hosts(lab, admin):
    StoryOfThree(lab, admin).tell(everything=True)
