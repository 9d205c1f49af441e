# SPDX-License-Identifier: Apache-2.0
"""Pacemaker itself, on two booted hosts, with mainstay's agents as OCF executables: ocf:mainstay:IPaddr2 is started,
monitored, recovered and moved, ocf:mainstay:ping sets its attribute by way of attrd_updater. Then mainstay takes the cluster
over, as docs/migrating-from-pacemaker.md describes, while its resources run on.
"""

import pytest

from harness.manual import typed_lines
from harness.process import call
from nightly.take_over import switch_to_pacemaker

GUIDE = "docs/migrating-from-pacemaker.md"
VIP = "192.168.56.10"
RESOURCES = f"""<resources>
<primitive id="VIP" class="ocf" provider="mainstay" type="IPaddr2">
<instance_attributes id="VIP-ia"><nvpair id="VIP-ip" name="ip" value="{VIP}"/>
<nvpair id="VIP-mask" name="cidr_netmask" value="24"/></instance_attributes>
<operations><op id="VIP-monitor" name="monitor" interval="1s" timeout="20s"/></operations></primitive>
<clone id="Uplinks"><primitive id="Uplink" class="ocf" provider="mainstay" type="ping">
<instance_attributes id="Uplink-ia"><nvpair id="Uplink-hosts" name="host_list" value="172.16.0.1 172.16.0.2"/>
<nvpair id="Uplink-multiplier" name="multiplier" value="100"/><nvpair id="Uplink-dampen" name="dampen" value="0s"/>
<nvpair id="Uplink-attempts" name="attempts" value="1"/></instance_attributes>
<operations><op id="Uplink-monitor" name="monitor" interval="2s" timeout="20s"/></operations></primitive></clone>
</resources>"""


@pytest.mark.requires("pacemakerd")
def test_pacemaker(lab, admin):
    admin.chapter("A cluster of Pacemaker")
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup field node1 node2")
    for node in lab.hosts:
        admin.type(node, "systemctl start corosync pacemaker")
    admin.type_until("node1", "crm_mon -1", expect=r"Online: \[ node1 node2 \]", timeout=120)
    admin.type("node1", "systemctl is-active mainstayd", code=3)
    admin.type("node1", "crm_resource --show-metadata ocf:mainstay:IPaddr2", expect='<parameter name="ip"')

    admin.chapter("mainstay's agents in it")
    resources = RESOURCES.replace("</resources>", lab.bmcs.devices_xml(list(lab.hosts)) + "</resources>")
    admin.type("node1", f"cibadmin --replace --scope resources --xml-text '{resources}'")
    admin.type_until("node1", "crm_mon -1", expect=(r"VIP\s+\(ocf:+mainstay:IPaddr2\):\s+Started node[12]",
                                                    r"Started: \[ node1 node2 \]"))
    home = "node1" if "VIP" in lab.hosts["node1"].run("crm_resource --locate -r VIP | grep node1", check=False).out else "node2"
    other = "node2" if home == "node1" else "node1"
    admin.type(home, "ip -brief addr show eth1", expect=rf"\b{VIP}/24\b")
    admin.type(other, "ip -brief addr show eth1", reject=rf"\b{VIP}/24\b")
    admin.type_until(home, "crm_mon -1 --operations", expect=r'monitor: interval="1000ms"')
    # Pacemaker does not recover a failed resource while another start is pending.
    admin.type_until(home, "crm_mon -1", reject="Starting", timeout=120)

    admin.chapter("A monitor that notices")
    admin.type(home, f"ip addr del {VIP}/24 dev eth1")
    admin.type_until(home, "crm_mon -1", expect=rf"VIP.*monitor on {home}.*not running")
    admin.type_until(home, "ip -brief addr show eth1", expect=rf"\b{VIP}/24\b")
    admin.type(home, "crm_resource --cleanup -r VIP")

    admin.chapter("Standby moves it")
    admin.type("node1", f"crm_standby -N {home} -v on")
    admin.type_until("node1", "crm_mon -1", expect=rf"VIP\s+\(ocf:+mainstay:IPaddr2\):\s+Started {other}")
    admin.type(other, "ip -brief addr show eth1", expect=rf"\b{VIP}/24\b")
    admin.type(home, "ip -brief addr show eth1", reject=rf"\b{VIP}/24\b")
    admin.type("node1", f"crm_standby -N {home} -v off")

    admin.chapter("ping tells Pacemaker what it has counted")
    for node in lab.hosts:
        admin.type_until(node, f"attrd_updater -n pingd -Q -N {node}", expect='value="200"')
    call("ip", "netns", "exec", lab.network.namespace("node1"), "sysctl", "net.ipv4.icmp_echo_ignore_all=1")
    admin.type_until("node2", "attrd_updater -n pingd -Q -N node2", expect='value="100"')
    call("ip", "netns", "exec", lab.network.namespace("node1"), "sysctl", "net.ipv4.icmp_echo_ignore_all=0")
    take_over(lab, admin)


def take_over(lab, admin):
    admin.chapter("mainstay takes over, and the address stays where it is")
    admin.type_until("node1", "crm_mon -1", expect=(r"Online: \[ node1 node2 \]", r"VIP.*Started node[12]", r"Started: \[ node1 node2 \]"))
    changes = "/root/address-changes"
    for host in lab.hosts.values():
        host.run(f"setsid -f ip monitor address >{changes} 2>&1")
    home = "node1" if f" {VIP}/" in lab.hosts["node1"].run("ip addr show eth1").out else "node2"
    check = typed_lines(GUIDE, "Check the configuration")[0]
    switch, status = typed_lines(GUIDE, "Take over the cluster")
    admin.type("node1", check, expect=("nodes: node1 node2; resources: 4", "Nothing was changed"), reject="block the takeover")
    admin.type("node1", switch, expect="node2: mainstay has taken over", reject="remains in maintenance")
    admin.type_until("node1", status, expect=(rf"VIP\s.*Started {home}$", r"Started: \[ node1 node2 \]"))

    admin.chapter("And back")
    switch_to_pacemaker(lab, admin, [rf"VIP.*Started {home} \(.*(unmanaged|maintenance)"])
    admin.type_until("node1", "crm_mon -1", expect=rf"VIP.*Started {home}$")
    admin.type_until(home, f"ip addr add 127.0.0.9/8 dev lo 2>&-; grep 127.0.0.9/ {changes}")
    admin.type(home, f"grep {VIP}/ {changes}", code=1)
