# SPDX-License-Identifier: Apache-2.0
"""The native apache beside the script, story by story, on the systemd of a booted host.

The cases mostly wait for servers and clients, so they are split into shards that can run in parallel.
"""

import pytest

from harness.running import TESTS, bring_built

SHARDS = 4


@pytest.mark.hosts("alone", debs=[])
@pytest.mark.parametrize("shard", range(SHARDS))
def test_apache(lab, admin, shard):
    bring_built(lab.hosts["alone"], "tests/component_parity", "bin/mainstay-agent-host", "lib/mainstay/agents/apache.so")
    lab.boot_all()
    admin.chapter("Apache by systemd and by the script")
    part = f"GTEST_TOTAL_SHARDS={SHARDS} GTEST_SHARD_INDEX={shard}"
    admin.type("alone", f"MAINSTAY_HOST_OF_TESTS=1 {part} {TESTS}/component_parity --gtest_brief=1 --gtest_filter='Apache*'",
               timeout=1800)
