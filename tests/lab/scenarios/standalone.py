# SPDX-License-Identifier: Apache-2.0
"""One host alone, as `apt install` leaves it: the same commands, resources and monitors.

Its daemon is killed, hangs and is restarted while the resources go on; at last the package is removed and purged.
"""

import os
import shutil

import pytest

from harness.events import wait_for_answer
from harness.files import link, write

VIP_STARTED = r"\* VIP\s+\(ocf:heartbeat:IPaddr2\):\s+Started alone\s*$"
WEB_STARTED = r"\* Web\s+\(systemd:apache2\):\s+Started alone\s*$"


PACKAGED_CONF = "/etc/corosync/corosync.conf"
SAVED = "/root/saved"


def install_corosync_as_apt_does(root):
    """Its unit enabled, and the example of the package, which this machine has, too."""
    shutil.copy(PACKAGED_CONF, root + PACKAGED_CONF)
    link(root, "/etc/systemd/system/multi-user.target.wants/corosync.service", "/lib/systemd/system/corosync.service")


def prepare_a_late_save(root):
    """A service that needs a moment to save its data on a network file system when it is stopped."""
    write(root, "/etc/fstab", "tmpfs /srv tmpfs _netdev 0 0\n")
    os.unlink(root + "/etc/systemd/system/remote-fs.target")  # the lab masks it
    write(root, "/etc/systemd/system/saver.service",
          "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n"
          f"ExecStop=/bin/sh -c 'sleep 1; mountpoint -q /srv && touch {SAVED}'\n")


class Steady:
    """A resource's process and its address stay through what happens to the daemon."""

    def __init__(self, admin):
        self.admin, self.host = admin, admin.lab.hosts["alone"]
        self.web = self._web()

    def _web(self):
        return self.host.run("systemctl show apache2 -p MainPID -p ActiveEnterTimestampMonotonic").out

    def check(self):
        """A new daemon watches the resources, and nothing has touched them."""
        self.admin.type_until("alone", "mainstay status", expect=(VIP_STARTED, WEB_STARTED))
        self.admin.claim(self._web() == self.web, "apache is the same process as before")
        self.admin.type("alone", "curl -s http://192.168.56.10/", expect="comes from alone")


def main_pid(host):
    return int(host.run("systemctl show mainstayd -p MainPID --value").out)


def change_the_address(host, admin):
    """Whatever has become of its configuration, what was started is stopped."""
    def only(address, other):
        admin.type_until("alone", "ip -brief -4 addr show eth1", expect=rf"192\.168\.56\.{address}/24",
                         reject=rf"192\.168\.56\.{other}/")

    admin.chapter("The address is changed while it is up, and again while the daemon is killed")
    admin.type("alone", "mainstay resource update VIP ip=192.168.56.20")
    only(20, 10)
    admin.type("alone", "stat -c '%a %U' /run/mainstay/started /run/mainstay/started/VIP.json",
               expect=r"^700 root\n600 root$")
    admin.type("alone", "mainstay property set maintenance-mode=true")
    admin.type("alone", "mainstay resource update VIP ip=192.168.56.10")
    before = main_pid(host)
    admin.type("alone", "systemctl kill --kill-whom=main --signal=SIGKILL mainstayd")
    wait_for_answer(host, "systemctl show mainstayd -p MainPID --value",
                    lambda answer: int(answer.out) not in (0, before), 30)
    admin.type_until("alone", "mainstay status", expect=(r"\* VIP\s.*Started alone", r"\* Web\s.*Started alone"))
    only(20, 10)
    admin.type("alone", "mainstay property set maintenance-mode=false")
    only(10, 20)
    admin.type_until("alone", "mainstay status", expect=(VIP_STARTED, WEB_STARTED))
    admin.type("alone", "curl -s http://192.168.56.10/", expect="comes from alone")


@pytest.mark.hosts("alone")
def test_standalone(lab, admin):
    host = lab.hosts["alone"]
    admin.chapter("One host, with the corosync.conf of Debian's package")
    install_corosync_as_apt_does(host.root)
    prepare_a_late_save(host.root)
    write(host.root, "/etc/systemd/system/mainstayd.service.d/hurry.conf", "[Service]\nWatchdogSec=2s\n")
    lab.boot_all()
    admin.type("alone", "systemctl enable --now mainstayd", code=0)
    admin.type_until("alone", "mainstay status", expect=(r"\* Online: \[ alone \]", r"\* Current DC: alone .*with quorum"))
    admin.configure_fencing(["alone"])
    admin.type("alone", "mainstay resource create VIP ocf:heartbeat:IPaddr2 ip=192.168.56.10 cidr_netmask=24 "
                        "op monitor interval=1s")
    admin.type_until("alone", "mainstay status", expect=VIP_STARTED)
    admin.type("alone", "mainstay resource create Web systemd:apache2 op monitor interval=1s")
    admin.type_until("alone", "mainstay status", expect=WEB_STARTED)
    admin.type("alone", "mainstay constraint colocation add Web with VIP INFINITY")
    admin.type("alone", "mainstay constraint order VIP then Web")
    admin.type_until("alone", "mainstay status", expect=(VIP_STARTED, WEB_STARTED))
    admin.type("alone", "curl -s http://192.168.56.10/", expect="comes from alone")

    admin.chapter("Monitors")
    admin.type("alone", "systemctl kill --signal=SIGKILL apache2")
    admin.type_until("alone", "mainstay status --full",
                     expect=(r"fail-count=1\b", r"Web 1s-interval monitor on alone returned .not running", WEB_STARTED))
    admin.type("alone", "mainstay resource cleanup Web", code=0)

    admin.chapter("The daemon killed, hanging, restarted: resources go on, and are found again")
    admin.type("alone", "/usr/libexec/mainstay/crm/crm_ticket --ticket site --grant --force && mainstay constraint ticket add site VIP")
    steady = Steady(admin)
    for what in ("systemctl kill --kill-whom=main --signal=SIGKILL mainstayd",
                 "systemctl kill --kill-whom=main --signal=SIGSTOP mainstayd",
                 "systemctl restart mainstayd"):
        before = main_pid(host)
        admin.type("alone", what)
        wait_for_answer(host, "systemctl show mainstayd -p MainPID --value",
                        lambda answer, old=before: int(answer.out) not in (0, old), 30)
        steady.check()
    admin.type("alone", "mainstay constraint ticket remove site VIP")

    admin.chapter("What does not end the daemon")
    before = main_pid(host)
    admin.type("alone", "systemctl reload mainstayd")
    admin.type("alone", "systemctl kill --kill-whom=main --signal=SIGUSR1 mainstayd")
    admin.type("alone", "systemctl restart corosync; systemctl stop corosync")
    admin.claim(main_pid(host) == before, "mainstayd is the same process as before")
    steady.check()

    admin.chapter("A second daemon, a wrong command, a wrong file")
    admin.type("alone", "mainstayd", code=1, expect="another mainstayd is running on this node")
    admin.type("alone", "mainstay resource create Bad ocf:heartbeat:IPaddr2 adress=10.0.0.1", code=1, expect="adress")
    admin.type("alone", "mainstay resource create Bad ocf:heartbeat:IPaddr2 ip=192.168.56.300", code=1, expect="not valid")
    admin.type("alone", "mainstay resource create VIP ocf:heartbeat:Dummy", code=1, expect="VIP")
    admin.type("alone", "echo '<cib><configuration>' >/root/broken.xml; mainstay cib push /root/broken.xml", code=1,
               expect="broken.xml")
    admin.type_until("alone", "mainstay status", expect=(VIP_STARTED, WEB_STARTED))

    change_the_address(host, admin)

    admin.chapter("An agent that is installed after its resource")
    scripts = "/usr/lib/ocf/resource.d"
    admin.type("alone", "mainstay resource create Late ocf:late:Dummy --force")
    admin.type_until("alone", "mainstay status", expect="Late.*not installed")
    admin.type("alone", f"mkdir {scripts}/late && cp {scripts}/heartbeat/Dummy {scripts}/late/")
    admin.type_until("alone", "mainstay status", expect=r"Late\s.*Started alone", reject="not installed")
    admin.type("alone", "mainstay resource delete Late")

    admin.chapter("Stopped in order, booted again")
    admin.type("alone", "systemctl stop mainstayd")
    admin.type("alone", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.10/")
    admin.type("alone", "systemctl is-active apache2", code=None, expect="^inactive$")
    admin.type("alone", "systemctl start mainstayd")
    admin.type("alone", "mainstay resource create Saver systemd:saver --wait")
    host.shut_down()
    admin.claim(os.path.exists(host.root + SAVED), "what stopped at shutdown still had its network file system")
    host.boot()
    admin.type_until("alone", "mainstay status", expect=(VIP_STARTED, WEB_STARTED))
    check_libraries(admin)
    remove_the_package(admin)


def check_libraries(admin):
    """The host is a copy of this machine, so it also has the compiler's directory. A user's node does not."""
    admin.chapter("The programs load only libraries of the distribution and of the package")
    admin.type("alone", "ldd $(dpkg --listfiles mainstay | grep -E '^(/usr)?/(s?bin|libexec|lib/systemd/system-generators)/') 2>/dev/null"
                        " | grep -o '=> [^ ]*' | sort -u", expect=r"/libstdc\+\+", reject=r"=> (?!(/usr)?/lib)")


def remove_the_package(admin):
    admin.chapter("Removed: what the administrator made stays until it is purged")
    admin.type("alone", "echo '# mine' >>/etc/mainstay/mainstay.conf")
    admin.type("alone", "dpkg --remove mainstay")
    admin.type("alone", "ip -brief -4 addr show eth1", reject=r"192\.168\.56\.10/")
    admin.type("alone", "pgrep -l mainstay", code=1)
    admin.type("alone", "dpkg --install /var/cache/mainstay-lab/mainstay_*.deb && systemctl enable --now mainstayd")
    admin.type("alone", "tail -n 1 /etc/mainstay/mainstay.conf", expect="^# mine$")
    admin.type_until("alone", "mainstay status", expect=(VIP_STARTED, WEB_STARTED))
    admin.type("alone", "dpkg --purge mainstay")
    admin.type("alone", "ls -d /{etc,run,var/lib,usr/lib,usr/libexec}/mainstay /usr/lib/*/mainstay", code=2, reject="^/")
