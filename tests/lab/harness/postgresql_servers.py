# SPDX-License-Identifier: Apache-2.0
"""PostgreSQL on all hosts of a lab, independent of the program that manages it."""

import contextlib
import os
import shlex
from concurrent.futures import ThreadPoolExecutor
from typing import Callable, Iterable, Iterator

from . import packages
from .errors import LabError
from .lab import Lab
from .network import CLIENT_NUMBER, SERVICE
from .postgresql_layouts import DEBIAN, DEBIAN_BINDIR, Layout
from .process import Answer, call, poll
from .running import ROOT

ADDRESS = f"{SERVICE}.10"
PACKAGES = f"{ROOT}/out/lab/packages"
DATABASE_DISK = "/var/lib/postgresql"  # of Debian's layout
CLIENT_RULE = f"host postgres writer {SERVICE}.{CLIENT_NUMBER}/32 trust"
# A replica returns NULL instead of an error, so that the clients do not fill its log.
SCHEMA = """
CREATE ROLE writer LOGIN;
CREATE TABLE written (n bigint PRIMARY KEY);
CREATE FUNCTION write_row(n bigint) RETURNS text LANGUAGE plpgsql SECURITY DEFINER AS $$
BEGIN
  IF pg_is_in_recovery() THEN
    RETURN NULL;
  END IF;
  INSERT INTO written VALUES (n);
  RETURN pg_read_file('/etc/hostname') || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8);
END $$;
"""


class PostgresqlServers:
    description = "ps -u postgres -o pid,stat,args"  # the command that shows the state of a node

    def __init__(self, lab: Lab, layout: Layout = DEBIAN) -> None:
        self.lab, self.layout = lab, layout
        self.nodes = list(lab.hosts)

    def running_nodes(self) -> list[str]:
        return [node for node in self.nodes if self.lab.hosts[node].pid is not None]

    def run(self, node: str, command: str, check: bool = True, timeout: float = 120) -> Answer:
        return self.lab.hosts[node].run(command, check=check, timeout=timeout)

    def as_postgres(self, node: str, command: str, check: bool = True, timeout: float = 120) -> Answer:
        """Runs shell text with the layout's programs in PATH, and with PGDATA."""
        return self.run(node, f"cd / && PATH={self.layout.bindir}:$PATH PGDATA={self.layout.pgdata} HOME=~postgres USER=postgres "
                              f"setpriv --reuid=postgres --regid=postgres --init-groups bash -c {shlex.quote(command)}", check, timeout)

    def sql(self, node: str, text: str, timeout: float = 60) -> str:
        """Returns one line for each row, with | between the columns. Each statement is a transaction. Raises LabError."""
        return self.as_postgres(node, f"psql -XAtq -v ON_ERROR_STOP=1 <<<{shlex.quote(text)}", timeout=timeout).out.strip()

    def on_each(self, work: Callable[[str], object], nodes: Iterable[str] | None = None) -> None:
        with ThreadPoolExecutor() as workers:
            list(workers.map(work, self.nodes if nodes is None else nodes))

    def mount_small_disks(self, megabytes: int, directory: str = DATABASE_DISK) -> None:
        """Gives each host a file system in memory, which outlasts a power loss. Call it before the boot."""
        for host in self.lab.hosts.values():
            os.makedirs(host.root + directory, exist_ok=True)
            call("mount", "-t", "tmpfs", "-o", f"size={megabytes}m,mode=0755", "mainstay-lab-disk", host.root + directory)

    def boot(self, *more_packages: str) -> None:
        """Boots the hosts and installs PostgreSQL, without any database cluster."""
        has_server = os.path.exists(f"{self.lab.hosts[self.nodes[0]].root}{DEBIAN_BINDIR}/postgres")
        names = [*more_packages] if has_server else ["postgresql", *more_packages]
        if names:
            packages.fetch(names, PACKAGES)
        self.lab.boot_all()
        if names:
            self.on_each(lambda node: packages.install(self.lab.hosts[node], names, PACKAGES))
        # A database cluster of the machine would have the same system identifier on all hosts.
        self.on_each(lambda node: self.run(node, "systemctl disable postgresql && rm -rf /etc/postgresql/* /var/lib/postgresql/* "
                                                 f"/var/log/postgresql/* && chown postgres: /var/lib/postgresql && {self.layout.arrange}"))

    def create_databases(self, empty: bool = False) -> None:
        """The first node gets a stopped database with the writers' table. The others get an unused cluster or an empty directory."""
        self.on_each(lambda node: self.run(node, f"cd / && {self.layout.create} && "
                                                 f"echo '{CLIENT_RULE}' >>{self.layout.config_directory}/pg_hba.conf", timeout=600))
        self.start_by_hand(self.nodes[0])
        self.sql(self.nodes[0], SCHEMA)
        self.stop_by_hand(self.nodes[0])
        if empty:
            self.on_each(self.remove_data, self.nodes[1:])

    def remove_data(self, node: str) -> None:
        self.run(node, f"find {self.layout.pgdata} -mindepth 1 -delete")

    def configure(self, node: str, settings: str) -> None:
        """Appends lines to postgresql.conf."""
        self.run(node, f"echo {shlex.quote(settings)} >>{self.layout.config_directory}/postgresql.conf")

    def start_by_hand(self, node: str) -> None:
        self.as_postgres(node, f"pg_ctl start -l /var/log/postgresql/by-hand.log -D {self.layout.config_directory}")

    def stop_by_hand(self, node: str, mode: str = "fast") -> None:
        self.as_postgres(node, f"pg_ctl stop -m {mode}")

    def copy_by_hand(self, source: str, node: str) -> None:
        """Requires a rule that trusts the user postgres for replication."""
        self.remove_data(node)
        self.as_postgres(node, f"pg_basebackup -h {source} -D $PGDATA --checkpoint=fast")

    def signal_postmaster(self, node: str, signal: str = "KILL") -> None:
        self.run(node, f"kill -{signal} $(head -1 {self.layout.pgdata}/postmaster.pid)")

    def fingerprint(self, node: str, directory: str = "") -> str:
        """A digest of the files in the data directory, or in another one."""
        return self.run(node, f"cd {directory or self.layout.pgdata} && find . -type f | sort | xargs cksum | cksum").out

    def wait_for_command(self, node: str, command: str) -> None:
        poll(f"the success of '{command}' on {node}", lambda: self.run(node, command, check=False).code == 0, 120, 0.1)

    def wait_for_sql(self, node: str, text: str, expected: str) -> None:
        def has_result() -> bool:
            with contextlib.suppress(LabError):
                return self.sql(node, text) == expected
            return False

        poll(f"the result '{expected}' of '{text}' on {node}", has_result, 120, 0.1)

    def save_logs(self, directory: str) -> None:
        """Saves the servers' log files. The journals have the rest."""
        os.makedirs(directory, exist_ok=True)
        for node in self.running_nodes():
            with open(f"{directory}/{node}.postgresql.log", "w", encoding="utf-8") as file:
                file.write(self.run(node, f"tail -v -n 50000 /var/log/postgresql/*.log {self.layout.pgdata}/log/*", check=False).out)

    def describe(self) -> str:
        parts = []
        for node in self.nodes:
            try:
                parts.append(f"-- {node}:\n{self.run(node, self.description, check=False, timeout=60).out}")
            except LabError as error:
                parts.append(f"-- {error}")
        return "\n".join(parts)

    def diagnose(self, name: str) -> None:
        """Prints describe() and saves the servers' logs in out/lab/<name>/."""
        print(self.describe(), flush=True)
        with contextlib.suppress(LabError):
            self.save_logs(f"{ROOT}/out/lab/{name}")
            print(f"-- logs of PostgreSQL: {ROOT}/out/lab/{name}", flush=True)

    @contextlib.contextmanager
    def diagnosed(self, name: str) -> Iterator[None]:
        """Calls diagnose() after a failure in the block."""
        try:
            yield
        except Exception:
            self.diagnose(name)
            raise
