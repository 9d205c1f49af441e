# SPDX-License-Identifier: Apache-2.0
"""The rpm packages: installed into a host, started, and removed again: the cluster's configuration stays, and nothing else."""

import os
import re
import shutil

import pytest

from harness.footprint import Footprint
from harness.manual import typed_lines
from harness.running import built_package

# Debian 12's rpm installs packages only with --force-debian, and Debian 13's rejects that option.
RPM = "rpm $(grep -q ^12 /etc/debian_version && echo --force-debian) --dbpath=/root/rpmdb"
PACKAGES = ("mainstay", "mainstay-devel", "mainstay-doc")
COMPAT = "mainstay-pacemaker-compat"
AT_BOOT = "systemctl is-enabled mainstayd pacemaker"
PCS = "mainstay-pcs"
UNIT = r"/systemd/system/([^/@]+)@?\.(?:service|socket|target|mount)$"
PROGRAM = r"^/usr/(?:s?bin|libexec/mainstay|lib/systemd/system-generators)/([^/]+)$"


def without_manual(files):
    """Programs and units of a package that have no page."""
    pages = {os.path.basename(path).split(".8")[0] for path in files if "/man8/" in path}
    names = [match.group(1) for path in files for match in [re.search(PROGRAM, path) or re.search(UNIT, path)] if match]
    return sorted(set(names) - pages - {"crm", "pacemaker-version"})


@pytest.mark.hosts("node1", debs=[])
def test_rpm_package(lab, admin):
    lab.boot_all()
    host = lab.hosts["node1"]
    files = {}
    for name in PACKAGES + (COMPAT, PCS):
        package = built_package(f"{name}-[0-9]*.rpm")
        directory = "/root/rpmbuild/RPMS/" + package.split(".")[-2]
        os.makedirs(host.root + directory, exist_ok=True)
        shutil.copy(package, host.root + directory)
        files[name] = f"{directory}/{os.path.basename(package)}"
    names = " ".join(files[name] for name in PACKAGES)
    # As on systems of such packages. Debian's Pacemaker would be overwritten.
    host.run("rpm --dbpath=/root/rpmdb --initdb && mkdir -p /usr/share/licenses")
    host.run("dpkg --remove --force-depends pacemaker pacemaker-cli-utils pacemaker-common; rm -rf /var/lib/pacemaker")
    host.run("rm -rf /etc/pacemaker")
    before = Footprint(host)

    admin.chapter("Installed and started")
    install = typed_lines("docs/install.md", "Enterprise Linux and Fedora")[-1]
    admin.claim(install in typed_lines("README.md", "Install"), "the README has the same installation command")
    # dnf cannot resolve the dependencies on Debian, so rpm installs the files that the command names.
    admin.type("node1", install.replace("dnf install", f"{RPM} -i --nodeps"))
    admin.type("node1", f"{RPM} -qa --queryformat '%{{NAME}} '", expect=r"^mainstay $")
    admin.type("node1", f"{RPM} -i --nodeps {' '.join(files[name] for name in PACKAGES[1:])}")
    listed = admin.type("node1", f"{RPM} -ql {' '.join(PACKAGES)}", expect=(
        "^/usr/sbin/mainstayd$", "^/usr/bin/mainstay$", "^/usr/libexec/mainstay/mainstay-agent-host$",
        r"^/usr/lib64/mainstay/agents/ipaddr2\.so$", r"^/usr/lib/systemd/system/mainstayd\.service$",
        r"^/etc/mainstay/mainstay\.conf$", r"^/var/lib/mainstay$", r"^/usr/include/mainstay/agent\.h$",
        r"^/usr/share/doc/mainstay/docs/administration\.md$"))
    missing = without_manual(listed.out.split())
    admin.claim(not missing, f"every program and unit has a page in the manual {' '.join(missing)}")
    admin.type("node1", "getent group haclient && getent passwd hacluster")
    admin.type("node1", "systemctl start mainstayd")
    admin.type_until("node1", "mainstay status", expect=r"\* Online: \[ node1 \]")
    admin.configure_fencing(["node1"])
    admin.type("node1", "mainstay resource create VIP ocf:heartbeat:IPaddr2 ip=192.168.56.10 cidr_netmask=24")
    admin.type_until("node1", "ip -brief -4 addr show eth1", expect=r"192\.168\.56\.10/24")
    admin.type("node1", f"{RPM} -V --nodeps {' '.join(PACKAGES)}", reject=".")

    admin.chapter("In Pacemaker's place")
    admin.type("node1", f"systemctl enable mainstayd && {RPM} -i --nodeps {files[COMPAT]}")
    missing = without_manual(admin.type("node1", f"{RPM} -ql {COMPAT}").out.split())
    admin.claim(not missing, f"every program and unit has a page in the manual {' '.join(missing)}")
    admin.type("node1", "crm_mon -1", expect="VIP.*Started node1")
    admin.type_until("node1", "systemctl is-active pacemaker")  # The scriptlet does not wait for the start.
    admin.type("node1", f"{RPM} -V --nodeps {COMPAT}", reject=".")
    admin.type("node1", AT_BOOT, expect=r"\Aenabled\nenabled$")
    for verb, unit in (("disable", "mainstayd"), ("enable", "pacemaker"), ("disable", "pacemaker"), ("enable", "mainstayd")):
        admin.type("node1", f"systemctl --quiet {verb} {unit}; {AT_BOOT}", code=None, expect=rf"\A{verb}d\n{verb}d$")
    admin.type("node1", f"{RPM} -e {COMPAT}")
    admin.type("node1", "systemctl is-enabled mainstayd && ls /etc/systemd/system/multi-user.target.wants", reject="pacemaker")

    admin.chapter("By the names of pcs")
    admin.type("node1", f"{RPM} -i --nodeps {files[PCS]}")
    missing = without_manual(admin.type("node1", f"{RPM} -ql {PCS}").out.split())
    admin.claim(not missing, f"every program and unit has a page in the manual {' '.join(missing)}")
    admin.type("node1", "pcs status", expect="VIP.*Started node1")
    admin.type("node1", "systemctl enable --now pcsd && systemctl is-active mainstay-gate.socket")
    admin.type("node1", "curl -sk https://localhost:2224/", expect="<title>mainstay</title>")
    admin.type("node1", "systemctl restart pcsd && systemctl is-active mainstay-gate.socket")
    admin.type("node1", "curl -sk https://localhost:2224/ >/dev/null && systemctl is-active mainstay-gate.service")
    admin.type("node1", f"{RPM} -e {PCS}", timeout=30)
    # systemctl waits for the stop of pcsd, but not for the stops that it propagates.
    admin.type_until("node1", "systemctl is-active mainstay-gate.socket mainstay-gate.service", code=None, expect=r"\Ainactive\ninactive$")
    admin.type("node1", "ip -brief -4 addr show eth1", expect=r"192\.168\.56\.10/24")

    admin.chapter("Removed; what the administrator made stays")
    admin.type("node1", f"{RPM} -e {' '.join(PACKAGES)}")
    admin.type("node1", "systemctl is-active mainstayd", code=None, expect="^inactive$|could not be found")
    admin.type("node1", "pgrep -a mainstay", code=1)
    admin.type("node1", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.10/")
    differences = before.differences()
    configuration = [path for _, path in differences if path.startswith("/var/lib/mainstay")]
    others = [" ".join(entry) for entry in differences if entry[1] not in configuration]
    admin.claim(not others, f"the host has the same files as before {', '.join(others)}")
    admin.claim("/var/lib/mainstay/cib" in configuration, "beside the cluster's configuration")

    admin.chapter("Installed again: the cluster is as it was")
    admin.type("node1", f"{RPM} -i --nodeps {names} && systemctl start mainstayd")
    admin.type_until("node1", "ip -brief -4 addr show eth1", expect=r"192\.168\.56\.10/24")
