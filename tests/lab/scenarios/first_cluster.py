# SPDX-License-Identifier: Apache-2.0
"""README's installation and first cluster, typed word by word, and what docs/administration.md says of the time after; then the
package goes, comes again, and is purged.

Only the access data of the BMCs are those of the lab.
"""

import os
import re
import shutil

import pytest

from harness.footprint import Footprint
from harness.running import ROOT, built_package

ONLINE = r"\* Online: \[ node1 node2 \]"
# What corosync, apache and the administrator write.
OTHERS = r"^/(etc/corosync|var/lib/corosync|run/corosync|run/apache2|root)"
ADDRESS = r"192\.168\.56\.10/"


def section_of(page, heading):
    with open(f"{ROOT}/{page}", encoding="utf-8") as file:
        return re.search(rf"^## {heading}\n(.*?)^## ", file.read(), re.M | re.S).group(1)


def typed_lines(heading, page="README.md"):
    """The command lines below a heading, without their comments."""
    section = section_of(page, heading)
    code = "\n".join(line[4:] for line in section.split("\n") if line.startswith("    "))
    lines = [re.sub(r"\s+#.*$|^#.*$", "", line) for line in code.replace("\\\n", " ").split("\n")]
    return [re.sub(r"\s{2,}", " ", line) for line in lines if line]


def runs_on(node):
    return tuple(rf"\* {name}\s+\(\S+\):\s+Started {node}\s*$" for name in ("VIP", "Web"))


def install(lab, admin, node):
    admin.type(node, next(line for line in typed_lines("Install") if line.startswith("apt install")), timeout=300)
    admin.claim(lab.hosts[node].run("systemctl is-active mainstayd", check=False).code != 0, "nothing was started")


def make_the_cluster(lab, admin):
    lines = typed_lines("A first cluster")
    for line in lines:
        device = re.search(r"pcmk_host_list=(\w+)", line)
        if device:
            line, replaced = re.subn(r"ip=\S+ username=\S+ password=\S+ lanplus=1", lab.bmcs.parameters(device.group(1)), line)
            admin.claim(replaced == 1, "with this BMC's address and password")
        admin.type("node1", line)
        if line == "mainstay node standby node1":
            admin.type_until("node1", "mainstay status", expect=runs_on("node2"))
    admin.type_until("node1", "mainstay status", expect=(ONLINE, *runs_on("node[12]")), reject="Web .* returned")
    admin.type("node1", "mainstay verify")


def administrate(lab, admin):
    """Everything is back in the end as it was."""
    page = "docs/administration.md"
    for line in typed_lines("A host goes down for a while", page):
        admin.type("node1", line)
    for line in re.findall(r"`(mainstay [^`]+)`", section_of(page, "When something failed").split("What the log says")[0]):
        admin.type("node1", line, expect=r"\w")

    for host in lab.hosts.values():
        host.run("useradd --groups haclient alice")
    for line in typed_lines("Who may do what, and who did it", page):
        if line.startswith("journalctl"):
            admin.type("node1", "runuser -u alice -- mainstay property set maintenance-mode=false")
            admin.type("node1", "runuser -u alice -- mainstay resource disable Web", code=1)
            admin.type("node1", line, expect=r"alice.*maintenance-mode")
        else:
            admin.type("node1", line)
    admin.type("node1", "mainstay acl disable && mainstay acl user delete alice && mainstay acl role delete operator")
    for host in lab.hosts.values():
        host.run("userdel alice")

    for line in typed_lines("Backup", page) + re.findall(r"`(mainstay c[^`]+|mainstay plan [^`]+)`", section_of(page, "Backup")):
        admin.type("node1", line)
    admin.type("node1", "mainstay cluster report help.tar.bz2")
    admin.type("node1", "tar tf help.tar.bz2", expect="node2")


@pytest.mark.hosts("node1", "node2", debs=[])
def test_first_cluster(lab, admin):
    lab.boot_all()
    before = {}
    for name, host in lab.hosts.items():
        os.mkdir(host.root + "/root/out")
        shutil.copy(built_package("mainstay_*.deb"), host.root + "/root/out/")
        before[name] = Footprint(host, OTHERS)

    admin.chapter("Install, as README says")
    for node in lab.hosts:
        install(lab, admin, node)

    admin.chapter("A first cluster, as README says")
    make_the_cluster(lab, admin)

    admin.chapter("The time after, as docs/administration.md says")
    administrate(lab, admin)

    admin.chapter("node2 removes the package: its resources move away, the configuration stays")
    admin.type("node1", "mainstay node standby node1")
    admin.type_until("node1", "mainstay status", expect=runs_on("node2"))
    admin.type("node1", "mainstay node unstandby node1")
    admin.type("node2", "apt remove --yes mainstay")
    admin.type_until("node1", "mainstay status", expect=runs_on("node1"))
    nothing_runs(admin)
    left = [path for _, path in before["node2"].differences()]
    others = [path for path in left if not path.startswith(("/var/lib/mainstay", "/etc/"))]
    admin.claim(not others and "/var/lib/mainstay/cib" in left, f"only the configuration is left {' '.join(others)}")

    admin.chapter("Installed again over what was kept")
    install(lab, admin, "node2")
    admin.type("node2", "mainstay cluster start")
    admin.type_until("node2", "mainstay status", expect=(ONLINE, *runs_on("node[12]")))

    admin.chapter("Purged: nothing is left")
    admin.type("node2", "apt purge --yes mainstay")
    nothing_runs(admin)
    left = [" ".join(entry) for entry in before["node2"].differences()]
    admin.claim(not left, f"node2 has the same files as before {', '.join(left)}")


def nothing_runs(admin):
    admin.type("node2", "pgrep -a mainstay", code=1)
    admin.type("node2", "systemctl list-units --all --plain --no-legend 'mainstay*'", reject="mainstay")
    admin.type("node2", "ip -brief -4 addr show eth1", reject=ADDRESS)
