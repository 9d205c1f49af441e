# SPDX-License-Identifier: Apache-2.0
"""Slow alert agents deliver the alerts about the stops of a node whose operating system shuts down."""

from harness import files
from harness.managed_cluster import read_lines

DELIVERED = "/var/tmp/delivered"
AGENT = f"""#!/bin/sh
[ "$CRM_alert_task" = stop ] || exit 0
sleep 3
ping -c 1 -W 1 node1 >/dev/null && echo "$CRM_alert_rsc $CRM_alert_recipient" >>{DELIVERED}
"""
RECIPIENTS = 20  # With two resources, some calls wait in the queue.


def test_alerts_are_delivered_before_the_network_stops(lab, admin):
    for host in lab.hosts.values():
        files.write(host.root, "/usr/local/bin/slow-alert", AGENT, 0o755)
    lab.boot_all()
    admin.type("node1", "mainstay cluster setup demo node1 node2 --start --wait=60")
    admin.configure_fencing(["node1", "node2"])
    admin.type("node1", "mainstay resource create D ocf:heartbeat:Dummy clone --wait=60")
    admin.type("node1", "mainstay alert create id=slow path=/usr/local/bin/slow-alert && "
                        f"for n in $(seq {RECIPIENTS}); do mainstay alert recipient add slow value=$n; done")
    admin.type("node2", "systemctl reboot --no-block", code=None)
    lab.hosts["node2"].wait_reset()
    lab.hosts["node2"].boot()
    expected = {f"{resource} {number + 1}" for resource in ("D", "ipmi-node1") for number in range(RECIPIENTS)}
    lost = expected - set(read_lines(lab.hosts["node2"].root + DELIVERED))
    admin.claim(not lost and not lab.bmcs.switched, f"all alerts were delivered, and no node was fenced {sorted(lost)}")
