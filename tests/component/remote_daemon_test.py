#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""mainstayd and mainstay-remoted over real TLS, with fencing enabled. Usage: remote_daemon_test.py BUILD [TEST]..."""

import concurrent.futures
import contextlib
import hmac
import os
import signal
import socket
import subprocess
import sys
import threading
import unittest
from pathlib import Path

from remote_cluster import FIRST_PORT, Cluster, connection, enter_namespaces

SCORE = "crm_attribute -N node1 -l reboot -n score "


def frame(body):
    return len(body).to_bytes(4, "big") + body


class RemoteDaemon(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(BUILD)
        self.addCleanup(self.cluster.close)
        self.cluster.add_fence_device()
        self.far1 = self.cluster.start_remote("far1", FIRST_PORT, self.key_file("far1"))
        self.cluster.add("resources", connection("far1", FIRST_PORT))
        self.cluster.run("resource", "create", "A", "ocf:heartbeat:Dummy", "--disabled")
        self.cluster.run("constraint", "location", "A", "prefers", "far1")
        self.cluster.run("resource", "enable", "A", "--wait")
        self.assertEqual(self.cluster.places()["A"], "far1")

    def key(self, name):
        """RFC 5869, independently of the product."""
        extracted = hmac.digest(b"mainstay-node-key", self.cluster.secret.read_bytes(), "sha256")
        return hmac.digest(extracted, name.encode() + b"\1", "sha256").hex()

    def key_file(self, name, key=None):
        """As an editor on Windows saves it."""
        path = self.cluster.directory / f"{name}.key"
        path.write_text(f"\ufeffmainstay-node-key 1 {name} {(key or self.key(name)).upper()}\r\n\r\n", encoding="utf-8")
        return path

    def add_clone(self):
        """Its instance lets far1 write the attributes of other nodes."""
        self.cluster.run("resource", "create", "Peer", "ocf:heartbeat:Dummy", "clone", "--wait")

    def assert_undisturbed(self):
        self.cluster.run("status", "wait")
        self.assertEqual(self.cluster.places()["A"], "far1")
        self.assertNotIn("resource=A action=stop", self.cluster.log())
        self.assertEqual(self.cluster.fenced(), [])

    def assert_refused(self, name, port, reason):
        self.cluster.add("resources", connection(name, port))
        self.cluster.run("status", "wait", check=False)
        self.assertRegex(" ".join(self.cluster.run("status").stdout.split()), f"remote node {name} is offline[^*]*{reason}")
        self.assert_undisturbed()
        self.assertEqual(self.cluster.log("far1").count("remote_session_started"), 1)

    def openssl_server(self, port, options, output=b""):
        server = self.cluster.processes[port] = subprocess.Popen(
            ["openssl", "s_server", "-accept", f"127.0.0.1:{port}", *options], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL, bufsize=0)
        self.addCleanup(server.stdin.close)
        self.addCleanup(server.stdout.close)
        next(line for line in server.stdout if line.startswith(b"ACCEPT"))
        server.stdin.write(output)

    def test_tools_on_the_remote_node(self):
        self.assertEqual(self.cluster.run("-n", tool="crm_node", on="far1").stdout, "far1\n")
        self.cluster.run("-l", "reboot", "-n", "score", "-v", "7", tool="crm_attribute", on="far1")
        self.assertIn('host="far1" value="7"', self.cluster.run("-Q", "-n", "score", tool="attrd_updater", on="far1").stdout)
        self.assertEqual(self.cluster.run("-l", "reboot", "-N", "far1", "-n", "score", "-Gq", tool="crm_attribute").stdout, "7\n")
        self.assertIn("is not allowed", self.cluster.run("resource", "meta", "A", "note=1", on="far1", check=False).stderr)

    def tool(self, line, **options):
        return self.cluster.run(*line.split()[1:], tool=line.split()[0], on="far1", **options)

    def agent_tool(self, line, **options):
        return self.tool(line, environment={"OCF_RESOURCE_INSTANCE": "A"}, **options)

    def read_as_agent(self, pool, lines):
        return [pool.submit(lambda line=line: self.agent_tool(line, check=False).stdout) for line in lines]

    @contextlib.contextmanager
    def silent_cluster(self, *reads):
        """Pauses node1 at a moment when the copies of far1 answer these reads. Yields a pool for the commands that wait.

        A copy is empty between the report of a change and the next read of the status. Only a silent cluster shows that.
        """
        node = self.cluster.processes["node1"]
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            def pause_with_copies():
                node.send_signal(signal.SIGCONT)
                expected = [each.result() for each in self.read_as_agent(pool, reads)]
                self.assertNotIn("", expected)
                node.send_signal(signal.SIGSTOP)
                answers = self.read_as_agent(pool, reads)
                return not concurrent.futures.wait(answers, 3).not_done and [each.result() for each in answers] == expected

            try:
                self.assertTrue(any(pause_with_copies() for _ in range(10)), "the remote node keeps no copy of the status")
                yield pool
            finally:
                node.send_signal(signal.SIGCONT)

    def test_tools_do_not_wait_for_a_silent_cluster(self):
        self.add_clone()
        self.cluster.run("node", "attribute", "node1", "rack=1")
        self.cluster.run("-n", "score", "-U", "1", tool="attrd_updater")
        for line in SCORE + "-Gq", "cibadmin -Q":  # The first read starts a copy, which must follow the next change.
            self.agent_tool(line)
        self.cluster.run("-n", "score", "-U", "2", "--wait=cluster", tool="attrd_updater")
        with self.silent_cluster(SCORE + "-Gq", "cibadmin -Q", "crm_resource -r A --locate") as pool:
            # The copy already has this value, but only the cluster can confirm a permanent write.
            waiting = [pool.submit(self.agent_tool, "crm_attribute -N node1 -l forever -n rack -v 1"),
                       pool.submit(self.agent_tool, "crm_node -q"), pool.submit(self.tool, "crm_mon -1")]
            self.assertEqual(self.tool(SCORE + "-Gq").stdout, "2\n")
            self.assertIn('host="node1" value="2"', self.tool("attrd_updater -Q -A -n score").stdout)
            self.assertIn("node1", self.tool("crm_node -l").stdout)
            for value in 3, 4:
                self.tool(SCORE + f"-v {value}")
            self.assertEqual([each.done() for each in waiting], [False] * 3)
        for each in waiting:
            each.result()
        self.cluster.until(lambda: self.tool(SCORE + "-Gq").stdout == "4\n")
        self.assert_undisturbed()

    def test_only_the_cluster_confirms_a_ticket(self):
        self.cluster.run("-t", "site", "--grant", "--force", tool="crm_ticket")
        self.agent_tool("cibadmin -Q")  # This starts the copy that has the ticket.
        with self.silent_cluster("crm_node -l") as pool:
            waiting = [pool.submit(self.agent_tool, line) for line in ("crm_ticket -t site -G granted", "cibadmin -Q")]
            for _ in range(3):  # These take longer than an answer from the copy.
                self.agent_tool("crm_node -l")
            self.assertEqual([each.done() for each in waiting], [False] * 2)
        self.assertEqual(waiting[0].result().stdout, "true\n")

    def test_tools_do_not_wait_for_a_restart_of_the_cluster_node(self):
        self.add_clone()
        self.tool(SCORE + "-v 1")
        with self.silent_cluster(SCORE + "-Gq", "crm_resource -r A --locate"):
            self.cluster.processes["node1"].kill()
            self.cluster.processes["node1"].wait()
        self.assertEqual(self.agent_tool(SCORE + "-Gq").stdout, "1\n")
        self.assertIn("far1", self.agent_tool("crm_resource -r A --locate").stdout)
        self.agent_tool(SCORE + "-v 2")
        self.cluster.start_node()
        self.cluster.until(lambda: self.tool(SCORE + "-Gq", check=False).stdout == "2\n")
        self.assert_undisturbed()

    def test_acls_apply_with_the_name_of_the_node(self):
        self.cluster.run("acl", "role", "create", "reader", "read", "xpath", "/cib")
        self.cluster.add("acls", '<acl_target id="acl-far1" name="far1"><role id="reader"/></acl_target>')
        self.cluster.run("acl", "enable")
        self.cluster.run("-n", "score", "-U", "7", tool="attrd_updater", on="far1")
        foreign = self.cluster.run("-N", "node1", "-n", "x", "-U", "7", tool="attrd_updater", on="far1", check=False)
        self.assertNotEqual(foreign.returncode, 0)
        self.assertNotEqual(self.cluster.run("resource", "disable", "A", on="far1", check=False).returncode, 0)
        self.assert_undisturbed()

    def test_crashes_of_each_process_disturb_nothing(self):
        self.cluster.run("-n", "score", "-U", "7", tool="attrd_updater", on="far1")
        node = self.cluster.processes["node1"]
        for child in Path(f"/proc/{node.pid}/task/{node.pid}/children").read_text().split():
            if b"remote-link" in Path(f"/proc/{child}/cmdline").read_bytes():
                os.kill(int(child), signal.SIGKILL)
        self.cluster.until(lambda: self.cluster.log("far1").count("remote_session_started") == 2)
        node.kill()
        node.wait()
        self.cluster.start_node()
        self.assert_undisturbed()
        self.far1.kill()
        self.far1.wait()
        self.cluster.start_remote("far1", FIRST_PORT)
        self.cluster.until(lambda: self.cluster.log("far1").count("remote_session_started") == 4)
        self.assert_undisturbed()
        self.assertIn('value="7"', self.cluster.run("-Q", "-n", "score", tool="attrd_updater", on="far1").stdout)

    def test_a_hung_link_helper_is_replaced(self):
        node = self.cluster.processes["node1"]
        for child in Path(f"/proc/{node.pid}/task/{node.pid}/children").read_text().split():
            if b"remote-link" in Path(f"/proc/{child}/cmdline").read_bytes():
                os.kill(int(child), signal.SIGSTOP)
        self.cluster.until(lambda: self.cluster.log("far1").count("remote_session_started") == 2)
        self.assert_undisturbed()

    def test_a_frozen_node_is_fenced(self):
        self.far1.send_signal(signal.SIGSTOP)
        self.cluster.until(lambda: self.cluster.places().get("A") == "node1", pause=0.1)
        self.assertEqual(self.cluster.fenced(), ["far1"])

    def test_a_slow_node_completes_its_first_handshake(self):
        far2 = self.cluster.start_remote("far2", FIRST_PORT + 1, self.key_file("far2"))
        self.cluster.until(lambda: "event=remoted_started" in self.cluster.log("far2"))
        far2.send_signal(signal.SIGSTOP)
        self.cluster.add("resources", connection("far2", FIRST_PORT + 1))
        threading.Timer(4, far2.send_signal, [signal.SIGCONT]).start()  # A session may be silent for only 3 s.
        self.cluster.until(lambda: "node=far2 event=remote_connected" in self.cluster.log(), pause=0.1)
        self.assertFalse("does not respond" in self.cluster.log())

    def test_orderly_shutdown_and_return(self):
        self.far1.terminate()
        self.assertEqual(self.far1.wait(20), 0)
        self.cluster.until(lambda: self.cluster.places().get("A") == "node1")
        outer = self.cluster.start_remote("far1", FIRST_PORT, namespaces=["--pid", "--fork", "--kill-child", "--mount-proc"])
        self.cluster.until(lambda: self.cluster.places().get("A") == "far1", pause=0.1)
        os.kill(int(Path(f"/proc/{outer.pid}/task/{outer.pid}/children").read_text()), signal.SIGTERM)  # It is process 1 there.
        self.assertEqual(outer.wait(20), 0)
        self.assertEqual(self.cluster.fenced(), [])

    def test_wrong_keys_and_names(self):
        self.cluster.start_remote("far2", FIRST_PORT + 1, self.key_file("far2", self.key("far1")))
        self.assert_refused("far2", FIRST_PORT + 1, "wrong key")
        self.assert_refused("far3", FIRST_PORT, "no key for node far3")
        self.key_file("far1").write_bytes(self.cluster.secret.read_bytes())
        self.assert_refused("far4", FIRST_PORT, "already remote node far1")

    def test_invalid_servers(self):
        pem = self.cluster.directory / "server.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=far2", "-keyout", pem, "-out", pem],
                       check=True, capture_output=True)
        self.openssl_server(FIRST_PORT + 1, ["-cert", pem])
        self.assert_refused("far2", FIRST_PORT + 1, "is not mainstay-remoted")
        for number, (output, reason) in enumerate(((b"\0\x10\0\1", "exceeds the limit"), (frame(b"\1junk"), "malformed")), 3):
            self.openssl_server(FIRST_PORT + number, ["-nocert", "-psk_identity", f"far{number}", "-psk", self.key(f"far{number}")], output)
            self.assert_refused(f"far{number}", FIRST_PORT + number, reason)

    def test_invalid_clients(self):
        for _ in range(200):
            self.enterContext(socket.create_connection(("127.0.0.1", FIRST_PORT)))
        self.enterContext(socket.create_connection(("127.0.0.1", FIRST_PORT))).sendall(b"GET / HTTP/1.0\r\n\r\n")
        for data, reply in ((b"\xff" * 4, b""), (frame(b"\4junk"), b"malformed"), (frame(b"\x09"), b"unexpected")):
            done = subprocess.run(["openssl", "s_client", "-quiet", "-connect", f"127.0.0.1:{FIRST_PORT}", "-psk_identity", "far1",
                                   "-psk", self.key("far1")], input=data, capture_output=True, timeout=30, check=False)
            self.assertIn(reply, done.stdout)
        self.assertIn("is not a mainstay cluster node", self.cluster.log("far1"))
        self.assertNotIn("remote_session_ended", self.cluster.log("far1"))
        self.assert_undisturbed()


if __name__ == "__main__":
    enter_namespaces()
    BUILD = sys.argv.pop(1)
    unittest.main()
