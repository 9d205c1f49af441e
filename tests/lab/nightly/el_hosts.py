# SPDX-License-Identifier: Apache-2.0
"""The life of a cluster on hosts with the layout of Enterprise Linux, from the installation of the RPMs to their removal."""

import sys
import time

import pytest

from harness import rpms, web_cluster
from harness.el import PROFILES
from harness.el.host import built_rpms
from harness.footprint import Footprint
from harness.host import Host
from harness.manual import inline_command, typed_lines
from harness.narrator import Narrator
from harness.releases import COMMITS, PREVIOUS_RELEASE, REFUSED_RELEASE, released_debs, running_version
from harness.running import ROOT
from nightly import take_over
from scenarios import el_tutorial, first_cluster
from scenarios.first_cluster import GUIDE, ONLINE, README, runs_on
from scenarios.upgrade_limits import BOTH_WAYS

INSTALL = "docs/install.md"
# Files of the packages that dnf installs and removes with mainstay, and of other services.
OTHERS = first_cluster.OTHERS + r"|^/(var/lib/(dnf|rpm|NetworkManager)|etc/firewalld|run/(httpd|NetworkManager|firewalld|faillock))"


@pytest.fixture(params=PROFILES)
def host_kind(request):
    return PROFILES[request.param]


@pytest.fixture
def debs():
    return []


def prepare(admin, node):
    """As the README and Getting started say."""
    install = next(line for line in typed_lines(README, "Install") if line.startswith("dnf install"))
    for line in (install, *typed_lines(GUIDE, "Enterprise Linux and Fedora")):
        admin.type(node, line, reject="scriptlet failed|[Ww]arning")


def prepare_all(lab, admin):
    lab.boot_all()
    for node in lab.hosts:
        prepare(admin, node)


def use_web_ui(lab, admin):
    sys.path.append(f"{ROOT}/tests/browser")
    browser = pytest.importorskip("browser")
    admin.type("node1", f"echo hacluster:{web_cluster.PASSWORD} | chpasswd && systemctl enable --now mainstay-gate.socket")
    with browser.inside_network(lab.network.client), browser.Browser({"node1": "192.168.56.1"}) as page:
        page.log_in("https://node1:2224/", "hacluster", web_cluster.PASSWORD)
        page.wait_text("node1", "node2")
        page.go("resources")
        page.wait_text("VIP", "systemd:httpd")
        page.go("events")
        page.wait_text("Web")


def test_tutorial(lab, admin):
    el_tutorial.follow_the_tutorial(lab, admin)


def test_first_cluster(lab, admin):
    lab.boot_all()
    before = Footprint(lab.hosts["node2"], OTHERS)

    for node in lab.hosts:
        prepare(admin, node)
    admin.type("node1", "mainstay check --strict node1 node2")

    admin.chapter("The README and Getting started")
    first_cluster.make_the_cluster(lab, admin)
    first_cluster.recover_from_failures(lab, admin)
    admin.type("node1", "mainstay events", expect="Web")  # The journal has survived the power loss.

    admin.chapter("Administration, a report, security, backup and restore")
    first_cluster.administer(admin)
    admin.type("node1", "tar -xOf incident.tar.bz2 --wildcards '*node2/packages.txt'", expect="^mainstay-")
    first_cluster.secure(lab, admin)
    first_cluster.back_up_and_restore(admin)

    admin.chapter("The web UI, the check and the drills")
    use_web_ui(lab, admin)
    admin.type("node1", "mainstay cluster enable --all && mainstay check")
    admin.type("node1", "mainstay drill resource Web --yes && mainstay drill standby node2 --yes", reject="failed", timeout=300)

    admin.chapter("node2 removes the package")
    admin.type("node1", "mainstay resource move VIP node2 --wait || mainstay status")
    admin.type_until("node1", "mainstay status", expect=runs_on("node2"))
    admin.type("node2", inline_command(INSTALL, "Uninstalling", "dnf remove"), reject="scriptlet failed")
    admin.type_until("node1", "mainstay status", expect=runs_on("node1"))
    first_cluster.nothing_runs(admin)
    left = [path for _, path in before.differences() if not path.startswith(("/var/lib/mainstay", "/etc/"))]
    admin.claim(not left, f"only the configuration is left {' '.join(left)}")


@pytest.mark.hosts("node1", "node2", "far1")
def test_remote_node(lab, admin):
    lab.boot_all()
    for node in ("node1", "node2"):
        prepare(admin, node)
    admin.type("far1", lab.hosts["far1"].install("mainstay", "mainstay-remote"))
    admin.type("far1", "firewall-cmd --reload && firewall-cmd --add-service=mainstay-remote --add-service=http")
    web_cluster.create(admin, ["node1", "node2"])
    admin.type("node1", lab.bmcs.device_commands(["far1"])[0])
    admin.type("node1", "mainstay cluster node add-remote far1 --wait", reject="Warning")
    admin.type("node1", "mainstay resource move-with-constraint Site far1 --wait=90")
    lab.client.start(web_cluster.VIP)
    lab.client.wait_answer(time.monotonic(), "far1")
    lab.hosts["far1"].power_off()
    lab.client.wait_answer(time.monotonic() + 1, timeout=180)
    admin.type_until("node1", "mainstay stonith history", expect="reboot of far1 .*successful")


def test_take_over_and_roll_back(lab, admin):
    lab.boot_all()
    for node in lab.hosts:
        admin.type(node, "dnf install pacemaker")
        prepare(admin, node)
    take_over.roll_back_a_new_cluster(lab, admin)

    admin.chapter("mainstay takes over the cluster of Pacemaker")
    begin = time.monotonic()
    admin.type("node1", "mainstay import", expect="Nothing was changed", reject="block the takeover")
    admin.type("node1", "mainstay import --take-over", reject="remains in maintenance", timeout=300)
    admin.type_until("node1", "mainstay status", expect=(ONLINE, *runs_on("node2")))
    admin.claim(not lab.client.lost(begin), "no request was lost")
    take_over.roll_back(lab, admin, (r"VIP\s.*Started node2", r"Web\s.*Started node2"))


def install_release(lab, admin, release, pytestconfig, directory):
    """No RPMs were released, so this builds them from the spec and the Debian package."""
    [deb] = released_debs(pytestconfig.option.released, release)
    built = rpms.repack_release(directory, COMMITS[release], deb)
    lab.boot_all()
    for node, host in lab.hosts.items():
        host.offer([rpm for name in ("mainstay", "mainstay-remote") for rpm in built.glob(f"{name}-[0-9]*.rpm")])
        prepare(admin, node)
        host.run("ln -s /usr/lib64/mainstay /usr/lib/*-linux-gnu/")  # These programs were built with Debian's plugin directory.
        admin.type(node, "mainstay --version", expect=release)


@pytest.mark.hosts("node1")
def test_older_daemon_is_upgraded_only_when_stopped(lab, admin, pytestconfig, tmp_path):
    install_release(lab, admin, REFUSED_RELEASE, pytestconfig, tmp_path)
    host = lab.hosts["node1"]
    admin.type("node1", "systemctl start mainstayd && mainstay resource create Kept ocf:heartbeat:Dummy")
    host.offer(built_rpms())
    install = host.install("mainstay", "mainstay-remote", "mainstay-pacemaker-compat", "mainstay-pcs")
    admin.type("node1", install, code=1, expect=(f"mainstayd {REFUSED_RELEASE} is running", *BOTH_WAYS))
    admin.type("node1", "rpm --query --all 'mainstay*'", expect=rf"\Amainstay-{REFUSED_RELEASE}\S+\s*\Z")
    admin.type("node1", f"systemctl stop mainstayd && {install}", expect="Upgraded", reject="scriptlet failed")
    admin.type("node1", "systemctl start mainstayd && mainstay resource config", expect="Kept")


def test_rolling_upgrade(lab, admin, pytestconfig, tmp_path):
    install_release(lab, admin, PREVIOUS_RELEASE, pytestconfig, tmp_path)
    web_cluster.create(admin, list(lab.hosts))
    lab.client.start(web_cluster.VIP)
    begin = lab.client.wait_answer(time.monotonic())
    for node, host in lab.hosts.items():
        host.offer(built_rpms())
        admin.type(node, host.install("mainstay"), expect="Upgraded", reject="scriptlet failed")
        admin.type_until(node, running_version(), reject=PREVIOUS_RELEASE)
        admin.type_until(node, "mainstay status wait 5 && mainstay status", expect=(ONLINE, *runs_on("node2")), reject="Failed")
    admin.claim(not lab.client.lost(begin) and not lab.bmcs.switched, "no request was lost, and no node was fenced")
    admin.type("node1", "mainstay node standby node2 --wait")
    lab.client.wait_answer(time.monotonic(), "node1")


@pytest.mark.parametrize("first", ("debian", "el"))
def test_mixed_layouts(request, open_lab, package, host_kind, first):
    """The node that sets the cluster up must send no path of its own layout."""
    debian = "node1" if first == "debian" else "node2"

    def kind(lab, name, number):
        return (Host if name == debian else host_kind)(lab, name, number)

    with open_lab(request.node, ["node1", "node2"], [package], kind) as lab:
        admin = Narrator(lab)
        lab.boot_all()
        prepare(admin, "node2" if first == "debian" else "node1")
        admin.type("node1", "mainstay cluster setup mixed node1 node2 --start --wait=90")
        admin.configure_fencing(["node1", "node2"])
        admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={web_cluster.VIP} cidr_netmask=24 --group Site")
        admin.type("node1", "mainstay resource create Web ocf:heartbeat:apache --group Site --wait=90")
        lab.client.start(web_cluster.VIP)
        for node in ("node2", "node1", "node2"):
            admin.type("node1", f"mainstay resource move-with-constraint Site {node} --wait=90")
            lab.client.wait_answer(time.monotonic(), node)
        admin.type("node1", "mainstay status", reject="Failed")
        admin.type("node1", "mainstay check && mainstay cluster report mixed")
