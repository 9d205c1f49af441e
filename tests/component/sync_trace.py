# SPDX-License-Identifier: Apache-2.0
"""Checks every crash point of a program's writes, from the system calls that strace has recorded.

A power cut may lose or tear any data, and lose any change of a directory, that was not synced. A rename is atomic."""

import os
import re
from dataclasses import dataclass, field
from typing import Iterable, Iterator

WRITES = ("write", "writev", "pwrite64", "copy_file_range", "sendfile")
CALLS = (*WRITES, "openat", "fsync", "fdatasync", "rename", "renameat", "renameat2", "link", "linkat", "unlink", "unlinkat", "rmdir",
         "mkdir", "mkdirat", "chdir", "fchdir")
STRACE = ["strace", "--follow-forks", "--successful-only", "--decode-fds=path", "--string-limit=0", "--quiet=all", "--signal=none",
          "--trace=" + ",".join("?" + name for name in CALLS)]


@dataclass(frozen=True)
class Call:
    name: str
    paths: tuple[str, ...]  # absolute
    text: str


def parse(trace: str) -> list[Call]:
    calls, directories = [], {}
    for line in trace.splitlines():
        if not (match := re.fullmatch(r"(\d+) +(\w+)\((.*)\) += .*", line)):
            continue
        pid, name, arguments = match.groups()
        # A descriptor is followed by <PATH>. A name is relative to the descriptor before it, or to the working directory.
        found = re.findall(r'<([^>]*)>(?:, "([^"]*)")?|"([^"]*)"', arguments)
        paths = tuple(os.path.normpath(os.path.join(base or directories.get(pid, "/"), relative or alone))
                      for base, relative, alone in found)
        if name.endswith("chdir"):
            directories[pid] = paths[0]
        calls.append(Call(name, paths, arguments))
    return calls


@dataclass(eq=False)
class Inode:
    is_synced: bool = True


@dataclass
class FileSystem:
    """The paths in `lasting` exist after the run, or did before it. All others are temporary."""

    names: dict[str, Inode]
    lasting: set[str]
    kept: set[str]  # these exist both before and after
    unsynced: set[str] = field(default_factory=set)

    def bind(self, path: str, inode: Inode) -> Iterator[str]:
        if path in self.lasting and not inode.is_synced:
            yield f"{path} may be torn: its content is not synced when it receives that name"
        self.names[path] = inode
        self.unsynced.add(path)

    def unbind(self, path: str) -> Iterator[str]:
        if path in self.kept:
            yield f"{path} is missing for a moment"
        self.names.pop(path, None)
        self.unsynced = {other for other in self.unsynced if not other.startswith(path + "/")} | {path}

    def write(self, path: str) -> Iterator[str]:
        if inode := self.names.get(path):
            inode.is_synced = False
            yield from (f"{name} may be torn: it is written in place" for name in self.lasting if self.names.get(name) is inode)

    def apply(self, call: Call) -> Iterator[str]:
        first = call.paths[0]
        if call.name.startswith("mkdir") or (call.name == "openat" and "O_CREAT" in call.text and first not in self.names):
            yield from self.bind(first, Inode())
        elif call.name in WRITES:
            yield from self.write(call.paths[1] if call.name == "copy_file_range" else first)
        elif call.name.endswith("sync"):
            self.names.get(first, Inode()).is_synced = True
            self.unsynced = {path for path in self.unsynced if os.path.dirname(path) != first}
        elif call.name.startswith(("rename", "link")):
            yield from self.bind(call.paths[1], self.names.get(first, Inode()))
        if call.name.startswith(("rename", "unlink", "rmdir")):
            yield from self.unbind(first)


def faults(calls: Iterable[Call], before: set[str], after: set[str]) -> list[str]:
    """The states that are neither old nor new at some crash point, and the changes that are not durable at the end."""
    files = FileSystem({path: Inode() for path in before}, before | after, before & after)
    found = [fault for call in calls if call.paths for fault in files.apply(call)]
    return sorted({*found, *(f"the change of {path} may be lost" for path in files.unsynced & files.lasting)})
