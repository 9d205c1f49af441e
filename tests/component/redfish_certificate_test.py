# SPDX-License-Identifier: Apache-2.0
"""The native fence_redfish accepts a trusted certificate only for the name or the address that is configured.

    redfish_certificate_test.py BUILD"""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

MOCK = Path(__file__).resolve().parents[1] / "lab/harness/redfish_mock.py"
BUILD = os.path.abspath(sys.argv[1])


def monitor(names, address):
    """Returns the answer of a monitor of a BMC whose certificate is trusted and has these alternative names."""
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=bmc",
                        "-addext", f"subjectAltName={names}", "-keyout", "key.pem", "-out", "certificate.pem"],
                       cwd=directory, check=True, capture_output=True)
        Path(directory, "power").write_text("#!/bin/sh\necho power:1\n", encoding="ascii")
        Path(directory, "power").chmod(0o755)
        Path(directory, "fence_redfish.so").symlink_to(f"{BUILD}/lib/mainstay/agents/fence_redfish.so")
        request = {"resource": "F", "agent": "stonith:fence_redfish", "action": "monitor", "meta": {}, "timeout_ms": 60_000,
                   "interval_ms": 10_000,
                   "parameters": {"ip": address, "username": "user", "password": "secret"}, "by_script": False}
        with subprocess.Popen([sys.executable, "-B", MOCK, "127.0.0.1", directory, "user", "secret"], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL) as bmc:
            try:
                bmc.stdout.readline()
                answer = subprocess.run([f"{BUILD}/tests/agent_driver", f"{BUILD}/bin/mainstay-agent-host", directory], check=True,
                                        input=json.dumps(request) + "\n", stdout=subprocess.PIPE, text=True,
                                        env={"PATH": os.environ["PATH"], "SSL_CERT_FILE": f"{directory}/certificate.pem"}).stdout
            finally:
                bmc.kill()
    return json.loads(answer)


class Certificate(unittest.TestCase):
    def test_matching_name_or_address(self):
        for names, address in (("DNS:localhost", "localhost"), ("IP:127.0.0.1", "127.0.0.1")):
            answer = monitor(names, address)
            self.assertEqual((answer["code"], answer["note"]), (0, ""), answer)

    def test_other_name_or_address(self):
        for names, address in (("DNS:other", "localhost"), ("IP:127.0.0.2", "127.0.0.1"), ("DNS:localhost", "127.0.0.1")):
            answer = monitor(names, address)
            self.assertNotEqual(answer["code"], 0, answer)
            self.assertIn("certificate verify failed", answer["note"] + answer["reason"])


if __name__ == "__main__":
    if sys.argv[2:] != ["inside"]:
        if subprocess.run(["unshare", "--net", "true"], check=False).returncode:
            print("skipped: this test requires root and namespaces")
            sys.exit(77)
        os.execvp("unshare", ["unshare", "--net", sys.executable, "-B", *sys.argv, "inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    unittest.main(argv=sys.argv[:1])
