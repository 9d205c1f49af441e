# SPDX-License-Identifier: Apache-2.0
"""The agents that shell_agents.py takes through their lives: each a value."""

from dataclasses import dataclass, field

from harness.shared_disk import DISK


@dataclass(frozen=True)
class Agent:
    """`pid_file` is the service's; where it has none, `alive`, `breaks` and `identity` are shell commands of their own."""

    type: str
    packages: tuple = ()
    parameters: str = ""
    pid_file: str = ""
    shape: str = ""             # "", "clone", "promotable"
    clone_meta: str = ""
    monitor: str = ""           # more operations: "monitor interval=4s role=Promoted"
    with_address: bool = False  # a member of a group, behind an address
    prepare: str = ""           # on each host, before
    alive: str = ""             # succeeds on a host where the service runs
    breaks: str = ""            # makes it fail
    identity: str = ""          # says the same as long as it was not started anew
    standard: str = "ocf:heartbeat"  # or "systemd"
    note: str = ""              # what its row in the table says beside its type
    own_faults: dict = field(default_factory=dict)  # step of the cluster's life: what the script does wrong

    def __post_init__(self):
        if self.pid_file:
            object.__setattr__(self, "alive", self.alive or f"kill -0 $(head -1 {self.pid_file})")
            object.__setattr__(self, "breaks", self.breaks or f"kill -KILL -- -$(ps -o pgid= $(head -1 {self.pid_file}) | tr -d ' ')")
            object.__setattr__(self, "identity", self.identity or f"head -1 {self.pid_file}")

    @property
    def name(self):
        return f"{self.standard}:{self.type}"

    @property
    def is_script(self):
        return self.standard.startswith("ocf:")

    @property
    def title(self):
        return self.type + (f" ({self.note})" if self.note else "")

    @property
    def form(self):
        return self.shape or ("group" if self.with_address else "primitive")

    @property
    def shape_words(self):
        return f"{self.shape} {self.clone_meta} " if self.shape else ""


def on_port(port):
    return f"timeout 2 bash -c '</dev/tcp/127.0.0.1/{port}'"


POSTGRES = "/var/lib/postgresql/15/main"
AGENTS = (
    Agent("IPaddr2", parameters="ip=192.168.56.78 cidr_netmask=24", alive="ip -brief addr show eth1 | grep 192.168.56.78/",
          breaks="ip addr del 192.168.56.78/24 dev eth1", identity="ip -brief addr show eth1 | grep -o 192.168.56.78/24"),
    Agent("Filesystem", parameters="device=/srv/data directory=/mnt/data fstype=none options=bind",
          prepare="mkdir -p /srv/data /mnt/data", alive="mountpoint /mnt/data", breaks="umount /mnt/data",
          identity="grep -o '^[0-9]* .* /mnt/data ' /proc/self/mountinfo"),
    Agent("Filesystem", parameters=f"device={DISK} directory=/mnt/disk fstype=ext4", note="a disk that both hosts see",
          prepare=f"mkdir -p /mnt/disk; blkid {DISK} || mke2fs -q -t ext4 {DISK}", alive="mountpoint /mnt/disk",
          breaks="umount /mnt/disk", identity="grep -o '^[0-9]* .* /mnt/disk ' /proc/self/mountinfo"),
    Agent("haproxy", ("haproxy",), "", "/run/haproxy.pid", "clone", with_address=True, standard="systemd",
          prepare="printf 'listen web\n bind :8080\n mode http\n server self 127.0.0.1:80\n' > /etc/haproxy/haproxy.cfg"),
    Agent("apache", ("apache2",), "configfile=/etc/apache2/apache2.conf", "/run/apache2/apache2.pid", with_address=True),
    Agent("nginx", ("nginx",), "configfile=/etc/nginx/nginx.conf httpd=/usr/sbin/nginx", "/run/nginx.pid", with_address=True),
    Agent("mysql", ("mariadb-server",), "", "/run/mysqld/mysqld.pid", with_address=True,
          prepare="install -d -o mysql -g mysql /var/log/mysql"),
    Agent("pgsql", ("postgresql",), f"pgctl=/usr/lib/postgresql/15/bin/pg_ctl pgdata={POSTGRES} "
          "config=/etc/postgresql/15/main/postgresql.conf socketdir=/run/postgresql",
          f"{POSTGRES}/postmaster.pid", with_address=True,
          prepare=f"[ -d {POSTGRES} ] || {{ rm -rf /etc/postgresql/15/main; pg_createcluster 15 main; }}"),
    Agent("redis", ("redis-server",), "", "/run/redis/redis-server.pid", "promotable", "notify=true",
          monitor="monitor interval=4s role=Promoted",
          prepare="sed -i 's/^bind .*/bind 0.0.0.0/; s/^protected-mode .*/protected-mode no/' /etc/redis/redis.conf"),
    Agent("Squid", ("squid", "net-tools"), "squid_exe=/usr/sbin/squid squid_conf=/etc/squid/squid.conf "
          "squid_pidfile=/run/squid.pid squid_port=3128", "/run/squid.pid"),
    Agent("postfix", ("postfix",), "", "/var/spool/postfix/pid/master.pid"),
    Agent("dovecot", ("dovecot-imapd",), "", "/run/dovecot/master.pid",
          prepare="sed -i 's/^ssl = .*/ssl = no/; /^ssl_[ck]/d' /etc/dovecot/conf.d/10-ssl.conf"),
    Agent("named", ("bind9", "bind9-host"), "named_config=/etc/bind/named.conf named_user=bind", "/run/named/named.pid"),
    Agent("slapd", ("slapd", "ldap-utils"), "config=/etc/ldap/slapd.d user=openldap group=openldap "
          "pidfile=/run/slapd/slapd.pid", "/run/slapd/slapd.pid",
          prepare="install -d -o openldap -g openldap /run/slapd"),
    Agent("rsyncd", ("rsync",), "conffile=/etc/rsyncd.conf", "/run/rsyncd.pid",
          prepare="printf 'pid file = /run/rsyncd.pid\\nuse chroot = no\\n' > /etc/rsyncd.conf",
          breaks="kill $(cat /run/rsyncd.pid)"),  # a killed one leaves a pid file, over which the script does not start
    Agent("proftpd", ("proftpd-core",), "conffile=/etc/proftpd/proftpd.conf pidfile=/run/proftpd.pid", "/run/proftpd.pid"),
    Agent("varnish", ("varnish",), "name=web config=/etc/varnish/default.vcl mgmt_address=127.0.0.1:6082 "
          "listen_address=0.0.0.0:6081 backend_size=64M", "/run/varnishd_web.pid",
          own_faults={"start": "calls varnishd with -u and -g, which it has not known since version 5"}),
    # Not in a chroot it keeps its pid file in a folder of its own beside the one that it is told.
    Agent("dhcpd", ("isc-dhcp-server",), "config=/etc/dhcp/dhcpd.conf chrooted=false user=root group=root interface=eth1 "
          "leases=dhcpd.leases pid=/run/dhcpd.pid", "/run/dhcpd/dhcpd.pid",
          prepare="echo 'subnet 192.168.56.0 netmask 255.255.255.0 { }' > /etc/dhcp/dhcpd.conf; touch /var/lib/dhcp/dhcpd.leases"),
    # A killed one leaves its socket, over which the script neither starts nor stops.
    Agent("conntrackd", ("conntrackd",), "", "", "promotable", "notify=true", alive="conntrackd -s", breaks="conntrackd -k",
          identity="pidof conntrackd", monitor="monitor interval=4s role=Promoted"),
    Agent("Stateful", (), "", "", "promotable", alive="test -e /run/resource-agents/Stateful-Stateful.state",
          breaks="rm /run/resource-agents/Stateful-Stateful.state", identity="true",
          monitor="monitor interval=4s role=Promoted"),
    Agent("ethmonitor", ("iputils-arping", "bc"), "interface=eth1 repeat_count=1 repeat_interval=1", "", "clone",
          alive="test -e /run/resource-agents/ethmonitor", breaks="rm /run/resource-agents/ethmonitor", identity="true"),
    Agent("anything", (), "binfile=/usr/bin/sleep cmdline_options=1000000 pidfile=/run/anything.pid", "/run/anything.pid"),
    Agent("symlink", (), "link=/etc/site.conf target=/srv/site.conf", prepare="touch /srv/site.conf",
          alive="test -L /etc/site.conf", breaks="rm /etc/site.conf", identity="readlink /etc/site.conf"),
    # The last: it takes /dev/log along when it stops.
    Agent("rsyslog", ("rsyslog",), "configfile=/etc/rsyslog.conf rsyslog_binary=/usr/sbin/rsyslogd", "/run/rsyslogd.pid"),
)
