# SPDX-License-Identifier: Apache-2.0
"""A program of this folder that asks for an address again and again, in the client's namespace, and records what it hears."""

import os
import signal
import subprocess
import sys


class Recorder:
    """Lives from start() to stop(); `program` is called with the address, the file `record` and further arguments."""

    def __init__(self, lab, program, record):
        self.lab = lab
        self.record = f"{lab.folder}/{record}"
        self._program = os.path.join(os.path.dirname(os.path.abspath(__file__)), program)
        self._process = None

    def start(self, address, *arguments):
        self._process = subprocess.Popen(
            ["ip", "netns", "exec", self.lab.network.client, sys.executable, "-I", self._program, address, self.record, *arguments],
            stdin=subprocess.DEVNULL, start_new_session=True)

    def stop(self):
        if self.is_running():
            self._process.send_signal(signal.SIGTERM)
            self._process.wait(10)
        self._process = None

    def is_running(self):
        return self._process is not None and self._process.poll() is None
