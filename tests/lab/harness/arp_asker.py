# SPDX-License-Identifier: Apache-2.0
"""Asks by ARP every 20 ms who has ADDRESS; appends "CLOCK_MONOTONIC-ns MAC..." to FILE whenever the answer changes.

Every host that has the address answers each request, at once: two answers to one request are two owners at one time.
"""

import signal
import socket
import struct
import sys
import time

INTERVAL_S = 0.02
INTERFACE = "eth1"
ARP = 0x0806
# Not the client's own address: what its kernel asks is not counted.
ASKED_FOR = "192.168.56.201"


def request(source, address):
    ethernet = b"\xff" * 6 + source + struct.pack("!H", ARP)
    return ethernet + struct.pack("!HHBBH6s4s6s4s", 1, 0x0800, 6, 4, 1, source, socket.inet_aton(ASKED_FOR), bytes(6),
                                  socket.inet_aton(address))


def owner(frame, address):
    """Who says in this frame, to us, that the address is its own."""
    if len(frame) < 42:
        return None
    operation, sender, sender_ip, _, target_ip = struct.unpack("!H6s4s6s4s", frame[20:42])
    if operation == 2 and sender_ip == socket.inet_aton(address) and target_ip == socket.inet_aton(ASKED_FOR):
        return sender.hex(":")
    return None


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    address = sys.argv[1]
    link = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ARP))
    link.bind((INTERFACE, ARP))
    question = request(link.getsockname()[4], address)
    known = None
    with open(sys.argv[2], "a", encoding="utf-8") as record:
        while True:
            asked = time.monotonic_ns()
            link.send(question)
            time.sleep(INTERVAL_S)
            owners = set()
            while True:
                try:
                    owners.add(owner(link.recv(2048, socket.MSG_DONTWAIT), address))
                except BlockingIOError:
                    break
            owners = sorted(owners - {None})
            if owners != known:
                record.write(" ".join([str(asked), *owners]) + "\n")
                record.flush()
                known = owners


if __name__ == "__main__":
    main()
