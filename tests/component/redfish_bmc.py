# SPDX-License-Identifier: Apache-2.0
"""Runs the native fence_redfish against the lab's mock BMC. The first argument of the test is the build directory."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

MOCK = Path(__file__).resolve().parents[1] / "lab/harness/redfish_mock.py"
BUILD = os.path.abspath(sys.argv[1])


def run_agent(request, power, names="IP:127.0.0.1"):
    """Returns the agent's answer and the requests that the BMC has received.

    `power` is the BMC's script for the power state. Its certificate is trusted, and has these alternative names."""
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=bmc",
                        "-addext", f"subjectAltName={names}", "-keyout", "key.pem", "-out", "certificate.pem"],
                       cwd=directory, check=True, capture_output=True)
        Path(directory, "power").write_text(power, encoding="ascii")
        Path(directory, "power").chmod(0o755)
        Path(directory, "requests").touch()
        Path(directory, "fence_redfish.so").symlink_to(f"{BUILD}/lib/mainstay/agents/fence_redfish.so")
        request = {"resource": "F", "agent": "stonith:fence_redfish", "timeout_ms": 60_000, "by_script": False, **request,
                   "parameters": {"username": "user", "password": "secret", **request["parameters"]}}
        with subprocess.Popen([sys.executable, "-B", MOCK, "127.0.0.1", directory, "user", "secret"], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL) as bmc:
            try:
                bmc.stdout.readline()
                answer = subprocess.run([f"{BUILD}/tests/agent_driver", f"{BUILD}/bin/mainstay-agent-host", directory], check=True,
                                        input=json.dumps(request) + "\n", stdout=subprocess.PIPE, text=True,
                                        env={"PATH": os.environ["PATH"], "SSL_CERT_FILE": f"{directory}/certificate.pem"}).stdout
            finally:
                bmc.kill()
        return json.loads(answer), Path(directory, "requests").read_text(encoding="ascii").splitlines()


def main():
    """Runs the tests in a network namespace of their own, because the BMC has a fixed port."""
    if sys.argv[2:] != ["inside"]:
        if subprocess.run(["unshare", "--net", "true"], check=False).returncode:
            print("skipped: this test requires root and namespaces")
            sys.exit(77)
        os.execvp("unshare", ["unshare", "--net", sys.executable, "-B", *sys.argv, "inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    unittest.main(argv=sys.argv[:1])
