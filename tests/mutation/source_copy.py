# SPDX-License-Identifier: Apache-2.0
"""Builds a changed copy of the sources."""
import os
import pathlib
import shutil
import subprocess
import sys

SOURCE = pathlib.Path(__file__).resolve().parents[2]


def run(*command: str, cwd: pathlib.Path | None = None, stdin: str | None = None) -> str:
    done = subprocess.run(command, cwd=cwd, input=stdin, text=True, errors="replace", stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} failed:\n{done.stdout[-4000:]}")
    return done.stdout


def build(copy: pathlib.Path, changed: dict[str, str], targets: list[str]) -> pathlib.Path:
    """`changed` has the texts that differ from the sources, by path. Returns the build directory.

    The copy has the layout of a clone and the compiler options of ./test, so that ccache can reuse the objects that have no precompiled
    header. Only files whose text changes get a new time, so only those are built again."""
    listed = run("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", cwd=SOURCE).split("\0")
    copy.mkdir(parents=True, exist_ok=True)
    run("rsync", "--links", "--perms", "--checksum", "--ignore-missing-args", "--from0", "--files-from=-", f"{SOURCE}/", str(copy),
        stdin="\0".join(path for path in listed if path not in changed))
    for path, text in changed.items():
        file = copy / path
        if not file.exists() or file.read_text() != text:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
    os.environ.update(CCACHE_BASEDIR=str(copy), CCACHE_NOHASHDIR="1", CCACHE_SLOPPINESS="pch_defines,time_macros")
    launcher = ["-DCMAKE_CXX_COMPILER_LAUNCHER=ccache"] if shutil.which("ccache") else []
    run("cmake", "--preset", "release", "-DMAINSTAY_WERROR=ON", *launcher, cwd=copy)
    run("cmake", "--build", "build/release", "-j", str(os.cpu_count()), "--target", *targets, cwd=copy)
    return copy / "build/release"
