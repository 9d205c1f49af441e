# SPDX-License-Identifier: Apache-2.0
"""Judges the commits that PostgreSQL's clients have logged."""

import itertools
from typing import Iterable, NamedTuple


class Commit(NamedTuple):
    """An acknowledged row. It was committed at some moment between `begin` and `end`."""

    number: int
    route: str
    server: str
    timeline: int
    begin: float
    end: float

    @classmethod
    def parse(cls, line: str) -> "Commit":
        number, route, server, timeline, begin, end = line.split()
        return cls(int(number), route, server, int(timeline), float(begin), float(end))


class Period(NamedTuple):
    """A server has certainly acknowledged a commit of this timeline by `first_end`, and another one after `last_begin`."""

    server: str
    timeline: int
    first_end: float
    last_begin: float


def periods(commits: Iterable[Commit]) -> list[Period]:
    groups: dict[tuple[str, int], list[Commit]] = {}
    for commit in commits:
        groups.setdefault((commit.server, commit.timeline), []).append(commit)
    return [Period(*key, min(each.end for each in group), max(each.begin for each in group)) for key, group in groups.items()]


def second_writers(commits: Iterable[Commit]) -> list[str]:
    found = []
    for old, new in itertools.combinations(sorted(periods(commits), key=lambda period: period.timeline), 2):
        is_late = old.last_begin > new.first_end
        if is_late and (old.timeline < new.timeline or new.last_begin > old.first_end):
            found.append(f"{old.server} acknowledged a commit on timeline {old.timeline} that began {old.last_begin - new.first_end:.3f} s "
                         f"after {new.server} had acknowledged one on timeline {new.timeline}")
    return found


def lost(commits: Iterable[Commit], stored: set[int]) -> list[Commit]:
    return [commit for commit in commits if commit.number not in stored]


def longest_gap(commits: Iterable[Commit], since: float) -> tuple[float, float]:
    """The begin and the end of the longest time between two acknowledgements that ends after `since`."""
    ends = sorted(commit.end for commit in commits)
    return max((gap for gap in zip(ends, ends[1:]) if gap[1] > since), key=lambda gap: gap[1] - gap[0])
