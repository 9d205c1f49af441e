# SPDX-License-Identifier: Apache-2.0
"""podman in a lab host, with an image that was made for Pacemaker and contains nothing of mainstay."""

import glob
import os

from . import files, packages
from .running import ROOT

IMAGE = "localhost/pacemaker:1"
# runc and cgroups require bpf(), which systemd-nspawn denies.
CONTAINERS_CONF = """[containers]
cgroups = "disabled"
keyring = false
default_sysctls = []
default_ulimits = []
[engine]
runtime = "crun"
cgroup_manager = "cgroupfs"
[network]
network_backend = "netavark"
"""
STORAGE_CONF = '[storage]\ndriver = "vfs"\nrunroot = "/run/containers/storage"\ngraphroot = "/var/lib/containers/storage"\n'
BUILD_IMAGE = f"""set -e
mkdir /root/image && cd /root/image
mkdir -p usr/{{bin,sbin,lib,lib64}} etc/libqb run tmp var/log var/lib/pacemaker
for name in bin sbin lib lib64; do ln -s usr/$name $name; done
ln -s ../run var/run
programs=$(echo /usr/bin/{{sh,bash,busybox}} /usr/sbin/{{pacemaker-remoted,crm_attribute,crm_node,crm_mon,attrd_updater}})
cp -rL --parents $programs $(ldd $programs 2>/dev/null | awk '/=>/ {{ print $3 }} /^\\t[/]/ {{ print $1 }}' | sed 's,^/lib,/usr/lib,' |
  sort -u) /usr/lib/ocf/lib /usr/lib/ocf/resource.d/{{pacemaker,heartbeat/.ocf-*}} /usr/share/pacemaker /etc/passwd /etc/group .
ln -s pacemaker-remoted usr/sbin/pacemaker_remoted
for name in $(busybox --list); do [ -e usr/bin/$name ] || ln -s busybox usr/bin/$name; done
touch etc/libqb/force-filesystem-sockets
tar -cf ../image.tar .
podman import -q --change 'ENV FROM_IMAGE=yes' ../image.tar {IMAGE}
rm -r /root/image /root/image.tar
"""


def install_pacemaker_remote(host):
    """Before the boot. The package conflicts with the machine's Pacemaker, so it is only unpacked."""
    packages.unpack(host, ["pacemaker-remote"], f"{ROOT}/out/lab/remote-packages")


def install_podman(host):
    """Before the boot."""
    folder = f"{ROOT}/out/lab/podman-packages"
    packages.fetch(["podman", "crun", "netavark", "iptables", "busybox-static"], folder)
    packages.unpack(host, [os.path.basename(deb).split("_")[0] for deb in glob.glob(f"{folder}/*.deb")], folder)
    install_pacemaker_remote(host)
    files.link(host.root, "/usr/sbin/iptables", "xtables-nft-multi")
    files.write(host.root, "/etc/containers/containers.conf", CONTAINERS_CONF)
    files.write(host.root, "/etc/containers/storage.conf", STORAGE_CONF)
    host.nspawn_environment["SYSTEMD_NSPAWN_API_VFS_WRITABLE"] = "network"  # netavark sets sysctls


def build_image(host):
    host.run(BUILD_IMAGE, timeout=180)


def started(host):
    """{name: PID} of the running containers."""
    return dict(line.split() for line in host.run("podman ps --format '{{.Names}} {{.Pid}}' 2>/dev/null").out.splitlines())
