# SPDX-License-Identifier: Apache-2.0
"""The verdict and the saved results of the benchmark of ordinary life. No host is booted."""

from dataclasses import replace

from nightly.ordinary_life_list import ADMINISTRATION, MACHINE, NETWORK, SITUATIONS, THE_SERVICE
import pytest

from harness.life.results import Results
from harness.life.steps import sleep
from harness.life.verdict import BETTER, EQUAL, WORSE, Outcome, outages, verdict, violations
from harness.managed_cluster import MAINSTAY, PACEMAKER

SITUATION = SITUATIONS["switch_restarts_for_15s"]
GOOD = Outcome(downtime=10, can_move=True)
HARMS = {
    "second copy": {"second_copies": ["apache2"]},
    "lasting second copy": {"lasting_copies": ["apache2"]},
    "fencing": {"fencings": 1},
    "no service without a person": {"returned": False},
    "no failover without a person": {"can_move": False},
    "longer outage": {"downtime": 12.1},
}


@pytest.mark.parametrize("harm", HARMS)
def test_each_harm_decides_the_verdict(harm):
    harmed = replace(GOOD, **HARMS[harm])
    assert verdict(harmed, GOOD) == (WORSE, [harm])
    assert verdict(GOOD, harmed) == (BETTER, [harm])
    assert verdict(harmed, harmed) == (EQUAL, [])


@pytest.mark.parametrize("shorter, longer, equal", [(0, 1, True), (0, 1.01, False), (10, 11.9, True), (60, 66.9, True), (60, 67.1, False)])
def test_tolerance_of_the_downtime(shorter, longer, equal):
    assert verdict(Outcome(longer), Outcome(shorter))[0] == (EQUAL if equal else WORSE)
    assert verdict(Outcome(shorter), Outcome(longer))[0] == (EQUAL if equal else BETTER)


def test_no_advantage_makes_up_for_a_harm():
    assert verdict(Outcome(downtime=1, fencings=1), Outcome(downtime=70, returned=False)) == (WORSE, ["fencing"])
    assert verdict(Outcome(second_copies=["app"]), Outcome(second_copies=["address"])) == (WORSE, ["second copy"])


def test_downtime_does_not_count_if_the_service_did_not_return():
    assert verdict(Outcome(downtime=90, returned=False), Outcome(downtime=70, returned=False))[0] == EQUAL
    assert verdict(Outcome(downtime=200), Outcome(downtime=70, returned=False))[0] == BETTER


def test_outages_include_both_ends_and_omit_short_delays():
    assert outages([0.5, 2, 2.125, 4, 4.125, 9], begin=1, end=6) == [(1, 2), (2.125, 4), (4.125, 6)]
    assert outages([], begin=1, end=6) == [(1, 6)]


def test_the_night_test_judges_outcomes_and_not_times():
    assert not violations(Outcome(downtime=200), SITUATION)
    for harm in HARMS.keys() - {"longer outage"}:
        assert violations(replace(GOOD, **HARMS[harm]), SITUATION) == [harm]
    assert not violations(Outcome(fencings=1), replace(SITUATION, fencings=1))
    by_hand = replace(SITUATION, starts_second_copy=True)
    assert violations(Outcome(second_copies=["app"], lasting_copies=["app"]), by_hand) == ["lasting second copy"]


def test_an_outcome_of_a_changed_situation_is_not_used(tmp_path):
    results = Results(tmp_path)
    results.save(SITUATION, PACEMAKER, GOOD)
    assert results.load(replace(SITUATION, worse_because="a reason"), PACEMAKER) == GOOD
    assert results.load(replace(SITUATION, steps=[sleep(1)]), PACEMAKER) is None
    assert results.load(SITUATION, MAINSTAY) is None


def test_a_worse_situation_with_a_reason_is_counted_as_worse(tmp_path):
    results, excused = Results(tmp_path), replace(SITUATION, worse_because="safety requires it")
    results.save(excused, MAINSTAY, replace(GOOD, fencings=1))
    results.save(excused, PACEMAKER, GOOD)
    assert results.write_table([excused, SITUATIONS["dbus_restarts"]]) == "0 better, 0 equal, 1 worse, 1 not compared."
    assert "| worse | fencing; safety requires it |" in (tmp_path / "comparison.md").read_text()


def test_no_situation_hides_another_with_the_same_name():
    assert len(SITUATIONS) == len(NETWORK + THE_SERVICE + ADMINISTRATION + MACHINE)
