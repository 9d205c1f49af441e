#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The overview and the resources of clusters that nobody has to boot, on a phone and on a desk.

Usage: many_clusters.py BUILD_FOLDER [--page FOLDER] [--pictures DIR]. The real gate; only `mainstay` reads files (clusters.py)
instead of asking a daemon. Exit 77 if there is no browser.
"""

import argparse
import os
import shutil
import sys
import tempfile

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, f"{HERE}/../component/gate"]
import clusters  # noqa: E402
from gate_process import GateProcess  # noqa: E402

READS_FILES = """#!/bin/sh
unset MAINSTAY_FROM_AFAR
case $1 in
  events) echo '{{"incidents": [], "warnings": []}}' ;;
  *) exec {folder}/bin/mainstay.real -f {folder}/cib.xml "$@" ;;
esac
"""


class FileGate(GateProcess):
    def __init__(self, build, page):
        self.copy = tempfile.TemporaryDirectory(prefix="mainstay-files-")
        os.mkdir(f"{self.copy.name}/bin")
        for name, place in (("mainstay", "mainstay.real"), ("mainstay-gate", "mainstay-gate"), ("mainstay-session", "mainstay-session")):
            shutil.copy(f"{build}/bin/{name}", f"{self.copy.name}/bin/{place}")
        super().__init__(self.copy.name, page=page)
        self.show(clusters.Cluster([], {}))

    def start_daemon(self):
        with open(self.program("mainstay"), "w", encoding="utf-8") as file:
            file.write(READS_FILES.format(folder=self.build))
        os.chmod(self.program("mainstay"), 0o755)

    def show(self, cluster):
        with open(f"{self.build}/cib.xml", "w", encoding="utf-8") as file:
            file.write(cluster.xml())

    def __exit__(self, *why):
        super().__exit__(*why)
        self.copy.cleanup()


def tell(gate, browser, axe_source, pictures):
    gate.show(clusters.ALL["empty"])
    browser.log_in(gate.url, gate.user, gate.password)
    browser.wait_text("No resources are configured")
    for name, cluster in clusters.ALL.items():
        gate.show(cluster)
        browser.driver.refresh()
        browser.wait_text(*cluster.hosts, *(reason.strip() for reason in cluster.failures.values()))
        browser.check_appearance(name, axe_source, pictures)
        browser.go("resources")
        browser.wait_text(*(cluster.groups or cluster.services))
        browser.check_appearance(f"{name}-resources", None, pictures)
        browser.go("overview")


if __name__ == "__main__":
    words = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    words.add_argument("build")
    words.add_argument("--page", help="folder of the page, instead of the one that is compiled in")
    words.add_argument("--pictures", metavar="DIR", help="keep pictures of all")
    given = words.parse_args()
    try:
        import axe
        from browser import Browser, isolate_network, missing
    except ImportError as lacking:
        print(f"skipped: {lacking}: packaging/install-deps test")
        sys.exit(77)
    if missing():
        print(f"skipped: no {missing()}: packaging/install-deps test")
        sys.exit(77)
    source = axe.load(f"{HERE}/../../out/browser")
    isolate_network()
    with FileGate(given.build, given.page) as started, Browser({}) as window:
        tell(started, window, source, given.pictures)
