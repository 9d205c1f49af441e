# SPDX-License-Identifier: Apache-2.0
"""A service that exits only after its two clients have finished."""

from . import files

SERVER = """
import contextlib, signal, socket
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
listener, clients = socket.create_server(("", 7000)), []
while len(clients) < 2:
    clients.append(listener.accept()[0])
    clients[-1].send(b"welcome\\n")
signal.sigwait([signal.SIGTERM])
for client in clients:
    with contextlib.suppress(OSError):
        client.send(b"stopping\\n")
        client.send(client.recv(100))
"""


def install(host):
    files.write(host.root, "/root/graceful.py", SERVER)
    files.write(host.root, "/etc/systemd/system/graceful.service",
                "[Service]\nExecStart=/usr/bin/python3 /root/graceful.py\nTimeoutStopSec=infinity\n")


def stop_without_an_address(admin, node, meanwhile="true"):
    """Disables the resource Graceful. One client has lost its address. The other finishes during the stop, after `meanwhile`."""
    admin.type_until(node, "ss -ltn", expect=":7000")
    admin.type(node, "ip address add 192.0.2.1/32 dev lo"
               " && exec 3<>/dev/tcp/192.0.2.1/7000 4<>/dev/tcp/127.0.0.1/7000 && read -u 3 && read -u 4"
               " && ip address delete 192.0.2.1/32 dev lo && mainstay resource disable Graceful"
               f" && read -u 4 && {meanwhile} && echo request >&4 && head -n 1 <&4", expect="^request$", timeout=60)
    admin.type_until(node, "journalctl -u mainstayd", expect="aborted 1 TCP connections of graceful.service")
    admin.type_until(node, "mainstay status wait 5 && mainstay status", expect=r"Graceful\s.*Stopped", timeout=60)
