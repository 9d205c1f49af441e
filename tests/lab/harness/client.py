# SPDX-License-Identifier: Apache-2.0
"""The client's stopwatch: asks for the page every 5 ms and keeps when which host answered."""

import os
import time

from .errors import LabError
from .process import poll
from .recorder import Recorder


class Client(Recorder):
    """Lives in the client's namespace from the first ask() to stop(). Times are time.monotonic() seconds."""

    def __init__(self, lab):
        super().__init__(lab, "prober.py", "client-answers")

    def answers(self, since):
        """[(time, host)] of the answers after `since`, and the last one before it."""
        if not os.path.exists(self.record):
            return []
        found, before = [], None
        with open(self.record, encoding="utf-8") as file:
            for line in file:
                if not line.endswith("\n"):
                    break
                stamp, host = line.split()
                if host.startswith("!"):
                    continue
                entry = (int(stamp) / 1e9, host)
                if entry[0] < since:
                    before = entry
                else:
                    found.append(entry)
        return ([before] if before else []) + found

    def lost(self, since):
        """[(time, why)] of the requests made after `since` that got no page; the last second's may still get theirs."""
        with open(self.record, encoding="utf-8") as file:
            entries = [line.split() for line in file if line.endswith("\n")]
        found = [(int(stamp) / 1e9, what[1:].replace("-", " ")) for stamp, what in entries if what.startswith("!")]
        return sorted(entry for entry in found if entry[0] >= since)

    def wait_answer(self, since, host=None, timeout=60):
        """Waits for an answer after `since` (from `host`, if given) and returns its time."""
        def look():
            for stamp, name in self.answers(since):
                if stamp >= since and host in (None, name):
                    return stamp
            if not self.is_running():
                raise LabError("the client has exited")
            return None

        return poll(f"client: a page from {host or 'any host'}", look, timeout)

    def wait_outage(self, since, shortest=0.04, timeout=60):
        """Waits until no page came for `shortest` seconds; returns the time of the last answer before."""
        def look():
            stamps = [stamp for stamp, _ in self.answers(since)] + [time.monotonic()]
            for earlier, later in zip(stamps, stamps[1:]):
                if later - earlier > shortest:
                    return earlier + 1e-6
            return None

        return poll("client: the page to go away", look, timeout)

    def longest_gap(self, since, settle=1.0):
        """Longest time without an answer in the window from the last answer before `since` until `settle` s after now."""
        end = time.monotonic() + settle
        poll("client: the window to end", lambda: time.monotonic() >= end, settle + 5)
        answers = self.answers(since)
        if len(answers) < 2 or end - answers[-1][0] > 0.5:
            raise LabError("client: the web server does not respond")
        return max(later[0] - earlier[0] for earlier, later in zip(answers, answers[1:]))
