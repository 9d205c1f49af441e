# SPDX-License-Identifier: Apache-2.0
"""The oracle of the PostgreSQL tests. These tests boot no host."""

from harness.postgresql_oracle import Commit, longest_gap, lost, second_writers


def logged(*entries):
    """Each entry is "SERVER TIMELINE BEGIN END"."""
    return [Commit.parse(f"{number} address {entry}") for number, entry in enumerate(entries)]


def test_accepts_a_failover_and_a_failback():
    assert second_writers(logged("node1 1 0 1", "node1 1 1 2", "node2 2 3 4", "node2 2 4 5", "node1 3 6 7")) == []


def test_accepts_a_late_acknowledgement_of_an_early_commit():
    assert second_writers(logged("node1 1 0 1", "node2 2 3 4", "node2 2 5 6", "node1 1 2 9")) == []


def test_finds_a_commit_on_an_earlier_timeline():
    assert len(second_writers(logged("node2 2 3 4", "node1 1 5 6"))) == 1


def test_finds_two_writers_with_equal_timelines():
    assert len(second_writers(logged("node1 2 0 1", "node2 2 2 3", "node1 2 4 5"))) == 1
    assert len(second_writers(logged("node2 2 2 3", "node1 2 0 1", "node1 2 4 5"))) == 1


def test_finds_a_lost_row():
    commits = logged("node1 1 0 1", "node1 1 1 2", "node2 2 3 4")
    assert lost(commits, {0, 2, 7}) == [commits[1]]
    assert lost(commits, {0, 1, 2, 7}) == []


def test_longest_gap_includes_one_that_has_already_begun():
    commits = logged("node1 1 0 1", "node1 1 1 20", "node1 1 20 21", "node2 2 24 25", "node2 2 25 26")
    assert longest_gap(commits, since=22) == (21, 25)
