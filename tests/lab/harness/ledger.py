# SPDX-License-Identifier: Apache-2.0
"""Writers that append to a file on the cluster's storage all the time, and the record of each write that was acknowledged."""

import itertools
import subprocess
import threading
import time
from dataclasses import dataclass

from .process import poll

# The directory exists only on the storage, so a write fails where that is not mounted. Each write is a process of its own,
# which the Filesystem agent may kill.
WRITER = """for ((n = 1; ; n++)); do
  {lock}dd of={path} oflag=append conv=notrunc,fsync status=none <<<"{run}-$n" 2>/dev/null && echo "{run}-$n"
  sleep 1
done"""


@dataclass(frozen=True)
class Write:
    host: str
    text: str
    at: float  # when the acknowledgement arrived (CLOCK_MONOTONIC)


class Ledger:
    def __init__(self, directory, is_shared=False):
        """`is_shared`: several hosts write at once. They then lock the file, because two appends on GFS2 can get the same offset."""
        self.directory = directory
        self._path = f"{directory}/ledger"
        self._lock = f"flock {self._path} " if is_shared else ""
        self._writes = []
        self._runs = itertools.count(1)
        self._writers = {}

    def start(self, host):
        """Starts a writer on the host, unless it has one. The writer ends with the host's power."""
        if host.name in self._writers and self._writers[host.name].poll() is None:
            return
        script = WRITER.format(lock=self._lock, path=self._path, run=f"{host.name}-{next(self._runs)}")
        writer = subprocess.Popen(host.argv(script), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self._writers[host.name] = writer
        threading.Thread(target=self._record, args=(host.name, writer), daemon=True).start()

    def writes(self, host=None, after=0):
        return [write for write in self._writes if host in (None, write.host) and write.at > after]

    def await_write(self, host, after, timeout):
        """The first write that the host acknowledged after that time."""
        return poll(f"a write on {host}", lambda: self.writes(host, after), timeout, 0.2)[0]

    def longest_gap(self, begin):
        times = [begin] + [write.at for write in self.writes(after=begin)]
        return max(later - earlier for earlier, later in zip(times, times[1:]))

    def lost(self, host):
        """The acknowledged writes that are not in the file, as that host reads it."""
        acknowledged = [write.text for write in self.writes()]
        present = set(host.run(f"cat {self._path}", timeout=300).out.split())
        return [text for text in acknowledged if text not in present]

    def _record(self, name, writer):
        with writer.stdout:
            for line in writer.stdout:
                self._writes.append(Write(name, line.strip(), time.monotonic()))
