# SPDX-License-Identifier: Apache-2.0
"""The Debian installation from which virtual machines boot. It is built once and kept in the lab's directory."""

import fcntl
import hashlib
import os
import re
import shutil

from .errors import CannotRun, LabError
from .process import call

PACKAGES = """
    linux-image-amd64 initramfs-tools systemd-sysv udev kmod openssh-server procps psmisc e2fsprogs curl iputils-arping
    resource-agents fence-agents apache2 drbd-utils lvm2 nfs-kernel-server targetcli-fb open-iscsi sg3-utils sbd dlm-controld gfs2-utils
    corosync-qdevice corosync-qnetd
""".split()
UNUSED = ("/usr/share/doc/*", "/usr/share/man/*", "/usr/share/locale/*", "/lib/modules/*/kernel/sound/*",
          *(f"/lib/modules/*/kernel/drivers/{kind}/*" for kind in ("gpu", "media", "net/wireless", "net/ethernet", "usb", "iio")))
# Only the drivers for the root disk, because an emulated processor unpacks slowly.
INITRAMFS = """mkdir -p "$1/etc/initramfs-tools/conf.d" && cd "$1/etc/initramfs-tools" &&
    printf 'MODULES=list\\nCOMPRESS=gzip\\nRESUME=none\\n' >conf.d/lab &&
    printf 'virtio_pci\\nvirtio_blk\\next4\\ncrc32c_generic\\n' >modules"""


def dependencies(deb):
    return [re.match(r"\s*([^\s(]+)", entry)[1] for entry in call("dpkg-deb", "--field", deb, "Depends").out.split(",")]


def base_directory(cache, deb):
    """The root directory of an installation with PACKAGES and the dependencies of `deb`."""
    for program in ("qemu-system-x86_64", "mmdebstrap"):
        if shutil.which(program) is None:
            raise CannotRun(f"no {program}: packaging/install-deps night")
    packages = ",".join(sorted({*PACKAGES, *dependencies(deb)}))
    root = f"{cache}/debian-{hashlib.sha256(packages.encode()).hexdigest()[:12]}"
    with open(f"{cache}/debian.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(root):
            _install(packages, f"{root}.new")
            os.rename(f"{root}.new", root)
    return root


def _install(packages, root):
    shutil.rmtree(root, ignore_errors=True)
    archives = call("apt-get", "indextargets", "--format", "deb $(REPO_URI) $(RELEASE) main", "Origin: Debian").out.splitlines()
    try:
        call("unshare", "--mount", "mmdebstrap", "--variant=apt", f"--include={packages}", f"--setup-hook={INITRAMFS}",
             *(f"--dpkgopt=path-exclude={pattern}" for pattern in UNUSED), "--dpkgopt=force-confold",
             "bookworm", root, *sorted(set(archives)), timeout=3600)
    except LabError as error:
        raise CannotRun(f"Debian cannot be installed: {str(error)[-2000:]}") from error
