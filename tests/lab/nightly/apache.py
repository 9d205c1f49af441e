# SPDX-License-Identifier: Apache-2.0
"""The native apache beside the script, story by story, on the systemd of a booted host.

The cases mostly wait for servers and clients, so they are split into shards that can run in parallel.
"""

import pytest

from harness import script_sets
from harness.process import call
from harness.running import BUILD, ROOT, TESTS, bring_built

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


@pytest.mark.hosts("alone", debs=[])
@pytest.mark.parametrize("suite", script_sets.SUITES)
def test_generated_sequences(lab, admin, suite, pytestconfig):
    host = lab.hosts["alone"]
    call("mkdir", "-p", f"{host.root}{TESTS}/crm")
    for base, parts in ((BUILD, ("tests/agent_driver", "bin/mainstay-agent-host", "lib/mainstay/agents/apache.so")),
                        (ROOT, ("tests/component/sequences", "tests/component/parity/attribute-tool", "tests/lab/harness",
                                "docs/reference/agents.md"))):
        call("rsync", "--archive", "--relative", *(f"{base}/./{part}" for part in parts), host.root + TESTS)
    script_sets.install(host, suite)
    lab.boot_all()
    admin.type("alone", f"python3 -B {TESTS}/tests/component/sequences/run.py {TESTS} apache --change-host --jobs 1 "
                        f"--first {pytestconfig.option.seed or 1} --count {pytestconfig.option.sequences}", timeout=3600)


@pytest.mark.hosts("alone")
def test_server_that_the_script_started(lab, admin):
    lab.boot_all()
    admin.type("alone", "systemctl start mainstayd && mainstay property set stonith-enabled=false")
    admin.type("alone", "OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=Web /usr/lib/ocf/resource.d/heartbeat/apache start >/dev/null 2>&1")
    server = admin.type("alone", "cat /run/apache2/apache2.pid").out
    admin.type("alone", "mainstay resource create Web ocf:heartbeat:apache op monitor interval=1s --wait")
    admin.type_until("alone", "mainstay status", expect=(r"Web\s.*Started", "shell agent used.*was not started by"), reject="Failed")
    admin.claim(admin.type("alone", "cat /run/apache2/apache2.pid").out == server, "the server was not restarted")
    admin.type("alone", "mainstay resource disable Web --wait && ! pgrep -x apache2")
    admin.type("alone", "mainstay resource enable Web --wait && systemctl is-active apache2")
