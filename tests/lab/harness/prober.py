# SPDX-License-Identifier: Apache-2.0
"""Asks ADDRESS for its page every 5 ms and appends "CLOCK_MONOTONIC-ns HOST" to FILE for every answer of 200.

An optional third argument is another interval, in milliseconds.
A request is its own connection and starts on time whether or not earlier ones have been answered, so a gap is as long as
it was. One that is refused, cut off, or not answered after a second is lost: "NS-when-it-was-asked !WHY".
If this program is stalled, for example by the disk, that second begins again, because it could not send or read anything.
"""

import errno
import os
import re
import select
import signal
import socket
import sys
import time

INTERVAL_MS = 5
GIVE_UP_NS = 1_000_000_000
STALL_NS = 500_000_000
REQUEST = b"GET / HTTP/1.0\r\n\r\n"


class Asker:
    def __init__(self, address, record, interval_ns):
        self.address, self.record, self.interval_ns = address, record, interval_ns
        self.epoll = select.epoll()
        self.open = {}

    def ask(self, now):
        connection = socket.socket(socket.AF_INET, socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        # Closing resets: neither side keeps thousands of connections in TIME_WAIT.
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, b"\1\0\0\0\0\0\0\0")
        error = connection.connect_ex((self.address, 80))
        if error not in (0, errno.EINPROGRESS):
            connection.close()
            self.lost(now, os.strerror(error))
            return
        self.open[connection.fileno()] = [connection, now, b""]
        self.epoll.register(connection.fileno(), select.EPOLLOUT)

    def lost(self, asked, why):
        self.record.write(f"{asked} !{why.replace(' ', '-')}\n")
        self.record.flush()

    def close(self, number):
        connection = self.open.pop(number)[0]
        self.epoll.unregister(number)
        connection.close()

    def ready(self, number, events):
        connection, asked, text = self.open[number]
        try:
            if events & select.EPOLLOUT and not text:
                connection.send(REQUEST)
                self.epoll.modify(number, select.EPOLLIN)
                return
            data = connection.recv(65536)
        except BlockingIOError:
            return
        except OSError as error:
            self.lost(asked, error.strerror)
            self.close(number)
            return
        self.open[number][2] = text + data
        if data and len(text) < 65536:
            return
        match = re.match(rb"HTTP/1\.\d 200 .*page comes from (\w+)", text, re.S)
        if match:
            self.record.write(f"{time.monotonic_ns()} {match.group(1).decode()}\n")
            self.record.flush()
        else:
            self.lost(asked, "cut off")
        self.close(number)

    def run(self):
        due = resumed = time.monotonic_ns()
        while True:
            now = time.monotonic_ns()
            if now >= due:
                if now - due > STALL_NS:
                    resumed = now
                self.ask(now)
                due = max(due + self.interval_ns, now)
                for number in [n for n, entry in self.open.items() if now - max(entry[1], resumed) > GIVE_UP_NS]:
                    self.lost(self.open[number][1], "no answer")
                    self.close(number)
            wait = max(0, due - time.monotonic_ns()) / 1e9
            for number, events in self.epoll.poll(wait):
                if number in self.open:
                    self.ready(number, events)


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    with open(sys.argv[2], "a", encoding="utf-8") as record:
        Asker(sys.argv[1], record, 1_000_000 * (int(sys.argv[3]) if sys.argv[3:] else INTERVAL_MS)).run()


if __name__ == "__main__":
    main()
