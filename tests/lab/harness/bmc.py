# SPDX-License-Identifier: Apache-2.0
"""A BMC for each host: OpenIPMI's ipmi_sim on a network of its own, whose power switch really switches the host.

Every lab has them, as `lab.bmcs`:

    lab.bmcs.parameters("node1")                 # what fence_ipmilan needs
    lab.bmcs.device_commands(["node1", "node2"])  # the commands that configure fencing
"""

import os
import socket
import subprocess
import sys
import threading

from .errors import LabError
from .process import call

INTERFACE, BRIDGE, PREFIX = "eth2", "management", "10.20.30"
FIRST = 100  # PREFIX.101 is the BMC of the host with number 1
USER, PASSWORD = "fencer", "cHaSsIs7"
RACE_DELAY = "5s"
REDFISH = os.path.join(os.path.dirname(os.path.abspath(__file__)), "redfish_mock.py")

LAN = """name "{name}"
set_working_mc 0x20
  startlan 1
    addr {address} 623
    priv_limit admin
    allowed_auths_admin md5
    guid {guid:032x}
  endlan
  chassis_control "{folder}/power"
  user 2 true "{user}" "{password}" admin 4
"""
COMMANDS = """mc_setbmc 0x20
mc_add 0x20 1 no-device-sdrs 1 1 0 0x80 1 1
mc_enable 0x20
"""
POWER = """#!/usr/bin/python3
import socket, sys
asked = socket.socket(socket.AF_UNIX)
asked.connect("{socket}")
asked.sendall(" ".join(["{name}"] + sys.argv[1:]).encode() + b"\\n")
print(asked.makefile().read(), end="")
"""


class Bmcs:
    """Lives from the first boot to stop(); the test may switch a host itself, too."""

    def __init__(self, lab):
        self._lab = lab
        self._folder = f"{lab.folder}/bmc"
        self._running = {}
        self._lock = threading.Lock()
        self._boots = {}
        self.switched = []  # (host, "off" or "on"), as the BMCs did it
        self.dead_boards = set()  # hosts that accept "on" and stay off
        self.ignoring_off = set()  # hosts that accept "off" and stay on
        self.off_seconds = {}  # by host: the time between "off" and the loss of power
        self.ignored = threading.Event()  # one of those two has happened
        os.mkdir(self._folder)
        lab.network.add_network(INTERFACE, BRIDGE, PREFIX)
        self._namespace = lab.network.add_guest("bmc", INTERFACE, f"{PREFIX}.{FIRST}")
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.bind(f"{self._folder}/switch")
        self._socket.listen(16)
        threading.Thread(target=self._serve, daemon=True).start()
        for name in lab.hosts:
            call("ip", "-n", self._namespace, "addr", "add", f"{self.address(name)}/24", "dev", INTERFACE)
            self.start(name)

    def address(self, host):
        return f"{PREFIX}.{FIRST + self._lab.hosts[host].number}"

    def parameters(self, host):
        """Without cipher=3 each call takes ten seconds: this ipmi_sim does not tell which suites it has."""
        return f"ip={self.address(host)} username={USER} password={PASSWORD} lanplus=1 cipher=3"

    def device_commands(self, nodes, program="mainstay", race_delay=RACE_DELAY):
        """One device for each node. The first of two nodes wins a fence race. pcs accepts the same commands."""
        commands = []
        for node in nodes:
            delay = f" pcmk_delay_base={race_delay}" if race_delay and len(nodes) == 2 and node == nodes[0] else ""
            commands.append(f"{program} stonith create ipmi-{node} fence_ipmilan {self.parameters(node)} pcmk_host_list={node}{delay}")
            if len(nodes) > 1:
                commands.append(f"{program} constraint location ipmi-{node} avoids {node}")
        return commands

    def devices_xml(self, nodes, agent="fence_ipmilan", race_delay=RACE_DELAY):
        """The same devices as <primitive> elements, for Pacemaker's own commands."""
        elements = []
        for node in nodes:
            values = dict(pair.split("=") for pair in self.parameters(node).split()) | {"pcmk_host_list": node}
            if len(nodes) == 2 and node == nodes[0]:
                values["pcmk_delay_base"] = race_delay
            pairs = "".join(f'<nvpair id="ipmi-{node}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
            elements.append(f'<primitive id="ipmi-{node}" class="stonith" type="{agent}">'
                            f'<instance_attributes id="ipmi-{node}-parameters">{pairs}</instance_attributes></primitive>')
        return "".join(elements)

    def start(self, host):
        folder = f"{self._folder}/{host}"
        os.makedirs(f"{folder}/state", exist_ok=True)
        with open(f"{folder}/lan.conf", "w", encoding="utf-8") as file:
            file.write(LAN.format(name=host, address=self.address(host), guid=self._lab.hosts[host].number, folder=folder,
                                  user=USER, password=PASSWORD))
        with open(f"{folder}/commands", "w", encoding="utf-8") as file:
            file.write(COMMANDS)
        with open(f"{folder}/power", "w", encoding="utf-8") as file:
            file.write(POWER.format(socket=f"{self._folder}/switch", name=host))
        os.chmod(f"{folder}/power", 0o755)
        with open(f"{folder}/log", "ab") as log:
            self._running[host] = subprocess.Popen(
                ["ip", "netns", "exec", self._namespace, "ipmi_sim", "-n", "-c", f"{folder}/lan.conf", "-f",
                 f"{folder}/commands", "-s", f"{folder}/state"], stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def start_redfish(self, host):
        """Gives the BMC a mock of a Redfish service, and returns the parameters for fence_redfish."""
        folder, address = f"{self._folder}/{host}", self.address(host)
        call("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=bmc", "-days", "1",
             "-keyout", f"{folder}/key.pem", "-out", f"{folder}/certificate.pem")
        server = subprocess.Popen(["ip", "netns", "exec", self._namespace, sys.executable, "-B", REDFISH, address, folder, USER, PASSWORD],
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
        self._running[f"{host} redfish"] = server
        server.stdout.readline()
        return f"ip={address} username={USER} password={PASSWORD}"

    def pid(self, host):
        return self._running[host].pid

    def end(self, host):
        """The BMC itself is dead."""
        process = self._running.pop(host, None)
        if process is not None:
            process.kill()
            process.wait()

    def switch_on(self, host):
        """As somebody who presses the button; nothing happens if it is on or boots already."""
        self._switch(self._lab.hosts[host], "set", "power", ["1"])

    def switch_off(self, host):
        self._switch(self._lab.hosts[host], "set", "power", ["0"])

    def boot(self, host):
        """Returns when the host has booted, whether or not fencing has already switched it on."""
        self.switch_on(host)
        if host in self._boots:
            self._boots[host].join()

    def is_on(self, host):
        """As the BMC tells it: also while the host boots."""
        return self._switch(self._lab.hosts[host], "get", "power", []) == "power:1\n"

    def stop(self):
        for host in list(self._running):
            self.end(host)
        self._socket.shutdown(socket.SHUT_RDWR)  # A thread that stayed in accept() could serve the socket of the next lab.
        self._socket.close()
        for boot in self._boots.values():
            boot.join()

    def _serve(self):
        while True:
            try:
                asked, _ = self._socket.accept()
            except OSError:
                return
            with asked, asked.makefile("rw") as talk:
                try:
                    host, verb, what, *value = talk.readline().split()
                    if verb == "set" and value == ["0"] and self.off_seconds.get(host):
                        threading.Timer(self.off_seconds[host], self.switch_off, [host]).start()
                    else:
                        talk.write(self._switch(self._lab.hosts[host], verb, what, value))
                except (LabError, ValueError, OSError) as error:
                    print(f"lab: BMC: {error}", flush=True)

    def _switch(self, host, verb, what, value):
        with self._lock:
            booting = host.name in self._boots and self._boots[host.name].is_alive()
            if verb == "get":
                return f"{what}:{int(booting or host.pid is not None)}\n"
            if (value == ["1"] and host.name in self.dead_boards) or (value == ["0"] and host.name in self.ignoring_off):
                self.ignored.set()
                return ""
            if what == "reset" or value == ["0"]:
                if booting:
                    self._boots[host.name].join()
                if host.pid is not None:
                    self.switched.append((host.name, "off"))
                    host.power_off()
            if (what == "reset" or value == ["1"]) and host.pid is None and not booting:
                self.switched.append((host.name, "on"))
                self._boots[host.name] = threading.Thread(target=host.boot, daemon=True)
                self._boots[host.name].start()
            return ""
