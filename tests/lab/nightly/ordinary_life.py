# SPDX-License-Identifier: Apache-2.0
"""The situations of ordinary life: mainstay's outcomes, and with --compare the benchmark against Pacemaker."""

from nightly.ordinary_life_list import SITUATIONS
import pytest

from harness.life.results import Results, describe
from harness.life.runner import Runner
from harness.life.trial import Timing
from harness.life.verdict import WORSE, verdict, violations
from harness.managed_cluster import MAINSTAY, PACEMAKER


@pytest.fixture(scope="module")
def runner(request, package):
    """Starts the trials of all selected tests. Pacemaker's outcomes do not depend on the package, so saved ones are always used."""
    options = request.config.option
    results = Results(options.results)
    with Runner(results, package, Timing(), options.labs) as runner:
        for item in request.session.items:
            if item.module is request.module:
                situation = SITUATIONS[item.callspec.params["name"]]
                if not (options.resume and results.load(situation, MAINSTAY)):
                    runner.submit(situation, MAINSTAY)
                if options.compare and not results.load(situation, PACEMAKER):
                    runner.submit(situation, PACEMAKER)
        yield runner
    if options.compare:
        print(f"\n{results.write_table(SITUATIONS.values())} The table: {results.directory}/comparison.md")


@pytest.mark.parametrize("name", SITUATIONS)
def test_situation(runner, pytestconfig, name):
    situation = SITUATIONS[name]
    mainstay = runner.outcome(situation, MAINSTAY)
    print(f"mainstay: {describe(mainstay)}", end=" ")
    if pytestconfig.option.compare:
        pacemaker = runner.outcome(situation, PACEMAKER)
        result, reasons = verdict(mainstay, pacemaker)
        print(f"| Pacemaker: {describe(pacemaker)} | {result}", end=" ")
        if result == WORSE and situation.worse_because and not violations(mainstay, situation):
            pytest.xfail(situation.worse_because)
        assert result != WORSE, reasons
    assert not violations(mainstay, situation)
