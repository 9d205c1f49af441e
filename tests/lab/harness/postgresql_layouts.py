# SPDX-License-Identifier: Apache-2.0
"""The locations of PostgreSQL's programs, data and configuration on a host."""

from dataclasses import dataclass

DEBIAN_BINDIR = "/usr/lib/postgresql/15/bin"


@dataclass(frozen=True)
class Layout:
    bindir: str
    pgdata: str
    config_directory: str
    create: str  # the command that creates an unused database cluster
    arrange: str = "true"  # the command that gives a Debian host this layout
    parameters: str = ""  # the agent requires them in addition to pgdata


def _initdb(bindir: str, pgdata: str) -> str:
    return (f"install -d -o postgres -g postgres -m 700 $(dirname {pgdata}) {pgdata} && "
            f"runuser -u postgres -- {bindir}/initdb --no-sync --auth-local=peer --auth-host=scram-sha-256 {pgdata}")


def with_bindir(bindir: str, pgdata: str = "/srv/postgresql/data") -> Layout:
    """Another build of PostgreSQL. Hosts see the machine's root file system, except for /tmp and /run."""
    return Layout(bindir, pgdata, pgdata, _initdb(bindir, pgdata), parameters=f"bindir={bindir}")


DEBIAN = Layout(DEBIAN_BINDIR, "/var/lib/postgresql/15/main", "/etc/postgresql/15/main", "pg_createcluster 15 main -- --no-sync")
# Debian's programs look for their modules in ../lib.
ENTERPRISE_LINUX = Layout("/usr/bin", "/var/lib/pgsql/data", "/var/lib/pgsql/data", _initdb("/usr/bin", "/var/lib/pgsql/data"),
                          arrange=f"mv -f {DEBIAN_BINDIR}/* /usr/bin/ && ln -s /usr/lib/postgresql/15/lib/*.so /usr/lib/ && "
                                  f"rm -r {DEBIAN_BINDIR} /etc/postgresql && usermod --home /var/lib/pgsql postgres")
LAYOUTS = {"debian": DEBIAN, "el": ENTERPRISE_LINUX}
