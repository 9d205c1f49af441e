#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""How long a killed apache is away while ten pages watch its host, and while none does, in turns on two booted hosts.

The pages are threads that ask for the status at each event, as the page does (for the history it asks seconds later): browsers on
this machine would take the hosts' processors.
"""

import http.client
import json
import os
import ssl
import statistics
import sys
import threading
import time

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [f"{HERE}/../browser", f"{HERE}/../lab"]
from browser import inside_network  # noqa: E402
from harness.process import call, poll  # noqa: E402
from harness.running import run_lab, script_options  # noqa: E402

VIP = "192.168.56.10"
HOST = "192.168.56.1"
PAGES = 10


class Page:
    """Open until close(); `answers` counts the states that it was shown."""

    def __init__(self, source):
        self.source, self.headers, self.answers = source, {}, 0
        self.questions, self.events = self.connect(), self.connect()
        response = self.ask("POST", "/session", json.dumps({"user": "hacluster", "password": "secret"}))
        self.headers = {"Cookie": response.getheader("Set-Cookie").split(";")[0]}
        self.events.request("GET", "/api/v1/events", headers=self.headers)
        self.socket, self.stream = self.events.sock, self.events.getresponse()
        self.thread = threading.Thread(target=self.follow)
        self.thread.start()

    def connect(self):
        return http.client.HTTPSConnection(HOST, 2224, timeout=60, context=ssl._create_unverified_context(),
                                           source_address=(self.source, 0))

    def ask(self, method, path, body=None):
        self.questions.request(method, f"/api/v1{path}", body,
                               {**self.headers, "Origin": f"https://{HOST}:2224", "Content-Type": "application/json"})
        response = self.questions.getresponse()
        response.read()
        assert response.status == 200, (path, response.status)
        return response

    def follow(self):
        for line in self.stream:
            if line.startswith(b"event: changed"):
                self.ask("GET", "/status")
                self.answers += 1

    def close(self):
        self.socket.shutdown(2)
        self.thread.join()
        self.ask("DELETE", "/session")
        self.questions.close()


def kill_apache(lab):
    node = lab.hosts["node1"]
    quiet_until = time.monotonic() + 1.5
    poll("a quiet moment", lambda: time.monotonic() > quiet_until, 5)
    begin = time.monotonic()
    before = lab.client.wait_answer(begin)
    node.run("systemctl kill --signal=SIGKILL apache2")
    lab.client.wait_answer(lab.client.wait_outage(before, shortest=0.03))
    gap = lab.client.longest_gap(begin)
    node.run("mainstay resource cleanup Web && systemctl reset-failed")
    return gap


def measure(lab, admin, rounds):
    lab.boot_all()
    for line in ("cluster setup bench node1 node2 --start --wait=60", "property set stonith-enabled=false",
                 f"resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 --group site",
                 "resource create Web systemd:apache2 --group site", "constraint location site prefers node1",
                 "resource enable site --wait"):
        admin.type("node1", f"mainstay {line}")
    admin.type("node1", "echo hacluster:secret | chpasswd && systemctl start mainstay-gate.socket")
    sources = [f"192.168.56.{201 + number}" for number in range(PAGES)]
    for source in sources:
        call("ip", "-n", lab.network.client, "address", "add", f"{source}/24", "dev", "eth1")
    lab.client.start(VIP)
    gaps = {0: [], PAGES: []}
    for _ in range(rounds):
        gaps[0] += [kill_apache(lab) for _ in range(3)]
        with inside_network(lab.network.client):
            pages = [Page(source) for source in sources]
            gaps[PAGES] += [kill_apache(lab) for _ in range(3)]
            admin.claim(all(page.answers > 3 for page in pages), "all pages were told of each failure")
            for page in pages:
                page.close()
    for pages, seen in gaps.items():
        print(f"{pages:2} pages: away for {min(seen) * 1000:.0f} ms at least, {statistics.median(seen) * 1000:.0f} (median), "
              f"{max(seen) * 1000:.0f} at most, of {len(seen)}")


if __name__ == "__main__":
    options = script_options(__doc__.split("\n", maxsplit=1)[0], lambda parser: parser.add_argument("--rounds", type=int, default=7))
    sys.exit(run_lab(["node1", "node2"], lambda lab, admin: measure(lab, admin, options.rounds), keep=options.keep))
