# SPDX-License-Identifier: Apache-2.0
"""A few situations of ordinary life, at the same time. nightly/ordinary_life.py runs all of them."""

from nightly.ordinary_life_list import SITUATIONS
import pytest

from harness.life.results import Results, describe
from harness.life.runner import Runner
from harness.life.trial import Timing
from harness.life.verdict import violations
from harness.managed_cluster import MAINSTAY
from harness.running import ROOT

NAMES = ("switch_restarts_for_15s", "unit_dies_300ms_after_each_start", "systemctl_stop_and_start",
         "systemctl_start_while_the_cluster_stops_the_unit")
# mainstay detects these faults by events, so the trials need not span a monitor interval.
TIMING = Timing(lead=0, stable=4, limit=20, move_limit=20, busy_limit=60)


@pytest.fixture(scope="module")
def runner(request, package):
    with Runner(Results(f"{ROOT}/out/lab/ordinary_life"), package, TIMING, len(NAMES)) as runner:
        for item in request.session.items:
            if item.module is request.module:
                runner.submit(SITUATIONS[item.callspec.params["name"]], MAINSTAY)
        yield runner


@pytest.mark.parametrize("name", NAMES)
def test_quick_situation(runner, name):
    outcome = runner.outcome(SITUATIONS[name], MAINSTAY)
    assert not violations(outcome, SITUATIONS[name]), f"{describe(outcome)}; see out/lab/ordinary_life/mainstay/{name}.log"
