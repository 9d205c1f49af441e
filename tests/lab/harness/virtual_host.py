# SPDX-License-Identifier: Apache-2.0
"""A host that is an emulated machine with Debian's kernel: `Lab(names, debs, kind=VirtualHost)`.

Files written below `host.root` reach the machine only before its first boot. Commands run by ssh on the BMCs' network, which
no fault cuts.
"""

import glob
import os
import signal
import subprocess
import threading
import time

from . import bmc, files, virtual_image
from .errors import LabError
from .host import Host
from .network import hardware_address
from .process import call, poll

BOOT_TIMEOUT_S = 600
# Probing hardware takes most of an emulated boot, so the initramfs only mounts the root disk, and udev sees only later devices.
FIND_ROOT = ("export PATH=/sbin:/bin; modprobe -a crc32c_generic virtio_pci virtio_blk ext4; mount -t devtmpfs dev /dev; "
             "mkdir /new; mount -t ext4 /dev/vda /new; mount -o move /dev /new/dev; exec run-init /new /sbin/init")
# Without random addresses qemu can reuse the code that it has translated.
KERNEL_OPTIONS = ("console=ttyS0 quiet panic=-1 net.ifnames=0 mitigations=off init_on_alloc=0 audit=0 apparmor=0 nokaslr norandmaps "
                  f'cryptomgr.notests random.trust_cpu=on rdinit=/bin/sh -- -c "{FIND_ROOT}"')
MASKED = ("systemd-udev-trigger.service", "systemd-binfmt.service", "systemd-random-seed.service", "sys-fs-fuse-connections.mount",
          "systemd-journal-catalog-update.service", "systemd-update-utmp-runlevel.service", "systemd-ask-password-console.path",
          "modprobe@drm.service", "modprobe@fuse.service", "modprobe@loop.service", "modprobe@efi_pstore.service")
NETWORK_UNIT = """[Unit]
Before=network.target ssh.service
Wants=network.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=modprobe virtio_net
{commands}
"""


class VirtualHost(Host):
    poll_interval = 2

    def __init__(self, lab, name, number):
        super().__init__(lab, name, number)
        self.disks = []  # files that become /dev/vdb, /dev/vdc, ...; several hosts may have the same one
        self.reset_at = None  # when the machine last reset itself (CLOCK_MONOTONIC)
        self._image, self._control = f"{self.folder}/disk", f"{self.folder}/ssh"
        self._watcher = self._connection = self._base = None
        self._is_killed = False

    def base_directory(self):
        self._base = self._base or virtual_image.base_directory(os.path.dirname(self.lab.folder), self.lab.debs[0])
        return self._base

    def create_disk(self, hosts, keys):
        super().create_disk(hosts, keys)
        for unit in files.KERNEL_UNITS:
            os.unlink(f"{self.root}/etc/systemd/system/{unit}")
        for unit in MASKED:
            files.link(self.root, f"/etc/systemd/system/{unit}", "/dev/null")
        call("chroot", self.root, "python3", "-m", "compileall", "-q", "/usr/share/fence")
        # Each of these costs seconds at every `systemctl enable` or `daemon-reload`.
        for path in glob.glob(f"{self.root}/etc/init.d/*") + glob.glob(f"{self.root}/lib/systemd/system-generators/systemd-*"):
            os.unlink(path)
        commands = "\n".join(f"ExecStart=ip addr add {address}/24 brd + dev {interface}\nExecStart=ip link set {interface} up"
                             for interface, address in self.lab.network.addresses(self.number).items())
        files.write(self.root, "/etc/systemd/system/lab-network.service", NETWORK_UNIT.format(commands=commands))
        files.link(self.root, "/etc/systemd/system/multi-user.target.wants/lab-network.service", "../lab-network.service")

    def make_image(self, path):
        call("mke2fs", "-q", "-t", "ext4", "-E", "lazy_itable_init=0", "-d", self.root, path, "3G", timeout=600)

    def start_boot(self):
        if self.pid is not None:
            raise LabError(f"{self.name} is already running")
        if not os.path.exists(self._image):
            self.make_image(self._image)
        devices = []
        for disk in (self._image, *self.disks):
            devices += ["-drive", f"file={disk},format=raw,if=virtio,cache=unsafe,file.locking=off"]
        for interface, address in self.lab.network.addresses(self.number).items():
            tap = self.lab.network.attach_tap(self.name, interface)
            devices += ["-nic", f"tap,ifname={tap},script=no,downscript=no,model=virtio-net-pci,mac={hardware_address(address)}"]
        self._is_killed, self.reset_at, self._boot_begin = False, None, time.monotonic()
        with open(self.console, "ab") as console:
            machine = subprocess.Popen(
                ["ip", "netns", "exec", self.lab.network.switch, "qemu-system-x86_64", "-accel", "tcg", "-m", "768", "-nodefaults",
                 "-no-user-config", "-no-reboot", "-display", "none", "-serial", "stdio", "-cpu", "qemu64,+rdrand",
                 "-kernel", f"{self._base}/vmlinuz", "-initrd", f"{self._base}/initrd.img", "-append", KERNEL_OPTIONS, *devices],
                stdin=subprocess.DEVNULL, stdout=console, stderr=console, start_new_session=True)
        self.pid = machine.pid
        self._watcher = threading.Thread(target=self._watch, args=(machine,), daemon=True)
        self._watcher.start()

    def wait_booted(self):
        def is_connected():
            if self.pid is None:
                raise LabError(f"{self.name} did not boot:\n{self.console_tail()}")
            if self._connection is None or self._connection.poll() is not None:
                self._connection = self._connect()
            return os.path.exists(self._control)

        poll(f"{self.name} to boot", is_connected, BOOT_TIMEOUT_S, 1)
        self.boot_seconds = time.monotonic() - self._boot_begin

    def argv(self, command):
        if self.pid is None:
            raise LabError(f"{self.name} is off; cannot run: {command}")
        return ["ssh", "-F", "none", "-S", self._control, "-o", "ProxyCommand=false", f"root@{self.name}",
                f"export LANG=C.UTF-8 SYSTEMD_PAGER=\n{command}"]

    def power_off(self):
        now = time.time()
        self._kill()
        return now

    def suspend(self):
        """Stops the processor, as a hypervisor can. The machine's own watchdog stops with it."""
        os.kill(self.pid, signal.SIGSTOP)

    def resume(self):
        os.kill(self.pid, signal.SIGCONT)

    def shut_down(self):
        if self.pid is not None:
            self.run("systemctl poweroff", check=False)
            self.wait_reset()

    def wait_reset(self):
        self._watcher.join(BOOT_TIMEOUT_S)
        if self._watcher.is_alive():
            raise LabError(f"{self.name} is still running after {BOOT_TIMEOUT_S} s")

    def destroy(self):
        self._kill()
        super().destroy()

    def _kill(self):
        if (pid := self.pid) is not None:
            self._is_killed = True
            os.kill(pid, signal.SIGKILL)
            self._watcher.join()

    def _connect(self):
        """One connection carries all commands, because a key exchange takes an emulated processor a second."""
        return subprocess.Popen(
            ["ip", "netns", "exec", self.lab.network.namespace("bmc"), "ssh", "-F", "none", "-M", "-N", "-S", self._control,
             "-i", f"{self.lab.folder}/keys/id_ed25519", "-o", "BatchMode=yes", "-o", "ConnectTimeout=30", "-o", "StrictHostKeyChecking=no",
             "-o", "UserKnownHostsFile=/dev/null", "-o", "KexAlgorithms=curve25519-sha256", f"root@{bmc.PREFIX}.{self.number}"],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def _watch(self, machine):
        """qemu exits when the machine resets itself. It then stays off until boot()."""
        machine.wait()
        if not self._is_killed:
            self.reset_at = time.monotonic()
        if self._connection is not None:
            self._connection.kill()
            self._connection.wait()
        if os.path.exists(self._control):
            os.unlink(self._control)
        self.lab.network.detach(self.name)
        self.pid = None
