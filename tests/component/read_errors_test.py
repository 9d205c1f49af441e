#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""No command treats a file that it cannot read as missing. Usage: read_errors_test.py BUILD [TEST]..."""

import os
import subprocess
import sys
import tarfile
import unittest
from pathlib import Path

from durable_writes_test import CIB, CONF, KNOWN_HOSTS, ORDERS, SECRET, enter_namespaces, put

COROSYNC_CONF = "/etc/corosync/corosync.conf"
REMOTE_SECRET = "/etc/pacemaker/authkey"
ADDRESS = "192.0.2.1"  # of this host, so that no command needs the network
HOST_KEY = "/var/lib/mainstay-gate/host.pem"
FILES = {"/run/cib.xml": CIB, COROSYNC_CONF: CONF, "/etc/corosync/authkey": "k" * 256, REMOTE_SECRET: "r" * 256, SECRET: "s",
         f"{SECRET}.sign": "03c7c0ace395d80182db07ae2c30f034\n", KNOWN_HOSTS: f"node1 {'a' * 64}\nnode2 {'b' * 64}\n",
         "/etc/default/sbd": "SBD_DELAY_START=no\n"}


class ReadErrors(unittest.TestCase):
    def setUp(self):
        subprocess.run("mount -t tmpfs state /var/lib && rm -rf /etc/systemd/system", shell=True, check=True)
        for path, text in FILES.items():
            put(path, text)

    def run_with(self, path, *command, calls="read,copy_file_range,splice", error="EIO"):
        """Those calls fail for that path. The file must be unchanged afterwards."""
        before = Path(path).is_file() and Path(path).read_bytes()
        done = subprocess.run(["strace", "--follow-forks", "-o/run/trace", f"--trace-path={path}", f"--inject={calls}:error={error}",
                               *command], text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertIn("INJECTED", Path("/run/trace").read_text(encoding="utf-8"), done.stdout)
        self.assertEqual(Path(path).is_file() and Path(path).read_bytes(), before)
        return done

    def fails(self, path, *command, **fault):
        done = self.run_with(path, *command, **fault)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        self.assertRegex(done.stdout, "Input/output error|read error")

    def backup(self):
        return f"{BIN}/mainstay", "-f", "/run/cib.xml", "config", "backup", "/var/lib/saved"

    def test_a_backup_is_complete_or_fails(self):
        for path, calls in ((COROSYNC_CONF, "read"), ("/etc/corosync/authkey", "read"), (REMOTE_SECRET, "read"), (SECRET, "read"),
                            (os.path.dirname(SECRET), "getdents64")):
            with self.subTest(path):
                self.fails(path, *self.backup(), calls=calls)
                self.assertFalse(Path("/var/lib/saved.tar.bz2").exists())

    def test_a_backup_names_a_file_that_the_user_may_not_read(self):
        done = self.run_with("/etc/corosync/authkey", *self.backup(), calls="openat", error="EACCES")
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertRegex(done.stdout, "Warning: .*/etc/corosync/authkey: Permission denied")
        with tarfile.open("/var/lib/saved.tar.bz2") as archive:
            self.assertEqual({os.path.basename(file.name) for file in archive if file.isfile()},
                             {"version.txt", "cib.xml", "corosync.conf", "pacemaker_authkey", "password", "password.sign"})

    def test_a_node_with_an_unreadable_corosync_conf_is_not_free(self):
        self.fails(COROSYNC_CONF, f"{BIN}/mainstay", "cluster", "setup", "other", ADDRESS)

    def test_a_command_for_all_nodes_reports_that_it_cannot_list_them(self):
        done = self.run_with(COROSYNC_CONF, f"{BIN}/mainstay", "stonith", "sbd", "status")
        self.assertRegex(done.stdout, "Warning: .*Input/output error.* only to this node")

    def test_a_new_node_is_not_added_without_the_secret_for_remote_nodes(self):
        self.fails(REMOTE_SECRET, f"{BIN}/mainstay", "cluster", "node", "add", ADDRESS)

    def test_the_secret_for_remote_nodes_is_not_replaced(self):
        self.fails(REMOTE_SECRET, f"{BIN}/mainstay", "cluster", "authkey", "remote", "--force")

    def test_the_secret_of_a_resource(self):
        put("/run/cib.xml", CIB.replace("<resources/>", '<resources><primitive id="db" class="ocf" provider="heartbeat" type="Dummy">'
                                        '<instance_attributes id="i"><nvpair id="p" name="password" value="lrm://"/>'
                                        "</instance_attributes></primitive></resources>"))
        os.symlink(f"{BIN}/mainstay", "/run/cibsecret")
        for path in SECRET, f"{SECRET}.sign":
            with self.subTest(path):
                self.fails(path, "env", "CIB_file=/run/cib.xml", "/run/cibsecret", "get", "db", "password")

    def test_known_hosts(self):
        self.fails(KNOWN_HOSTS, f"{BIN}/mainstay", "host", "deauth", "node2")
        self.fails(KNOWN_HOSTS, "sh", ORDERS, "add-known-hosts", f"node3 {'c' * 64}")

    def test_the_host_key(self):
        os.makedirs(os.path.dirname(HOST_KEY))
        subprocess.run([f"{BIN}/mainstay-tls", "key", "host.pem"], check=True, stdout=subprocess.DEVNULL)
        self.fails(HOST_KEY, f"{BIN}/mainstay-tls", "key", "host.pem")
        self.assertEqual(self.run_with(HOST_KEY, f"{BIN}/mainstay-tls", "key", "host.pem", calls="/access").returncode, 0)

    def test_the_settings_of_sbd(self):
        for program in ("sbd", "systemctl"):
            put(f"/run/stubs/{program}", "#!/bin/sh\n")
            os.chmod(f"/run/stubs/{program}", 0o755)
        self.fails("/etc/default/sbd", "env", f"PATH=/run/stubs:{os.environ['PATH']}", "sh", ORDERS, "enable-sbd", "", "SBD_PACEMAKER=yes")


if __name__ == "__main__":
    enter_namespaces()
    subprocess.run(["ip", "address", "add", ADDRESS, "dev", "lo"], check=True)
    BIN = Path(sys.argv.pop(1)).resolve() / "bin"
    unittest.main()
