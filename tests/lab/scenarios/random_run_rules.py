# SPDX-License-Identifier: Apache-2.0
"""The options and the oracle of nightly/fault_injection.py. These tests boot no host."""

from harness import trace
from harness.drawn_options import OMITTED, VALUES, all_options
from harness.traced_resources import ORDERS


def test_every_option_is_drawn_or_has_a_reason():
    options = {(option.owner, option.name): option for option in all_options()}
    assert ("operation", "record-pending") in options.keys() - OMITTED.keys()
    assert [key for key, option in options.items() if not option.values and not OMITTED.get(key)] == []
    assert (OMITTED.keys() | VALUES.keys()) - options.keys() == set()


def traced(*steps):
    """Each step is "RESOURCE ACTION EVENT", one second after the previous one."""
    return trace.parse(f"{moment} node1 boot {'-'.join(step.split()[:2])} {step}\n" for moment, step in enumerate(steps))


def ran(*actions):
    return [f"{action} {event}" for action in actions for event in ("begin", "0")]


def test_finds_an_action_that_outlives_the_beginning_of_the_next():
    assert len(trace.overlaps(traced("Db start begin", *ran("Db stop"), "Db start alive"))) == 1
    assert trace.overlaps(traced("Db start begin", "Db start alive", *ran("Db stop"))) == []


def test_finds_broken_orders():
    def count(*steps):
        return len(trace.disorders(traced(*steps), ORDERS, 0))

    stack, promoted = ran("Fs start", "Db start"), ran("Repl start", "Repl promote", "Addr start")
    assert count(*stack, *ran("Db stop", "Fs stop")) == 0
    assert count(*stack, "Db stop begin", "Fs stop begin", "Db stop 0") == 1
    assert count("Fs start begin", "Db start begin", "Fs start 0") == 1
    assert count(*ran("Repl start", "Front start")) == 1
    assert count(*promoted, *ran("Repl demote", "Addr stop")) == 0
    assert count(*promoted, "Repl demote begin", "Addr stop begin", "Repl demote 0") == 1


def test_finds_a_stop_without_a_cause():
    actions = traced(*ran("Db stop", "App stop"))
    assert trace.needless_disruptions(actions, {"App"}, 0) == ["stop of Db on node1 at 0.000 had no cause"]
