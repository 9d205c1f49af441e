# SPDX-License-Identifier: Apache-2.0
"""Records each monitor that an OCF script runs on a host. The scripts stay unmodified: their shell library writes the record."""

from .host import Host

RECORD = "/run/script-monitors"


def record(host: Host) -> None:
    """Uses only built-in commands of the shell, so that the cost of a monitor stays the same."""
    host.run(f"""touch {RECORD}; echo '[ "$1" != monitor ] || echo "$OCF_RESOURCE_INSTANCE" >>{RECORD}' """
             ">>/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs")


def count_command(resource: str) -> str:
    """A shell command that prints the number of monitors so far."""
    return f"{{ grep -cx {resource} {RECORD} || :; }}"


def count(host: Host, resource: str) -> int:
    return int(host.run(count_command(resource)).out)
