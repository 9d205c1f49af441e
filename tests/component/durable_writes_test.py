#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Every durable write of the real programs survives a power cut at any point. Usage: durable_writes_test.py BUILD [TEST]..."""

import os
import shutil
import signal
import socket
import subprocess
import sys
import unittest
from pathlib import Path

import sync_trace

ORDERS = Path(__file__).resolve().parents[2] / "core/hosts/orders.sh"
os.environ["SBD_SETTINGS"] = "/etc/default/sbd"  # mainstay sets it before the text of orders.sh.
WATCHED = ("/etc", "/var/lib")
STORE = "/var/lib/mainstay/cib"
KNOWN_HOSTS = "/var/lib/mainstay/known-hosts"
SECRET = "/var/lib/pacemaker/lrm/secrets/db/password"
CIB = ('<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration><crm_config/><nodes/><resources/>'
       "<constraints/></configuration><status/></cib>")
CONF = ("totem {\n version: 2\n cluster_name: test\n}\n"
        "nodelist {\n node {\n  name: localhost\n  nodeid: 1\n  ring0_addr: 127.0.0.1\n }\n}\n")


def enter_namespaces():
    """Runs this script again with private mounts. Its /run is empty, so no command reaches the machine's services."""
    unshare = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
    if os.getpid() != 1:
        if not shutil.which("strace") or subprocess.run([*unshare, *sync_trace.STRACE, "-o/dev/null", "true"], check=False).returncode:
            print("skipped: this test requires root, namespaces and strace")
            sys.exit(77)
        os.execvp("unshare", [*unshare, sys.executable, "-B", *sys.argv])
    subprocess.run("ip link set lo up && mount -t tmpfs run /run && cp -a /etc /run/etc && mount --bind /run/etc /etc && "
                   "rm -rf /etc/corosync /etc/pacemaker /etc/mainstay /etc/sysconfig", shell=True, check=True)


def existing():
    return {str(path) for top in WATCHED for path in Path(top).rglob("*")}


def put(path, text):
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(text, encoding="utf-8")


class DurableWrites(unittest.TestCase):
    def setUp(self):
        subprocess.run("mount -t tmpfs state /var/lib && rm -rf /etc/corosync /etc/pacemaker", shell=True, check=True)

    def check(self, *command, changes, stdin="", meanwhile=None):
        """Returns the calls, and the paths before and after them."""
        before = existing()
        with subprocess.Popen([*sync_trace.STRACE, "-o/run/trace", *command], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True) as program:
            if meanwhile:
                meanwhile(program)
            output = program.communicate(stdin)[0]
        self.assertEqual(program.returncode, 0, output)
        calls, after = sync_trace.parse(Path("/run/trace").read_text(encoding="utf-8")), existing()
        self.assertIn(changes, {call.paths[-1] for call in calls if call.name.startswith(("rename", "link", "unlink"))})
        self.assertEqual(sync_trace.faults(calls, before, after), [])
        return calls, before, after

    def order(self, *arguments, **options):
        self.check("sh", ORDERS, *arguments, **options)

    def store(self):
        os.makedirs(STORE, exist_ok=True)
        return self.check(f"{BIN}/mainstay-cib-writer", STORE, "10", stdin=CIB, changes=f"{STORE}/cib.xml")

    def store_records(self):
        subprocess.run([f"{BIN}/mainstay-cib-writer", STORE, "records"], input=b"old", check=True)
        self.assertEqual(len(list(Path(STORE).glob("records*"))), 2)

    def test_the_store_needs_each_of_its_syncs(self):
        self.store()
        calls, before, after = self.store()
        syncs = [index for index, call in enumerate(calls) if call.name == "fsync"]
        self.assertEqual(len(syncs), 3)
        for index in syncs:
            self.assertNotEqual(sync_trace.faults(calls[:index] + calls[index + 1:], before, after), [], calls[index])

    def test_the_backup_of_a_diverged_configuration(self):
        os.makedirs(STORE)
        self.check(f"{BIN}/mainstay-cib-writer", STORE, "aside", stdin=CIB, changes=f"{STORE}/cib-aside-1.xml")

    def test_the_first_change_of_a_new_node(self):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.bind("/run/notify")
            manager.settimeout(60)

            def change_and_stop(tracer):
                while b"READY=1" not in manager.recv(4096):
                    pass
                daemon = int(subprocess.check_output(["pgrep", "--parent", str(tracer.pid)]))
                try:
                    subprocess.run([f"{BIN}/mainstay", "property", "set", "batch-limit=3"], check=True)
                finally:
                    os.kill(daemon, signal.SIGTERM)

            self.check("env", "NOTIFY_SOCKET=/run/notify", f"{BIN}/mainstayd", "--membership=standalone", "--state-dir=/var/lib/mainstay",
                       "--run-dir=/run/mainstay", f"--libexec-dir={BIN}", "--agent-dir=/var/lib", changes=f"{STORE}/cib.xml",
                       meanwhile=change_and_stop)

    def test_a_backup_and_its_restore(self):
        for path, text in (("/run/cib.xml", CIB), ("/etc/corosync/corosync.conf", CONF), ("/etc/corosync/authkey", "k"), (SECRET, "s")):
            put(path, text)
        self.check(f"{BIN}/mainstay", "-f", "/run/cib.xml", "config", "backup", "/var/lib/saved", changes="/var/lib/saved.tar.bz2")
        shutil.rmtree("/var/lib/pacemaker")
        self.store()
        self.store_records()
        self.check(f"{BIN}/mainstay", "config", "restore", "--local", "/var/lib/saved.tar.bz2", changes=f"{STORE}/cib.xml")
        self.assertEqual(list(Path(STORE).glob("records*")), [])
        self.assertTrue(Path(SECRET).exists())
        self.assertEqual(len(list(Path(STORE).glob("cib-aside-*.xml"))), 1)

    def test_files_from_another_node(self):
        for path, *exclusive in (("/etc/corosync/corosync.conf",), ("/etc/corosync/corosync.conf",), (SECRET,),
                                 ("/etc/mainstay/remote.key", "exclusive")):
            with self.subTest(path):
                self.order("write-file", path, "0600", "3", *exclusive, stdin="new", changes=path)

    def test_the_secret_for_remote_nodes(self):
        put("/etc/pacemaker/authkey", "old")
        put("/var/lib/mainstay/authkey.sha256", "old")
        put("/run/stubs/chown", "#!/bin/sh\n")
        self.order_with_stubs("write-file", "/etc/pacemaker/authkey", "0600", "3", stdin="new", changes="/etc/pacemaker/authkey")

    def order_with_stubs(self, *arguments, **options):
        """For orders that also call programs or need users that the machine may lack."""
        for stub in Path("/run/stubs").iterdir():
            stub.chmod(0o755)
        self.check("env", f"PATH=/run/stubs:{os.environ['PATH']}", "sh", ORDERS, *arguments, **options)

    def test_known_hosts(self):
        put(KNOWN_HOSTS, f"node1 {'a' * 64} 10.0.0.1:2224\n")
        self.order("add-known-hosts", f"node2 {'b' * 64} 10.0.0.2:2224", changes=KNOWN_HOSTS)
        self.order("accept-second-key", "a" * 64, "c" * 64, changes=KNOWN_HOSTS)
        self.order("accept-only-key", "c" * 64, changes=KNOWN_HOSTS)
        self.check(f"{BIN}/mainstay", "host", "deauth", "node2", changes=KNOWN_HOSTS)

    def test_host_keys(self):
        os.makedirs("/var/lib/mainstay-gate")
        for file in ("host.pem", "next.pem"):
            self.check(f"{BIN}/mainstay-tls", "key", file, changes=f"/var/lib/mainstay-gate/{file}")
        put("/run/stubs/systemctl", "#!/bin/sh\n")
        self.order_with_stubs("use-next-key", changes="/var/lib/mainstay-gate/host.pem")

    def test_the_settings_of_sbd(self):
        put("/etc/default/sbd", "SBD_DELAY_START=no\n")
        for program in ("sbd", "systemctl"):
            put(f"/run/stubs/{program}", "#!/bin/sh\n")
        self.order_with_stubs("enable-sbd", "", 'SBD_WATCHDOG_TIMEOUT="5"', changes="/etc/default/sbd")

    def test_a_removed_node_stays_removed(self):
        self.store()
        for path in ("/etc/corosync/corosync.conf", "/etc/corosync/authkey", "/etc/mainstay/remote.key", "/var/lib/corosync/ringid_1"):
            put(path, "old")
        self.store_records()
        self.order("destroy", changes="/etc/corosync/corosync.conf")
        self.assertEqual(os.listdir(STORE), [])


if __name__ == "__main__":
    enter_namespaces()
    BIN = Path(sys.argv.pop(1)).resolve() / "bin"
    unittest.main()
