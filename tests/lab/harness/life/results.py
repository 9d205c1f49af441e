# SPDX-License-Identifier: Apache-2.0
"""The saved outcomes, one file for each trial, and the table that compares them."""

import collections
import dataclasses
import json
import os

from ..managed_cluster import MAINSTAY, PACEMAKER
from .verdict import BETTER, EQUAL, WORSE, Outcome, verdict


def describe(outcome):
    parts = [f"{outcome.downtime:.1f} s" if outcome.returned else "does not return"]
    if outcome.fencings:
        parts.append(f"{outcome.fencings} fenced")
    if outcome.second_copies:
        parts.append(f"second copy of {' and '.join(outcome.second_copies)}{', lasting' if outcome.lasting_copies else ''}")
    if outcome.can_move is False:
        parts.append("cannot move afterwards")
    return ", ".join(parts)


class Results:
    def __init__(self, directory):
        self.directory = directory

    def path(self, situation, manager, suffix):
        os.makedirs(f"{self.directory}/{manager.name}", exist_ok=True)
        return f"{self.directory}/{manager.name}/{situation.name}.{suffix}"

    def save(self, situation, manager, outcome):
        with open(self.path(situation, manager, "json"), "w", encoding="utf-8") as file:
            json.dump({"fingerprint": situation.fingerprint(), "outcome": dataclasses.asdict(outcome)}, file)

    def discard(self, situation, manager):
        if os.path.exists(path := self.path(situation, manager, "json")):
            os.unlink(path)

    def load(self, situation, manager):
        """None if there is no outcome, or if the situation has changed since."""
        try:
            with open(self.path(situation, manager, "json"), encoding="utf-8") as file:
                saved = json.load(file)
        except FileNotFoundError:
            return None
        return Outcome(**saved["outcome"]) if saved["fingerprint"] == situation.fingerprint() else None

    def write_table(self, situations):
        """Writes comparison.md and returns its counts as a sentence."""
        counts, rows = collections.Counter(), []
        for situation in situations:
            outcomes = [self.load(situation, manager) for manager in (MAINSTAY, PACEMAKER)]
            result, reasons = verdict(*outcomes) if all(outcomes) else ("not compared", [])
            if result == WORSE and situation.worse_because:
                reasons.append(situation.worse_because)
            counts[result] += 1
            cells = [situation.name, *(describe(outcome) if outcome else "" for outcome in outcomes), result, "; ".join(reasons)]
            rows.append(f"| {' | '.join(cells)} |\n")
        summary = ", ".join(f"{counts[result]} {result}" for result in (BETTER, EQUAL, WORSE, "not compared")) + "."
        with open(f"{self.directory}/comparison.md", "w", encoding="utf-8") as file:
            file.write(f"{summary}\n\n| Situation | mainstay | Pacemaker | Verdict | The worse one has |\n|---|---|---|---|---|\n")
            file.writelines(rows)
        return summary
