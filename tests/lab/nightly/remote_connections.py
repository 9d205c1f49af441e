# SPDX-License-Identifier: Apache-2.0
"""Connections to remote nodes: 200 daemons, Pacemaker's daemon on the port, and a real watchdog."""

import re

import pytest

from harness import containers, files
from harness.remote_cluster import DEBS, FAR, RemoteCluster
from harness.virtual_host import VirtualHost

COUNT = 200
# Each daemon has a port, a run directory and a directory for the agents' state files.
START_DAEMONS = f"""mkdir -p /run/plugins /run/resource-agents && cp /usr/lib/*/mainstay/agents/dummy.so /run/plugins
for n in $(seq {COUNT}); do
  unshare --mount sh -c "mount -t tmpfs state /run/resource-agents &&
    exec mainstay-remoted --port $((4000 + n)) --run-dir /run/many$n --agent-dir /run/plugins" &
done
wait
"""


def many_remotes():
    resources = "".join(f'<primitive id="many{n}" class="ocf" provider="pacemaker" type="remote"><instance_attributes id="p{n}">'
                        f'<nvpair id="p{n}s" name="server" value="{FAR}"/><nvpair id="p{n}p" name="port" value="{4000 + n}"/>'
                        f'</instance_attributes></primitive><primitive id="r{n}" class="ocf" provider="heartbeat" type="Dummy">'
                        f'<operations><op id="m{n}" name="monitor" interval="10s"/></operations></primitive>' for n in range(1, COUNT + 1))
    constraints = "".join(f'<rsc_location id="l{n}" rsc="r{n}" node="many{n}" score="100" resource-discovery="exclusive"/>'
                          for n in range(1, COUNT + 1))
    return f"<configuration><resources>{resources}</resources><constraints>{constraints}</constraints></configuration>"


@pytest.mark.hosts("node1", "node2", "node3", FAR, debs=DEBS)
def test_many_nodes_outlive_the_dc(lab):
    def histories():
        return re.findall(r'<lrm_rsc_op id="r\d+_last_0"[^>]*operation="start"[^>]*>', lab.hosts[cluster.shell].run("mainstay cib").out)

    cluster = RemoteCluster(lab)
    files.write(lab.hosts[FAR].root, "/root/start", START_DAEMONS)
    files.write(lab.hosts["node1"].root, "/root/many.xml", many_remotes())
    cluster.start()
    cluster.type("node1", f"tar -cP /etc/pacemaker | ssh {FAR} 'tar -xP && systemd-run -p TasksMax=infinity sh /root/start'")
    cluster.type_until(FAR, "ls /run/many*/mainstayd.sock | wc -l", expect=f"^{COUNT}$")
    cluster.type("node1", "/usr/libexec/mainstay/crm/cibadmin --modify --allow-create --scope configuration -x /root/many.xml")
    cluster.shows(f"{COUNT + 3} of {COUNT + 3} nodes online", reject="Stopped")
    before = histories()
    assert len(before) == COUNT

    cluster.lose("node1")
    cluster.type("node2", "systemctl restart mainstayd")
    cluster.shows(f"{COUNT + 3} of {COUNT + 3} nodes online", reject=("Stopped", "no connection"))
    assert histories() == before
    cluster.cli("cluster stop --all")
    cluster.type(FAR, "find /run/many*/started -type f -size +0 | wc -l", expect="^0$")


@pytest.mark.hosts("node1", "node2", FAR, debs=DEBS)
def test_pacemakers_daemon_on_the_port(lab):
    cluster = RemoteCluster(lab)
    containers.install_pacemaker_remote(lab.hosts[FAR])
    cluster.start()
    cluster.type("node1", lab.bmcs.device_commands([FAR])[0])
    cluster.type("node1", f"tar -cP /etc/pacemaker | ssh {FAR} 'tar -xP && systemctl start pacemaker_remote'")
    cluster.cli(f"resource create {FAR} ocf:pacemaker:remote --force")
    cluster.shows("RemoteOFFLINE", "is not mainstay-remoted", timeout=15)
    cluster.type(FAR, "systemctl stop pacemaker_remote && systemctl start mainstay-remoted")
    cluster.shows("RemoteOnline", "Health: OK")
    assert not lab.bmcs.switched


@pytest.mark.hosts("node1", FAR, debs=DEBS, kind=VirtualHost)
def test_watchdog(lab, admin):
    def run(host, command, **checks):
        admin.type_until(host, command, timeout=300, **checks)

    lab.boot_all()
    run(FAR, "modprobe softdog && echo 'MAINSTAY_REMOTED_OPTIONS=--watchdog=/dev/watchdog --watchdog-timeout=15' >/etc/mainstay/remote.env")
    run("node1", "systemctl start mainstayd && mainstay property set stonith-watchdog-timeout=30s")
    run("node1", lab.bmcs.device_commands(["node1"])[0])  # Nothing starts until the cluster itself has fencing.
    run("node1", f"mainstay cluster node add-remote {FAR} op monitor interval=60s timeout=10s")
    run("node1", f"mainstay resource create A ocf:heartbeat:Dummy && mainstay constraint location A prefers {FAR}=100")
    run("node1", "mainstay status resources", expect=f"A.*Started {FAR}")
    run(FAR, "systemctl stop mainstay-remoted && cat /sys/class/watchdog/watchdog0/state", expect="^inactive")
    run(FAR, "systemctl start mainstay-remoted")
    run("node1", "mainstay status resources", expect=f"A.*Started {FAR}")
    run(FAR, "systemctl restart mainstay-remoted && sleep 20")  # Longer than the watchdog's timeout.
    assert lab.hosts[FAR].reset_at is None
    lab.network.set_cables(FAR, "down", ("eth0", "eth1"))
    run("node1", "mainstay stonith history", expect=f"of {FAR} .*successful")
    assert lab.hosts[FAR].reset_at is not None
