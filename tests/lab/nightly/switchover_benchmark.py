# SPDX-License-Identifier: Apache-2.0
"""The interruption of writes during a planned PostgreSQL switchover: mainstay and Pacemaker with the how-to's agent, on the same hosts."""

import statistics
import time

import pytest

from harness.guide_service import CLIENT, NODES, Service, other
from harness.managed_cluster import MAINSTAY, PACEMAKER
from nightly.first_month_list import PAF

ROUNDS = 6
STREAMING = "su - postgres -c \"psql -Atc 'SELECT state FROM pg_stat_replication'\""


def await_replica(service, tools):
    """Returns the primary. Its monitor lowers the replica's score until the replica has connected."""
    service.type_until("node1", f"{tools}/crm_mon -1", expect="pgsql-vip.*Started", reject="Monitoring|Starting")
    service.type("node1", f"{tools}/crm_resource --wait")
    primary = service.type("node1", f"{tools}/crm_resource --locate --quiet --resource pgsql-vip").out.strip()
    service.type_until(primary, STREAMING, expect="^streaming$")
    service.await_writes()
    service.type_until("node1", f"{tools}/crm_mon -1A", expect=(r"master-pgsql\s*: 1000", r"master-pgsql\s*: 1001"))
    return primary


def switch_over(service, tools):
    old = await_replica(service, tools)
    begin = time.time()
    service.type(old, f"{tools}/crm_resource --ban --promoted --resource pgsql-clone --node {old}")
    service.type_until(old, f"{tools}/crm_resource --locate --quiet --resource pgsql-vip", expect=other(old))
    service.await_writes()
    service.type(old, f"{tools}/crm_resource --clear --resource pgsql-clone")
    return service.longest_gap(begin)


def measure(service, manager):
    service.admin.chapter(manager.name)
    gaps = [switch_over(service, manager.tools) for _ in range(ROUNDS)]
    await_replica(service, manager.tools)
    service.admin.claim(not service.lost(), "no acknowledged record is lost")
    return f"| {manager.name} | {statistics.median(gaps):.2f} s ({min(gaps):.2f} to {max(gaps):.2f}) |"


def hand_over_to_pacemaker(service):
    """The agent decides by the promotion scores of the last run, which are in the configuration."""
    service.type("node1", f"{MAINSTAY.tools}/cibadmin --query --scope configuration >configuration.xml && mainstay cluster stop --all")
    for node in NODES:
        service.type(node, "systemctl start corosync pacemaker")
    service.type_until("node1", f"{PACEMAKER.tools}/crm_mon -1", expect=r"Online: \[ node1 node2 \]")
    service.type("node1", f"{PACEMAKER.tools}/cibadmin --replace --scope configuration --xml-file configuration.xml")


@pytest.mark.requires("pacemakerd")
@pytest.mark.hosts(*NODES, CLIENT)
def test_switchover_benchmark(lab, admin):
    service = Service(lab, admin, PAF)
    service.install()
    service.set_up()
    rows = [measure(service, MAINSTAY)]
    hand_over_to_pacemaker(service)
    rows.append(measure(service, PACEMAKER))
    print("| manager | writes are interrupted for |\n|---|--:|", *rows, sep="\n", flush=True)
