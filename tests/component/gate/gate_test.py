#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The gate as browsers and hosts meet it: gate_test.py BUILD_FOLDER [TEST]..."""

import functools
import hashlib
import http.client
import json
import os
import socket
import ssl
import struct
import sys
import threading
import time
import unittest

from gate_process import GateProcess

gate = None


def tls(*protocols, certificate=None):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if protocols:
        context.set_alpn_protocols(protocols)
    if certificate:
        context.load_cert_chain(certificate)
    return context


def connect(context=None, source="127.0.0.1"):
    """Patience is the test's own limit, not the gate's."""
    return http.client.HTTPSConnection("127.0.0.1", gate.port, timeout=60, context=context or tls(),
                                       source_address=(source, 0))


class Browser:
    """One user with one cookie."""

    def __init__(self, source="127.0.0.1"):
        self.source = source
        self.cookie = None
        self.origin = f"https://127.0.0.1:{gate.port}"

    def ask(self, method, path, body=None, **fields):
        connection = connect(source=self.source)
        headers = {"Origin": self.origin, "Content-Type": "application/json"}
        headers.update({name.replace("_", "-"): value for name, value in fields.items()})
        if self.cookie:
            headers["Cookie"] = self.cookie
        connection.request(method, path, None if body is None else json.dumps(body), headers)
        self.response = connection.getresponse()
        if self.response.getheader("Set-Cookie"):
            self.cookie = self.response.getheader("Set-Cookie").split(";")[0]
        text = self.response.read()
        connection.close()
        is_json = self.response.getheader("Content-Type", "").startswith("application/json")
        return self.response.status, json.loads(text) if text and is_json else text

    def log_in(self, password=None):
        return self.ask("POST", "/api/v1/session", {"user": gate.user, "password": password or gate.password})


class Events:
    """What EventSource would hear."""

    def __init__(self, browser):
        self.connection = connect()
        self.connection.request("GET", "/api/v1/events", headers={"Cookie": browser.cookie})
        self.response = self.connection.getresponse()

    def next_version(self):
        while True:
            line = self.response.readline().decode()
            if line == "event: changed\n":  # The stream also has regular signs of life.
                return json.loads(self.response.readline().decode().removeprefix("data: "))["version"]
            if not line:
                raise AssertionError("the stream has ended")


class Page(unittest.TestCase):
    def test_version_needs_no_login_and_tells_no_names(self):
        status, answer = Browser().ask("GET", "/api/v1/version")
        self.assertEqual(status, 200)
        self.assertEqual(sorted(answer), ["api", "product", "version"])

    def test_start_page_loads_nothing_from_elsewhere(self):
        browser = Browser()
        status, text = browser.ask("GET", "/")
        self.assertEqual(status, 200, text)
        self.assertIn("default-src 'none'", browser.response.getheader("Content-Security-Policy"))
        status, _ = browser.ask("GET", "/", If_None_Match=browser.response.getheader("ETag"))
        self.assertEqual(status, 304)

    def test_what_does_not_exist_is_said_so(self):
        for path in ("/nothing", "/../etc/passwd", "/.hidden"):
            self.assertEqual(Browser().ask("GET", path)[0], 404, path)


class Login(unittest.TestCase):
    def test_nothing_without_a_login(self):
        status, answer = Browser().ask("GET", "/api/v1/status")
        self.assertEqual((status, answer["error"]["code"]), (401, "not_logged_in"))

    def test_wrong_password(self):
        browser = Browser("127.0.0.3")
        status, answer = browser.log_in("wrong")
        self.assertEqual(status, 401)
        self.assertEqual(answer["error"]["message"], "incorrect user name or password, or this account is not permitted to log in")

    def test_the_right_password_of_an_outsider_is_answered_like_a_wrong_one(self):
        outsider = Browser(source="127.0.0.77")
        right, wrong = (outsider.ask("POST", "/api/v1/session", {"user": "nobody", "password": password})
                        for password in (gate.password, "wrong"))
        self.assertEqual(right, wrong)

    def test_many_failures_are_slowed_down_for_their_address_alone(self):
        stranger = Browser("127.0.0.4")
        for _ in range(6):
            status, _ = stranger.log_in("wrong")
        self.assertEqual(status, 429)
        self.assertGreaterEqual(int(stranger.response.getheader("Retry-After")), 1)
        self.assertEqual(Browser("127.0.0.5").log_in()[0], 200)

    def test_another_page_cannot_log_in(self):
        browser = Browser()
        browser.origin = "https://evil.example"
        self.assertEqual(browser.log_in()[0], 403)

    def test_who_is_logged_in_and_out(self):
        browser = Browser()
        self.assertEqual(browser.log_in(), (200, {"user": gate.user}))
        self.assertEqual(browser.ask("GET", "/api/v1/session"), (200, {"user": gate.user}))
        cookie = browser.cookie
        self.assertEqual(browser.ask("DELETE", "/api/v1/session")[0], 200)
        browser.cookie = cookie
        self.assertEqual(browser.ask("GET", "/api/v1/session")[0], 401)


class Status(unittest.TestCase):
    def setUp(self):
        self.browser = Browser()
        self.assertEqual(self.browser.log_in()[0], 200)

    def settled(self):
        """The status once nothing is under way: then it stays as it is."""
        while True:
            status, answer = self.browser.ask("GET", "/api/v1/status")
            self.assertEqual(status, 200, answer)
            if answer["cluster"]["idle"]:
                return answer

    def test_is_what_the_command_says(self):
        answer = self.settled()
        said = json.loads(gate.mainstay("status", "--json"))
        said["cluster"]["last_updated"] = answer["cluster"]["last_updated"]
        self.assertEqual(answer, said)

    def test_is_spared_while_nothing_changes(self):
        self.settled()
        known = self.browser.response.getheader("ETag")
        self.assertEqual(self.browser.ask("GET", "/api/v1/status", If_None_Match=known), (304, b""))
        gate.mainstay("property", "set", "cluster-delay=61s")
        self.assertEqual(self.browser.ask("GET", "/api/v1/status", If_None_Match=known)[0], 200)

    def test_changes_are_heard_at_once(self):
        events = Events(self.browser)
        version = events.next_version()
        self.assertTrue(version)
        begin = time.monotonic()
        gate.mainstay("property", "set", "cluster-delay=62s")
        self.assertNotEqual(events.next_version(), version)
        self.assertLess(time.monotonic() - begin, 30)
        second = Events(self.browser)  # hears at once what the first one knows
        self.assertTrue(second.next_version())


class Changes(unittest.TestCase):
    def setUp(self):
        self.browser = Browser()
        self.assertEqual(self.browser.log_in()[0], 200)

    def plan(self, *words):
        status, plan = self.browser.ask("POST", "/api/v1/plan", {"words": words})
        self.assertEqual(status, 200, plan)
        return plan

    def do(self, *words, plan=None, **fields):
        return self.browser.ask("POST", "/api/v1/commands", {"words": words, "plan": plan, "reason": "test"}, **fields)

    def test_a_plan_changes_nothing(self):
        create = ("resource", "create", "Planned", "ocf:heartbeat:Dummy")
        gate.mainstay("property", "set", "stonith-enabled=false")
        plan = self.plan(*create)
        self.assertTrue([line for line in plan["sentences"] if "Planned" in line], plan)
        self.assertIn({"resource": "Planned", "task": "start", "node": "node1"}, plan["actions"])
        self.assertNotIn("Planned", gate.mainstay("cib"))
        status, answer = self.do(*create, plan=plan["plan"], If_Match=f'"{plan["version"]}"')
        self.assertEqual(status, 200, answer)
        self.assertIn("Planned", gate.mainstay("cib"))
        self.assertNotEqual(answer["version"], plan["version"])

    def test_what_somebody_else_has_changed_is_not_changed(self):
        version = self.plan("property", "set", "cluster-delay=70s")["version"]
        gate.mainstay("property", "set", "cluster-delay=71s")
        status, answer = self.do("property", "set", "cluster-delay=70s", If_Match=f'"{version}"')
        self.assertEqual((status, answer["error"]["code"]), (412, "changed_meanwhile"))
        self.assertIn("cluster-delay=71s", gate.mainstay("property").replace(": ", "="))

    def test_another_plan_is_shown_instead(self):
        status, answer = self.do("property", "set", "cluster-delay=72s", plan="of yesterday")
        self.assertEqual(status, 409, answer)
        self.assertIn("sentences", answer["plan"])

    def test_a_repetition_is_done_once(self):
        create = ("resource", "create", "Once", "ocf:heartbeat:Dummy")
        first = self.do(*create, Idempotency_Key="5d0c")
        self.assertEqual(first[0], 200, first)
        self.assertEqual(self.do(*create, Idempotency_Key="5d0c"), first)
        self.assertNotEqual(self.do(*create)[0], 200)  # it is there already

    def test_a_repetition_can_succeed_after_a_transient_error(self):
        create = ("resource", "create", "Later", "ocf:heartbeat:Dummy")
        gate.daemon.kill()
        gate.daemon.wait()
        try:
            self.assertEqual(self.do(*create, Idempotency_Key="5d0f")[0], 503)
        finally:
            gate.start_daemon()
        status, answer = self.do(*create, Idempotency_Key="5d0f")
        self.assertEqual(status, 200, answer)

    def test_a_repetition_is_done_once_in_another_login(self):
        words = ("resource", "create", "Again", "ocf:heartbeat:Dummy")
        seen = {"Idempotency_Key": "5d0e", "If_Match": f'"{self.plan(*words)["version"]}"'}
        self.assertEqual(self.do(*words, **seen)[0], 200)
        gate.mainstay("resource", "delete", "Again")
        self.assertEqual(self.browser.log_in()[0], 200)
        status, answer = self.do(*words, **seen)
        self.assertEqual((status, answer["messages"]), (200, ["A change with this idempotency key was already applied; skipping it"]))
        self.assertNotIn("Again", gate.mainstay("cib"))

    def test_a_repetition_waits_for_what_is_being_done(self):
        create = ("resource", "create", "Slow", "ocf:heartbeat:Dummy", "--wait")
        answers = []

        def ask():
            browser = Browser()
            browser.cookie = self.browser.cookie
            answers.append(browser.ask("POST", "/api/v1/commands", {"words": create}, Idempotency_Key="5d0d"))

        twice = [threading.Thread(target=ask) for _ in range(2)]
        for each in twice:
            each.start()
        for each in twice:
            each.join()
        self.assertEqual(answers[0][0], 200, answers)
        self.assertEqual(answers[0], answers[1])

    def test_files_and_hosts_are_out_of_reach(self):
        for words in (["-f", "/etc/passwd", "cib"], ["cib", "-f/etc/passwd"], ["--socket=/run/x", "status"], ["cib", "push", "/etc/passwd"],
                      ["cluster", "config", "--corosync_conf=/etc/passwd"], ["config", "checkpoint"], ["booth", "config"],
                      ["config", "backup", "/tmp/x"], ["cluster", "stop"], ["host", "order"], ["host", "journals"]):
            status, answer = self.do(*words)
            self.assertEqual(status, 403, (words, answer))


class Limits(unittest.TestCase):
    def raw(self, text):
        with tls().wrap_socket(socket.create_connection(("127.0.0.1", gate.port), timeout=60)) as connection:
            connection.sendall(text)
            return connection.recv(4096).split(b"\r\n")[0].decode()

    def test_a_long_head_is_refused(self):
        self.assertIn("431", self.raw(b"GET / HTTP/1.1\r\nX: " + b"x" * 9000 + b"\r\n\r\n"))

    def test_a_long_body_is_refused_before_it_is_sent(self):
        self.assertIn("413", self.raw(b"POST /api/v1/session HTTP/1.1\r\nContent-Length: 1048577\r\n\r\n"))

    def test_what_is_no_http_is_refused(self):
        self.assertIn("400", self.raw(b"\x00\x01\x02 nonsense\r\n\r\n"))

    def test_a_session_lets_a_few_wait_and_refuses_others_at_once(self):
        """Spoken to as by a gate that has no limits itself."""
        def frame(message):
            text = json.dumps(message).encode()
            return struct.pack(">I", len(text)) + text

        def request(number):
            return frame({"request": {"id": number, "method": "GET", "path": "/status", "query": "", "body": "", "if_match": "",
                                      "repetition": ""}})

        count = 200
        with socket.socket(socket.AF_UNIX) as session:
            session.settimeout(60)
            session.connect(gate.path("session.sock"))
            answers = session.makefile("rb")
            login = {"user": gate.user, "password": gate.password, "from": "test", "host_key": "", "host_name": "", "code": ""}
            session.sendall(frame({"login": login}) + b"".join(request(i + 1) for i in range(count)))
            statuses = {}
            while len(statuses) <= count:
                answer = json.loads(answers.read(*struct.unpack(">I", answers.read(4))))["response"]
                statuses[answer["id"]] = answer["status"]
        self.assertEqual([statuses[i] for i in range(5)], [200] * 5)
        self.assertEqual(set(statuses.values()), {200, 429})

    def test_json_has_a_depth(self):
        status, answer = Browser("127.0.0.6").ask("POST", "/api/v1/session", functools.reduce(lambda inner, _: [inner], range(100), 1))
        self.assertEqual(status, 400)
        self.assertIn("64 levels", answer["error"]["message"])

    def recover_a_resource(self):
        """Returns when the cluster has noticed by itself that one has failed, and it runs again."""
        gate.mainstay("property", "set", "stonith-enabled=false")
        gate.mainstay("resource", "create", "Recovered", "ocf:heartbeat:Dummy", f"state={gate.path('recovered')}", "op", "monitor",
                      "interval=1s", "--wait")
        os.unlink(gate.path("recovered"))
        while not os.path.exists(gate.path("recovered")):
            gate.mainstay("status")

    def test_slow_clients_delay_nobody(self):
        browser = Browser()
        self.assertEqual(browser.log_in()[0], 200)
        slow = []
        for i in range(200):
            connection = socket.create_connection(("127.0.0.1", gate.port), source_address=(f"127.0.1.{i % 250 + 1}", 0))
            connection.sendall(b"\x16")  # the first byte of a greeting, and no more
            slow.append(connection)
        self.assertEqual(browser.ask("GET", "/api/v1/status")[0], 200)
        self.recover_a_resource()
        for connection in slow:
            connection.close()


class Hosts(unittest.TestCase):
    """Only those who say that they are hosts are asked for a certificate."""

    def test_a_host_must_show_a_key(self):
        with self.assertRaises(OSError):
            with tls("mainstay-host/1").wrap_socket(socket.create_connection(("127.0.0.1", gate.port), timeout=60)) as host:
                host.sendall(b"GET /api/v1/version HTTP/1.1\r\n\r\n")
                if not host.recv(100):
                    raise ConnectionError("closed")

    def post(self, path, body):
        connection = connect(tls("mainstay-host/1", certificate=gate.path("gate/host.pem")))
        connection.request("POST", path, json.dumps(body))
        response = connection.getresponse()
        text = response.read()
        connection.close()
        return response.status, text.decode()

    def test_a_password_makes_a_host_known(self):
        order = {"verb": "show-conf", "arguments": []}
        self.assertEqual(self.post("/api/v1/hosts/self", order)[0], 403)
        login = {"user": gate.user, "password": "wrong", "name": "node9"}
        self.assertEqual(self.post("/api/v1/hosts", login)[0], 401)
        self.assertEqual(self.post("/api/v1/hosts", {**login, "password": gate.password})[0], 200)
        with open(gate.path("known-hosts")) as known:
            self.assertRegex(known.read(), "(?m)^node9 [0-9a-f]{64}$")
        status, outcome = self.post("/api/v1/hosts/self", order)
        self.assertEqual((status, json.loads(outcome)["exit_status"]), (200, 0))

    def test_an_invitation_does_so_once(self):
        secret = "0123456789abcdef"
        invitation = {"code": secret, "name": "node8"}
        self.assertEqual(self.post("/api/v1/hosts", invitation)[0], 401)
        gate.write("invitations/" + hashlib.sha256(secret.encode()).hexdigest(), str(1 << 60))  # when it ends
        self.assertEqual(self.post("/api/v1/hosts", {**invitation, "code": "f" + secret[1:]})[0], 401)
        self.assertEqual(self.post("/api/v1/hosts", invitation)[0], 200)
        self.assertEqual(self.post("/api/v1/hosts", invitation)[0], 401)
        with open(gate.path("known-hosts")) as known:
            self.assertIn("node8 ", known.read())

    def test_an_invitation_is_for_no_browser(self):
        self.assertEqual(Browser("127.0.0.7").ask("POST", "/api/v1/session", {"code": "0123456789abcdef", "name": "x"})[0], 400)


def main():
    global gate
    build = sys.argv.pop(1)
    if os.geteuid() != 0:
        print("skipped: only root can log in for others")
        return 77
    with GateProcess(build) as gate:
        done = unittest.main(exit=False).result
        if not done.wasSuccessful():
            with open(gate.path("log")) as log:
                print(log.read()[-10000:], file=sys.stderr)
    return 0 if done.wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())
