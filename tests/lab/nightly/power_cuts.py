# SPDX-License-Identifier: Apache-2.0
"""Two virtual machines with Debian's kernel and ext4 lose their power together, while a client on each changes the configuration."""

import random
import subprocess
import threading
from xml.etree import ElementTree

import pytest

from harness.process import poll
from harness.virtual_host import VirtualHost

NODES = ("node1", "node2")
PATIENCE = 300  # seconds; the processors are emulated
# Prints the number of each change that was acknowledged without a warning. The file shows what happens to data that nobody syncs.
CLIENT = """number={first}
while true; do
  warning=$(mainstay node attribute {node} counter=$number 2>&1) && [ -z "$warning" ] && echo $number >>/root/unsynced && echo $number
  number=$((number + 1))
done"""


class Client:
    """Counts upwards in an attribute of its node, until the machine is gone."""

    def __init__(self, host, first):
        self.acknowledged = []
        self._process = subprocess.Popen(host.argv(CLIENT.format(node=host.name, first=first)), stdin=subprocess.DEVNULL,
                                         stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def _read(self):
        for line in self._process.stdout:
            self.acknowledged.append(int(line))

    def last_acknowledged(self):
        """Call it after the power cut."""
        self._reader.join(PATIENCE)
        self._process.wait(PATIENCE)
        return self.acknowledged[-1]


def cut_power_during_changes(lab, counters, changes):
    """Returns the last acknowledged counter of each node."""
    clients = {node: Client(lab.hosts[node], counters[node] + 1) for node in NODES}
    poll("the changes", lambda: all(client.acknowledged for client in clients.values()), PATIENCE)
    total = sum(len(client.acknowledged) for client in clients.values()) + changes
    poll("the changes", lambda: sum(len(client.acknowledged) for client in clients.values()) >= total, PATIENCE)
    for host in lab.hosts.values():
        host.suspend()  # Neither machine may notice the loss of the other.
    for host in lab.hosts.values():
        host.power_off()
    return {node: client.last_acknowledged() for node, client in clients.items()}


def stored_counters(admin, node):
    text = admin.type(node, "cat /var/lib/mainstay/cib/cib.xml", timeout=PATIENCE).out
    configuration = ElementTree.fromstring(text)
    return {name: int(configuration.find(f".//node[@uname='{name}']//nvpair[@name='counter']").get("value")) for name in NODES}


@pytest.mark.hosts(*NODES, kind=VirtualHost)
def test_no_acknowledged_change_is_lost(lab, admin, pytestconfig):
    choice = random.Random(pytestconfig.option.seed or 1)
    lab.boot_all()
    admin.type("node1", f"mainstay cluster setup cuts {' '.join(NODES)} && mainstay cluster start --all --wait={PATIENCE}",
               timeout=2 * PATIENCE)
    # The first run of a fence agent takes an emulated processor longer than `stonith create` waits for metadata.
    admin.type("node1", "fence_ipmilan -o metadata >/dev/null && mainstay resource op defaults update timeout=120s", timeout=PATIENCE)
    admin.configure_fencing(NODES)
    admin.type("node1", "mainstay resource create A ocf:heartbeat:Dummy && mainstay cluster enable --all", timeout=PATIENCE)
    # systemctl does not sync the links of `cluster enable`.
    for node in NODES:
        admin.type(node, "sync", timeout=PATIENCE)
    admin.shows_commands = False
    counters, unsynced_losses = dict.fromkeys(NODES, 0), 0
    for cut in range(1, pytestconfig.option.power_cuts + 1):
        acknowledged = cut_power_during_changes(lab, counters, choice.randrange(8))
        lab.boot_all()
        admin.type_until("node1", "mainstay status", expect=(r"Online: \[ node1 node2 \]", r"A\s.*Started"), timeout=PATIENCE)
        for node in NODES:
            admin.type(node, "mainstay status; journalctl -b -q -u mainstayd", timeout=PATIENCE,
                       reject=("damaged", "is missing", "event=invariant_violated"))
            counters = stored_counters(admin, node)
            admin.claim(all(counters[name] >= acknowledged[name] for name in NODES),
                        f"power cut {cut}: {node} has stored {counters}; acknowledged were {acknowledged}")
            unsynced_losses += str(acknowledged[node]) not in admin.type(node, "cat /root/unsynced; true", timeout=PATIENCE).out.split()
    admin.claim(unsynced_losses > 0, f"the file without syncs lost its last line {unsynced_losses} times")
