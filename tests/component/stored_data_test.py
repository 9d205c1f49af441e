#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The programs open the files that each release has written, which are in stored_data/. Usage: stored_data_test.py BUILD [TEST]..."""

import json
import os
import re
import resource
import signal
import subprocess
import sys
import tarfile
import time
import unittest
from pathlib import Path
from xml.etree import ElementTree

from gate.gate_process import GateProcess
from remote_cluster import enter_namespaces

SAMPLES = Path(__file__).resolve().parent / "stored_data"
STORE = Path("/var/lib/mainstay/cib")
# The location of each file on a node, and the first release that wrote it.
FILES = {
    "cib": (STORE, "0.1.0"),
    "mainstay.conf": ("/etc/mainstay/mainstay.conf", "0.1.0"),
    "known-hosts": ("/var/lib/mainstay/known-hosts", "0.2.0"),
    "host.pem": ("/var/lib/mainstay-gate/host.pem", "0.2.0"),
    "secrets": ("/var/lib/pacemaker/lrm/secrets", "0.2.0"),
    "run": ("/run/mainstay", "0.2.0"),
    "authkey": ("/etc/pacemaker/authkey", "0.3.0"),
    "far1/remote.key": ("/etc/mainstay/remote.key", "0.3.0"),
    "far1/run": ("/run/far1", "0.3.0")}


def since(release):
    """Marks a test of a format that older releases did not have."""
    def mark(test):
        test.first_release = release
        return test

    return mark


def is_at_least(release, first):
    return list(map(int, release.split("."))) >= list(map(int, first.split(".")))


def configuration_of(text):
    root = ElementTree.fromstring(text)
    return ElementTree.canonicalize(ElementTree.tostring(next(root.iter("configuration"))), strip_text=True)


class StoredData(unittest.TestCase):
    """Each test has the sample's files in their real locations, and starts the daemons that it needs."""

    def __init__(self, name, release):
        super().__init__(name)
        self.release, self.sample = release, SAMPLES / release

    def __str__(self):
        return f"{self.release}: {self._testMethodName}"

    def shortDescription(self):
        return None

    def setUp(self):
        self.addCleanup(self.clean_up)
        for name, (path, first) in FILES.items():
            if is_at_least(self.release, first):
                self.install(name, path)

    def clean_up(self):
        subprocess.run("rm -rf /var/lib/* /etc/mainstay /etc/pacemaker /etc/corosync /run/mainstay* /run/far1 /run/Daemon* "
                       "/run/resource-agents/*", shell=True, check=True)

    def install(self, name, path):
        """git does not keep the permissions."""
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        subprocess.run(["cp", "-RP", self.sample / name, path], check=True)
        subprocess.run(["chmod", "-R", "go=", path], check=True)

    def spawn(self, *command, **options):
        process = subprocess.Popen(command, **options)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def start(self, program, *options, wrapper=()):
        with open(f"/run/{program}.log", "wb") as log:
            self.spawn(*wrapper, BUILD / "bin" / program, "--agent-dir=/run/plugins", f"--libexec-dir={BUILD}/bin", *options, stderr=log)

    def start_node(self):
        """The name of the node comes from mainstay.conf. The remote node has its key, but not the cluster's secret."""
        if (self.sample / "far1").exists():
            self.start("mainstay-remoted", "--run-dir=/run/far1",
                       wrapper=("unshare", "--mount", "sh", "-c", 'mount -t tmpfs none /etc/pacemaker && exec "$@"', "sh"))
        self.start("mainstayd", "--membership=standalone")
        self.until("status", r"\* Online: \[ node1 \]")

    def cli(self, line, tool="mainstay", check=True):
        done = subprocess.run([tool, *line.split()], executable=BUILD / "bin/mainstay", capture_output=True, text=True, check=False)
        self.assertTrue(done.returncode == 0 or not check, done.stdout + done.stderr)
        return done.stdout

    def until(self, line, pattern, tool="mainstay"):
        deadline = time.monotonic() + 60
        while not re.search(pattern, text := self.cli(line, tool, check=False)):
            self.assertLess(time.monotonic(), deadline, f"no /{pattern}/ in:\n{text}\n{Path('/run/mainstayd.log').read_text()}")
            time.sleep(0.02)

    def assert_whole(self, cib):
        self.assertEqual(configuration_of(cib), configuration_of((self.sample / "configuration.xml").read_bytes()))

    def end_maintenance(self):
        """Returns the actions of the resource Daemon."""
        self.cli("property set maintenance-mode=false")
        self.until("status", r"Daemon\s.*Started node1")
        self.cli("resource enable Daemon --wait")
        return Path("/run/Daemon.log").read_text().splitlines()

    def start_daemon_of_resource(self):
        process = self.spawn("sleep", "3600")
        Path("/run/Daemon.pid").write_text(str(process.pid))
        return process

    @since("0.1.0")
    def test_configuration_and_checkpoints(self):
        checkpoints = {path.stem.removeprefix("cib-"): path for path in (self.sample / "cib").glob("cib-[0-9]*.xml")}
        self.assertTrue(checkpoints)
        self.start_node()
        self.assert_whole(self.cli("cib"))
        # The store keeps ten, and the first start of a release stores the configuration again with its protocol level.
        for number in sorted(checkpoints, key=int)[-9:]:
            self.assertRegex(self.cli("config checkpoint"), rf"checkpoint {number}\b")
            self.cli(f"config checkpoint view {number}")
        self.assertIn("Daemon", self.cli(f"config checkpoint view {max(checkpoints, key=int)}"))
        self.assertNotRegex(Path("/run/mainstayd.log").read_text(), r"(?m)^<[34]>.*event=\w*(config|store|cib|record)")
        self.assertNotRegex(self.cli("status"), r"cib\.xml|mainstay\.conf")
        self.assertEqual([*STORE.glob("cib-aside*"), *STORE.glob("damaged")], [])

    @since("0.2.0")
    def test_start_record_and_secret(self):
        """The resource was started with colour=red, and the configuration has colour=blue."""
        self.start_daemon_of_resource()
        self.start_node()
        self.assertEqual(self.end_maintenance(), ["stop red fake-password", "start blue fake-password"])

    @since("0.3.0")
    def test_process_record(self):
        """Only the identity of the recorded process is replaced, with that of a living one."""
        process = self.start_daemon_of_resource()
        started = Path(f"/proc/{process.pid}/stat").read_text().split()[21]
        [record] = Path("/run/mainstay/processes").glob("Daemon*")
        record.write_text(re.sub(r'"pid":\d+,"started":\d+', f'"pid":{process.pid},"started":{started}', record.read_text()))
        self.start_node()
        self.cli("resource update Daemon colour=red")
        self.cli("property set maintenance-mode=false")
        self.until("resource config Daemon", "Monitoring: events")
        self.assertFalse(Path("/run/Daemon.log").exists())

    @since("0.4.0")
    def test_action_record(self):
        """The record is that of a running start, whose processes have its mark."""
        [record] = Path("/run/mainstay/actions").glob("Daemon*")
        locks = 10  # RLIMIT_LOCKS
        process = self.spawn("sleep", "3600", start_new_session=True)
        resource.prlimit(process.pid, locks, (int(os.readlink(record).split()[0]), resource.RLIM_INFINITY))
        self.start_node()
        self.assertEqual(process.wait(60), -signal.SIGKILL)

    @since("0.3.0")
    def test_restart_record(self):
        self.start_node()
        self.until("-Q -n uplink", 'value="3"', tool="attrd_updater")

    @since("0.3.0")
    def test_keys_of_a_remote_node(self):
        self.start_node()
        self.cli("property set maintenance-mode=false")
        self.until("status", r"RemoteOnline: \[ far1 \]")

    @since("0.4.0")
    def test_restart_record_of_a_remote_node(self):
        self.start_node()
        self.cli("property set maintenance-mode=false")
        self.until("-Q -n far-uplink -N far1", 'value="5"', tool="attrd_updater")

    @since("0.2.0")
    def test_node_keys_and_known_hosts(self):
        """node1 and the API server of node2 accept each other."""
        class Node2(GateProcess):
            def serve_web(gate, listener):
                self.install("node2/host.pem", gate.path("gate/host.pem"))
                self.install("node2/known-hosts", gate.path("known-hosts"))
                super().serve_web(listener)

        with Node2(BUILD, port=2224):
            self.assertRegex(self.cli("status pcsd node2"), "node2: Online")
            Path(FILES["host.pem"][0]).unlink()
            self.assertNotRegex(self.cli("status pcsd node2", check=False), "node2: Online")

    @since("0.2.0")
    def test_backup(self):
        self.clean_up()
        self.cli(f"config restore --local {self.sample}/backup.tar.bz2")
        self.assert_whole((STORE / "cib.xml").read_bytes())
        self.assertEqual(Path(FILES["secrets"][0], "Daemon/password").read_text().strip(), "fake-password")
        self.assertIn("cluster_name: stored", Path("/etc/corosync/corosync.conf").read_text())
        with tarfile.open(self.sample / "backup.tar.bz2") as archive:
            keys = [name for name in archive.getnames() if name.endswith("authkey")]
        self.assertEqual([path.read_text() for path in Path("/etc").glob("*/authkey")], ["fake key\n" * 28] * len(keys))

    @since("0.3.0")
    def test_exported_configuration(self):
        self.start_node()
        self.cli(f"apply {self.sample}/cluster.yaml")
        self.assert_whole(self.cli("cib"))
        self.cli("constraint order remove First")
        self.cli("resource update Daemon colour=green")
        self.cli(f"apply {self.sample}/cluster.yaml")
        self.assertRegex(self.cli("config"), "(?s)colour=blue.*First then start Daemon")

    @since("0.2.0")
    def test_journal(self):
        Path("/run/bin/journalctl").write_text(f"#!/bin/sh\ncat {self.sample}/journal\n")
        Path("/run/bin/journalctl").chmod(0o755)
        self.start_node()
        period = "--since 2026-01-01"
        self.assertRegex(self.cli(f"events {period}"), r"Daemon.*monitor.*failed|monitor.*Daemon.*failed|failed.*monitor.*Daemon")
        audit = json.dumps(json.loads(self.cli(f"audit --json {period}")))
        for change in ("replace the configuration", "maintenance-mode", "colour"):
            self.assertIn(change, audit)

    @since("0.4.0")
    def test_unfinished_command(self):
        self.install("unfinished-command", "/var/lib/mainstay/unfinished-command")
        self.start_node()
        self.assertIn("cluster setup stored node1 node2", " ".join(self.cli("status").split()))

    @since("0.5.0")
    def test_record_of_a_resource(self):
        self.start_node()
        value = re.search("(?m)^value=postgresql-record-1 .*\n", (self.sample / "record.txt").read_text()).group()
        self.until("resource record db", re.escape(value))


def isolate():
    """Gives the tests an /etc, a /var/lib and an OCF provider of their own, and lets all nodes resolve to this machine."""
    enter_namespaces()
    subprocess.run(["sh", "-ec", """
        cp -a /etc /run/etc && mount --bind /run/etc /etc && rm -rf /etc/corosync /etc/pacemaker /etc/mainstay /etc/hosts
        echo 127.0.0.1 localhost node1 node2 far1 >/etc/hosts
        mount -t tmpfs none /var/lib
        install -D "$0/Daemon" /run/lib/ocf/resource.d/lab/Daemon
        mount -t overlay -o lowerdir=/run/lib:/usr/lib none /usr/lib
        mkdir /run/bin /run/plugins /run/resource-agents
        cp "$1/lib/mainstay/agents/dummy.so" /run/plugins""", SAMPLES, BUILD], check=True)
    os.environ["PATH"] = "/run/bin:" + os.environ["PATH"]


if __name__ == "__main__":
    BUILD = Path(sys.argv[1]).resolve()
    isolate()
    names = sys.argv[2:] or unittest.TestLoader().getTestCaseNames(StoredData)
    suite = unittest.TestSuite(StoredData(name, sample.name) for sample in sorted(SAMPLES.glob("[0-9]*")) for name in names
                               if is_at_least(sample.name, getattr(StoredData, name).first_release))
    sys.exit(not (suite.countTestCases() and unittest.TextTestRunner(verbosity=2).run(suite).wasSuccessful()))
