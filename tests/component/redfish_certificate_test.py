# SPDX-License-Identifier: Apache-2.0
"""The native fence_redfish accepts a trusted certificate only for the name or the address that is configured.

    redfish_certificate_test.py BUILD"""

import unittest

import redfish_bmc


def monitor(names, address):
    request = {"action": "monitor", "meta": {}, "interval_ms": 10_000, "parameters": {"ip": address}}
    return redfish_bmc.run_agent(request, "#!/bin/sh\necho power:1\n", names)[0]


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
    redfish_bmc.main()
