# SPDX-License-Identifier: Apache-2.0
"""Runs the commands of the README and of the manual's pages on setup and operation. Then removes, reinstalls and purges the package.

Only the BMCs' addresses and credentials and the checkpoint number are replaced. The sections that need a third host, a second network or
the API server are left to nightly/manual.py.
"""

import os
import re
import shutil

import pytest

from harness.bmc import PASSWORD
from harness.footprint import Footprint
from harness.manual import shown_output, typed_lines
from harness.process import poll
from harness.running import built_package

README = "README.md"
GUIDE = "docs/getting-started.md"
ADMINISTRATION = "docs/administration.md"
BACKUP = "docs/backup.md"
SECURITY = "docs/security.md"
TROUBLESHOOTING = "docs/troubleshooting.md"

ONLINE = r"\* Online: \[ node1 node2 \]"
WEB_FAILED = "Web .* returned"
# Files of corosync, Apache and the administrator, including secrets and the links that start corosync at boot.
OTHERS = (r"^/(etc/corosync|var/lib/corosync|run/corosync|run/apache2|root|var/lib/pacemaker(/lrm|$))"
          r"|^/etc/(rc.\.d/[KS]\d+corosync|systemd/system/multi-user\.target\.wants/corosync\.service)$")
ADDRESS = r"192\.168\.56\.10/"


def runs_on(node):
    return tuple(rf"\* {name}\s+\(\S+\):\s+Started {node}\s*$" for name in ("VIP", "Web"))


def follow(admin, page, heading, *states, node="node1"):
    """Runs a section's commands. Each `mainstay status` is repeated until it shows the next of `states`, as arguments of type_until()."""
    pending = list(states)
    for line in typed_lines(page, heading):
        line = line.replace("apache2", admin.lab.hosts[node].web_unit)
        if line == "mainstay status" and pending:
            admin.type_until(node, line, **pending.pop(0))
        else:
            admin.type(node, line)
    assert not pending, f"the section '{heading}' of {page} checks the status less often than this test expects"


def install(lab, admin, node):
    admin.type(node, next(line for line in typed_lines(README, "Install") if line.startswith("apt install")), timeout=300)
    admin.claim(lab.hosts[node].run("systemctl is-active mainstayd", check=False).code != 0, "nothing was started")


def make_the_cluster(lab, admin):
    """The guide contains the README's commands, so one cluster tests both."""
    guide = iter([line for heading in ("Create the cluster", "Configure fencing", "Add resources") for line in typed_lines(GUIDE, heading)])
    admin.claim(all(line in guide for line in typed_lines(README, "A two-node cluster")), "the guide has the README's commands, in order")

    follow(admin, GUIDE, "Create the cluster", {"expect": ONLINE})
    for line in typed_lines(GUIDE, "Configure fencing"):
        device = re.search(r"pcmk_host_list=(\w+)", line)
        if device:
            line, replaced = re.subn(r"ip=\S+ username=\S+ password=\S+ lanplus=1", lab.bmcs.parameters(device.group(1)), line)
            admin.claim(replaced == 1, "with this BMC's address and password")
        admin.type("node1", line)
    output = shown_output(README, "A two-node cluster") + shown_output(GUIDE, "Add resources")
    follow(admin, GUIDE, "Add resources", {"expect": [line.replace("apache2", lab.hosts["node1"].web_unit) for line in output]})


def recover_from_failures(lab, admin):
    """Ends with both nodes online and the resources on node2."""
    follow(admin, GUIDE, "Test a planned move", {"expect": runs_on("node2")}, {"expect": (ONLINE, *runs_on("node1")), "reject": WEB_FAILED})
    follow(admin, GUIDE, "Test a resource failure", {"expect": (WEB_FAILED, *runs_on("node1"))},
           {"expect": runs_on("node1"), "reject": WEB_FAILED})

    lab.hosts["node1"].power_off()
    status, history, request = typed_lines(GUIDE, "Test a node failure")
    admin.type_until("node2", status, expect=runs_on("node2"))
    admin.type_until("node2", history, expect="reboot of node1 .*successful")
    admin.type_until("node2", request, expect="comes from node2")
    poll("fencing to power node1 on", lambda: lab.bmcs.is_on("node1"), 60)
    lab.bmcs.boot("node1")
    follow(admin, GUIDE, "Rejoin the fenced node", {"expect": (ONLINE, *runs_on("node2"))})


def administer(admin):
    for heading in ("Checking the cluster", "Previewing a change (dry run)", "Standby", "Maintenance mode", "Moving a resource"):
        follow(admin, ADMINISTRATION, heading)
    admin.type_until("node1", "mainstay status", expect=runs_on("node1"))
    follow(admin, ADMINISTRATION, "Stopping and starting a resource")

    for line in typed_lines(TROUBLESHOOTING, "First steps"):
        admin.type("node1", line, expect=r"\w")
    for heading in ("No resource starts", "A resource does not start", "Collecting a report"):
        follow(admin, TROUBLESHOOTING, heading)
    admin.type("node1", "tar tf incident.tar.bz2", expect="node2")


def secure(lab, admin):
    """Removes the user and the ACLs afterwards. The secret stays, so that the backup contains one."""
    for host in lab.hosts.values():
        host.run("useradd --groups haclient alice")
    follow(admin, SECURITY, "Access control")
    for value in ("true", "false"):
        admin.type("node1", f"runuser -u alice -- mainstay property set maintenance-mode={value}")
    admin.type("node1", "runuser -u alice -- mainstay resource disable Web", code=1)
    for line in typed_lines(SECURITY, "Audit log"):
        admin.type_until("node1", line, expect=r"alice.*maintenance-mode")
    admin.type("node1", "mainstay acl disable && mainstay acl user delete alice && mainstay acl role delete operator")
    for host in lab.hosts.values():
        host.run("userdel alice")

    store, show = typed_lines(SECURITY, "Secrets")
    admin.type("node1", f"echo {PASSWORD} | {store}")
    admin.type("node1", show, expect="password=lrm://", reject=PASSWORD)


def back_up_and_restore(admin):
    admin.type("node1", "mainstay property set cluster-recheck-interval=7min")
    listing, *others = typed_lines(BACKUP, "Checkpoints")
    newest = re.findall(r"^checkpoint (\d+):", admin.type("node1", listing).out, re.M)[-1]
    for line in others:
        admin.type("node1", re.sub(r"\b41\b", newest, line))
    admin.type("node1", "mainstay property config", reject="7min")
    for heading in ("Saving and restoring the CIB", "Creating a backup archive", "Restoring a backup archive"):
        follow(admin, BACKUP, heading)
    admin.type_until("node1", "mainstay status", expect=(ONLINE, *runs_on("node[12]")))


@pytest.mark.hosts("node1", "node2", debs=[])
def test_first_cluster(lab, admin):
    lab.boot_all()
    before = {}
    for name, host in lab.hosts.items():
        os.mkdir(host.root + "/root/out")
        shutil.copy(built_package("mainstay_*.deb"), host.root + "/root/out/")
        before[name] = Footprint(host, OTHERS)

    admin.chapter("Installation")
    for node in lab.hosts:
        install(lab, admin, node)

    admin.chapter("The cluster of the README and of Getting started")
    make_the_cluster(lab, admin)

    admin.chapter("The failover tests of Getting started")
    recover_from_failures(lab, admin)

    admin.chapter("Administration and troubleshooting")
    administer(admin)

    admin.chapter("Security")
    secure(lab, admin)

    admin.chapter("Backup and restore")
    back_up_and_restore(admin)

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
