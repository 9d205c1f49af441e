# SPDX-License-Identifier: Apache-2.0
"""The conversions of docs/howto/postgresql-paf.md, while a client writes."""

from dataclasses import replace

import pytest

from harness import how_to
from harness.guide_service import CLIENT, NODES, Service, other
from nightly.first_month_list import PAF, POSTGRESQL

STARTED = "su - postgres -c \"psql -Atc 'SELECT pg_postmaster_start_time()'\""


def convert(service, section, guide):
    primary = service.primary()
    before = [service.type(node, STARTED).out for node in NODES]
    how_to.run(service.type, PAF.page, section, {"the primary": primary, "the replica": other(primary)})
    service.guide = guide
    service.await_redundancy()
    assert (service.primary(), [service.type(node, STARTED).out for node in NODES]) == (primary, before)
    for _ in NODES:
        service.type(primary, "mainstay resource move pgsql-clone --promoted")
        service.await_redundancy()
    assert not service.lost()


@pytest.mark.hosts(*NODES, CLIENT, debs=["mainstay", "mainstay-pacemaker-compat", "mainstay-agent-postgresql"])
def test_from_paf_and_back(lab, admin):
    service = Service(lab, admin, PAF)
    service.install()
    service.set_up()
    convert(service, "Convert to the native agent", replace(POSTGRESQL, address=PAF.address, replicates=("synchronous replica of",)))
    for node in NODES:
        service.type(node, "test ! -e /var/lib/postgresql/15/main.mainstay")
    convert(service, "Convert to PAF", PAF)
