# SPDX-License-Identifier: Apache-2.0
"""Runs several trials at once, because they mostly wait. Each needs a process, since a Lab handles signals."""

import multiprocessing
import signal

from .trial import run_trial


def _leave_interrupts_to_the_parent():
    # The parent answers Ctrl-C with SIGTERM, which would interrupt the removal of the hosts. The hosts would inherit SIG_IGN.
    signal.signal(signal.SIGINT, lambda *_: None)


def _run_and_save(results, situation, manager, package, timing):
    results.save(situation, manager, run_trial(situation, manager, package, timing, results.path(situation, manager, "log")))


class Runner:
    """A context manager. Leaving it ends the remaining trials and removes their hosts."""

    def __init__(self, results, package, timing, labs):
        self._results, self._package, self._timing = results, package, timing
        self._pool = multiprocessing.get_context("fork").Pool(labs, _leave_interrupts_to_the_parent)
        self._trials = {}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self._pool.terminate()
        self._pool.join()

    def submit(self, situation, manager):
        self._results.discard(situation, manager)
        self._trials[situation.name, manager] = self._pool.apply_async(
            _run_and_save, (self._results, situation, manager, self._package, self._timing))

    def outcome(self, situation, manager):
        """Waits for the trial if one was submitted, and raises its error."""
        if trial := self._trials.get((situation.name, manager)):
            trial.get()
        return self._results.load(situation, manager)
