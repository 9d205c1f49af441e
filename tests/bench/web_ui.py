#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the web UI in Chromium against two booted, fenced nodes with many resources."""

import json
import os
import statistics
import sys
import time

sys.dont_write_bytecode = True
TESTS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path += [f"{TESTS}/browser", f"{TESTS}/lab"]
from browser import Browser, inside_network  # noqa: E402
from harness import web_cluster  # noqa: E402
from harness.running import run_lab, script_options  # noqa: E402

# painted(test) gives the time after the first frame for which the test holds.
PROBE = """window.painted = (test) => new Promise(function next(resolve) {
        requestAnimationFrame(() => (test() ? setTimeout(() => resolve(Date.now())) : next(resolve)));
    });
    window.firstPaint = painted(() => document.querySelector('table.resources'));"""
SEARCH = """const [text, done] = arguments;
    const [input, begin] = [document.getElementById('filter-search'), Date.now()];
    input.value = text;
    input.dispatchEvent(new Event('input'));
    painted(() => document.querySelector('table.resources').textContent.includes(text)).then((end) => done(end - begin));"""
AWAIT_FAILURE = "window.failure = painted(() => document.querySelector('tbody tr').dataset.key === 'Site')"


def add_resources(admin, count):
    config = json.loads(admin.type("node1", "mainstay config export --json 2>/dev/null").out)
    config["resources"] |= {f"app-{number}": {"agent": "ocf:heartbeat:Dummy"} for number in range(count)}
    with open(admin.lab.hosts["node1"].root + "/root/many.yaml", "w", encoding="utf-8") as file:
        json.dump(config, file)
    admin.type("node1", "mainstay apply /root/many.yaml --yes --wait", timeout=600)


def measure(lab, admin, options):
    admin.shows_commands = False
    lab.boot_all()
    web_cluster.create(admin, list(lab.hosts))
    add_resources(admin, options.count)
    admin.type("node1", f"echo hacluster:{web_cluster.PASSWORD} | chpasswd && systemctl start mainstay-gate.socket")
    paints, searches, failures = [], [], []
    with inside_network(lab.network.client), Browser({"node1": "192.168.56.1"}) as browser:
        driver = browser.driver
        driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": PROBE})
        browser.log_in("https://node1:2224/#resources", "hacluster", web_cluster.PASSWORD)
        for _ in range(options.runs):
            driver.execute_cdp_cmd("Network.clearBrowserCache", {})
            driver.refresh()
            paints.append(driver.execute_async_script("firstPaint.then((end) => arguments[0](end - performance.timeOrigin))"))
            searches += [driver.execute_async_script(SEARCH, text) for text in ("a", "app-9", "app-99", "56.10", "")]
            driver.execute_script(AWAIT_FAILURE)
            begin = time.time() * 1000
            lab.hosts["node2"].run("systemctl kill -s KILL apache2")
            failures.append(driver.execute_async_script("failure.then(arguments[0])") - begin)
            admin.type("node1", "mainstay status wait && mainstay resource cleanup Web && mainstay status wait")
    for name, times in (("first paint", paints), ("search", searches), ("failure on screen", failures)):
        print(f"{name:20} median {statistics.median(times):5.0f} ms   slowest {max(times):5.0f} ms")


def add_options(parser):
    parser.add_argument("--count", type=int, default=1000, help="number of resources, at least 100")
    parser.add_argument("--runs", type=int, default=10)


if __name__ == "__main__":
    given = script_options(__doc__, add_options)
    sys.exit(run_lab(["node1", "node2"], lambda lab, admin: measure(lab, admin, given), keep=given.keep))
