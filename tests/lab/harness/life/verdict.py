# SPDX-License-Identifier: Apache-2.0
"""The outcome of a trial, and its comparison with another. These functions are pure, and have no exception for any situation."""

from dataclasses import dataclass, field

BETTER, EQUAL, WORSE = "better", "equal", "worse"
# A busy machine delays single answers by up to this long.
SHORTEST_OUTAGE_S = 0.25
# Two downtimes are equal if they differ by no more than the constant plus the share of the shorter one.
TOLERANCE_S, TOLERANCE_SHARE = 1.0, 0.1


@dataclass(frozen=True)
class Outcome:
    downtime: float = 0.0  # in seconds; if the service did not return, until the trial gave up
    returned: bool = True  # without a person
    fencings: int = 0
    second_copies: list = field(default_factory=list)  # the resources that were active on two nodes at some time
    lasting_copies: list = field(default_factory=list)  # those that still were at the end
    can_move: bool | None = None  # whether another node took over afterwards, without a cleanup; None: not tried


def outages(answers, begin, end):
    """[(from, to)] of the periods without an answer, given the times of the answers."""
    times = [begin, *(time for time in answers if begin < time < end), end]
    return [(earlier, later) for earlier, later in zip(times, times[1:]) if later - earlier >= SHORTEST_OUTAGE_S]


def harms(outcome, reference):
    """The ways in which `outcome` is worse for the user than `reference`."""
    both_returned = outcome.returned and reference.returned
    found = {
        "second copy": set(outcome.second_copies) - set(reference.second_copies),
        "lasting second copy": set(outcome.lasting_copies) - set(reference.lasting_copies),
        "fencing": outcome.fencings > reference.fencings,
        "no service without a person": reference.returned and not outcome.returned,
        "no failover without a person": reference.can_move is True and outcome.can_move is False,
        "longer outage": both_returned and outcome.downtime > reference.downtime * (1 + TOLERANCE_SHARE) + TOLERANCE_S,
    }
    return [harm for harm, present in found.items() if present]


def verdict(mainstay, pacemaker):
    """(verdict, its reasons). No advantage makes up for a harm."""
    if worse := harms(mainstay, pacemaker):
        return WORSE, worse
    better = harms(pacemaker, mainstay)
    return (BETTER if better else EQUAL), better


def violations(outcome, situation):
    """The ways in which an outcome is unacceptable, whatever Pacemaker does and however long the outage was."""
    # A fenced node stays out of the cluster, because the cluster does not start at boot.
    acceptable = Outcome(downtime=outcome.downtime, fencings=situation.fencings, can_move=None if situation.fencings else True,
                         second_copies=outcome.second_copies if situation.starts_second_copy else [])
    return harms(outcome, acceptable)
