#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Records the interface of a release in released/VERSION.txt: python3 -m interface.record VERSION COMMIT MAIN_PACKAGE.deb

Run it as root in tests/component. Then delete the file of the release before, and empty corrections.txt."""
import ctypes
import pathlib
import subprocess
import sys
import tempfile

from cpp_source import ROOT
from interface.observe import HERE, program_facts, scenario, source_facts

CLONE_NEWNS = 0x20000


def install_privately(package, directory):
    """The programs find their helpers in /usr, so the package overlays it, for this process only. Returns a build directory."""
    directory.mkdir()
    subprocess.run(["dpkg", "--extract", package, directory / "root"], check=True)
    usr, build = directory / "root/usr", directory / "build"
    if ctypes.CDLL(None).unshare(CLONE_NEWNS) != 0:
        sys.exit("cannot create a mount namespace. Run the script as root")
    subprocess.run(["mount", "--make-rprivate", "/"], check=True)
    subprocess.run(["mount", "-t", "overlay", "-o", f"lowerdir={usr}:/usr", "overlay", "/usr"], check=True)
    (build / "bin").mkdir(parents=True)
    for program in (*usr.glob("*bin/*"), *usr.glob("libexec/mainstay/*")):
        (build / "bin" / program.name).symlink_to(program)
    (build / "lib").symlink_to(next(usr.glob("lib/*/mainstay")).parent)
    return build


def main(version, commit, package):
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        sources = subprocess.run(["git", "-C", ROOT, "archive", commit], capture_output=True, check=True).stdout
        subprocess.run(["tar", "-x", "-C", directory], input=sources, check=True)
        facts = {*source_facts(directory), *program_facts(install_privately(package, directory / "installed"))}
    for line in (line.removeprefix("! ") for lines in scenario().values() for line in lines):
        if not any(f" {line} => " in fact for fact in facts):
            print(f"not supported by {version}: {line}")
    (HERE / f"released/{version}.txt").write_text("".join(fact + "\n" for fact in sorted(facts)), encoding="utf-8")


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 4 else __doc__)
