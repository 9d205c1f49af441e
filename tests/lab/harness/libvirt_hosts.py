# SPDX-License-Identifier: Apache-2.0
"""Hypervisors with real libvirt, and the emulated machines that it runs. A host whose name begins with "node" is such a machine."""

import datetime
import os
import shutil

from . import bmc, files, packages
from .host import Host
from .network import HEARTBEAT, hardware_address
from .process import call, poll
from .virtual_host import BOOT_TIMEOUT_S, KERNEL_OPTIONS, VirtualHost

PACKAGES = ("libvirt-daemon-system", "libvirt-clients", "qemu-system-x86")
IMAGES = "/var/lib/libvirt/images"
# A container permits none of libvirt's confinements.
START_LIBVIRT = """cat >/etc/libvirt/qemu.conf <<EOF
user = "root"
group = "root"
namespaces = []
cgroup_controllers = []
security_driver = "none"
remember_owner = 0
EOF
systemctl start virtlogd.socket libvirtd && virsh capabilities >/dev/null"""
DOMAIN = """<domain type='qemu'>
  <name>{name}</name>
  <memory unit='MiB'>768</memory>
  <os>
    <type arch='x86_64' machine='pc'>hvm</type>
    <kernel>{images}/vmlinuz</kernel><initrd>{images}/initrd.img</initrd><cmdline>{options}</cmdline>
  </os>
  <features><acpi/></features>
  <cpu mode='custom' check='none'><model>qemu64</model><feature policy='require' name='rdrand'/></cpu>
  <devices>
    <disk type='file'><driver name='qemu' type='raw' cache='unsafe'/><source file='{images}/{name}'/><target dev='vda' bus='virtio'/></disk>
    <serial type='file'><source path='{images}/{name}.console' append='on'/></serial>
    <controller type='usb' model='none'/><memballoon model='none'/>
    {interfaces}
  </devices>
</domain>
"""
INTERFACE = """<interface type='bridge'>
  <source bridge='br-{0}'/><target dev='{1}-{0}'/><mac address='{2}'/><model type='virtio'/>
</interface>"""


def host_by_name(lab, name, number):
    return (Guest if name.startswith("node") else Host)(lab, name, number)


def boot_hypervisor(host, cache):
    """Each interface becomes a port of a bridge, as on a real hypervisor."""
    packages.fetch(PACKAGES, cache)
    host.boot()
    packages.install(host, PACKAGES, cache)
    for port, address in host.lab.network.addresses(host.number).items():
        host.run(f"ip link add br-{port} type bridge && ip addr flush dev {port} && ip link set {port} master br-{port} && "
                 f"ip addr add {address}/24 dev br-{port} && ip link set br-{port} up")
    host.run(START_LIBVIRT)
    host.run("systemd-run -p StandardOutput=file:/run/domain-events stdbuf -oL virsh event --all --loop --timestamp")


class Guest(VirtualHost):
    """libvirt may restart the machine at any time, so `pid` is that of the ssh connection."""

    hypervisor = None

    @property
    def domain(self):
        return f"vm{self.number}"

    def define(self, hypervisor):
        self.hypervisor, images = hypervisor, hypervisor.root + IMAGES
        self.console = f"{images}/{self.domain}.console"
        # The hypervisors' names lead to the management network.
        addresses = [f"{bmc.PREFIX if name.startswith('hv') else HEARTBEAT}.{number} {name}\n" for name, number in self.lab.numbers.items()]
        files.write(self.root, "/etc/hosts", "".join(["127.0.0.1 localhost\n", *addresses]))
        self.make_image(f"{images}/{self.domain}")
        for name in ("vmlinuz", "initrd.img"):
            shutil.copy(f"{self.base_directory()}/{name}", images)
        interfaces = [INTERFACE.format(port, self.domain, hardware_address(address))
                      for port, address in self.lab.network.addresses(self.number).items()]
        files.write(hypervisor.root, "/root/domain.xml",
                    DOMAIN.format(name=self.domain, images=IMAGES, options=KERNEL_OPTIONS, interfaces="".join(interfaces)))
        hypervisor.run("virsh define domain.xml")

    def start_boot(self):
        self.hypervisor.run(f"virsh start {self.domain}")

    def wait_booted(self):
        """Also after a restart by libvirt."""
        def is_connected():
            if self._connection is None or self._connection.poll() is not None:
                self._connection = self._connect()
            return os.path.exists(self._control)

        self.disconnect()
        poll(f"{self.name} to boot", is_connected, BOOT_TIMEOUT_S, 1)
        self.pid = self._connection.pid

    def disconnect(self):
        if self._connection is not None:
            self._connection.kill()
            self._connection.wait()
        self.pid = self._connection = None
        call("rm", "-f", self._control)

    def await_event(self, text, since):
        """The time (CLOCK_REALTIME) of the first event of this domain after `since` that contains `text`."""
        def first_time():
            lines = self.hypervisor.run(f"grep -w {self.domain} /run/domain-events | grep '{text}'", check=False).out.splitlines()
            times = [datetime.datetime.strptime(line.split(": ")[0], "%Y-%m-%d %H:%M:%S.%f%z").timestamp() for line in lines]
            return min((each for each in times if each > since), default=None)

        return poll(f"the event '{text}' of {self.domain}", first_time, BOOT_TIMEOUT_S, 1)

    def _kill(self):
        self.disconnect()  # The machine ends with its hypervisor.
