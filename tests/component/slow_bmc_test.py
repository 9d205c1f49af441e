# SPDX-License-Identifier: Apache-2.0
"""The native fence_redfish with a BMC that is slow or busy. fence_ipmilan shares the code.

    slow_bmc_test.py BUILD"""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

MOCK = Path(__file__).resolve().parents[1] / "lab/harness/redfish_mock.py"
BUILD = os.path.abspath(sys.argv[1])
POWER = """#!/bin/sh
cd "$(dirname "$0")"
exec 3>&1 >/dev/null 2>&1
if [ "$1" = get ]; then {on_query}; [ -e off ] && echo power:0 >&3 || echo power:1 >&3; else ({on_request}) 3>&- & fi
"""


def power_off(on_request, on_query="true", **parameters):
    """Returns the agent's answer and the requests that the BMC has received. The shell commands may create the file "off"."""
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=bmc",
                        "-keyout", "key.pem", "-out", "certificate.pem"], cwd=directory, check=True, capture_output=True)
        Path(directory, "power").write_text(POWER.format(on_request=on_request, on_query=on_query), encoding="ascii")
        Path(directory, "power").chmod(0o755)
        Path(directory, "fence_redfish.so").symlink_to(f"{BUILD}/lib/mainstay/agents/fence_redfish.so")
        request = {"resource": "F", "agent": "stonith:fence_redfish", "action": "off", "meta": {"fence_target": "node2"},
                   "timeout_ms": 60_000, "interval_ms": 0, "by_script": False,
                   "parameters": {"ip": "127.0.0.1", "username": "user", "password": "secret", "ssl_insecure": "1", **parameters}}
        with subprocess.Popen([sys.executable, "-B", MOCK, "127.0.0.1", directory, "user", "secret"], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL) as bmc:
            try:
                bmc.stdout.readline()
                answer = subprocess.run([f"{BUILD}/tests/agent_driver", f"{BUILD}/bin/mainstay-agent-host", directory], check=True,
                                        input=json.dumps(request) + "\n", stdout=subprocess.PIPE, text=True,
                                        env={"PATH": os.environ["PATH"]}).stdout
            finally:
                bmc.kill()
        return json.loads(answer), Path(directory, "requests").read_text(encoding="ascii").splitlines()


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
    if sys.argv[2:] != ["inside"]:
        if subprocess.run(["unshare", "--net", "true"], check=False).returncode:
            print("skipped: this test requires root and namespaces")
            sys.exit(77)
        os.execvp("unshare", ["unshare", "--net", sys.executable, "-B", *sys.argv, "inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    unittest.main(argv=sys.argv[:1])
