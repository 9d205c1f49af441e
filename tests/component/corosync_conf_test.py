# SPDX-License-Identifier: Apache-2.0
"""mainstay reads the same values from generated corosync.conf files as the real corosync.

    corosync_conf_test.py BUILD [COUNT]"""

import json
import os
import random
import re
import shutil
import socket
import subprocess
import sys
from pathlib import Path

CONF = Path("/run/corosync.conf")
TOTEM = {"token": (1000, 3000, 9000), "join": (50, 70), "max_messages": (17, 20), "netmtu": (1400, 1500)}
LINK = {"knet_link_priority": (1, 5, 20), "knet_pong_count": (2, 3), "mcastport": (5500, 5600)}
QUORUM = {"wait_for_all": (0, 1), "last_man_standing": (0, 1)}
HEURISTICS = {"interval": (1000, 2000), "mode": ("on", "sync")}


def enter_namespaces():
    unshare = ["unshare", "--net", "--mount", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"]
    if os.getpid() != 1:
        if not shutil.which("corosync") or subprocess.run([*unshare, "true"], check=False).returncode:
            print("skipped: this test requires root, namespaces and corosync")
            sys.exit(77)
        os.execvp("unshare", [*unshare, sys.executable, "-B", *sys.argv])
    subprocess.run("""set -e; mount -t tmpfs run /run; mount -t tmpfs shm /dev/shm; ip link add own up type veth peer name other
                      ip link set other up; ip link set lo up; ip address add 10.0.0.1/24 dev own; ip address add 10.0.1.1/24 dev own""",
                   shell=True, check=True)


class Generator:
    """A section is (name, entries). An entry is a section or (key, value)."""

    def __init__(self, seed):
        self.draw = random.Random(seed)

    def number(self, value):
        return self.draw.choice(("", "", "", "0", "+")) + str(value) if isinstance(value, int) else value

    def settings(self, choices):
        return [(key, self.number(self.draw.choice(choices[key]))) for key in self.draw.choices(list(choices), k=self.draw.randint(0, 3))]

    def interface(self):
        key = self.draw.choice(("linknumber", "linknumber", "ringnumber", None))
        entries = self.settings(LINK) + ([(key, self.number(self.draw.randint(0, 1)))] if key else [])
        self.draw.shuffle(entries)
        # Each link has ports of its own.
        is_second = key == "linknumber" and int(dict(entries)[key]) == 1
        return "interface", [(name, int(value) + is_second if name == "mcastport" else value) for name, value in entries]

    def node(self, number):
        return "node", [("nodeid", self.number(number)), ("name", f"n{number}"), ("ring0_addr", f"10.0.0.{number}"),
                        ("ring1_addr", f"10.0.1.{number}")]

    def additions(self):
        renamed = [("node", [("name", f"renamed{number}")]) for number in range(self.draw.randint(1, 2))]
        return [("totem", self.settings(TOTEM)), ("totem", [self.interface(), self.interface()]), ("totem.interface", self.interface()[1]),
                ("totem", [("cluster_name", "second")]), ("totem.cluster_name", self.draw.choice(("dotted", "007"))),
                ("totem.miss_count_const", 7), ("totem.link_mode", "active"), ("quorum", self.settings(QUORUM)),
                ("quorum.device.heuristics", self.settings(HEURISTICS)),
                ("quorum", [("device", [("heuristics", self.settings(HEURISTICS))])]),
                ("nodelist", renamed), ("nodelist", [("node", []), ("node", []), ("node", []), self.node(4)])]

    def text(self):
        entries = [("system", [("state_dir", "/run"), ("move_to_root_cgroup", "no"), ("sched_rr", "no")]),
                   ("logging", [("to_syslog", "no"), ("to_stderr", "yes")]),
                   ("totem", [("version", 2), ("cluster_name", "first"), *self.settings(TOTEM), self.interface()]),
                   ("nodelist", [self.node(number) for number in (1, 2, 3)]),
                   ("quorum", [("provider", "corosync_votequorum"), *self.settings(QUORUM)])]
        entries += self.draw.sample(self.additions(), self.draw.randint(2, 6))
        return self.draw.choice(("\n", "\n", "\r\n")).join([*self.lines(entries), ""])

    def lines(self, entries):
        for name, content in entries:
            blank = self.draw.choice(("", "  ", "\t"))
            if self.draw.random() < 0.1:
                yield f"{blank}# {name}: 1"
            if isinstance(content, list):
                yield f"{blank}{name}{self.draw.choice((' ', '', ': '))}{{"
                yield from self.lines(content)
                yield f"{blank}}}{blank}"
            else:
                yield f"{blank}{name}{self.draw.choice((': ', ':', ' : '))}{content}{blank}"


def read_by_corosync():
    """Returns the settings in corosync's map that mainstay shows. A number that corosync holds as text has no effect."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as ready, open("/run/log", "wb") as log:
        ready.bind("\0ready")
        ready.settimeout(60)
        with subprocess.Popen(["corosync", "-f", "-c", CONF], env={**os.environ, "NOTIFY_SOCKET": "@ready"}, stderr=log) as corosync:
            try:
                ready.recv(4096)
                dump = subprocess.run(["corosync-cmapctl"], check=True, capture_output=True, text=True).stdout
            except TimeoutError:
                sys.exit(f"corosync has refused this file:\n{CONF.read_text()}\n{Path('/run/log').read_text()}")
            finally:
                corosync.kill()
    shown = r"totem\.(?!version|interface\.ringnumber|interface\.\d\.(?:bindnet|mcast)addr)|nodelist\.node\.|quorum\.(?!provider|device\.h)"
    values = {key: value for key, kind, value in re.findall(rf"^((?:{shown})\S*) \((\w+)\) = (.*)$", dump, re.M)
              if kind != "str" or not value.isdigit() or key == "totem.cluster_name"}
    return {**values, **dict(re.findall(r"^(quorum\.device\.heuristics\.\S+) \(str\) = (.*)$", dump, re.M))}


def read_by_mainstay(build):
    def run(*words):
        return subprocess.run([f"{build}/bin/mainstay", *words, "--corosync_conf", CONF], check=True, capture_output=True, text=True).stdout

    shown = json.loads(run("cluster", "config", "show", "--output-format=json"))
    numbers = {f"totem.{key}": value for group in ("totem_options", "transport_options") for key, value in shown[group].items()}
    numbers |= {f"quorum.{key}": value for key, value in shown["quorum_options"].items()}
    for link, options in shown["links_options"].items():
        numbers |= {f"totem.interface.{link}.{'' if key == 'mcastport' else 'knet_'}{key}": value
                    for key, value in options.items() if key != "linknumber"}
    for place, node in enumerate(shown["nodes"]):
        numbers |= {f"nodelist.node.{place}.nodeid": node["nodeid"], f"nodelist.node.{place}.name": node["name"]}
        numbers |= {f"nodelist.node.{place}.ring{each['link']}_addr": each["addr"] for each in node["addrs"]}
    heuristics = re.findall(r"^  (heuristics\.\S+): (.*)$", run("quorum", "config"), re.M)
    return {"totem.cluster_name": shown["cluster_name"], **{f"quorum.device.{key}": value for key, value in heuristics},
            **{key: str(int(value)) if re.fullmatch(r"\+?\d+", value) else value for key, value in numbers.items()}}


def compare(build, what):
    theirs, ours = read_by_corosync(), read_by_mainstay(build)
    different = {key: (ours.get(key), theirs.get(key)) for key in ours | theirs if ours.get(key) != theirs.get(key)}
    if different:
        sys.exit(f"{what}: mainstay and corosync differ: {different}\n{CONF.read_text()}")
    return theirs


def main():
    build, count = os.path.abspath(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 12
    first = int(sys.argv[3]) if len(sys.argv) > 3 else 0
    enter_namespaces()
    for seed in range(first, first + count):
        CONF.write_bytes(Generator(seed).text().encode())
        expected = compare(build, f"seed {seed}")
        # An edit writes the merged sections back, which must change nothing else.
        subprocess.run([f"{build}/bin/mainstay", "cluster", "config", "update", "totem", "join=", "token=4000", "--corosync_conf", CONF],
                       check=True, capture_output=True)
        expected = {key: value for key, value in expected.items() if key != "totem.join"} | {"totem.token": "4000"}
        if compare(build, f"seed {seed} after an edit") != expected:
            sys.exit(f"seed {seed}: the edit has changed other values, expected {expected}\n{CONF.read_text()}")
    print(f"{count} files agree")


if __name__ == "__main__":
    main()
