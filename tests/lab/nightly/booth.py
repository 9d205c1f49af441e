# SPDX-License-Identifier: Apache-2.0
"""Two sites and an arbitrator with Debian's Booth: a service runs where its ticket is, and goes to the other site when one is lost."""

import shutil

import pytest

from harness import packages
from harness.running import BUILD, ROOT

PACKAGES = f"{ROOT}/out/lab/booth-packages"
BOOTH = ("booth", "booth-pacemaker")
SITES = {"east1": "192.168.56.21", "west": "192.168.56.22"}
ARBITRATOR = "192.168.56.4"
SHOP = "mainstay resource status Shop"


def set_up(admin):
    admin.chapter("Two clusters")
    admin.type("east1", "mainstay cluster setup east east1 east2 --start --wait=60")
    admin.type("west", "mainstay cluster setup west west --start --wait=60")
    admin.chapter("One configuration of Booth for all")
    admin.type("east1", f"mainstay booth setup sites {' '.join(SITES.values())} arbitrators {ARBITRATOR}")
    admin.type("east1", "mainstay booth ticket add shop expire=12 timeout=1 retries=3")
    admin.type("east1", "mainstay booth sync", expect="east2: successful distribution of the file 'booth/booth.key'")
    for host in ("west", "arbiter"):
        admin.type(host, "mainstay booth pull east1", expect="Booth config saved")
    for host in ("east1", "east2", "west", "arbiter"):
        admin.type(host, "stat -c '%U %a' /etc/booth/booth.conf /etc/booth/booth.key", expect=r"\Aroot 644\nhacluster 600$")
    admin.type("west", "mainstay booth config east2", expect='ticket = "shop"')
    admin.type("arbiter", "mainstay booth start && mainstay booth enable && systemctl is-enabled booth@booth")
    for host, address in SITES.items():
        admin.configure_fencing(["east1", "east2"] if host == "east1" else [host])
        admin.type(host, f"mainstay booth create ip {address} --wait", expect="'booth-booth-service' is running")
        admin.type(host, "mainstay resource create Shop ocf:heartbeat:Dummy --disabled")
        admin.type(host, "mainstay constraint ticket add shop Shop && mainstay resource enable Shop")
        admin.type(host, "mainstay status", reject="WARNINGS")


@pytest.mark.hosts("east1", "east2", "west", "arbiter")
def test_booth(lab, admin):
    packages.fetch(BOOTH, PACKAGES)
    lab.boot_all()
    for host in lab.hosts.values():
        packages.install(host, BOOTH, PACKAGES)
        shutil.copy(f"{BUILD}/tests/booth_netlink.so", f"{host.root}/usr/lib")
        host.run("echo /usr/lib/booth_netlink.so >/etc/ld.so.preload")
    set_up(admin)

    admin.chapter("It runs where the ticket is")
    for unit in ("booth@booth", "booth-arbitrator"):  # as with Pacemaker, a site runs Booth only as a resource
        admin.type("east1", f"systemctl show -P Conflicts {unit}.service", expect="mainstayd.service")
    admin.type("east1", SHOP, expect="Stopped")
    admin.type("east1", "mainstay booth ticket grant shop")
    admin.type_until("east2", SHOP, expect="Started east")
    admin.type("west", SHOP, expect="Stopped")
    admin.type("west", "mainstay booth status", expect=f"ticket: shop, leader: {SITES['east1']}")
    admin.type("east1", "mainstay booth restart", expect="successfully restarted")
    admin.type_until("east2", SHOP, expect="Started east")

    admin.chapter("It is given to the other site")
    admin.type("east1", "mainstay booth ticket standby shop --wait")
    admin.type("east1", SHOP, expect="Stopped")
    admin.type("east1", "mainstay booth ticket revoke shop && mainstay booth ticket unstandby shop")
    admin.type("arbiter", f"mainstay booth ticket grant shop {SITES['west']}")
    admin.type_until("west", SHOP, expect="Started west")

    admin.chapter("That site is cut off: it stops before the other starts")
    lab.hosts["west"].pull_cables()
    admin.type_until("east1", SHOP, expect="Started east", timeout=90)
    admin.type("west", SHOP, expect="Stopped")

    admin.chapter("Booth goes")
    admin.type("east1", "mainstay booth destroy", code=1, expect="is used in a cluster resource")
    admin.type("east1", "mainstay booth remove", code=1, expect="ticket 'shop' is granted to this site")
    admin.type("east1", "mainstay booth ticket revoke shop", code=None)
    admin.type_until("east1", SHOP, expect="Stopped")
    admin.type("east1", "mainstay booth remove && mainstay booth destroy")
    admin.type("east1", "mainstay resource status; ls /etc/booth", reject="booth")
    admin.type("arbiter", "mainstay booth stop && mainstay booth disable && mainstay booth destroy")


@pytest.mark.hosts("node1")
def test_key_option_of_enterprise_linux(lab, admin):
    """Debian has no such build of Booth. mainstay recognizes one by the option's name in the program."""
    lab.boot_all()
    setup = "mainstay booth setup sites 10.0.0.1 10.0.0.2 arbitrators 10.0.0.3 --force && mainstay booth config"
    admin.type("node1", setup, expect="^authfile = ", reject="enable-authfile")
    admin.type("node1", "runuser -u hacluster -- wc -c /etc/booth/booth.key", expect="^64 ")
    admin.type("node1", r"printf 'authfile\0enable-authfile\0' >/usr/sbin/boothd")
    admin.type("node1", "mainstay booth pull node1", expect="ignores its key")
    admin.type("node1", setup, expect="^enable-authfile = yes$")
    admin.type("node1", "mainstay booth pull node1", reject="Warning")
