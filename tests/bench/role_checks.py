#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The time of a load balancer's check, from the connection to the end of the response, on a standalone node with many resources."""

import argparse
import os
import random
import socket
import statistics
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
from load import Daemon, cib  # noqa: E402

ADDRESS = ("127.0.0.1", 9664)


def check(resource):
    """Returns the seconds that it took."""
    begin = time.perf_counter()
    with socket.create_connection(ADDRESS) as connection:
        connection.sendall(f"GET /resources/{resource}/started HTTP/1.0\r\n\r\n".encode())
        response = connection.makefile("rb").read()
    if not response.startswith(b"HTTP/1.1 200 "):
        sys.exit(f"the check of {resource} has failed: {response!r}")
    return time.perf_counter() - begin


def measure(options, daemon, folder):
    daemon.until(lambda: daemon.ask("status").returncode == 0, 0.2, 30)
    with open(f"{folder}/cib.xml", "w", encoding="utf-8") as file:
        file.write(cib(options.count, "Dummy"))
    daemon.ask("cib", "push", file.name).check_returncode()
    daemon.until(lambda: daemon.started() == options.count, 1, 600)
    time.sleep(35)  # The CIB is then at rest, and the first check must parse it.
    times = []
    for _ in range(options.checks):
        times.append(1000 * check(f"r{random.randrange(options.count)}"))
        time.sleep(0.05)
    first, *others = times
    print(f"{options.count} resources, load average {os.getloadavg()[0]:.1f}: first check {first:.1f} ms, with the start of the server; "
          f"then median {statistics.median(others):.1f} ms, worst {max(others):.1f} ms of {len(others)}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", default="build/release")
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("--checks", type=int, default=501)
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.inside:
        os.execvp("unshare", ["unshare", "--net", "--mount", sys.executable, os.path.abspath(__file__), *sys.argv[1:], "--inside"])
    subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/run"], check=True)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    build = os.path.abspath(options.build)
    with tempfile.TemporaryDirectory(prefix="role-checks-") as folder:
        daemon = Daemon(build, folder)
        server = subprocess.Popen(["systemd-socket-activate", "--listen={}:{}".format(*ADDRESS),
                                   f"--setenv=MAINSTAY_SOCKET={daemon.socket}", f"{build}/bin/mainstay-metrics"], stderr=subprocess.DEVNULL)
        try:
            measure(options, daemon, folder)
        finally:
            for process in (server, daemon.process):
                process.kill()
                process.wait()


if __name__ == "__main__":
    main()
