# SPDX-License-Identifier: Apache-2.0
"""A fenced cluster with a virtual IP address and a web server, for the tests of checks, drills and rolling reboots."""

import json
import shlex

VIP = "192.168.56.10"
PASSWORD = "correct-horse"


def create(admin, nodes, options="--start --enable"):
    """The resources run on the last node."""
    admin.type(nodes[0], f"mainstay cluster setup testcluster {' '.join(nodes)} {options} --wait=90")
    admin.type_until(nodes[0], "mainstay status", expect=rf"Online: \[ {' '.join(nodes)} \]")
    admin.configure_fencing(nodes)
    admin.type(nodes[0], f"mainstay resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=3s --group Site")
    unit = admin.lab.hosts[nodes[0]].web_unit
    admin.type(nodes[0], f"mainstay resource create Web systemd:{unit} op monitor interval=10s --group Site --wait=90")
    admin.type(nodes[0], f"mainstay resource move-with-constraint Site {nodes[-1]} --wait=90 && mainstay resource clear Site --wait=90")


def configuration(admin, node):
    """The configuration section, without the version."""
    return admin.lab.hosts[node].run("mainstay cib | sed -n '/<configuration>/,/<.configuration>/p'").out


def add_user(admin, name, permissions):
    """A member of haclient on node1, restricted to one ACL role."""
    admin.type("node1", f"useradd -G haclient {name} && echo {name}:{PASSWORD} | chpasswd && systemctl start mainstay-gate.socket")
    admin.type("node1", f"mainstay acl role create of-{name} {permissions} && mainstay acl user create {name} of-{name} && "
                        "mainstay acl enable")


def request(admin, user, path, words=None):
    """Logs in to the REST API of node1. Returns the status and the body of a GET, or of a POST of the command `words`."""
    curl = f"curl -sSk -b {user}.jar -c {user}.jar -H 'Origin: https://node1:2224' -H 'Content-Type: application/json'"
    host = admin.lab.hosts["node1"]
    host.run(f"{curl} -f -d {shlex.quote(json.dumps({'user': user, 'password': PASSWORD}))} https://node1:2224/api/v1/session")
    data = f"-d {shlex.quote(json.dumps({'words': words}))}" if words else ""
    output = host.run(f"{curl} {data} -w '\\n%{{http_code}}' https://node1:2224/api/v1{path}", timeout=300).out
    admin.say(f"{user}: {path} {words or ''}\n{output}")
    body, status = output.rsplit("\n", 1)
    return int(status), json.loads(body)
