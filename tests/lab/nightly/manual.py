# SPDX-License-Identifier: Apache-2.0
"""Runs the commands of the manual that scenarios/first_cluster.py leaves out, and checks their effects.

The commands are read from the pages. Only example addresses, passwords and codes are replaced.
"""

import json
import re

import pytest

from harness import files, packages
from harness.events import Follower
from harness.manual import inline_command, typed_lines
from harness.running import ROOT
from scenarios.first_cluster import ADMINISTRATION, GUIDE, ONLINE, SECURITY, TROUBLESHOOTING, runs_on

AGENTS = "docs/ocf-agents.md"
CONCEPTS = "docs/concepts.md"
FENCING = "docs/fencing.md"
JSON = "docs/reference/json.md"
MONITORING = "docs/monitoring.md"
REMOTE = "docs/remote-management.md"
REST_API = "docs/reference/rest-api.md"

PACKAGES = f"{ROOT}/out/lab/packages"
PASSWORD = "correct-horse"
STATUS = "mainstay status"
BOTH_TRUSTED = ("node1: Online", "node2: Online")
CONNECTED = r"nodeid:\s+[12]:\s+connected"
KEY_DIGEST = "sha256sum /etc/corosync/authkey"

OCF_SCRIPT = """#!/bin/sh
state=/run/myapp-$OCF_RESOURCE_INSTANCE
case $1 in
  meta-data) cat <<END
<?xml version="1.0"?>
<resource-agent name="myapp" version="1.0">
  <version>1.1</version><longdesc lang="en">Example</longdesc><shortdesc lang="en">Example</shortdesc>
  <parameters><parameter name="config">
    <longdesc lang="en">File</longdesc><shortdesc lang="en">File</shortdesc><content type="string"/>
  </parameter></parameters>
  <actions>
    <action name="start" timeout="20s"/><action name="stop" timeout="20s"/><action name="monitor" timeout="20s" interval="10s"/>
    <action name="validate-all" timeout="5s"/><action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
END
  ;;
  start) touch "$state"; echo "$OCF_RESKEY_config" >>/run/myapp.starts ;;
  stop) rm -f "$state" ;;
  monitor) test -e "$state" || exit 7 ;;
  validate-all) ;;
  *) exit 3 ;;
esac
"""
INIT_SCRIPT = """#!/bin/sh
case $1 in
  start) touch /run/myapp.lsb ;;
  stop) rm -f /run/myapp.lsb ;;
  status) test -e /run/myapp.lsb || exit 3 ;;
esac
"""
WEBHOOK_SERVER = """import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.path, self.headers["Authorization"], self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(204)
        self.end_headers()
server = http.server.HTTPServer(("127.0.0.1", 8080), Handler)
print("listening", flush=True)
server.serve_forever()
"""


def replaced(line, pattern, replacement):
    line, count = re.subn(pattern, replacement, line)
    assert count, f"'{line}' does not contain /{pattern}/"
    return line


def with_bmc(lab, line):
    """Gives a command that creates a fence device the address and the credentials of the simulated BMC."""
    target = re.search(r"pcmk_host_list=(\w+)", line)
    return replaced(line, r"ip=\S+ username=\S+ password=\S+ lanplus=1", lab.bmcs.parameters(target.group(1))) if target else line


def check(admin, page, heading, *outputs, node="node1", code=0):
    """Runs a section's commands. Each is repeated until it prints the next of `outputs`, or runs once if that is None."""
    for line, expect in zip(typed_lines(page, heading), outputs, strict=True):
        if expect is None:
            admin.type(node, line, code=code)
        else:
            admin.type_until(node, line, code=code, expect=expect, timeout=30)


def start_cluster(admin):
    admin.type("node1", "mainstay cluster setup testcluster node1 node2 && mainstay cluster start --all --wait")
    admin.configure_fencing(["node1", "node2"])


def add_resources(admin):
    """Adds the resources of Getting started, on node1."""
    for line in typed_lines(GUIDE, "Add resources"):
        admin.type("node1", line)
    move_to(admin, "node1")


def move_to(admin, node):
    admin.type(node, f"mainstay resource ban VIP {'node2' if node == 'node1' else 'node1'}")
    admin.type_until(node, STATUS, expect=runs_on(node))
    admin.type(node, "mainstay resource clear VIP")


def rejoin(lab, admin, node):
    lab.bmcs.boot(node)
    admin.type(node, "mainstay cluster start")
    admin.type_until(node, STATUS, expect=ONLINE)


@pytest.mark.hosts("node1", "node2", "node3", "arbiter")
def test_administration(lab, admin):
    packages.fetch(("corosync-qdevice", "corosync-qnetd"), PACKAGES)
    lab.boot_all()
    start_cluster(admin)
    add_resources(admin)

    admin.chapter("Adding a node")
    for line in typed_lines(ADMINISTRATION, "Adding a node"):
        admin.type("node1", with_bmc(lab, line))
    admin.type_until("node3", STATUS, expect=(r"Online: \[ node1 node2 node3 \]", r"ipmi-node3\s.*Started node[12]", *runs_on("node1")))

    admin.chapter("Removing a node")
    check(admin, ADMINISTRATION, "Removing a node", None, None)
    admin.type_until("node2", STATUS, expect=(ONLINE, *runs_on("node1")), reject="node3")
    admin.type("node2", "mainstay config", reject="node3")
    admin.type("node3", "systemctl is-active corosync", code=3)

    admin.chapter("Adding a second link")
    add, = typed_lines(ADMINISTRATION, "Adding a second link")
    admin.type("node1", replaced(add, r"10\.1\.0\.", "192.168.56."))
    admin.type_until("node1", inline_command(ADMINISTRATION, "Adding a second link", "cfgtool"),
                     expect=rf"LINK ID 1(.*\n)+.*{CONNECTED}")

    admin.chapter("Adding a quorum device")
    for name, package in (("node1", "corosync-qdevice"), ("node2", "corosync-qdevice"), ("arbiter", "corosync-qnetd")):
        packages.install(lab.hosts[name], (package,), PACKAGES)
    lab.hosts["arbiter"].run("systemctl start corosync-qnetd")  # packages.install() starts no service.
    check(admin, ADMINISTRATION, "Adding a quorum device", None, (r"Total votes:\s+3", "Qdevice"))
    admin.type("node1", STATUS, expect=runs_on("node1"))
    admin.claim(not lab.bmcs.switched, "no node was fenced")


def diagnose_resources(lab, admin):
    admin.chapter("A resource restarts repeatedly")
    admin.type("node1", "systemctl kill --signal=SIGKILL apache2")
    check(admin, TROUBLESHOOTING, "A resource restarts repeatedly", "Web: monitor failed", "node1: 1", "VIP monitor every")
    admin.type("node1", inline_command(TROUBLESHOOTING, "A resource restarts repeatedly", "migration-threshold"))
    for count in (1, 2):
        admin.type_until("node1", f"{STATUS} --full", expect=(*runs_on("node1"), rf"fail-count={count}\b"))
        admin.type("node1", "mainstay resource enable Web --wait && systemctl kill --signal=SIGKILL apache2")
    admin.type_until("node1", STATUS, expect=runs_on("node2"))

    admin.chapter("A resource moved unexpectedly")
    check(admin, TROUBLESHOOTING, "A resource moved unexpectedly",
          r"Web: monitor failed on node1(.*\n)+.*Web started on node2", "-INFINITY", "root: .*migration-threshold")
    admin.type("node1", "mainstay resource cleanup Web")
    move_to(admin, "node1")

    admin.chapter("A resource fails to stop, and a shutdown hangs")
    files.write(lab.hosts["node2"].root, "/etc/init.d/myapp", INIT_SCRIPT, 0o755)
    admin.type("node1", "mainstay resource create App lsb:myapp op stop timeout=20s on-fail=block --force --disabled")
    admin.type("node1", "mainstay constraint location App avoids node1 && mainstay resource enable App --wait")
    admin.type("node2", "rm /run/myapp.lsb && mkdir /run/myapp.lsb")  # The script cannot remove a directory.
    with Follower(lab.hosts["node2"], "mainstay cluster stop && echo stopped") as stop:
        check(admin, TROUBLESHOOTING, "A resource fails to stop", r"App\s.*FAILED node2.*blocked", "App.*stop", node="node2")
        check(admin, TROUBLESHOOTING, "A shutdown hangs", "App stop on node2", "failed to stop: App.*event=shutdown_waiting", node="node2")
        admin.type("node2", "rmdir /run/myapp.lsb")
        admin.type("node1", inline_command(TROUBLESHOOTING, "A shutdown hangs", "resource cleanup"))
        stop.wait_line(lambda line: line == "stopped", 60, "the end of the shutdown")
    admin.type("node1", "mainstay resource delete App")
    rejoin(lab, admin, "node2")


def repair_corosync_key(admin):
    admin.chapter("A node with another corosync key does not join")
    good = admin.type("node1", KEY_DIGEST).out
    admin.type("node2", "mainstay cluster stop && head -c 256 /dev/urandom >/etc/corosync/authkey && mainstay cluster start")
    heading = "A node is offline or does not join"
    units, links, journal, *repair = typed_lines(TROUBLESHOOTING, heading)
    admin.type("node2", units, expect=r"Active: active \(running\)")
    admin.type("node2", links, code=None, expect=r"nodeid:\s+1:\s+disconnected")
    admin.type_until("node2", journal, expect=inline_command(TROUBLESHOOTING, heading, "Digest"))
    admin.type("node2", inline_command(TROUBLESHOOTING, heading, "sha256sum"), reject=good.split()[0])
    check(admin, TROUBLESHOOTING, "The cluster has no quorum", r"Quorate:\s+No", "disconnected", node="node2", code=None)
    for line in repair:
        admin.type("node1", line)
    admin.type_until("node2", STATUS, expect=(ONLINE, *runs_on("node1")))
    admin.type("node2", KEY_DIGEST, expect=good.split()[0])


def diagnose_daemons(admin):
    admin.chapter("mainstayd is not running on a node")
    heading = "mainstayd is not running on a node"
    admin.type("node2", "systemctl stop mainstayd")
    check(admin, TROUBLESHOOTING, heading, "Active: inactive", "Stopped mainstayd", node="node2", code=None)
    admin.type("node2", inline_command(TROUBLESHOOTING, heading, "systemctl start"))
    admin.type_until("node2", STATUS, expect=(ONLINE, *runs_on("node1")))

    admin.chapter("The diagnostic commands on a healthy cluster")
    for node in ("node1", "node2"):
        check(admin, TROUBLESHOOTING, "A resource is active on two nodes (split brain)", r"Web\s.*Started node1", CONNECTED, node=node)
    check(admin, TROUBLESHOOTING, "The status is stale", r"Active: active \(running\)", CONNECTED)
    check(admin, TROUBLESHOOTING, "Changes are slow or not durable", ONLINE, r"\d+% /")
    check(admin, TROUBLESHOOTING, "A change disappeared", "root: .*App.*: done", r"event=cib_|-- No entries --", code=None)
    check(admin, TROUBLESHOOTING, "Permission is denied", r"uid=0\(root\)", "ACLs are disabled", "root: .*: done")
    gates, ssh = typed_lines(TROUBLESHOOTING, "A command cannot reach another node")
    admin.type("node1", gates, code=None, expect="node2: (Offline|Unable to authenticate)")
    admin.type("node1", ssh)


def repair_fencing(lab, admin):
    admin.chapter("Fencing fails, and is confirmed manually")
    *diagnosis, fence, clean_up, confirm = typed_lines(TROUBLESHOOTING, "Fencing fails")
    move_to(admin, "node2")
    lab.bmcs.end("node2")
    lab.hosts["node2"].power_off()
    admin.type_until("node1", "mainstay stonith history", expect="reboot of node2 .*failed", timeout=120)
    outputs = (("node2.*UNCLEAN", "ipmi-node2"), "reboot of node2 .*failed", "pcmk_host_list=node2", None, "ipmi-node2")
    for line, expect in zip(diagnosis, outputs, strict=True):
        admin.type("node1", line, code=None, expect=expect or ())
    admin.type("node1", f"{confirm} {inline_command(TROUBLESHOOTING, 'Fencing fails', '--force')}")
    admin.type_until("node1", STATUS, expect=(r"OFFLINE: \[ node2 \]", *runs_on("node1")))

    admin.chapter("The device works again")
    lab.bmcs.start("node2")
    rejoin(lab, admin, "node2")
    before = len(lab.bmcs.switched)
    admin.type("node1", fence)
    admin.claim(("node2", "off") in lab.bmcs.switched[before:], "the BMC powered off node2")
    admin.type("node1", clean_up)
    admin.type_until("node1", STATUS, expect=r"ipmi-node2\s.*Started node1")

    admin.chapter("A node was fenced unexpectedly")
    rejoin(lab, admin, "node2")
    history, events, survivor, last_boot = typed_lines(TROUBLESHOOTING, "A node was fenced unexpectedly")
    admin.type("node1", history, expect="reboot of node2 .*successful")
    admin.type("node1", events, expect="node2.*fenc|fenc.*node2")
    admin.type("node1", survivor, expect=r"Members left: 2|left: 2")
    admin.type("node2", last_boot, expect="mainstayd")


def test_troubleshooting(lab, admin):
    lab.boot_all()
    start_cluster(admin)
    add_resources(admin)
    diagnose_resources(lab, admin)
    repair_corosync_key(admin)
    diagnose_daemons(admin)
    admin.claim(not lab.bmcs.switched, "no node was fenced")
    repair_fencing(lab, admin)


def with_password(line):
    return f"printf '{PASSWORD}\\n{PASSWORD}\\n' | {line}" if re.match("passwd|mainstay host auth", line) else line


def set_up_without_ssh(lab, admin):
    admin.chapter("Enabling the API server")
    enable = typed_lines(REMOTE, "Enabling the API server")
    admin.claim(typed_lines("docs/web-ui.md", "Enabling the web UI") == enable, "the same commands enable the web UI")
    for name, host in lab.hosts.items():
        host.run("systemctl disable --now ssh")
        for line in enable:
            admin.type(name, with_password(line))
    admin.type("node2", "curl -sk https://node1:2224/", expect="<title>mainstay</title>")

    admin.chapter("The setup keeps a known host that is not a node")
    authenticate, set_up, other_port = typed_lines(REMOTE, "Authenticating with a password")
    admin.type("node1", with_password(authenticate), expect=("node1: Authorized", "node2: Authorized"))
    admin.type("node1", with_password("mainstay host auth outsider addr=192.168.56.3"))
    admin.type("node1", set_up, reject="was removed from the known hosts")
    admin.type("node1", "mainstay status pcsd outsider", expect="outsider: Online")
    admin.type("node2", "mainstay cluster start --all --wait", expect="node1: Started")
    admin.configure_fencing(["node1", "node2"])

    admin.chapter("An API server on another port")
    files.write(lab.hosts["node2"].root, "/etc/systemd/system/mainstay-gate.socket.d/port.conf",
                "[Socket]\nListenStream=\nListenStream=2225\n")
    restart = "systemctl daemon-reload && systemctl stop mainstay-gate.socket mainstay-gate && systemctl start mainstay-gate.socket"
    admin.type("node2", restart)
    admin.type("node1", "mainstay status pcsd", code=None, expect="node2: Offline")
    admin.type("node1", with_password(replaced(other_port, r"10\.0\.0\.", "192.168.56.")))
    admin.type("node1", "mainstay status pcsd", expect=BOTH_TRUSTED)
    admin.type("node2", f"rm -r /etc/systemd/system/mainstay-gate.socket.d && {restart}")

    admin.chapter("Revoking access, and an invitation")
    check(admin, REMOTE, "Revoking access", None)
    admin.type("node2", "mainstay cluster stop node1 --via gate", code=1, expect="not authorized")
    invite, accept = typed_lines(REMOTE, "Authenticating with an invitation")
    printed = admin.type("node2", invite).out.splitlines()[-1]
    admin.claim(replaced(accept, r"\S+…$", printed.split()[-1]) == printed, "the page shows the printed command")
    admin.type("node1", printed, expect="node2: Authorized")
    admin.type("node2", "mainstay status pcsd", expect=BOTH_TRUSTED)


def use_rest_api(lab, admin):
    admin.chapter("The REST API")
    *definitions, log_in, log_out = typed_lines(REST_API, "Authentication")

    def script(*lines):
        return "\n".join([*definitions, *lines])

    def response(*lines):
        return json.loads(admin.type("node2", script(*lines)).out)

    status, explain, history = typed_lines(REST_API, "Query the cluster")
    admin.type("node2", script(f"{status} -i"), expect="^HTTP/1.1 401")
    admin.type("node2", script(replaced(log_in, "PASSWORD", PASSWORD)), expect="hacluster")
    admin.claim(response(status)["cluster"]["name"] == "testcluster", "the status has the cluster's name")
    admin.type("node2", script(f"{explain} --fail"), expect='"Web"')
    admin.type("node2", script(f"{history} --fail"), expect="Web")

    plan, command, *conditional = typed_lines(REST_API, "Run a command")
    admin.claim(response(plan)["plan"], "the dry run returns a plan")
    admin.type("node1", STATUS, expect=ONLINE, reject="standby")
    watch, = typed_lines(REST_API, "Watch for changes")
    with Follower(lab.hosts["node2"], script(watch)) as events:
        events.wait_line(lambda line: line == "event: changed", 30, "the first event")
        admin.claim("version" in response(command), "the command returns the new version")
        events.wait_line(lambda line: line == "event: changed", 30, "the event of the change")
    admin.type_until("node1", STATUS, expect="node2: standby")
    admin.type("node1", "mainstay audit", expect="hacluster.*kernel update")
    admin.type("node1", "mainstay node unstandby node2 && mainstay resource enable Web --wait")
    admin.claim("version" in response(*conditional), "the conditional command returns the new version")
    admin.type_until("node1", STATUS, expect=r"Web\s.*Stopped \(disabled\)")
    admin.type("node1", "mainstay resource enable Web --wait")
    admin.type("node2", script(log_out, f"{status} -i"), expect="HTTP/1.1 401")


def replace_keys(admin):
    admin.chapter("TLS certificates")
    admin.type("node1", "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=site -keyout site.key -out site.crt 2>/dev/null")
    check(admin, SECURITY, "TLS certificates", None, None)
    for node in ("node1", "node2"):
        admin.type("node1", f"openssl s_client -connect {node}:2224 </dev/null 2>/dev/null | grep ^subject", expect="CN ?= ?site")

    admin.chapter("Node keys")
    digest = "sha256sum /var/lib/mainstay-gate/host.pem"
    compare = inline_command(SECURITY, "Node keys", "status pcsd")
    old = admin.type("node2", digest).out.split()[0]
    admin.type("node2", inline_command(SECURITY, "Node keys", "mainstay host rekey"))
    admin.type("node2", digest, reject=old)
    admin.type("node1", compare, expect=BOTH_TRUSTED)
    admin.say("node2 loses its key, as in a reinstallation")
    admin.type("node2", "systemctl stop mainstay-gate && rm /var/lib/mainstay-gate/host.pem")
    admin.type("node1", compare, code=None, reject="node2: Online")
    admin.type("node1", with_password(inline_command(SECURITY, "Node keys", "--replace")))
    admin.type("node1", compare, expect=BOTH_TRUSTED)

    admin.chapter("A compromised node")
    for node in ("node1", "node2"):
        admin.type(node, "systemctl start ssh")
    old = admin.type("node1", KEY_DIGEST).out.split()[0]
    check(admin, SECURITY, "A compromised node", None, None, None, None)
    admin.type_until("node1", STATUS, expect=(ONLINE, *runs_on("node[12]")))
    new = admin.type("node1", KEY_DIGEST, reject=old).out.split()[0]
    admin.type("node2", KEY_DIGEST, expect=new)
    admin.type("node2", "mainstay cluster stop node1 --via gate", code=1, expect="not authorized")


@pytest.mark.hosts("node1", "node2", "outsider")
def test_remote_management(lab, admin):
    lab.boot_all()
    set_up_without_ssh(lab, admin)
    add_resources(admin)
    use_rest_api(lab, admin)
    replace_keys(admin)


def start_standalone(lab, admin):
    lab.boot_all()
    admin.type("node1", "systemctl start mainstayd")
    admin.type_until("node1", STATUS, expect=r"Online: \[ node1 \]")
    check(admin, FENCING, "Fencing", None)
    admin.type("node1", "mainstay property config", expect="stonith-enabled.*false")


@pytest.mark.hosts("node1")
def test_agents(lab, admin):
    packages.fetch(("nginx",), PACKAGES)
    start_standalone(lab, admin)
    host = lab.hosts["node1"]
    packages.install(host, ("nginx",), PACKAGES)
    check(admin, AGENTS, "Agent classes", "ocf:heartbeat:nginx", "configfile")

    admin.chapter("OCF scripts")
    files.write(host.root, "/root/myapp", OCF_SCRIPT)
    check(admin, AGENTS, "OCF scripts", None, None)
    admin.type_until("node1", STATUS, expect=r"Proxy\s.*Started node1")
    admin.type("node1", "curl -sI http://localhost/", expect="^Server: nginx")
    admin.type("node1", "mainstay resource delete Proxy && mainstay resource list", expect="ocf:local:myapp")

    admin.chapter("A systemd unit")
    check(admin, "docs/reference/agents.md", "systemd", None)
    admin.type_until("node1", "systemctl is-active nginx")

    admin.chapter("LSB init scripts")
    files.write(host.root, "/etc/init.d/myapp", INIT_SCRIPT, 0o755)
    check(admin, AGENTS, "LSB init scripts", None)
    admin.type_until("node1", STATUS, expect=r"App\s.*Started node1")
    admin.type("node1", "ls /run/myapp.lsb")

    admin.chapter("Native agent or script")
    create, show = typed_lines(CONCEPTS, "Resources")[0], typed_lines(CONCEPTS, "Event-driven monitoring")[0]
    admin.type("node1", create)
    admin.type_until("node1", show, expect=("migration-threshold=3", "Monitoring: events"))
    check(admin, "docs/reference/agents.md", "Native agents", "cidr_netmask")
    check(admin, AGENTS, "Native agent or script", None, None)
    admin.type_until("node1", show, expect="Monitoring: polling")
    admin.type_until("node1", "ip -brief -4 addr show eth1", expect=r"192\.168\.56\.10/")

    admin.chapter("Testing a script")
    for line in typed_lines(AGENTS, "Testing a script"):
        admin.type("node1", line, expect="^ok +start succeeds$")
    admin.type("node1", "cat /run/myapp.starts", expect="^/etc/myapp.conf$")


@pytest.mark.hosts("node1")
def test_alerts_and_metrics(lab, admin):
    start_standalone(lab, admin)
    host = lab.hosts["node1"]

    admin.chapter("Alerts")
    host.run("install -m 755 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /usr/local/lib/alert_smtp.sh")
    files.write(host.root, "/usr/local/bin/sendmail", "#!/bin/sh\ncat >>/var/lib/mails\n", 0o755)
    host.run("install -o hacluster /dev/null /var/lib/mails")
    files.write(host.root, "/root/webhook.py", WEBHOOK_SERVER)
    create, recipient, show, create_hook, hook_recipient = typed_lines(MONITORING, "Alerts")
    hook_recipient = replaced(hook_recipient, "https://[^/]+", "http://127.0.0.1:8080")
    for line in (create, recipient, replaced(create_hook, "…", "token"), hook_recipient):
        admin.type("node1", line)
    admin.type("node1", show, expect=("Alert: mail", "Alert: chat", "admin@example.com"))
    with Follower(host, "python3 webhook.py") as server:
        server.wait_line(lambda line: line == "listening", 30, "the start of the webhook server")
        admin.type("node1", "mainstay resource create Web systemd:apache2 op monitor interval=1s --wait")
        server.wait_line(lambda line: re.match('/hooks/cluster Bearer token {.*"text".*Web', line), 30, "the webhook request")
    admin.type_until("node1", "cat /var/lib/mails", expect=("^From: cluster@example.com", "^To: admin@example.com", "'start' for 'Web'"))

    admin.chapter("Metrics")
    enable, scrape = typed_lines(MONITORING, "Metrics")
    admin.type("node1", enable)
    admin.type_until("node1", scrape, expect=('^mainstay_resource_down{resource="Web"} 0$', "^mainstay_health 0$"))
    record = '{"subject": "config restore", "command": ["config", "restore", "a b"], "node": "node1", "saved": ""}'
    files.write(host.root, "/root/record", record)
    admin.type("node1", "cp /root/record /var/lib/mainstay/unfinished-command && mainstay status", expect="mainstay config restore 'a b'$")
    admin.type("node1", scrape, expect="^mainstay_health 1$")


def test_fence_devices(lab, admin):
    lab.boot_all()
    token = "corosync-cmapctl -g runtime.config.totem.token"

    admin.chapter("corosync timeouts")
    set_up, fast, default = typed_lines(FENCING, "corosync timeouts")
    admin.type("node1", set_up)
    admin.type("node2", "cat /etc/corosync/corosync.conf", expect="token: 500$")
    admin.type("node1", "mainstay cluster start --all --wait")
    for line, milliseconds in ((default, 3000), (fast, 500), (default, 3000)):
        admin.type("node1", line)
        admin.type_until("node2", token, expect=f"= {milliseconds}$")

    admin.chapter("Configuring fence devices")
    listing, describe, *configure = typed_lines(FENCING, "Configuring fence devices")
    admin.type("node1", listing, expect="fence_ipmilan")
    admin.type("node1", describe, expect="lanplus")
    for line in configure:
        if "pdu-a" in line:
            for strip in ("pdu-a", "pdu-b"):
                admin.type("node1", f"mainstay stonith create {strip} fence_dummy status_file=/run/{strip} pcmk_host_list=node1")
        admin.type("node1", with_bmc(lab, line))
    admin.type_until("node1", STATUS, expect=(r"ipmi-node1\s.*Started node2", r"ipmi-node2\s.*Started node1"))
    admin.type("node1", "mainstay config", expect=("priority-fencing-delay.*15s", "Level 1 - ipmi-node1", "Level 2 - pdu-a,pdu-b"))

    admin.chapter("The examples of Concepts")
    add_resources(admin)
    check(admin, CONCEPTS, "Scores and stickiness", "stickiness")
    check(admin, CONCEPTS, "Transitions", r"Web.*node2", r"Web.*node2")
    admin.type("node1", STATUS, expect=(ONLINE, *runs_on("node1")))

    admin.chapter("Testing fencing")
    check(admin, FENCING, "Testing fencing", None, "Node node2 would be fenced", None)
    admin.claim(lab.bmcs.switched[:1] == [("node2", "off")], "the BMC powered off node2")
    check(admin, FENCING, "Fencing history", "reboot of node2 by node1 .*successful")
    check(admin, JSON, "JSON output", r"\A(?!null)\w+$", r"\Anode2$")
    rejoin(lab, admin, "node2")
