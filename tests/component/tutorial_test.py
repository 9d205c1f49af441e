#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""docs/writing-an-agent.md is true: its code, taken from the page, builds, passes, and hears of a death.

    tutorial_test.py BUILD [UNITTEST ARGUMENTS]"""
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest

BUILD = None
PAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../docs/writing-an-agent.md")


def run(*command, **environment):
    done = subprocess.run(command, env={**os.environ, **environment}, text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, timeout=300, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(command)} ended with {done.returncode}:\n{done.stdout}")
    return done.stdout


def write(path, text):
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)


class Tutorial(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp(prefix="mainstay-tutorial-")
        cls.addClassCleanup(shutil.rmtree, cls.folder, ignore_errors=True)
        with open(PAGE, encoding="utf-8") as file:
            foreground, daemonizing, promotable = re.findall(r"^```cpp\n(.*?)^```$", file.read(), re.M | re.S)
        for name in ("one.conf", "two.conf"):
            write(f"{cls.folder}/{name}", f"use chroot = no\n[files]\npath = {cls.folder}/files\nuid = {os.getuid()}\n")
        os.mkdir(cls.folder + "/files")
        run("cmake", "--install", BUILD, "--component", "development", "--prefix", cls.folder + "/prefix")
        daemonizing, replaced = re.subn(r"^  CommandLine command.*?^  }\n", daemonizing, foreground, flags=re.M | re.S)
        assert replaced == 1
        # One project builds all three agents, so that CMake runs only once.
        project = cls.folder + "/project"
        run(BUILD + "/bin/mainstay", "agent", "new", "rsyncd", "--directory", project)
        write(project + "/agent.cpp", foreground)
        with open(project + "/CMakeLists.txt", "a", encoding="utf-8") as file:
            for name, code in (("daemonizing", daemonizing), ("promotable", promotable)):
                write(f"{project}/{name}.cpp", code)
                file.write(f"set(MAINSTAY_AGENT_DIR {cls.folder}/{name})\nmainstay_add_agent({name} {name}.cpp)\n")
        run("cmake", "-S", project, "-B", project + "/build", "-DCMAKE_PREFIX_PATH=" + cls.folder + "/prefix",
            f"-DMAINSTAY_AGENT_DIR={cls.folder}/rsyncd", "-DCMAKE_COMPILE_WARNING_AS_ERROR=ON")
        run("cmake", "--build", project + "/build", "--parallel", "2")
        run("cmake", "--install", project + "/build")

    def reserve_port(self):
        """Returns a port that stays bound, so that the kernel gives it to no other test. rsync can still listen on it."""
        holder = self.enterContext(socket.socket())
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("0.0.0.0", 0))
        return holder.getsockname()[1]

    def test_the_agent_keeps_all_rules(self):
        for agents in ("rsyncd", "daemonizing", "promotable"):
            with self.subTest(agents):
                one, two = self.reserve_port(), self.reserve_port()
                report = run(BUILD + "/bin/mainstay", "agent", "test", f"{self.folder}/{agents}/{agents}.so",
                             f"configfile={self.folder}/one.conf", f"port={one}",
                             "second", f"configfile={self.folder}/two.conf", f"port={two}")
                self.assertIn(" 0 failed, 0 skipped\n", report)
                self.assertRegex(report, r"ok +the watch reports a stop")
                self.assertNotRegex(report, r"(?m)^<[34]>", "an ordinary exit logs no warning")

    def mainstay(self, *words):
        return run(BUILD + "/bin/mainstay", "--socket", self.cluster + "/run/mainstayd.sock", *words)

    def wait_for(self, what, condition):
        # What is awaited is told by events within milliseconds; without them, by polling after an hour.
        end = time.monotonic() + 60
        while time.monotonic() < end:
            found = condition()
            if found:
                return found
            time.sleep(0.02)
        self.fail("in vain: " + what)

    def create_resource(self, agents, *options):
        """Starts a cluster with one resource of the agent. Returns the resource's name."""
        self.cluster = tempfile.mkdtemp(dir=self.folder)
        daemon = subprocess.Popen([BUILD + "/bin/mainstayd", "--membership=standalone", "--node-name=node1",
                                   f"--run-dir={self.cluster}/run", f"--state-dir={self.cluster}/state",
                                   f"--agent-dir={self.folder}/{agents}", f"--libexec-dir={BUILD}/bin"],
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(daemon.wait)
        self.addCleanup(daemon.terminate)
        self.wait_for("the daemon", lambda: os.path.exists(self.cluster + "/run/mainstayd.sock"))
        name = f"tutorial-{os.getpid()}"
        self.mainstay("property", "set", "stonith-enabled=false")
        os.environ["MAINSTAY_LIBEXEC"] = BUILD + "/bin"
        self.port = self.reserve_port()
        self.mainstay("resource", "create", name, "ocf:local:rsyncd", f"configfile={self.folder}/one.conf",
                      f"port={self.port}", *options, "--force")
        self.addCleanup(self.mainstay, "resource", "delete", name, "--wait=60")
        return name

    def crash(self, name):
        """Kills the server, and waits until the cluster has started another one."""
        def server():
            try:
                with open(f"/run/resource-agents/rsyncd-{name}.process", encoding="utf-8") as file:
                    return int(file.read().split()[0])
            except FileNotFoundError:
                return 0

        self.wait_for("the watch", lambda: "Monitoring: events (on node1)" in self.mainstay("resource", "config", name))
        first = self.wait_for("the server", server)
        os.kill(first, signal.SIGKILL)
        self.wait_for("another server", lambda: server() not in (0, first))

    def accepts_uploads(self):
        return subprocess.run(["rsync", PAGE, f"rsync://127.0.0.1:{self.port}/files/"], capture_output=True,
                              timeout=60, check=False).returncode == 0

    @unittest.skipUnless(os.geteuid() == 0, "needs root: the process is recorded in /run/resource-agents")
    def test_a_death_is_noticed_without_polling(self):
        self.crash(self.create_resource("rsyncd", "op", "monitor", "interval=3600s"))

    @unittest.skipUnless(os.geteuid() == 0, "needs root: the process is recorded in /run/resource-agents")
    def test_the_cluster_promotes_the_promotable_agent(self):
        name = self.create_resource("promotable", "op", "monitor", "interval=3600s", "role=Promoted",
                                    "op", "monitor", "interval=3601s", "role=Unpromoted", "promotable", "notify=true")
        self.wait_for("the promotion", self.accepts_uploads)
        self.wait_for("the attribute", lambda: f"primary-{name}" in self.mainstay("node", "attribute"))
        self.wait_for("the score", lambda: re.search(f'name="master-{name}" value="100"', self.mainstay("cluster", "cib")))
        self.crash(name)
        self.wait_for("the second promotion", self.accepts_uploads)
        self.mainstay("resource", "meta", name + "-clone", "target-role=Unpromoted", "--wait=60")
        self.assertFalse(self.accepts_uploads())


if __name__ == "__main__":
    BUILD = os.path.abspath(sys.argv.pop(1))
    # With AddressSanitizer, what its quarantine and its copies of stack frames keep is no leak of an agent's.
    os.environ["ASAN_OPTIONS"] = "quarantine_size_mb=0:thread_local_quarantine_size_kb=0:detect_stack_use_after_return=0"
    if not shutil.which("rsync"):
        print("skipped: the tutorial's daemon, rsync, is not installed")
        sys.exit(77)
    unittest.main(verbosity=2)
