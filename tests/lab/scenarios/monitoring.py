# SPDX-License-Identifier: Apache-2.0
"""Those who watch a cluster of two: Pacemaker's sample alert agent, a scrape as Prometheus does it, users with and without rights."""

SAMPLE = "/usr/share/pacemaker/alerts/alert_file.sh.sample"
AGENT = "/usr/local/bin/alert_file.sh"
TOLD = "/var/lib/mainstay-told"
ATTRIBUTES = (f'<alert id="attributes" path="{AGENT}"><select><select_attributes/></select>'
              f'<recipient id="attributes-recipient" value="{TOLD}/attributes"/></alert>')


def alerts(lab, admin):
    admin.chapter("Pacemaker's sample agent is told of operations")
    for host in lab.hosts.values():
        host.run(f"install -m 755 {SAMPLE} {AGENT} && install -d -o hacluster {TOLD}")
    admin.type("node1", f"mainstay alert create id=file path={AGENT}")
    admin.type("node1", f"mainstay alert recipient add file value={TOLD}/events")
    admin.type("node1", f"/usr/libexec/mainstay/crm/cibadmin --create --scope alerts --xml-text '{ATTRIBUTES}'")
    admin.type("node1", "mainstay resource create Web systemd:apache2 op monitor interval=1s --wait")
    admin.type("node1", "mainstay status", expect=r"Web\s.*Started node1")
    admin.type_until("node1", f"cat {TOLD}/events", expect=r"Resource operation 'start' for 'Web' on 'node1': ok$")
    admin.type("node1", "systemctl kill --signal=SIGKILL apache2")
    admin.type_until("node1", f"cat {TOLD}/events", expect=r"Resource operation 'monitor \(1000\)' for 'Web' on 'node1': not running$")
    admin.type("node1", f"stat -c %U {TOLD}/events", expect="^hacluster$")

    admin.chapter("Of attributes")
    admin.type("node2", "/usr/libexec/mainstay/crm/attrd_updater -n colour -U red")
    admin.type_until("node1", f"cat {TOLD}/attributes", expect="Attribute 'colour' on node 'node2' was updated to 'red'$")

    admin.chapter("Of a host that is lost and comes back")
    lab.hosts["node2"].power_off()
    admin.type_until("node1", f"cat {TOLD}/events", expect="Node 'node2' is now 'lost'$")
    admin.type_until("node1", "mainstay stonith history", expect="reboot of node2 .* successful")
    lab.bmcs.boot("node2")
    admin.type("node1", "mainstay cluster start --all")
    admin.type_until("node1", f"cat {TOLD}/events", expect="Node 'node2' is now 'member'$")
    admin.type_until("node1", "mainstay status", expect=r"\* Online: \[ node1 node2 \]")


def metrics(admin):
    admin.chapter("Metrics, off until enabled")
    scrape = "curl -sS --fail http://node1:9664/metrics"
    admin.type("node2", scrape, code=7)
    admin.type("node1", "systemctl enable --now mainstay-metrics.socket")
    admin.type_until("node2", scrape, expect=(
        r'^ha_cluster_pacemaker_nodes{node="node2",status="online",type="member"} 1$',
        r'^ha_cluster_pacemaker_resources{agent="systemd:apache2".*node="node1",resource="Web",role="started",status="active"} 1$',
        r'^ha_cluster_corosync_quorate 1$', r'^ha_cluster_corosync_quorum_votes{type="total_votes"} 2$',
        r'^ha_cluster_corosync_member_votes{local="true",node="node1",node_id="1"} 1$',
        r'^ha_cluster_corosync_rings{address="172.16.0.1",node_id="1",number="0",ring_id=".*"} 1$',
        r'^ha_cluster_scrape_success{collector="pacemaker"} 1$', r'^ha_cluster_scrape_success{collector="corosync"} 1$',
        r'^mainstay_failures_total{operation="monitor",resource="Web",result="not running"} 1$',
        r'^mainstay_recovery_duration_seconds_count{resource="Web"} 1$',
        "^mainstay_membership_changes_total [23]$"))  # The first join counts if node1 was faster.
    admin.type("node1", "systemctl enable --now mainstay-checks.socket")
    for path, code in (("resources/Web/started", 200), ("metrics", 404)):
        admin.type("node2", f"curl -s -w '%{{http_code}}' http://node1:9665/{path}", expect=f"^{code}$")
    drop_ins(admin, scrape)


def drop_ins(admin, scrape):
    admin.chapter("The drop-ins of the socket and of the service's template apply")

    def configure(unit, settings):
        directory = f"/etc/systemd/system/{unit}.d"
        admin.type("node1", f"mkdir -p {directory} && printf '{settings}' >{directory}/own.conf && systemctl daemon-reload")
        admin.type("node1", "systemctl restart mainstay-metrics.socket")

    configure("mainstay-metrics@.service", r"[Service]\nEnvironment=MAINSTAY_SOCKET=/run/missing\n")
    admin.type("node2", scrape, expect=r'^ha_cluster_scrape_success{collector="pacemaker"} 0$')
    for limit in ("MaxConnections", "MaxConnectionsPerSource"):
        configure("mainstay-metrics.socket", rf"[Socket]\n{limit}=2\n")
        admin.type("node2", f"bash -c 'exec 3<>/dev/tcp/node1/9664 4<>/dev/tcp/node1/9664; ! {scrape}'", expect=r"curl: \(5[256]\)")
        admin.type_until("node2", f"bash -c 'exec 3<>/dev/tcp/node1/9664; {scrape} -o /dev/null'")


def rights(lab, admin):
    admin.chapter("Users have the rights that the configuration gives them")
    for host in lab.hosts.values():
        host.run("useradd --groups haclient alice && useradd --groups haclient bob")
    admin.type("node1", "mainstay acl role create operator read xpath /cib write xpath \"//nvpair[@name='maintenance-mode']\"")
    admin.type("node1", "mainstay acl user create alice operator")
    admin.type("node1", "runuser -u bob -- mainstay property set batch-limit=7")
    admin.type("node1", "mainstay acl enable")
    admin.type("node2", "runuser -u alice -- mainstay status", expect=r"Web\s.*Started node1")
    admin.type("node2", "runuser -u alice -- mainstay property set maintenance-mode=true")
    admin.type("node2", "runuser -u alice -- mainstay property set maintenance-mode=false")
    for user, line in (("alice", "resource delete Web"), ("alice", "property set enable-acl=false"), ("alice", "stonith fence node1"),
                       ("bob", "property set maintenance-mode=true")):
        admin.type("node2", f"runuser -u {user} -- mainstay {line}", code=1, expect=f"ACLs do not allow {user}|does not exist")
    admin.type("node2", "runuser -u bob -- mainstay cib", reject="apache2|Web")
    admin.type("node1", "mainstay acl role create limited read xpath /cib deny xpath \"//primitive[@class='stonith']\"")
    admin.type("node1", "mainstay acl user create bob limited")
    partial = "Warning: ACLs hide a part of the configuration, so this result may be wrong"
    for line in ("verify", "check", "plan --node-down node1", "resource disable Web --plan"):
        admin.type("node2", f"runuser -u bob -- mainstay {line} || true", expect=partial)
    admin.type("node2", "mainstay plan --node-down node1", reject=partial)
    admin.type("node2", "mainstay audit", expect=(
        "alice: .*maintenance-mode=true.*: done", "alice: .*: denied", "bob: .*: denied"))


def test_monitoring(lab, admin):
    lab.boot_all()
    admin.chapter("Two hosts")
    admin.type("node1", "mainstay cluster setup testcluster node1 node2 --start")
    admin.type_until("node1", "mainstay status", expect=r"\* Online: \[ node1 node2 \]")
    admin.configure_fencing(["node1", "node2"])
    alerts(lab, admin)
    metrics(admin)
    rights(lab, admin)
