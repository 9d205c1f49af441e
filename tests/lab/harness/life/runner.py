# SPDX-License-Identifier: Apache-2.0
"""Runs several trials at once, because they mostly wait. Each needs a process, since a Lab handles signals."""

import multiprocessing
import signal
import sys

from ..errors import LabError
from ..lab import Lab
from ..managed_cluster import read_lines
from .trial import run_trial


def _set_signals():
    # The parent answers Ctrl-C with SIGTERM, which would interrupt the removal of the hosts. The hosts would inherit SIG_IGN.
    signal.signal(signal.SIGINT, lambda *_: None)
    # A handler in Python can miss a signal that arrives just before an idle process waits for its next trial.
    signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _run_and_save(results, situation, manager, image, timing):
    log = results.path(situation, manager, "log")
    try:
        results.save(situation, manager, run_trial(situation, manager, image, timing, log))
        if any("event=invariant_violated" in line for line in read_lines(log)):
            raise LabError(f"an invariant was violated; see {log}")
    except KeyboardInterrupt:  # The Lab has received SIGTERM, and has removed its hosts.
        sys.exit(1)
    finally:
        _set_signals()


class Runner:
    """A context manager. Leaving it ends the remaining trials and removes their hosts."""

    def __init__(self, results, package, timing, labs):
        self._results, self._timing = results, timing
        self._pool = multiprocessing.get_context("fork").Pool(labs, _set_signals)
        # Installing the package on each host would take a third of the processor time.
        self._image_lab = Lab(["image"], [package])
        self._trials = {}

    def __enter__(self):
        self._image_lab.__enter__()
        return self

    def __exit__(self, *_):
        self._pool.terminate()
        self._pool.join()
        self._image_lab.__exit__()

    def submit(self, situation, manager):
        self._results.discard(situation, manager)
        self._trials[situation.name, manager] = self._pool.apply_async(
            _run_and_save, (self._results, situation, manager, self._image_lab.hosts["image"].root, self._timing))

    def outcome(self, situation, manager):
        """Waits for the trial if one was submitted, and raises its error."""
        if trial := self._trials.get((situation.name, manager)):
            trial.get()
        return self._results.load(situation, manager)
