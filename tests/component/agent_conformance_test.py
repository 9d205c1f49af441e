#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`mainstay agent test` on agents that keep the rules and on one that breaks them, in real agent hosts.

    agent_conformance_test.py BUILD [UNITTEST ARGUMENTS]"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

BUILD = None


class Agents(unittest.TestCase):
    def run_test(self, *arguments):
        """Exit code and the report, or what it complained of."""
        done = subprocess.run([BUILD + "/bin/mainstay", "agent", "test", *arguments, "--json"], text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=120, check=False)
        return done.returncode, json.loads(done.stdout) if done.stdout else done.stderr

    def failed(self, *arguments):
        code, report = self.run_test(*arguments)
        failed = {item["check"]: item["detail"] for item in report["checks"] if item["result"] == "FAILED"}
        self.assertEqual(code, 1 if failed else 0)
        self.assertEqual(len(failed), report["failed"])
        return failed

    def ill_mannered(self, fault):
        return self.failed(BUILD + "/tests/bad_plugins/ill_mannered.so", "needed=1", "fault=" + fault)

    def test_good_plugins_pass(self):
        code, report = self.run_test(BUILD + "/lib/mainstay/agents/dummy.so")
        self.assertEqual((code, report["failed"], report["left_out"], report["native"]), (0, 0, 0, True))
        self.assertGreater(report["held"], 30)
        with tempfile.NamedTemporaryFile() as file:
            # Its resource is a file that it does not make itself: it cannot be started.
            failed = self.failed(BUILD + "/tests/plugins/watching.so", "file=" + file.name + ".absent")
            self.assertIn("start succeeds", failed)

    def test_agents_for_node_attributes_and_links_pass(self):
        # The tools that the agents run must not reach a cluster on this machine.
        with tempfile.TemporaryDirectory() as directory, unittest.mock.patch.dict(os.environ, MAINSTAY_SOCKET=directory + "/none"):
            for plugin, parameters in (("health-cpu", [f"state={directory}/cpu"]),
                                       ("health-iowait", [f"state={directory}/iowait"]),
                                       ("sysinfo", [f"pidfile={directory}/sysinfo"]),
                                       ("attribute", [f"state={directory}/attribute"]),
                                       ("ifspeed", ["iface=lo"]),
                                       ("ethmonitor", ["interface=lo", "link_status_only=true", "repeat_count=1"]),
                                       ("clustermon", [f"pidfile={directory}/pid", f"htmlfile={directory}/html"]),
                                       ("process", ["command=/bin/sleep 600", "log_file=/dev/null"]),
                                       ("symlink", [f"link={directory}/link", "target=/etc/passwd"])):
                with self.subTest(plugin):
                    self.assertEqual(self.failed(f"{BUILD}/lib/mainstay/agents/{plugin}.so", *parameters), {})

    def test_a_plugin_of_the_previous_release_passes(self):
        data = subprocess.run([pathlib.Path(__file__).resolve().parents[1] / "data-directory"], capture_output=True, text=True, check=True)
        packages = list(pathlib.Path(data.stdout.strip(), "released/0.5.0").glob("mainstay_*.deb"))
        if not packages:
            self.skipTest("the test data has no package of 0.5.0")
        with tempfile.TemporaryDirectory() as directory:
            subprocess.run(["dpkg-deb", "--extract", packages[0], directory], check=True)
            [plugin] = pathlib.Path(directory).glob("**/agents/dummy.so")
            code, report = self.run_test(str(plugin))
            self.assertEqual((code, report["failed"], report["native"]), (0, 0, True))

    def test_each_broken_rule_is_found(self):
        self.assertEqual(self.ill_mannered("none"), {})
        for fault, check, detail in (
                ("second_start", "start succeeds when the resource is already running", "(it runs already) instead of 0"),
                ("second_stop", "stop succeeds when the resource is already stopped", "(it does not run) instead of 0"),
                ("forgetful", "monitor reports 'running' after a restart of the agent host", "7 instead of 0"),
                ("never_promoted", "monitor reports 'promoted' after promote", "0 instead of 8"),
                ("no_score", "a promotion score is set after start and monitor", "set_promotion_score()"),
                ("shared", "the second instance is not running while only the first is started", "0 instead of 7"),
                ("late", "start succeeds", "timed out after 1000 ms"),
                ("crash", "start succeeds", "signal 11"),
                ("unawaited", "no zombie processes remain after stop", "zombie processes: "),
                ("descriptor", "repeated monitors leak no file descriptors, threads or memory", "open descriptors"),
                ("thread", "repeated monitors leak no file descriptors, threads or memory", "threads"),
                ("memory", "repeated monitors leak no file descriptors, threads or memory", "memory")):
            with self.subTest(fault=fault):
                failed = self.ill_mannered(fault)
                self.assertIn(check, failed)
                self.assertIn(detail, failed[check])

    @unittest.skipUnless(os.path.exists("/usr/lib/ocf/resource.d/heartbeat/Dummy"), "no script ocf:heartbeat:Dummy here")
    def test_scripts_are_tested_the_same_way(self):
        with tempfile.TemporaryDirectory() as folder:
            arguments = ("--script", "ocf:heartbeat:Dummy", f"state={folder}/one")
            code, report = self.run_test(*arguments)
            self.assertEqual((code, report["native"], report["left_out"]), (0, False, 1), report)
            code, report = self.run_test(*arguments, "second", f"state={folder}/two")
            self.assertEqual((code, report["failed"], report["left_out"]), (0, 0, 0), report)

    def test_a_script_is_tested_by_its_path(self):
        with tempfile.TemporaryDirectory(suffix=" it's") as folder:
            subprocess.run([BUILD + "/bin/mainstay", "agent", "new", "mine", "--language", "sh", "--promotable", "--directory", folder],
                           stdout=subprocess.DEVNULL, check=True)
            script = pathlib.Path(folder, "agent.sh")
            script.write_text(script.read_text().replace("crm_attribute --promotion --update 100", "true"))
            self.assertEqual(list(self.failed(str(script))), ["a promotion score is set after start and monitor"])
            script.chmod(0o644)
            self.assertIn("the script is not executable", self.run_test(str(script))[1])

    def warnings(self, *arguments):
        code, report = self.run_test(*arguments)
        self.assertEqual(code, 0, report)
        return report["warnings"]

    def test_a_stop_that_a_changed_link_misleads_is_a_warning(self):
        with tempfile.TemporaryDirectory() as folder:
            self.assertRegex(*self.warnings(BUILD + "/lib/mainstay/agents/dummy.so", f"state={folder}/one"), "path of 'state' had changed")
            self.assertEqual(self.warnings(BUILD + "/lib/mainstay/agents/symlink.so", f"link={folder}/link", "target=/etc/passwd"), [])
            self.assertEqual(os.listdir(folder), [])

    def test_a_process_that_a_stop_leaves_is_a_warning(self):
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([BUILD + "/bin/mainstay", "agent", "new", "mine", "--language", "sh", "--directory", folder],
                           stdout=subprocess.DEVNULL, check=True)
            script = pathlib.Path(folder, "agent.sh")
            self.assertEqual(self.warnings(str(script)), [])
            # The process ends with the test.
            script.write_text(script.read_text().replace("start() {",
                                                         f"start() {{ tail --pid={os.getpid()} -f /dev/null >/dev/null 2>&1 &"))
            self.assertRegex(*self.warnings(str(script)), r"^stop succeeded, but left process \d+ \(tail\)$")

    def test_nothing_is_done_to_what_runs_already(self):
        with tempfile.NamedTemporaryFile() as state:
            code, report = self.run_test(BUILD + "/lib/mainstay/agents/dummy.so", "state=" + state.name)
            self.assertEqual(code, 1)
            self.assertEqual(report["checks"][-1]["detail"], "the resource may be in use, so it is not started or stopped")
            self.assertTrue(os.path.exists(state.name))

    def test_what_is_no_agent_is_said_so(self):
        code, complaint = self.run_test(BUILD + "/tests/bad_plugins/no_symbol.so")
        self.assertEqual(code, 1)
        self.assertIn("does not export mainstay_agent_plugin", complaint)
        code, complaint = self.run_test("ocf:heartbeat:NoSuchAgent")
        self.assertEqual(code, 1)
        self.assertIn("ocf:heartbeat:NoSuchAgent", complaint)
        self.assertEqual(self.run_test()[0], 2)


def enter_namespaces():
    """`agent test` reports each mount and address that appears while it runs, and other tests add both if they run as root."""
    unshare = ["unshare", "--net", "--mount", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
    if "OWN_NAMESPACES" not in os.environ and subprocess.run([*unshare, "true"], stderr=subprocess.DEVNULL, check=False).returncode == 0:
        os.execvpe("unshare", [*unshare, sys.executable, "-B", *sys.argv], {**os.environ, "OWN_NAMESPACES": "1"})


if __name__ == "__main__":
    enter_namespaces()
    BUILD = os.path.abspath(sys.argv.pop(1))
    # With AddressSanitizer, what its quarantine and its copies of stack frames keep is no leak of an agent's.
    os.environ["ASAN_OPTIONS"] = "quarantine_size_mb=0:thread_local_quarantine_size_kb=0:detect_stack_use_after_return=0"
    unittest.main(verbosity=2)
