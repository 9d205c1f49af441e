# SPDX-License-Identifier: Apache-2.0
"""The native fence_redfish with a BMC that is slow or busy. fence_ipmilan shares the code.

    slow_bmc_test.py BUILD"""

import unittest

import redfish_bmc

POWER = """#!/bin/sh
cd "$(dirname "$0")"
exec 3>&1 >/dev/null 2>&1
if [ "$1" = get ]; then {on_query}; [ -e off ] && echo power:0 >&3 || echo power:1 >&3; else ({on_request}) 3>&- & fi
"""


def power_off(on_request, on_query="true", **parameters):
    """The shell commands may create the file "off"."""
    request = {"action": "off", "meta": {"fence_target": "node2"}, "interval_ms": 0,
               "parameters": {"ip": "127.0.0.1", "ssl_insecure": "1", **parameters}}
    return redfish_bmc.run_agent(request, POWER.format(on_request=on_request, on_query=on_query))


class SlowBmc(unittest.TestCase):
    def test_power_timeout_is_ignored_and_the_queries_slow_down(self):
        answer, requests = power_off("sleep 3; touch off", power_timeout="1")
        self.assertEqual((answer["code"], answer["note"]), (0, ""), answer)
        self.assertLess(len(requests), 30)

    def test_slow_responses_do_not_run_the_script(self):
        answer, requests = power_off("touch off", on_query="[ -e queried ] || { touch queried; sleep 3.2; }")
        self.assertEqual((answer["code"], answer["note"]), (0, ""), answer)
        self.assertEqual(requests.count("GET /redfish/v1"), 1)

    def test_a_busy_bmc_is_queried_once_a_second(self):
        answer, requests = power_off("sleep 0.1; echo 503 >new; mv new status; sleep 2; touch off; rm status")
        self.assertEqual(answer["code"], 0, answer)
        self.assertLess(len(requests), 16)

    def test_refused_logins_are_not_repeated(self):
        answer, requests = power_off("echo 401 >new; mv new status")
        self.assertIn("the login was refused", answer["reason"])
        self.assertLess(len(requests), 16)


if __name__ == "__main__":
    redfish_bmc.main()
