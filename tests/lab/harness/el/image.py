# SPDX-License-Identifier: Apache-2.0
"""The root directory of a profile, with the RPMs of the programs that a minimal installation lacks."""

import os
import shutil
from pathlib import Path

from .. import debian_root
from ..process import call

HERE = Path(__file__).parent
REPOSITORY = "/var/lib/repository"
SUITES = {9: "bookworm", 10: "trixie"}
PACKAGES = """
    systemd-sysv dbus-broker libpam-systemd openssh-server network-manager firewalld nftables corosync pacemaker pacemaker-cli-utils
    resource-agents apache2-bin media-types ipmitool dnf rpm bzip2 curl openssl iproute2 iputils-ping gawk procps psmisc net-tools
    less strace netbase iputils-arping
""".split()
FENCE_AGENTS = {"bookworm": ["fence-agents"], "trixie": ["fence-agents-ipmilan", "fence-agents-redfish"]}
PRIVATE = "%dir %attr(0750, hacluster, haclient)"
# The tags, directories and scripts of each RPM. `convert` selects its files.
WITHHELD = {
    "tar": ("", (), ""),
    "bzip2": ("", (), ""),
    "pacemaker-schemas": ("", (), "%pre\ngetent group haclient || groupadd -r -g 189 haclient\n"
                                  "getent passwd hacluster || useradd -r -g haclient -u 189 -s /sbin/nologin hacluster"),
    "pacemaker-cli": ("Requires(pre): pacemaker-schemas",
                      (f"{PRIVATE} /var/lib/pacemaker", f"{PRIVATE} /var/lib/pacemaker/blackbox", f"{PRIVATE} /var/lib/pacemaker/cores",
                       "%dir %attr(0770, hacluster, haclient) /var/log/pacemaker", "%dir %attr(0750, root, haclient) /etc/pacemaker"), ""),
    "pacemaker": ("Requires: pacemaker-cli\nRequires(pre): pacemaker-schemas\nProvides: pcmk-cluster-manager",
                  (f"{PRIVATE} /var/lib/pacemaker/cib", f"{PRIVATE} /var/lib/pacemaker/pengine"),
                  '%preun\n[ "$1" != 0 ] || systemctl --no-reload disable --now pacemaker.service || :'),
}


def suite_of(release):
    """The programs under test were linked on this machine, so they do not run on an older suite."""
    return SUITES[release] if Path("/etc/debian_version").read_text(encoding="ascii").startswith("12") else SUITES[10]


def base_directory(cache, release):
    suite = suite_of(release)
    packages = PACKAGES + FENCE_AGENTS[suite]
    sources = [Path(__file__), HERE / "convert", *sorted(path for path in (HERE / "root").rglob("*") if path.is_file())]
    recipe = "".join(path.read_text(encoding="utf-8") for path in sources)

    def build(root):
        debian = debian_root.cached(cache, suite, ",".join(packages), lambda new: debian_root.install(new, suite, packages))
        call("cp", "--archive", debian, root, timeout=600)
        _convert(root, release)

    return debian_root.cached(cache, f"el{release}", suite + recipe, build)


def _convert(root, release):
    call("cp", "--recursive", "--no-target-directory", "--remove-destination", f"{HERE}/root", root)
    shutil.copy(HERE / "convert", f"{root}/to-be-converted")
    call("unshare", "--mount", "sh", "-c", 'mount -t proc proc "$0/proc" && exec chroot "$0" /to-be-converted "$1"', root, str(release),
         env={"PATH": "/usr/sbin:/usr/bin"}, timeout=600)
    os.mkdir(root + REPOSITORY)
    for name, recipe in WITHHELD.items():
        _build_rpm(Path(root, "withheld"), name, *recipe, root + REPOSITORY)
    shutil.rmtree(f"{root}/withheld")


def _build_rpm(withheld, name, tags, directories, scripts, repository):
    tree = withheld / name
    files = [f"/{path.relative_to(tree)}" for path in tree.rglob("*") if path.is_symlink() or not path.is_dir()]
    spec = withheld / f"{name}.spec"
    spec.write_text("\n".join([
        f"Name: {name}", "Version: 1", "Release: 1", "Summary: the files of Debian's package", "License: various", "AutoReqProv: no", tags,
        "%description", "%install", f"cp -a {tree}/. %{{buildroot}}",
        *(f"mkdir -p %{{buildroot}}{entry.split()[-1]}" for entry in directories), scripts, "%files", *files, *directories, ""]))
    macros = {"_topdir": withheld / "build", "_rpmdir": repository, "_rpmfilename": "%%{NAME}.rpm", "__os_install_post": "%{nil}",
              "_build_id_links": "none", "_binary_payload": "w1.gzdio"}
    call("rpmbuild", "-bb", *(f"--define={macro} {value}" for macro, value in macros.items()), str(spec), timeout=300)
