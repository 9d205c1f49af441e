# SPDX-License-Identifier: Apache-2.0
"""The native apache agent runs the server through systemd, and the script runs it directly."""

from comparison import FAILED, NOT_CONFIGURED, NOT_RUNNING, OK
from sequence import LIFE, Agent, Difference

# Without a ServerRoot, the script finds only files that are included by their whole path.
RESET = """[ -d pristine ] || cp -a /etc/apache2 pristine
pkill -KILL -x apache2; pkill -x sleep; systemctl stop apache2; systemctl reset-failed apache2
rm -rf /etc/apache2 /run/apache2/*.pid; cp -a pristine /etc/apache2
sed -i 's|Include ports|Include /etc/apache2/ports|' /etc/apache2/apache2.conf
printf '<Location /server-status>\\nSetHandler server-status\\n</Location>\\n' >>/etc/apache2/ports.conf"""
# When the server exits by itself, systemd runs a program of the same name.
SETTLE = "timeout 30 sh -c 'while [ $(systemctl is-active apache2) = deactivating ]; do sleep 0.02; done'"
GONE = "timeout 30 sh -c 'while pgrep -x apache2 -r R,S,D >/dev/null; do sleep 0.02; done'"


def observe_server(world):
    lines = world.shell(f"""{SETTLE}; pgrep -x apache2 -r R,S,D >/dev/null && echo runs; ss -Hltn | grep -o ':80[0-9]* '
                            pgrep -fx 'sleep 600' >/dev/null && echo bystander""", check=False).split()
    return {"server": sorted(set(lines) - {"bystander"}), "bystander": "bystander" in lines}


APACHE = Agent(
    "ocf:heartbeat:apache", "apache", observe_server, lambda world: world.shell(RESET, check=False), on_host=True, count=100,
    actions={**LIFE, "monitor@10": 1}, programs=("apache2", "curl"),
    ordinary=[{}, {"configfile": "/etc/apache2/apache2.conf"}, {"statusurl": "http://127.0.0.1/server-status"},
              {"testurl": "/index.html", "testregex10": "html"}],
    values={"configfile": ["/etc/apache2/missing.conf"], "port": ["80", "81"], "client": ["curl", "wget"],
            "testregex": ["Apache", "absent!"],
            "statusurl": ["http://localhost/server-status", "http://127.0.0.1/missing", "http://127.0.0.1:9/"],
            "testurl": ["/index.html", "/missing"], "testregex10": ["html", "absent!"], "options": ["-DX"]},
    fixed=("testregex",),
    changes={"killed": f"pkill -KILL -x apache2; {GONE}", "port changed": "sed -i 's/^Listen 80$/Listen 8080/' /etc/apache2/ports.conf",
             "configuration broken": "echo Nonsense >>/etc/apache2/ports.conf", "configuration removed": "rm /etc/apache2/apache2.conf",
             "PID file removed": "rm /run/apache2/apache2.pid",
             "PID reused": f"pkill -KILL -x apache2; {GONE}; {SETTLE}; mkdir -p /run/apache2; "
                           "sleep 600 >/dev/null 2>&1 & echo $! >/run/apache2/apache2.pid"},
    leftover=lambda parameters, state, changes: state["server"],
    differences=[
        Difference("ignores a PID file that does not name a web server process",
                   lambda d: d.has("PID reused") and d.their_state["server"] in ([], d.our_state["server"]) and d.our_state["bystander"]
                   and (d.answers(NOT_RUNNING, FAILED, NOT_CONFIGURED) or d.is_of("stop") and d.ours == OK
                        or d.is_of("start") and (d.ours == OK or d.theirs == OK and not d.their_state["server"]))),
        Difference("The state of the unit decides whether the server runs",
                   lambda d: d.has("PID file removed") and d.our_state["server"] and (d.ours == OK or d.theirs == NOT_RUNNING)),
        Difference("With `use_ipv6`, the agent still reaches a URL that has only an IPv4 address",
                   lambda d: "use_ipv6" in d.parameters and (d.ours, d.theirs) == (OK, FAILED)),
        Difference("monitors and stops a running server whose configuration has been changed or removed",
                   lambda d: d.has("port changed", "configuration removed") and d.ours == OK and d.their_state["server"]
                   and (not d.our_state["server"] if d.is_of("stop") else d.answers(OK, FAILED, NOT_RUNNING))),
    ])
