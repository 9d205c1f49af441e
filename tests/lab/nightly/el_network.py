# SPDX-License-Identifier: Apache-2.0
"""A virtual IP address and its routes on an interface that NetworkManager manages, with the native agents and with the scripts."""

import subprocess
import time

import pytest

from harness.el import PROFILES
from harness.network import SERVICE, hardware_address
from harness.process import poll

VIP = f"{SERVICE}.10"
ROUTED = "10.9.0.0/16"
IS_PRESENT = f"ip -brief address show eth1 | grep -q ' {VIP}/' && ip route show {ROUTED} | grep -q ."
AWAIT_NETWORK = "nm-online --wait-for-startup --quiet && until nmcli -g GENERAL.STATE device show eth1 | grep -q ^100; do sleep 0.05; done"
EVENTS = {
    "reload": "nmcli connection reload && systemctl reload NetworkManager",
    "restart": f"systemctl restart NetworkManager && {AWAIT_NETWORK}",
    "reapply": "nmcli device reapply eth1",
    "changed reapply": "nmcli connection modify eth1 +ipv4.routes 10.8.$((RANDOM % 250)).0/24 && nmcli device reapply eth1",
    "activation": "nmcli connection up eth1",
    # The order of an activation, with a gap that is long enough for a recovery of the route alone.
    "slow removal": f"ip route del {ROUTED} && sleep 0.05 && ip address del {VIP}/24 dev eth1",
}
# NetworkManager leaves foreign addresses alone in these.
HARMLESS = {"reload", "restart", "renewal"}


@pytest.fixture(params=PROFILES)
def host_kind(request):
    return PROFILES[request.param]


@pytest.fixture
def dhcp_server(lab, tmp_path):
    """Asks for a renewal every 15 s."""
    namespace = lab.network.add_guest("dhcp", "eth1", f"{SERVICE}.201")
    with subprocess.Popen(["ip", "netns", "exec", namespace, "dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--port=0",
                           "--pid-file=", "--user=root", f"--dhcp-leasefile={tmp_path}/leases", f"--dhcp-range={SERVICE}.0,static,2m",
                           f"--dhcp-host={hardware_address(f'{SERVICE}.1')},{SERVICE}.1", "--dhcp-option=option:T1,15",
                           f"--log-facility={tmp_path}/log"]) as server:
        yield lambda: (tmp_path / "log").read_text().count("DHCPACK")
        server.terminate()


def disturb(host, name, count_leases):
    if name in EVENTS:
        host.run(EVENTS[name])
    else:
        before = count_leases()
        poll("a renewal of the lease", lambda: count_leases() > before, 90)


def events_that_remove_it(admin, count_leases, implementation):
    """The monitors are too rare to matter, so only an event or the probe afterwards can restore what is missing."""
    host = admin.lab.hosts["node1"]
    options = f"op monitor interval=1h meta agent-implementation={implementation} --group Site --wait=60"
    admin.type("node1", f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 {options}")
    admin.type("node1", f"mainstay resource create Way ocf:heartbeat:Route destination={ROUTED} device=eth1 source={VIP} {options}")
    removing = set()
    for name in (*EVENTS, "renewal"):
        admin.chapter(f"{implementation}: {name}")
        host.run(IS_PRESENT)
        disturb(host, name, count_leases)
        begin = time.monotonic()
        if implementation == "native":
            admin.type_until("node1", f"mainstay status wait 20 && {IS_PRESENT}", timeout=30)
            admin.say(f"present after {time.monotonic() - begin:.2f} s")
        if host.run(f"{IS_PRESENT} && ! mainstay resource failcount show | grep ^Failcounts", check=False).code != 0:
            removing.add(name)
        admin.type("node1", "mainstay resource refresh && mainstay status wait 60")
    admin.type("node1", "mainstay resource delete Site")
    return removing


@pytest.mark.requires("dnsmasq")
@pytest.mark.hosts("node1", debs=[])
def test_address_survives_or_returns(lab, admin, dhcp_server):
    lab.boot_all()
    admin.type("node1", lab.hosts["node1"].install("mainstay"))
    admin.type("node1", "nmcli connection modify eth1 ipv4.method auto ipv4.addresses '' && nmcli connection up eth1")
    admin.type("node1", "systemctl start mainstayd")
    admin.type_until("node1", "mainstay status", expect=r"Online: \[ node1 \]")
    admin.configure_fencing(["node1"])
    script, native = (events_that_remove_it(admin, dhcp_server, each) for each in ("shell", "native"))
    admin.say(f"removed with the scripts: {sorted(script)}; with the native agents: {sorted(native)}")
    assert native <= script and not native & HARMLESS
    assert "activation" in native, "the test must see at least one recovery"
