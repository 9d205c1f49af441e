# SPDX-License-Identifier: Apache-2.0
"""Runs docs/howto/virtual-machines.md with real libvirt, fence_virsh and QEMU's watchdog."""

import time

import pytest

from harness import how_to, libvirt_hosts, packages
from harness.running import ROOT

PACKAGES = f"{ROOT}/out/lab/packages"
PAGE = "virtual-machines"
PATIENCE = 300  # seconds; the processors are emulated


class Site:
    """The resource A runs on the node that suffers the next fault."""

    def __init__(self, lab, admin, hypervisors):
        self.lab, self.admin, self.nodes = lab, admin, tuple(hypervisors)
        for name in sorted(set(hypervisors.values())):
            libvirt_hosts.boot_hypervisor(lab.hosts[name], PACKAGES)
        for node, name in hypervisors.items():
            lab.hosts[node].define(lab.hosts[name])

    def type(self, host, command, **checks):
        return self.admin.type(host, command, timeout=PATIENCE, **checks)

    def until(self, host, command, **checks):
        return self.admin.type_until(host, command, timeout=PATIENCE, **checks)

    def follow(self, section, replace=("", ""), **roles):
        how_to.run(lambda host, script: self.type(host, script.replace(*replace)), PAGE, section, roles)

    def boot(self):
        for node in self.nodes:
            self.lab.hosts[node].start_boot()
        for node in self.nodes:
            self.lab.hosts[node].wait_booted()

    def add_resource(self):
        self.type("node1", "mainstay property set self-healing=true && mainstay resource defaults update resource-stickiness=100 && "
                           "mainstay resource create A ocf:heartbeat:Dummy")

    def prepare_fault(self, node):
        """Returns the time. The page's settings must restore the health after each fault, without any command."""
        self.until("node1", "mainstay status", expect=("^Health: OK", rf"Online: \[ {' '.join(self.nodes)} \]"))
        self.type("node1", f"mainstay resource status A | grep {node} || mainstay resource move A {node}")
        for each in self.nodes:
            self.type(each, "sync")
        return time.time()

    def expect_takeover(self, victim, witness, event, since):
        ended = self.lab.hosts[victim].await_event(event, since)
        self.lab.hosts[victim].disconnect()
        heir = self.until(witness, "mainstay resource status A", expect=f"Started (?!{victim})node", reject="UNCLEAN").out.split()[-1]
        asked = time.time()
        now, start = map(float, self.type(heir, "date +%s.%N; stat -c %.3Y /run/resource-agents/Dummy-A.state").out.split())
        started = asked - (now - start)  # no later than the real start
        self.admin.claim(ended < started, f"{victim} ended after {ended - since:.0f} s, and A started after {started - since:.0f} s")
        return ended


@pytest.mark.hosts("node1", "node2", "hv1", "hv2", kind=libvirt_hosts.host_by_name)
def test_fencing_through_the_hypervisor(lab, admin):
    site = Site(lab, admin, {"node1": "hv1", "node2": "hv2"})
    site.boot()
    site.follow("Create an account")
    site.follow("Create the fence devices")
    site.add_resource()

    admin.chapter("The test of the page")
    since = site.prepare_fault("node2")
    site.follow("Test the fence devices")
    site.expect_takeover("node2", "node1", "Stopped Destroyed", since)
    lab.hosts["node2"].wait_booted()

    admin.chapter("A partition that outlasts the reboot")
    since = site.prepare_fault("node2")
    lab.network.set_cables("hv2", "down", ("eth0",))
    site.expect_takeover("node2", "node1", "Stopped Destroyed", since)
    lab.hosts["node2"].wait_booted()
    site.until("node2", "mainstay status", expect="WITHOUT quorum", reject="Started")
    lab.network.set_cables("hv2", "up", ("eth0",))

    admin.chapter("A paused machine")
    since = site.prepare_fault("node1")
    site.type("hv1", "virsh suspend vm1")
    site.expect_takeover("node1", "node2", "Stopped Destroyed", since)
    lab.hosts["node1"].wait_booted()

    admin.chapter("A hypervisor loses its power")
    site.follow("Survive the failure of a hypervisor", ("ip=10.0.0.1 username=fencer password=… lanplus=1", lab.bmcs.parameters("hv1")))
    site.prepare_fault("node1")
    lab.hosts["hv1"].power_off()
    lab.hosts["node1"].disconnect()
    site.until("node2", "mainstay resource status A", expect="Started node2")


def run_watchdog_recipe(site, cluster):
    lab, admin = site.lab, site.admin
    for node in site.nodes:
        site.follow("Add the device", ("vm1", lab.hosts[node].domain))
    site.boot()
    for node in site.nodes:
        site.follow("Configure the nodes", **{"each node": node})
    site.follow(cluster)
    site.add_resource()

    admin.chapter("The test of the page")
    since = site.prepare_fault("node2")
    site.follow("Test the watchdog")
    hung = time.time()
    admin.claim(site.expect_takeover("node2", "node1", "watchdog.*reset", since) < hung + 16, "the reset came within the timeout")
    lab.hosts["node2"].wait_booted()

    admin.chapter("A partition that outlasts the reset")
    since = site.prepare_fault("node1")
    site.type("hv1", "ip link set vm1-eth0 down")
    site.expect_takeover("node1", "node2", "watchdog.*reset", since)
    lab.hosts["node1"].wait_booted()
    site.until("node1", "mainstay status", expect="WITHOUT quorum", reject="Started")
    site.type("hv1", "ip link set vm1-eth0 up")
    site.prepare_fault("node1")


@pytest.mark.hosts("node1", "node2", "node3", "hv1", kind=libvirt_hosts.host_by_name)
def test_watchdog_with_three_nodes(lab, admin):
    site = Site(lab, admin, dict.fromkeys(("node1", "node2", "node3"), "hv1"))
    run_watchdog_recipe(site, "Three nodes")

    admin.chapter("The device is missing")
    site.type("node3", "mainstay cluster stop && rmmod i6300esb")
    site.type("node3", "mainstay cluster start", code=None)
    site.until("node3", "mainstay status", code=1, expect="The last start of mainstayd failed: .*/dev/watchdog")
    site.type("node3", "sed -i '/^watchdog/d' /etc/mainstay/mainstay.conf && mainstay cluster start")
    site.until("node1", "mainstay status", expect="the watchdog of node3 is missing")


@pytest.mark.hosts("node1", "node2", "hv1", "arbiter", kind=libvirt_hosts.host_by_name)
def test_watchdog_with_a_quorum_device(lab, admin):
    packages.fetch(["corosync-qnetd"], PACKAGES)
    lab.hosts["arbiter"].boot()
    packages.install(lab.hosts["arbiter"], ["corosync-qnetd"], PACKAGES)
    run_watchdog_recipe(Site(lab, admin, dict.fromkeys(("node1", "node2"), "hv1")), "Two nodes and a quorum device")
