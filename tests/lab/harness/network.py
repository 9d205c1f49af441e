# SPDX-License-Identifier: Apache-2.0
"""The wires of a lab: a switch namespace with two bridges, a namespace per host and one for the client.

Everything lives in namespaces whose names begin with the lab's, so that labs do not meet and one command removes all.
"""

import glob
import os

from .process import call

HEARTBEAT = "172.16.0"
SERVICE = "192.168.56"
CLIENT_NUMBER = 200
# Interfaces inside every host, and the bridge that each is plugged into: the cables that a fault pulls.
CABLES = {"eth0": ("heartbeat", HEARTBEAT), "eth1": ("service", SERVICE)}


def hardware_address(address):
    """Each IPv4 address of the lab has an Ethernet address of its own, which stays through a reboot."""
    return ":".join(["02", "00"] + [f"{int(part):02x}" for part in address.split(".")])


class Network:
    """The switch and whatever is plugged into it."""

    def __init__(self, lab_name):
        self.lab_name = lab_name
        self.switch = f"{lab_name}-switch"
        self.client = f"{lab_name}-client"
        self._wires = dict(CABLES)

    def up(self):
        call("ip", "netns", "add", self.switch)
        for bridge, _ in CABLES.values():
            self._add_bridge(bridge)
        call("ip", "netns", "add", self.client)
        self._plug(self.client, "client", "eth1", f"{SERVICE}.{CLIENT_NUMBER}")
        self._ip(self.client, "link", "set", "lo", "up")

    def add_network(self, interface, bridge, prefix):
        """One more interface for each host, from its next boot on; set_cables() leaves it alone unless it is named."""
        self._add_bridge(bridge)
        self._wires[interface] = (bridge, prefix)

    def add_guest(self, name, interface, address):
        """A namespace that is no host, plugged into that interface's network."""
        namespace = self.namespace(name)
        call("ip", "netns", "add", namespace)
        self._ip(namespace, "link", "set", "lo", "up")
        self._plug(namespace, name, interface, address)
        return namespace

    def namespace(self, host):
        return f"{self.lab_name}-{host}"

    def attach(self, host, number):
        """A fresh namespace with both interfaces: nothing of an earlier life of the host is left in the kernel."""
        namespace = self.namespace(host)
        call("ip", "netns", "add", namespace)
        self._ip(namespace, "link", "set", "lo", "up")
        for interface, (_, prefix) in self._wires.items():
            self._plug(namespace, host, interface, f"{prefix}.{number}")

    def addresses(self, number):
        """{interface: address} of the host with that number."""
        return {interface: f"{prefix}.{number}" for interface, (_, prefix) in self._wires.items()}

    def attach_tap(self, host, interface):
        """The switch's end of a virtual machine's cable. Returns its name."""
        port = self._port(host, interface)
        self._ip(self.switch, "tuntap", "add", port, "mode", "tap")
        self._ip(self.switch, "link", "set", port, "master", self._wires[interface][0], "up")
        return port

    def detach(self, host):
        for interface in self._wires:
            # The pair may be gone already; the switch's end goes with the namespace's.
            call("ip", "-n", self.switch, "link", "del", self._port(host, interface), check=False)
        call("ip", "netns", "del", self.namespace(host), check=False)

    def set_cables(self, host, state, interfaces=tuple(CABLES)):
        for interface in interfaces:
            self._ip(self.switch, "link", "set", self._port(host, interface), state)

    def set_forwarding(self, host, interface, forwards):
        """Without forwarding, the switch drops the packets of the interface, whose link stays up."""
        bridge = ("master", self._wires[interface][0]) if forwards else ("nomaster",)
        self._ip(self.switch, "link", "set", self._port(host, interface), *bridge)

    def drop_packets_for(self, host, interface, seconds):
        """One process makes both changes, because the start of a second would prolong a short outage."""
        port = self._port(host, interface)
        call("sh", "-c", f"(echo link set {port} nomaster; sleep {seconds:.2f}; echo link set {port} master {self._wires[interface][0]}) | "
                         f"ip -n {self.switch} -batch -")

    def down(self):
        remove_namespaces(self.lab_name)

    def _add_bridge(self, bridge):
        self._ip(self.switch, "link", "add", "name", bridge, "type", "bridge", "stp_state", "0", "forward_delay", "0")
        self._ip(self.switch, "link", "set", bridge, "up")

    def _plug(self, namespace, host, interface, address):
        bridge, _ = self._wires[interface]
        port = self._port(host, interface)
        self._ip(self.switch, "link", "add", "name", port, "type", "veth", "peer", "name", interface, "address",
                 hardware_address(address), "netns", namespace)
        self._ip(self.switch, "link", "set", port, "master", bridge, "up")
        self._ip(namespace, "addr", "add", f"{address}/24", "brd", "+", "dev", interface)
        self._ip(namespace, "link", "set", interface, "up")

    @staticmethod
    def _port(host, interface):
        return f"{host}-{interface}"[:15]

    @staticmethod
    def _ip(namespace, *arguments):
        call("ip", "-n", namespace, *arguments)


def remove_namespaces(lab_name):
    # `ip netns list` complains of those that another lab is removing.
    for path in glob.glob(f"/run/netns/{lab_name}-*"):
        name = os.path.basename(path)
        for pid in call("ip", "netns", "pids", name, check=False).out.split():
            call("kill", "-KILL", pid, check=False)
        call("ip", "netns", "del", name, check=False)
