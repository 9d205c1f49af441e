# SPDX-License-Identifier: Apache-2.0
"""The services of the situations. Each answers HTTP requests on the virtual IP address."""

from ..shared_disk import DISK
from .situation import Service

VIP = "192.168.56.10"
MOUNT_POINT = "/srv/site"
UNITS = "/etc/systemd/system"
MONITOR = "op monitor interval=10s"

ADDRESS = f"resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 {MONITOR}"
APP_UNIT = "[Service]\nExecStart=/usr/local/bin/app\n"


def _behind_address(agent):
    """The cluster of the README."""
    return (ADDRESS, f"resource create Web {agent} {MONITOR}", "constraint colocation add Web with VIP INFINITY",
            "constraint order VIP then Web")


def _group(**agents):
    return (f"{ADDRESS} --group Site", *(f"resource create {name} {agent} {MONITOR} --group Site" for name, agent in agents.items()))


APACHE_UNIT = Service(_behind_address("systemd:apache2"))
APACHE_OCF = Service(_behind_address("ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf statusurl=http://localhost/server-status"))
FILE_SYSTEM = Service(_group(Files=f"ocf:heartbeat:Filesystem device={DISK} directory={MOUNT_POINT} fstype=ext4", Web="systemd:apache2"),
                      shared_disk=True)
APP = Service(_behind_address("systemd:app"), {f"{UNITS}/app.service": APP_UNIT})
APP_AND_WORKER = Service(_group(Web="systemd:app", Worker="systemd:worker"), {
    f"{UNITS}/app.service": APP_UNIT,
    f"{UNITS}/worker.service": "[Service]\nExecStart=/usr/local/bin/worker infinity\n"})
APP_SOCKET = Service(_group(Socket="systemd:app.socket", Web="systemd:app.service"), {
    f"{UNITS}/app.service": APP_UNIT,
    f"{UNITS}/app.socket": "[Socket]\nListenStream=80\n"})
APP_IN_TARGET = Service(_behind_address("systemd:app"), {
    f"{UNITS}/app.service": f"[Unit]\nPartOf=site.target\n{APP_UNIT}",
    f"{UNITS}/site.target": "[Unit]\nWants=app.service\n"})
# This is the layout of Debian's postgresql.service.
APP_UMBRELLA = Service(_behind_address("systemd:site"), {
    f"{UNITS}/app.service": f"[Unit]\nPartOf=site.service\nBefore=site.service\n{APP_UNIT}",
    f"{UNITS}/site.service": "[Unit]\nWants=app.service\n[Service]\nType=oneshot\nExecStart=/bin/true\nRemainAfterExit=on\n"})
