# SPDX-License-Identifier: Apache-2.0
"""Commits numbered rows through each route, until it is terminated: postgresql_client.py ROUTE=ADDRESS,... LOG PAUSE

The log gets a line for each acknowledged row: number, route, server, timeline, and the times of its begin and end (CLOCK_MONOTONIC).

A commit may wait for a long time, because a late acknowledgement is the most likely one to be wrong. A short timeout would also fill
the server with abandoned sessions. Instead, the client reconnects as soon as another host announces the address. A client with very
short timeouts would reach that host at the same time.
"""

import contextlib
import itertools
import os
import select
import sys
import threading
import time
from typing import Iterator, TextIO

import psycopg2
from psycopg2.extensions import POLL_OK, POLL_READ

CONNECT_TIMEOUT_S = 1
COMMIT_TIMEOUT_S = 20
SILENT_HOST_MS = 3000  # TCP would otherwise notice a host's return only at its next retransmission
RECONNECT_S = 0.01


def hardware_address(address: str) -> str | None:
    with open("/proc/net/arp", encoding="ascii") as table:
        return next((fields[3] for fields in map(str.split, table) if fields[0] == address and fields[2] != "0x0"), None)


class Session:
    def __init__(self, address: str) -> None:
        self._address, self._owner = address, hardware_address(address)
        self._connection = psycopg2.connect(host=address, user="writer", dbname="postgres", sslmode="disable", gssencmode="disable",
                                            keepalives_idle=1, keepalives_interval=1, tcp_user_timeout=SILENT_HOST_MS, async_=True)

    def close(self) -> None:
        self._connection.close()

    def wait(self, timeout: float) -> None:
        deadline = time.monotonic() + timeout
        while (state := self._connection.poll()) != POLL_OK:
            sockets = ([self._connection], []) if state == POLL_READ else ([], [self._connection])
            while not any(select.select(*sockets, [], RECONNECT_S)):
                if time.monotonic() > deadline or self._has_moved():
                    raise TimeoutError
        self._owner = self._owner or hardware_address(self._address)

    def commit(self, number: int) -> str | None:
        """Returns the server and the timeline if the row was acknowledged. A cancelled commit succeeds with a warning."""
        self._connection.notices.clear()
        cursor = self._connection.cursor()
        cursor.execute("SELECT write_row(%s)", (number,))
        self.wait(COMMIT_TIMEOUT_S)
        if (answer := cursor.fetchone()[0]) is None or self._connection.notices:
            return None
        server, timeline = answer.split()
        return f"{server} {int(timeline, 16)}"

    def _has_moved(self) -> bool:
        return hardware_address(self._address) not in (None, self._owner)


def write(route: str, address: str, numbers: Iterator[int], log: TextIO, pause: float) -> None:
    while True:
        with contextlib.suppress(psycopg2.Error, TimeoutError), contextlib.closing(Session(address)) as session:
            session.wait(CONNECT_TIMEOUT_S)
            while True:
                number, begin = next(numbers), time.monotonic()
                if answer := session.commit(number):
                    log.write(f"{number} {route} {answer} {begin:.6f} {time.monotonic():.6f}\n")
                time.sleep(pause)
        time.sleep(max(pause, RECONNECT_S))


def end_after_error(failure: threading.ExceptHookArgs) -> None:
    """A test must not go on with fewer clients."""
    threading.__excepthook__(failure)
    os._exit(1)


def main(routes: str, path: str, pause: str) -> None:
    threading.excepthook = end_after_error
    numbers = itertools.count(time.monotonic_ns() // 1000)  # above the numbers of any earlier client
    parent = os.getppid()
    for route in routes.split(","):
        log = open(path, "a", encoding="ascii", buffering=1)
        threading.Thread(target=write, args=(*route.split("="), numbers, log, float(pause)), daemon=True).start()
    while os.getppid() == parent:
        time.sleep(1)


if __name__ == "__main__":
    main(*sys.argv[1:])
