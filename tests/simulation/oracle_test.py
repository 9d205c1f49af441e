# SPDX-License-Identifier: Apache-2.0
"""The reach of the oracle's waivers, and the verdict on its shares. Usage: oracle_test.py SIMULATION

The scenarios break a promise without any bug, for example with a fence device that reports a false success.
"""
import subprocess
import sys
import tempfile
import unittest

import shares

SIMULATION = sys.argv.pop(1)
CLUSTER = "seed=1 nodes=3 prefer=node1 deletable=true no-quorum-policy=freeze\n"
SPLIT_BRAIN = "+0s node1 fence-lie for 60s\n+0s node1 partition for 60s\n"


def simulate(scenario):
    with tempfile.NamedTemporaryFile("w") as file:
        print(scenario, file=file, flush=True)
        return subprocess.run([SIMULATION, "--no-shrink", "--tally", file.name], capture_output=True, text=True, check=False).stdout


class Waivers(unittest.TestCase):
    def test_an_option_waives_its_resource_and_is_counted(self):
        output = simulate(CLUSTER + "setup resource meta A requires=quorum\nsetup resource ban D node1\n" + SPLIT_BRAIN)
        self.assertNotIn("VIOLATION of split-brain", output)
        self.assertEqual(shares.tally_of(output)["split-brain: except requires=quorum or requires=nothing"], 1)
        self.assertEqual(shares.tally_of(output)["split-brain: in part"], 1)

    def test_it_waives_no_other_resource(self):
        self.assertRegex(simulate(CLUSTER + "setup resource meta D requires=quorum\n" + SPLIT_BRAIN), "VIOLATION of split-brain .* A is")

    def test_it_waives_nothing_before_its_step(self):
        self.assertRegex(simulate(CLUSTER + SPLIT_BRAIN + "+50s node2 resource meta A requires=quorum"), "VIOLATION of split-brain .* A is")

    def test_a_waived_recovery_hides_no_lost_change(self):
        output = simulate("seed=1 fencing=none\nsetup property set shutdown-lock=true\n+0s node1 resource meta A mark1=1\n"
                          "+5s node1 store-corruption\n+0s node2 store-corruption\n+0s node1 blackout for 5s")
        self.assertIn("VIOLATION of durability", output)


class Shares(unittest.TestCase):
    def test_only_a_clear_fall_fails(self):
        def passes(scenarios, in_full):
            tally = shares.tally_of(f"{scenarios} scenarios, 0 failed\n{in_full} order: in full\n{scenarios - in_full} order: in part\n")
            return shares.report(tally, {"order": (1.0, 0.8)})

        self.assertTrue(passes(100, 70))
        self.assertFalse(passes(100, 55))
        self.assertFalse(passes(2000, 1400))

    def test_every_promise_has_a_share(self):
        for family in "generated", "dense":
            self.assertCountEqual(shares.expected_shares(family), shares.PROMISES)


if __name__ == "__main__":
    unittest.main(buffer=True)
