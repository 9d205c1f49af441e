# SPDX-License-Identifier: Apache-2.0
"""redfish_mock.py ADDRESS FOLDER USER PASSWORD: a Redfish service for one system, whose switch is the program FOLDER/power.

Prints one line when it listens, and lists the requests in FOLDER/requests. If FOLDER/status exists, each response has that status.
"""

import base64
import http.server
import json
import pathlib
import ssl
import subprocess
import sys

SYSTEM = "/redfish/v1/Systems/1"
RESET = SYSTEM + "/Actions/ComputerSystem.Reset"
ADDRESS, FOLDER, USER, PASSWORD = sys.argv[1:]


def power(*words):
    return subprocess.run([f"{FOLDER}/power", *words], capture_output=True, text=True, check=True).stdout


class Service(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1

    def answer(self, status, document=None):
        with open(f"{FOLDER}/requests", "a", encoding="utf-8") as requests:
            print(self.command, self.path, file=requests)
        if (forced := pathlib.Path(FOLDER, "status")).exists():
            status, document = int(forced.read_text(encoding="ascii")), None
        body = json.dumps(document or {}).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def is_authorized(self):
        return self.headers["Authorization"] == "Basic " + base64.b64encode(f"{USER}:{PASSWORD}".encode()).decode()

    def do_GET(self):
        if not self.is_authorized():
            self.answer(401)
        elif self.path == "/redfish/v1":
            self.answer(200, {"Systems": {"@odata.id": "/redfish/v1/Systems"}})
        elif self.path == "/redfish/v1/Systems":
            self.answer(200, {"Members": [{"@odata.id": SYSTEM}]})
        elif self.path == SYSTEM:
            self.answer(200, {"PowerState": "On" if power("get", "power") == "power:1\n" else "Off",
                              "Actions": {"#ComputerSystem.Reset": {"target": RESET}}})
        else:
            self.answer(404)

    def do_POST(self):
        wanted = {"On": "1", "ForceOff": "0"}.get(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["ResetType"])
        if self.is_authorized() and self.path == RESET and wanted:
            power("set", "power", wanted)
            self.answer(200)
        else:
            self.answer(400)

    def log_message(self, *_):
        pass


def main():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{FOLDER}/certificate.pem", f"{FOLDER}/key.pem")
    server = http.server.ThreadingHTTPServer((ADDRESS, 443), Service)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    print("ready", flush=True)
    server.serve_forever()


main()
