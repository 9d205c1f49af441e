# SPDX-License-Identifier: Apache-2.0
"""A standalone mainstayd and real mainstay-remoted processes of one build, on loopback in namespaces of their own."""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from xml.etree import ElementTree

FIRST_PORT = 4000
# A remote node's "power switch": it kills the daemon.
FENCE_AGENT = """#!/bin/sh
while IFS== read -r name value; do
  case $name in action) action=$value ;; nodename) node=$value ;; directory) directory=$value ;; esac
done
case ${action:-metadata} in
  metadata) echo '<resource-agent name="fence_process"><parameters/><actions><action name="reboot"/></actions></resource-agent>' ;;
  reboot|off) kill -KILL "$(cat "$directory/$node/pid")"; echo "$node" >>"$directory/fenced" ;;
esac
"""


def enter_namespaces():
    """Runs this script again with a private network, /run and process table. Exits with 77 if that is not permitted."""
    unshare = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
    if os.getpid() != 1:
        if subprocess.run([*unshare, "true"], check=False).returncode != 0:
            print("skipped: creating namespaces requires root")
            sys.exit(77)
        os.execvp("unshare", [*unshare, sys.executable, "-B", *sys.argv])
    subprocess.run("ip link set lo up && mount -t tmpfs run /run && mkdir /run/real /run/sbin && mount --bind /usr/sbin /run/real && "
                   "cp -as /run/real/. /run/sbin", shell=True, check=True)
    Path("/run/sbin/fence_process").write_text(FENCE_AGENT)
    Path("/run/sbin/fence_process").chmod(0o755)
    subprocess.run(["mount", "--bind", "/run/sbin", "/usr/sbin"], check=True)


def pairs(owner, **values):
    return (f'<instance_attributes id="{owner}-p">'
            + "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
            + "</instance_attributes>")


def connection(name, port, timeout=5):
    return (f'<primitive id="{name}" class="ocf" provider="pacemaker" type="remote">{pairs(name, server="127.0.0.1", port=port)}'
            f'<operations><op id="{name}-m" name="monitor" interval="60s" timeout="{timeout}s"/>'
            f'<op id="{name}-s" name="start" interval="0" timeout="60s"/></operations></primitive>')


class Cluster:
    def __init__(self, build, wrapper=()):
        """`wrapper` is a command that runs mainstayd."""
        self.wrapper = wrapper
        self.build = Path(build).resolve()
        self.directory = Path(tempfile.mkdtemp(dir="/run"))
        self.secret = self.directory / "authkey"
        self.secret.write_bytes(os.urandom(4096))
        (self.directory / "plugins").mkdir()  # Each daemon loads all of its plugins once, which takes 0.1 s.
        shutil.copy(self.build / "lib/mainstay/agents/dummy.so", self.directory / "plugins")
        self.processes = {}
        self.start_node()

    def close(self):
        for process in self.processes.values():
            process.kill()
            process.wait()

    def _start(self, name, program, options, key, namespaces=()):
        home = self.directory / name
        (home / "agents").mkdir(parents=True, exist_ok=True)
        Path("/run/resource-agents").mkdir(exist_ok=True)
        with open(home / "log", "ab") as log:
            process = self.processes[name] = subprocess.Popen(
                ["unshare", "--mount", *namespaces, "sh", "-c", 'mount --bind "$0" /run/resource-agents && exec "$@"', home / "agents",
                 *(self.wrapper if program == "mainstayd" else ()),
                 self.build / "bin" / program, f"--run-dir={home}", f"--agent-dir={self.directory}/plugins",
                 f"--libexec-dir={self.build}/bin", *options], stderr=log, env={**os.environ, "PCMK_authkey_location": str(key)})
        (home / "pid").write_text(str(process.pid))
        return process

    def start_node(self):
        self._start("node1", "mainstayd", ["--membership=standalone", "--node-name=node1", f"--state-dir={self.directory}"], self.secret)
        self.until(lambda: self.run("status", "wait", check=False).returncode == 0)

    def start_remote(self, name, port, key=None, namespaces=()):
        starts = self.log(name).count("remoted_started")
        process = self._start(name, "mainstay-remoted", [f"--port={port}"], key or self.secret, namespaces)
        self.until(lambda: self.log(name).count("remoted_started") > starts)
        return process

    def log(self, name="node1"):
        path = self.directory / name / "log"
        return path.read_text() if path.exists() else ""

    def fenced(self):
        path = self.directory / "fenced"
        return path.read_text().split() if path.exists() else []

    def run(self, *words, on="node1", tool="mainstay", check=True, text=None, environment=()):
        done = subprocess.run([tool, *words], executable=self.build / "bin/mainstay", capture_output=True, text=True, input=text,
                              check=False,
                              env={**os.environ, **dict(environment), "MAINSTAY_SOCKET": str(self.directory / on / "mainstayd.sock")})
        assert not check or done.returncode == 0, done.stdout + done.stderr
        return done

    def add(self, section, xml):
        self.run("--modify", "--allow-create", "--scope", section, "--xml-pipe", tool="cibadmin", text=f"<{section}>{xml}</{section}>")

    def add_fence_device(self):
        self.add("resources", '<primitive id="power" class="stonith" type="fence_process">'
                 + pairs("power", directory=self.directory, pcmk_host_check="none") + "</primitive>")

    def places(self):
        """The node of each active resource, by `status`."""
        status = ElementTree.fromstring(self.run("status", "xml").stdout)
        return {each.get("id"): node.get("name") for each in status.iterfind("resources//resource") for node in each.iter("node")
                if each.get("role") == "Started" and not each.get("pending")}

    def until(self, condition, timeout=60, pause=0.01):
        deadline = time.monotonic() + timeout
        while not condition():
            assert time.monotonic() < deadline, self.run("status", check=False).stdout[-3000:] + self.log()[-5000:]
            time.sleep(pause)
