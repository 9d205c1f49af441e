# SPDX-License-Identifier: Apache-2.0
"""The Debian installation from which virtual machines boot. It is built once and kept in the lab's directory."""

import re
import shutil

from . import debian_root
from .errors import CannotRun
from .process import call

PACKAGES = """
    linux-image-amd64 initramfs-tools systemd-sysv udev kmod openssh-server procps psmisc e2fsprogs curl iputils-arping
    resource-agents fence-agents apache2 drbd-utils lvm2 nfs-kernel-server targetcli-fb open-iscsi sg3-utils sbd dlm-controld gfs2-utils
    corosync-qdevice corosync-qnetd
""".split()
UNUSED = ("/lib/modules/*/kernel/sound/*",
          *(f"/lib/modules/*/kernel/drivers/{kind}/*" for kind in ("gpu", "media", "net/wireless", "net/ethernet", "usb", "iio")))
# Only the drivers for the root disk, because an emulated processor unpacks slowly.
INITRAMFS = """mkdir -p "$1/etc/initramfs-tools/conf.d" && cd "$1/etc/initramfs-tools" &&
    printf 'MODULES=list\\nCOMPRESS=gzip\\nRESUME=none\\n' >conf.d/lab &&
    printf 'virtio_pci\\nvirtio_blk\\next4\\ncrc32c_generic\\n' >modules"""


def dependencies(deb):
    return [re.match(r"\s*([^\s(]+)", entry)[1] for entry in call("dpkg-deb", "--field", deb, "Depends").out.split(",")]


def base_directory(cache, deb):
    """The root directory of an installation with PACKAGES and the dependencies of `deb`."""
    if shutil.which("qemu-system-x86_64") is None:
        raise CannotRun("no qemu-system-x86_64: packaging/install-deps night")
    packages = sorted({*PACKAGES, *dependencies(deb)})
    return debian_root.cached(cache, "debian", ",".join(packages),
                              lambda root: debian_root.install(root, "bookworm", packages, UNUSED, [f"--setup-hook={INITRAMFS}"]))
