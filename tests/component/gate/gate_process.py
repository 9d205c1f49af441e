#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""mainstayd on its own, and the gate before it, from a build folder: nothing is installed, and no file of root is needed.

Usage: gate_process.py BUILD_FOLDER [--port N] [--page FOLDER]. Runs until Ctrl-C and says how to log in. As a library:

    with GateProcess(build) as gate:
        gate.mainstay("resource", "create", "A", "ocf:heartbeat:Dummy")
        gate.url, gate.user, gate.password
"""

import argparse
import os
import pwd
import select
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

# PAM asks this instead of the system's accounts.
PAM = """auth required pam_exec.so quiet expose_authtok {folder}/check-password
account required pam_permit.so
"""
CHECK = """#!/bin/sh
# The password ends in a zero byte.
[ "$(tr -d '\\0')" = "{password}" ]
"""


class GateProcess:
    """Everything lives in one temporary folder and ends with the `with` block."""

    def __init__(self, build, port=None, page=None):
        self.build = os.path.abspath(build)
        self.page = page
        self.user = pwd.getpwuid(os.geteuid()).pw_name
        self.password = "correct horse"
        self.folder = tempfile.TemporaryDirectory(prefix="mainstay-gate-")
        self.processes = []
        self.listeners = []
        self.threads = []
        self.over = False
        self.web = self.listen(socket.AF_INET, ("127.0.0.1", port or 0))
        self.port = self.web.getsockname()[1]
        self.url = f"https://localhost:{self.port}"
        self.environment = dict(os.environ, MAINSTAY_SOCKET=self.path("run/mainstayd.sock"))

    def path(self, name):
        return os.path.join(self.folder.name, name)

    def program(self, name):
        return os.path.join(self.build, "bin", name)

    def write(self, name, text, mode=0o600):
        with open(self.path(name), "w") as file:
            file.write(text)
        os.chmod(self.path(name), mode)

    def listen(self, family, address):
        listener = socket.socket(family)
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(address)
        listener.listen(128)
        self.listeners.append(listener)
        return listener

    def start(self, *words, **how):
        with open(self.path("log"), "a") as log:
            process = subprocess.Popen(words, **{"env": self.environment, "stdin": subprocess.DEVNULL, "stdout": log, "stderr": log,
                                                 **how})
        self.processes.append(process)
        return process

    def start_daemon(self):
        """Returns when it is ready."""
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as ready:
            ready.bind(self.path("notify"))
            ready.settimeout(60)
            self.environment["NOTIFY_SOCKET"] = self.path("notify")
            self.daemon = self.start(
                self.program("mainstayd"), "--membership=standalone", "--node-name=node1", f"--run-dir={self.path('run')}",
                f"--state-dir={self.path('state')}", f"--agent-dir={self.build}/lib/mainstay/agents", f"--libexec-dir={self.build}/bin",
                f"--config={self.path('mainstay.conf')}")
            del self.environment["NOTIFY_SOCKET"]
            while b"READY=1" not in ready.recv(4096):
                pass
        os.unlink(self.path("notify"))

    def start_gate(self):
        os.mkdir(self.path("pam"), 0o700)
        os.mkdir(self.path("gate"), 0o700)
        os.mkdir(self.path("invitations"), 0o700)
        self.write("pam/mainstay", PAM.format(folder=self.folder.name))
        self.write("check-password", CHECK.format(password=self.password), 0o700)
        sessions = self.listen(socket.AF_UNIX, self.path("session.sock"))
        for serve, listener in ((self.serve_logins, sessions), (self.serve_web, self.web)):
            self.threads.append(threading.Thread(target=serve, args=(listener,), daemon=True))
            self.threads[-1].start()

    def serve_logins(self, listener):
        """As mainstay-session.socket does: a process for each connection."""
        while not self.over:
            try:
                connection, _ = listener.accept()
            except OSError:
                return  # shut down by __exit__
            with connection:
                self.start(self.program("mainstay-session"), f"--pam-directory={self.path('pam')}",
                           f"--known-hosts={self.path('known-hosts')}", f"--invitations={self.path('invitations')}", stdin=connection)

    def serve_web(self, listener):
        """As mainstay-gate.socket does: started when somebody comes, and again after it has ended."""
        page = [f"--page={os.path.abspath(self.page)}"] if self.page else []
        while select.select([listener], [], [])[0] and not self.over:
            self.start("sh", "-c", f'exec 3<&{listener.fileno()}; LISTEN_PID=$$ LISTEN_FDS=1 exec "$@"', "sh",
                       self.program("mainstay-gate"), f"--state={self.path('gate')}", f"--session={self.path('session.sock')}",
                       *page, pass_fds=[listener.fileno()]).wait()

    def mainstay(self, *words):
        return subprocess.run([self.program("mainstay"), *words], env=self.environment, check=True, capture_output=True,
                              text=True).stdout

    def wait_for_plugin_builds(self):
        """The daemon publishes them after a delay."""
        deadline = time.monotonic() + 60
        command = [self.program("mainstay"), "agent", "list", "--json"]
        while subprocess.run(command, env=self.environment, check=False, capture_output=True, text=True).stdout.strip() == "[]":
            if time.monotonic() > deadline:
                raise TimeoutError("the daemon has not published the build of any plugin")

    def __enter__(self):
        self.write("mainstay.conf", "log-level = info\n")
        try:
            self.start_daemon()
            self.start_gate()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.over = True
        for listener in self.listeners:
            listener.shutdown(socket.SHUT_RDWR)
        for process in reversed(self.processes):
            process.terminate()
            process.wait()
        for thread in self.threads:
            thread.join()
        for listener in self.listeners:
            listener.close()
        self.folder.cleanup()


def main():
    options = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    options.add_argument("build", help="build folder, such as build/dev")
    options.add_argument("--port", type=int)
    options.add_argument("--page", help="folder of the page, instead of the one that is compiled in")
    given = options.parse_args()
    with GateProcess(given.build, given.port, given.page) as gate:
        print(f"{gate.url}  user: {gate.user}  password: {gate.password}")
        print(f"mainstay --socket {gate.environment['MAINSTAY_SOCKET']} status")
        try:
            signal.pause()
        except KeyboardInterrupt:
            pass
    return 0


if __name__ == "__main__":
    sys.exit(main())
