#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The native apache beside the script, story by story, on the systemd of a booted host.

MAINSTAY_BUILD names the build folder (default: build/dev). Servers start and clients wait for most of the time, so ctest runs
parts of the stories side by side, as GoogleTest's variables for that say. Exit 0 only if every story held, 77 if this machine
cannot boot hosts.
"""

import os
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from lab.running import TESTS, bring_built, run_script  # noqa: E402


def tell(lab, admin):
    bring_built(lab.hosts["alone"], "tests/component_parity", "bin/mainstay-agent-host", "lib/mainstay/agents/apache.so")
    lab.boot_all()
    admin.chapter("Apache by systemd and by the script")
    part = " ".join(f"{name}={value}" for name, value in os.environ.items() if name in ("GTEST_TOTAL_SHARDS", "GTEST_SHARD_INDEX"))
    admin.type("alone", f"MAINSTAY_HOST_OF_TESTS=1 {part} {TESTS}/component_parity --gtest_brief=1 --gtest_filter='Apache*'",
               timeout=1800)


if __name__ == "__main__":
    sys.exit(run_script(__doc__.split("\n", maxsplit=1)[0], ["alone"], tell, install_deb=False))
