# SPDX-License-Identifier: Apache-2.0
"""`config export`, `plan FILE` and `apply` on fenced clusters."""

import pathlib
import shlex
import time

import pytest
import yaml

from harness import web_cluster
from harness.running import ROOT

APPLY = "mainstay apply cluster.yaml"


def write(lab, document):
    lab.hosts["node1"].run(f"printf %s {shlex.quote(yaml.dump(document, sort_keys=False))} >cluster.yaml")


def create_from_example(lab, admin):
    """The first two commands of the manual, with the BMCs of the lab. Returns the document and the password of the BMCs."""
    lab.boot_all()
    document = yaml.safe_load(pathlib.Path(ROOT, "docs/examples/apache.yaml").read_bytes())
    for node in lab.hosts:
        bmc = dict(pair.split("=") for pair in lab.bmcs.parameters(node).split())
        device = document["resources"].setdefault(f"ipmi-{node}", {"agent": "stonith:fence_ipmilan", "parameters": {}})
        device["parameters"].update(bmc, pcmk_host_list=node, password={"file": "bmc-password"})
    lab.hosts["node1"].run(f"echo {bmc['password']} >bmc-password")
    write(lab, document)
    admin.type("node1", f"mainstay cluster setup testcluster {' '.join(lab.hosts)} --start --enable --wait")
    admin.type("node1", f"{APPLY} --wait --check")
    return document, bmc["password"]


@pytest.mark.parametrize("node_count", [2, 3])
def test_three_commands(lab, admin, node_count):
    document, password = create_from_example(lab, admin)
    admin.type("node1", "mainstay drill --yes", timeout=900, expect=r"^\d+ passed")
    lab.client.start(web_cluster.VIP)
    lab.client.wait_answer(time.monotonic())
    admin.type("node1", "mainstay plan cluster.yaml --exit-code")

    admin.chapter("Run-time state is not a difference")
    admin.type("node2", "mainstay config export | tee export.yaml", reject=f"password: {password}")
    admin.type("node2", "mainstay node standby node2 && mainstay resource ban VIP node2 && mainstay resource disable Web --wait")
    before = web_cluster.configuration(admin, "node1")
    admin.type("node2", "mainstay apply export.yaml", expect="matches the file")
    assert web_cluster.configuration(admin, "node1") == before

    admin.chapter("Many resources")
    write(lab, {**document, "resources": document["resources"] | {f"r{i}": {"agent": "ocf:heartbeat:Dummy"} for i in range(300)}})
    admin.type("node1", f"{APPLY} --wait >/dev/null", timeout=300)
    admin.type("node2", "mainstay apply export.yaml --yes --wait >/dev/null", timeout=300)
    assert web_cluster.configuration(admin, "node1") == before


def test_deletion(lab, admin):
    document, _ = create_from_example(lab, admin)
    slow = {"agent": "ocf:heartbeat:Delay", "parameters": {"startdelay": 0, "stopdelay": 8, "mondelay": 0}}
    dummy = {"agent": "ocf:heartbeat:Dummy"}
    write(lab, {**document, "resources": document["resources"] | {"Old": {"group": {"Base": dummy, "Slow": slow}}}})
    admin.type("node1", f"{APPLY} --wait")
    before = web_cluster.configuration(admin, "node1")
    write(lab, {**document, "resources": document["resources"] | {"Successor": dummy}})
    admin.type("node1", APPLY, code=1, expect="deletes Base and Slow.*--yes")

    def begin_deletion(unit):
        admin.type("node1", f"systemd-run --same-dir --unit={unit} -p StandardOutput=file:/root/{unit} {APPLY} --yes")
        admin.type_until("node1", "mainstay status", expect=(r"Slow\s.*Stopping", r"Base\s.*Started"), reject="Successor")

    admin.chapter("An interrupted deletion is undone")
    begin_deletion("first")
    admin.type("node1", "systemctl stop first && cat /root/first", expect=("was not applied", "Restored the target role"))
    assert web_cluster.configuration(admin, "node1") == before
    admin.type("node1", "mainstay resource enable Old --wait")

    admin.chapter("A deletion continues through a restart of the daemon")
    begin_deletion("second")
    admin.type("node1", "systemctl restart mainstayd")
    admin.type_until("node1", "cat /root/second", expect="The configuration was applied", timeout=120)
    admin.type_until("node2", "mainstay status", expect=r"Successor\s.*Started", reject="Base")
    assert not lab.bmcs.switched

    admin.chapter("A restricted user cannot delete a hidden resource")
    admin.type("node1", "mainstay resource group add Pair Successor && mainstay resource create Hidden Dummy --group Pair --wait")
    web_cluster.add_user(admin, "alice", "read xpath /cib write id Pair deny id Hidden")
    visible = yaml.safe_load(admin.type("node1", "runuser -u alice -- mainstay config export 2>/dev/null", reject="Hidden:").out)
    as_alice = "runuser -u alice -- mainstay apply - --yes --wait <cluster.yaml"
    visible["resources"]["Pair"]["description"] = "changed"
    write(lab, visible)
    admin.type("node1", as_alice, expect="1 to add, 0 to change, 0 to remove")
    before = web_cluster.configuration(admin, "node1")
    del visible["resources"]["Pair"]
    write(lab, visible)
    admin.type("node1", as_alice, code=1, expect="may not read")
    assert web_cluster.configuration(admin, "node1") == before and '<primitive id="Hidden"' in before
