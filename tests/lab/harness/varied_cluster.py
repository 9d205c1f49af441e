# SPDX-License-Identifier: Apache-2.0
"""A fenced cluster of about 40 resources, with every kind of resource that can run and every kind of constraint."""

from . import web_cluster

SERVICES = ("erp", "shop", "wiki", "mail", "ldap", "git", "billing", "search", "queue", "files")
COMMANDS = """
resource create pgsql ocf:pacemaker:Stateful promotable
resource create pgsql-ip ocf:heartbeat:IPaddr2 ip=192.168.56.11 cidr_netmask=24
resource create proxy systemd:proxy clone
resource create locks ocf:heartbeat:Dummy --group storage
resource create volumes ocf:heartbeat:Dummy --group storage
resource clone storage interleave=true
resource create backup ocf:heartbeat:Delay startdelay=0 stopdelay=0 mondelay=0 op monitor interval=2s
resource create reports ocf:heartbeat:Dummy --disabled
resource create archive ocf:heartbeat:Dummy --disabled
resource create vpn-ip ocf:heartbeat:IPaddr2 ip=192.168.56.12 cidr_netmask=24
resource create vpn systemd:vpn
resource description erp 'Orders and stock'
resource description Site 'Public web site'
constraint colocation add pgsql-ip with Promoted pgsql-clone id=ip-with-primary
constraint order promote pgsql-clone then start pgsql-ip id=primary-then-ip
constraint colocation add vpn with vpn-ip id=vpn-with-ip
constraint colocation add backup with erp score=-50 id=backup-apart
constraint order pgsql-ip then erp id=database-then-erp
constraint order erp then billing kind=Optional symmetrical=false id=erp-then-billing
constraint order set storage-clone ldap sequential=false set erp setoptions id=storage-then-erp
constraint colocation set wiki search setoptions score=100 id=wiki-with-search
constraint location add mail-home mail node2 score=50
constraint location add primary-avoids pgsql-clone node2 score=-1 role=Promoted
constraint location add no-archives regexp%^archive node1 score=-INFINITY
constraint location git rule constraint-id=git-rack score=20 rack eq 1 or not_defined rack
constraint ticket add site-a reports loss-policy=stop id=reports-ticket
constraint ticket set archive setoptions ticket=site-b id=archive-ticket
"""


def create(admin, nodes):
    """Also enables the web UI for hacluster."""
    unit = r"[Service]\nExecStart=/bin/sleep infinity\n"
    for node in nodes:
        admin.type(node, f"for name in proxy vpn {' '.join(SERVICES)}; do printf '{unit}' >/etc/systemd/system/$name.service; done; "
                         f"systemctl daemon-reload; echo hacluster:{web_cluster.PASSWORD} | chpasswd; systemctl start mainstay-gate.socket")
    web_cluster.create(admin, nodes)
    lines = ["resource defaults update resource-stickiness=10"]
    for number, name in enumerate(SERVICES, 20):
        lines += [f"resource create {name}-ip ocf:heartbeat:IPaddr2 ip=192.168.56.{number} cidr_netmask=24 --group {name}",
                  f"resource create {name}-data ocf:heartbeat:symlink link=/run/{name} target=/var/lib --group {name}",
                  f"resource create {name}-app systemd:{name} op monitor interval=5s --group {name}"]
    admin.type(nodes[0], "mainstay cib >new.xml")
    for line in lines + COMMANDS.strip().splitlines():
        admin.type(nodes[0], f"mainstay -f new.xml {line}")
    admin.type(nodes[0], "mainstay cluster cib-push new.xml --config --wait")
