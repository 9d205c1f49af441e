#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A standalone daemon starts, recovers and stops a native agent and a script. It requires no root. Usage: standalone_test.py BUILD"""

import os
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

BUILD = Path(sys.argv.pop(1)).resolve()
TIMEOUT = 60


class Standalone(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.directory / "mainstay.conf").touch()
        notices = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        notices.bind(str(self.directory / "notify"))
        notices.settimeout(TIMEOUT)
        daemon = self.enterContext(subprocess.Popen(
            [BUILD / "bin/mainstayd", "--membership=standalone", "--node-name=node1", f"--config={self.directory}/mainstay.conf",
             f"--run-dir={self.directory}/run", f"--state-dir={self.directory}/state", f"--agent-dir={BUILD}/lib/mainstay/agents",
             f"--libexec-dir={BUILD}/bin"], env={**os.environ, "NOTIFY_SOCKET": notices.getsockname()}))
        self.addCleanup(daemon.terminate)
        while b"READY=1" not in notices.recv(4096):
            pass
        self.mainstay("property", "set", "stonith-enabled=false")

    def mainstay(self, *arguments):
        environment = {**os.environ, "MAINSTAY_SOCKET": f"{self.directory}/run/mainstayd.sock", "MAINSTAY_LIBEXEC": f"{BUILD}/bin"}
        done = subprocess.run([BUILD / "bin/mainstay", *arguments], env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def check_recovery(self, *meta):
        """Returns the status of the cluster after the recovery."""
        state = self.directory / "Web.state"
        self.mainstay("resource", "create", "Web", "ocf:heartbeat:Dummy", f"state={state}", "op", "monitor", "interval=1s", *meta,
                      f"--wait={TIMEOUT}")
        state.unlink()
        deadline = time.monotonic() + TIMEOUT
        while not state.exists():
            self.assertLess(time.monotonic(), deadline, "the resource was not recovered")
            time.sleep(0.01)
        self.mainstay("resource", "enable", "Web", f"--wait={TIMEOUT}")
        status = self.mainstay("status", "--full")
        self.assertRegex(status, r"Web\s.*Started node1")
        self.assertRegex(self.mainstay("resource", "failcount", "show", "Web"), r"node1: 1\b")
        self.mainstay("resource", "disable", "Web", f"--wait={TIMEOUT}")
        self.assertFalse(state.exists())
        return status

    def test_native_agent(self):
        self.assertNotIn("shell agent used", self.check_recovery())

    def test_script(self):
        self.assertIn("shell agent used", self.check_recovery("meta", "agent-implementation=shell"))


if __name__ == "__main__":
    unittest.main()
