# SPDX-License-Identifier: Apache-2.0
"""core/membership against real corosyncs: views, order, back-pressure, partition, death, restart.

    membership_test.py PROBE MAINSTAY-QUORUM MAINSTAY-COROSYNC [UNITTEST ARGUMENTS]"""
import datetime
import os
import re
import signal
import subprocess
import sys
import time
import unittest

import membership_lab as lab

HERE = os.path.dirname(os.path.abspath(__file__))
PROBE = QUORUM = HELPER = None
BOTH = r"^view .* quorate=1 hosts=1:n1,2:n2 members=1:n1,2:n2 "


def alone(host):
    return rf"^view .* members={host}:n{host} "


class LabTest(unittest.TestCase):
    hosts = 2
    token_ms = 1000
    device_ms = 0

    def setUp(self):
        self.lab = lab.Lab(self.hosts, self.token_ms, self.device_ms)
        self.addCleanup(self.lab.close)

    def corosyncs(self):
        return {host: self.lab.corosync(host) for host in self.lab.hosts()}

    def probe(self, host):
        return self.lab.start(host, PROBE, HELPER)

    def joined_pair(self):
        self.engines = self.corosyncs()
        first, second = self.probe(1), self.probe(2)
        for probe in (first, second):
            probe.wait(BOTH)
        return first, second

    def mark(self, teller, *probes):
        """One mark in the history; what each probe had counted up to it."""
        teller.tell("mark")
        return [re.sub(r" from=\d+", "", probe.wait(r"^mark ")) for probe in probes]


class TwoHosts(LabTest):
    def test_waits_for_corosync_and_sees_hosts_before_their_daemons(self):
        first = self.probe(1)
        first.wait("event=corosync_connect_failed")
        self.lab.corosync(1)
        first.wait(alone(1))
        self.lab.corosync(2)
        line = first.wait(r"^view .* hosts=1:n1,2:n2 ")
        self.assertIn(" members=1:n1 configured=1:n1,2:n2 ", line)
        second = self.probe(2)
        first.wait(BOTH)
        second.wait(BOTH)
        second.tell("self")
        self.assertEqual(second.wait("^self"), "self 2:n2")

    def test_order_is_equal_and_nothing_is_lost_under_back_pressure(self):
        first, second = self.joined_pair()
        self.mark(first, first, second)
        first.tell("send 10000 4000")
        second.tell("send 10000 2000")
        for probe in (first, second):
            self.assertIn("count=10000", probe.wait("^(sent|refused)"))
        # Each mark stands behind its sender's messages; the later one behind all of them.
        one, other = self.mark(first, first, second)
        self.assertEqual(one, other)
        rest, other_rest = self.mark(second, first, second)
        self.assertEqual(rest, other_rest)
        counts = [int(re.search(r"count=(\d+)", line)[1]) for line in (one, rest)]
        self.assertEqual(sum(counts), 20000)

    def test_partition_and_heal(self):
        first, second = self.joined_pair()
        self.lab.cable(2, "down")
        first.wait(alone(1))
        second.wait(alone(2))
        self.lab.cable(2, "up")
        views = [probe.wait(BOTH) for probe in (first, second)]
        rings = {re.search(r"ring=(\w+)", view)[1] for view in views}
        self.assertEqual(len(rings), 1, views)

    def test_death_of_corosync_and_return(self):
        first, second = self.joined_pair()
        self.engines[2].kill()
        second.wait("^disconnected ")
        first.wait(alone(1))
        self.lab.corosync(2)
        second.wait(BOTH)
        first.wait(BOTH)
        self.assertEqual(sum(line.startswith("disconnected ") for line in second.seen), 1)

    def test_daemon_leaves_and_dies(self):
        first, second = self.joined_pair()
        second.tell("leave")
        second.wait("^left")
        self.assertIn(" hosts=1:n1,2:n2 ", first.wait(alone(1)))
        second.kill()
        second = self.probe(2)
        first.wait(BOTH)
        second.wait(BOTH)
        second.kill()
        self.assertIn(" hosts=1:n1,2:n2 ", first.wait(alone(1)))

    def test_leave_comes_behind_what_was_queued(self):
        first, second = self.joined_pair()
        self.mark(first, first, second)
        second.tell("send 30 1000000\nmark\nleave")
        self.assertIn("count=30 ", first.wait("^mark"))
        first.wait(alone(1))

    def test_second_daemon_of_a_host_stays_out(self):
        first, second = self.joined_pair()
        intruder = self.probe(2)
        intruder.wait("^<3>.*another mainstayd on this node")
        self.mark(first, first, second)
        self.assertFalse([line for line in intruder.seen if line.startswith("view")])
        second.kill()
        intruder.wait(BOTH)
        first.wait(BOTH)

    def test_tables_equal_the_tools(self):
        first, _ = self.joined_pair()
        for option, ours in (("-l", "members"), ("-s", "status")):
            theirs = self.lab.output(1, "corosync-quorumtool", option, check=False)
            own = self.lab.output(1, QUORUM, ours)
            self.assertEqual(re.sub("Date:.*", "", own), re.sub("Date:.*", "", theirs))
        del first

    def test_measure_latencies(self):
        """Measures, asserts nothing about time."""
        first, second = self.joined_pair()
        first.tell("latency 2000")
        print("\nself-delivery, two hosts [ms]:", first.wait("^latency"))
        delays = []
        for _ in range(3):
            self.engines[2].kill()
            view = first.wait(alone(1))
            delays.append(self.view_delay(view, "1"))
            self.engines[2] = self.lab.corosync(2)
            view = first.wait(r"^view .* hosts=1:n1,2:n2 ")
            delays.append(self.view_delay(view, "1 2"))
            if " members=1:n1,2:n2 " not in view:
                first.wait(BOTH)
            second.wait(BOTH)
        print("corosync logs its members to our view, down/up three times [ms]:", delays)

    def view_delay(self, view, members):
        """Milliseconds from corosync's line about its members to our view of them."""
        count = len(members.split())
        stamps = re.findall(rf"^(\w+ \d+ [\d:.]+) .*QUORUM\] Members\[{count}\]: {members}\s*$",
                            self.lab.corosync_log(1), re.MULTILINE)
        self.assertTrue(stamps, "corosync logged no such membership")
        now = datetime.datetime.now()
        logged = datetime.datetime.strptime(f"{now.year} {stamps[-1]}", "%Y %b %d %H:%M:%S.%f")
        return int(re.search(r"wall=(\d+)", view)[1]) - int(logged.timestamp() * 1000)


class HungHelper(LabTest):
    def helper(self, probe):
        with open(f"/proc/{probe.popen.pid}/task/{probe.popen.pid}/children", encoding="ascii") as children:
            return int(children.read())

    def disconnections(self, probe):
        probe.tell("self")
        probe.wait("^self")
        return [line for line in probe.seen if line.startswith("disconnected")]

    def test_is_replaced_even_if_nothing_is_sent(self):
        first, second = self.joined_pair()
        os.kill(self.helper(first), signal.SIGSTOP)
        self.assertIn("did not respond", first.wait("^disconnected"))
        first.wait(BOTH)
        second.wait(BOTH)
        self.assertEqual(*self.mark(first, first, second))

    def test_is_not_confused_with_a_frozen_corosync(self):
        """The replacement of the second helper measures the time. A disconnection would stop the node's resources."""
        first, second = self.joined_pair()
        waiting = self.helper(first)
        os.kill(self.helper(second), signal.SIGSTOP)
        for engine in self.engines.values():
            engine.popen.send_signal(signal.SIGSTOP)
        first.tell("send 20 1000000")
        first.wait("^sent")
        second.wait("event=corosync_helper_hung")
        second.wait("event=corosync_connect_failed")
        second.tell("send 1 1")
        self.assertIn("count=1", second.wait("^(sent|refused)"))
        self.assertEqual(self.disconnections(first) + self.disconnections(second), [])
        for engine in self.engines.values():
            engine.popen.send_signal(signal.SIGCONT)
        second.wait("^disconnected")
        second.wait(BOTH)
        self.assertEqual(self.helper(first), waiting)

    def test_does_not_hide_the_death_of_corosync(self):
        first, _ = self.joined_pair()
        os.kill(self.helper(first), signal.SIGSTOP)
        self.engines[1].kill()
        first.tell("send 1 1")
        first.wait("^disconnected")
        first.tell("send 1 1")
        self.assertIn("not connected", first.wait("^(sent|refused)"))


class FastReturn(LabTest):
    token_ms = 8000

    def test_a_host_that_is_back_before_the_token_runs_out_has_another_life(self):
        first, second = self.joined_pair()
        before = self.lives(second)
        first.kill()
        self.engines[1].kill()
        self.lab.corosync(1)
        self.probe(1).wait(BOTH)
        second.wait(BOTH)
        after = self.lives(second)
        self.assertNotEqual(before[0], after[0])
        self.assertEqual(before[1], after[1])

    def lives(self, probe):
        view = [line for line in probe.seen if re.search(BOTH, line)][-1]
        return re.search(r" lives=(\S+)", view)[1].split(",")


class ConfFile(LabTest):
    """`cluster setup` writes what corosync takes, and corosync.conf means to us what it means to corosync."""

    def accepted(self, conf):
        self.write(conf)
        script = "hostname a; exec corosync -t"  # which looks for its host among the nodes
        return subprocess.run(self.lab.command(1, "unshare", "-u", "sh", "-c", script), text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)

    def write(self, conf):
        with open(self.lab.path(1, "etc", "corosync.conf"), "w", newline="", encoding="utf-8") as file:
            file.write(conf)

    def setup_conf(self, hosts_file, *nodes):
        with open(self.lab.path(1, "etc", "hosts"), "w", encoding="utf-8") as file:
            file.write(hosts_file)
        script = 'mount --bind /etc/corosync/hosts /etc/hosts; exec "$@"'
        return subprocess.run(self.lab.command(1, "sh", "-c", script, "sh", PROBE, "setup", "c", *nodes), text=True,
                              capture_output=True, check=False)

    def test_corosync_takes_what_setup_writes(self):
        both = "10.77.0.1 a\nfd77::1 a\n10.77.0.2 b\nfd77::3 c\nfd77::2 b\n"
        for nodes in (("a", "b"), ("a", "c"), ("c", "a", "b"), ("a", "addr=fd77::1", "c", "b"),
                      ("a", "addr=10.77.0.1", "b"), ("a", "b", "c", "addr=10.77.0.3")):
            conf = self.setup_conf(both, *nodes)
            self.assertEqual(conf.returncode, 0, conf.stdout)
            answer = self.accepted(conf.stdout)
            self.assertEqual(answer.returncode, 0, f"{nodes}\n{conf.stdout}{answer.stdout}")
        refused = self.setup_conf("10.77.0.1 a\nfd77::3 c\n", "a", "c")
        self.assertIn("a has 10.77.0.1, c has fd77::3", refused.stdout)

    def test_reads_what_corosync_reads(self):
        with open(self.lab.path(1, "etc", "corosync.conf"), encoding="utf-8") as file:
            plain = file.read()
        plain = plain.replace("    node {", "    # node {\n\n    node {\n        name: other").replace(" {", " : {")
        self.write(plain.replace("\n", "\r\n").replace("cluster_name: lab", "cluster_name: x\ncluster_name:  lab "))
        self.lab.corosync(1)
        self.probe(1).wait(alone(1))
        known = dict(re.findall(r"^(\S+) \(\w+\) = (.*)$", self.lab.output(1, "corosync-cmapctl"), re.M))
        theirs = known["totem.cluster_name"] + "".join(
            f" {known[node + 'nodeid']}:{known[node + 'name']}:{known[node + 'ring0_addr']}"
            for node in ("nodelist.node.0.", "nodelist.node.1."))
        ours = self.lab.output(1, "sh", "-c", f"{PROBE} nodes < /etc/corosync/corosync.conf")
        self.assertEqual(ours.strip(), theirs)

    def test_refuses_what_corosync_refuses(self):
        with open(self.lab.path(1, "etc", "corosync.conf"), encoding="utf-8") as file:
            plain = file.read()
        for odd in ("x {\n} #\n", "x\n", "x { a: b\n}\n", "{\n}\n", ": b\n", "}\n", "x {\n", f"#{'x' * 510}\n",
                    f"{'x' * 200} {{\n{'x' * 54}: 1\n}}\n"):
            self.assertNotEqual(self.accepted(plain + odd).returncode, 0, odd)
            ours = subprocess.run([PROBE, "nodes"], input=plain + odd, text=True, capture_output=True, check=False)
            self.assertEqual(ours.returncode, 1, odd)
        for good in (f"#{'x' * 509}\n", f"{'x' * 200} {{\n{'x' * 53}: 1\n}}\n", "Nodelist {\n}\n"):
            self.assertEqual(self.accepted(plain + good).returncode, 0, good)
            ours = subprocess.run([PROBE, "nodes"], input=plain + good, text=True, capture_output=True, check=False)
            self.assertEqual(ours.returncode, 0, good + ours.stdout)


class PatientRing(LabTest):
    token_ms = 20000  # so that a stopped corosync is not given up at once

    def test_what_a_standing_ring_cannot_take_is_queued_and_arrives(self):
        first, second = self.joined_pair()
        self.mark(first, first, second)
        self.engines[2].popen.send_signal(signal.SIGSTOP)
        first.tell("send 60 1000000")
        self.assertEqual(first.wait("^(sent|refused)"), "sent count=60 congested=1")
        self.engines[2].popen.send_signal(signal.SIGCONT)
        one, other = self.mark(first, first, second)
        self.assertEqual(one, other)
        self.assertIn("count=60 ", one)


class SlowQuorumDevice(LabTest):
    device_ms = 14000

    def test_is_waited_for_and_holds_up_nobody(self):
        engines = self.corosyncs()
        first = self.probe(1)
        first.wait(r"^view .* quorate=1 hosts=1:n1,2:n2 ")
        device = self.lab.start(1, sys.executable, os.path.join(HERE, "quorum_device.py"))
        device.wait("^voted")
        engines[2].kill()
        # Whoever asks the daemon meanwhile is answered at once.
        view, slowest = None, 0
        while not view:
            asked = time.monotonic()
            first.tell("self")
            first.wait("^self 1:n1")
            slowest = max(slowest, time.monotonic() - asked)
            time.sleep(0.2)
            view = next((line for line in first.seen if "quorate=0 hosts=1:n1 " in line), None)
        self.assertLess(slowest, 5)
        self.assertFalse([line for line in first.seen if line.startswith("disconnected")])


class ThreeHosts(LabTest):
    hosts = 3

    def test_minority_loses_quorum_majority_keeps_it(self):
        self.corosyncs()
        probes = {host: self.probe(host) for host in self.lab.hosts()}
        for probe in probes.values():
            probe.wait(r"^view .* quorate=1 .* members=1:n1,2:n2,3:n3 ")
        self.lab.cable(3, "down")
        probes[3].wait(r"^view .* quorate=0 hosts=3:n3 members=3:n3 ")
        for host in (1, 2):
            probes[host].wait(r"^view .* quorate=1 hosts=1:n1,2:n2 members=1:n1,2:n2 ")
        self.assertEqual(*self.mark(probes[1], probes[1], probes[2]))
        self.lab.cable(3, "up")
        for probe in probes.values():
            probe.wait(r"^view .* quorate=1 .* members=1:n1,2:n2,3:n3 ")
        self.mark(probes[2], *probes.values())  # the two histories become one here
        probes[1].tell("send 500 100")
        probes[1].wait("^sent")
        self.assertEqual(len(set(self.mark(probes[1], *probes.values()))), 1)

    def test_quorum_alone_changes_the_view_of_the_same_ring(self):
        self.lab.corosync(1)
        first = self.probe(1)
        before = first.wait("^view .* quorate=0 hosts=1:n1 ")
        self.lab.output(1, "corosync-quorumtool", "-e", "1")
        after = first.wait("^view .* quorate=1 hosts=1:n1 ")
        ring = re.search(r"ring=\w+", before)[0]
        self.assertIn(f" {ring} ", after)

    def test_reload_of_the_nodelist_changes_the_configured_hosts(self):
        for host in (1, 2):
            self.lab.write_conf(host, (1, 2))
            self.lab.corosync(host)
        first = self.probe(1)
        first.wait(r"^view .* hosts=1:n1,2:n2 .* configured=1:n1,2:n2 ")
        for host in self.lab.hosts():
            self.lab.write_conf(host, (1, 2, 3))
        self.lab.output(1, "corosync-cfgtool", "-R")
        first.wait(r"^view .* configured=1:n1,2:n2,3:n3 ")
        self.lab.corosync(3)
        first.wait(r"^view .* hosts=1:n1,2:n2,3:n3 ")


if __name__ == "__main__":
    REASON = lab.why_not_here()
    if REASON:
        lab.skip(f"membership against real corosyncs: {REASON}")
    PROBE, QUORUM, HELPER = sys.argv.pop(1), sys.argv.pop(1), sys.argv.pop(1)
    unittest.main(verbosity=2)
