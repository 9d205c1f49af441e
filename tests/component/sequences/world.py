# SPDX-License-Identifier: Apache-2.0
"""Runs one side of a sequence in its own network, mount and PID namespaces, in which only an empty /run is writable."""

import collections
import ctypes
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import time
import traceback

from harness.script_sets import PATHS

LIBC = ctypes.CDLL(None, use_errno=True)
NEW_MOUNTS, NEW_PIDS, NEW_NETWORK = 0x00020000, 0x20000000, 0x40000000
MS_BIND, MS_PRIVATE_RECURSIVELY, MS_REMOUNT_READ_ONLY = 0x1000, 0x44000, 0x21
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin", "PCMK_logfacility": "none", "PYTHONDONTWRITEBYTECODE": "1", "TMPDIR": "/run",
               **{name: value for name, value in os.environ.items() if name.endswith("SAN_OPTIONS")}}
ATTRIBUTES = pathlib.Path("/run/attributes")
# There is no cluster, so each node attribute is a file.
ATTRIBUTE_TOOL = (pathlib.Path(__file__).parents[1] / "parity/attribute-tool").read_text(encoding="utf-8")


def mount(source, target, fstype="", flags=0):
    if LIBC.mount(source.encode(), target.encode(), fstype.encode(), flags, None) != 0:
        raise OSError(ctypes.get_errno(), f"cannot mount {source} on {target}")


def enter_namespaces(scripts, on_host):
    """Returns in a child, unless the process stays on the host."""
    if LIBC.unshare(NEW_MOUNTS if on_host else NEW_MOUNTS | NEW_PIDS | NEW_NETWORK) != 0:
        raise OSError(ctypes.get_errno(), "cannot create namespaces")
    mount("none", "/", flags=MS_PRIVATE_RECURSIVELY)
    for path in PATHS if scripts else ():
        mount(scripts + path, path, flags=MS_BIND)
    os.chdir("/")
    if on_host:
        return
    for _ in ("init", "worker"):
        if (inner := os.fork()) != 0:
            while os.wait()[0] != inner:
                pass
            os._exit(0)
    mount("proc", "/proc", "proc")
    mount("sysfs", "/sys", "sysfs")
    mount("run", "/run", "tmpfs")
    mount("none", "/", flags=MS_BIND | MS_REMOUNT_READ_ONLY)


def apart(scripts, work, on_host=False):
    """Returns the result of work(), which must be JSON. `scripts` is the root of a set of scripts, or empty for the installed ones."""
    read, write = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            enter_namespaces(scripts, on_host)
            answer = {"result": work()}
        except BaseException:
            answer = {"error": traceback.format_exc()}
        with open(write, "w", encoding="utf-8") as pipe:
            json.dump(answer, pipe)
        os._exit(0)
    os.close(write)
    with open(read, encoding="utf-8") as pipe:
        answer = json.loads(pipe.read() or '{"error": "the process of the world was killed"}')
    os.waitpid(child, 0)
    if "error" in answer:
        raise RuntimeError(answer["error"])
    return answer["result"]


class World:
    def __init__(self, build, agent):
        self.build, self.agent = build, agent
        self.names = {}  # values that differ between worlds; {NAME} stands for one in parameters and changes
        self.kept = []  # what must stay open
        self._driver = None
        self._timeout = agent.timeout
        for directory in (ATTRIBUTES, "/run/resource-agents", "/run/plugins", "/run/tools"):
            shutil.rmtree(directory, ignore_errors=True)
            os.mkdir(directory)
        os.symlink(f"{build}/lib/mainstay/agents/{agent.plugin}.so", f"/run/plugins/{agent.plugin}.so")
        mount("/run/tools", f"{build}/crm", flags=MS_BIND)
        for name in ("attrd_updater", "crm_attribute", "crm_master"):
            self.program(f"/run/tools/{name}", ATTRIBUTE_TOOL)
        self.program("/run/tools/crm_node", "#!/bin/sh\necho node1\n")
        agent.build(self)

    @staticmethod
    def program(path, text):
        pathlib.Path(path).write_text(text, encoding="utf-8")
        os.chmod(path, 0o755)

    def replace(self, path, text):
        """Replaces a program of the host."""
        self.program(f"/run/replaced-{os.path.basename(path)}", text)
        mount(f"/run/replaced-{os.path.basename(path)}", path, flags=MS_BIND)

    @staticmethod
    def shell(command, check=True):
        """The output of the command."""
        return subprocess.run(["sh", "-ec" if check else "-c", command], check=check, env=ENVIRONMENT, cwd="/run", stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=None if check else subprocess.DEVNULL, text=True).stdout

    @staticmethod
    def attributes():
        return {file.name: file.read_text(encoding="utf-8").strip() for file in ATTRIBUTES.iterdir()}

    def run(self, sequence, by_script):
        """One record for each step; None for a change."""
        return [self._change(step.change, sequence.resources[0]) if step.change else self._act(sequence, step, by_script)
                for step in sequence.steps]

    def _change(self, name, parameters):
        """A change may fail, for example if an earlier one has removed its object."""
        self._timeout = min(self._timeout, self.agent.timeouts.get(name, self._timeout))
        if name != "restart":
            values = {key: shlex.quote(value) for key, value in {**parameters, **self.names}.items()}
            self.shell(self.agent.changes[name].format_map(collections.defaultdict(str, values)), check=False)
        elif self._driver:
            self._driver.communicate()
            self._driver = None

    def _act(self, sequence, step, by_script):
        self._driver = self._driver or subprocess.Popen(
            [f"{self.build}/tests/agent_driver", f"{self.build}/bin/mainstay-agent-host", "/run/plugins"], env=ENVIRONMENT,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        action, _, level = step.action.partition("@")
        parameters = {name: value.format_map(self.names) for name, value in sequence.resources[step.resource].items()}
        deadline = time.monotonic() + self._timeout
        print(json.dumps({"resource": f"R{step.resource}", "agent": self.agent.name, "action": "monitor" if action == "probe" else action,
                          "parameters": parameters | ({"OCF_CHECK_LEVEL": level} if level else {}), "meta": sequence.meta,
                          "timeout_ms": self._timeout * 1000, "interval_ms": 10_000 if action == "monitor" else 0,
                          "by_script": by_script or step.by_script}), file=self._driver.stdin, flush=True)
        answer = json.loads(self._driver.stdout.readline())
        for name, value in answer["attributes"].items():
            if value is None:
                (ATTRIBUTES / name).unlink(missing_ok=True)
            elif not name.startswith("notice-"):
                (ATTRIBUTES / name).write_text(value + "\n", encoding="utf-8")
        return {"code": 1 if answer["timed_out"] else answer["code"], "reason": "timed out" if answer["timed_out"] else answer["reason"],
                "note": answer["note"], "expired": time.monotonic() >= deadline, "state": self.agent.observe(self)}
