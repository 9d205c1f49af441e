# SPDX-License-Identifier: Apache-2.0
"""Debian installations that hosts boot instead of the machine's root. Each is built once and kept in the lab's directory."""

import fcntl
import hashlib
import os
import shutil

from .errors import CannotRun, LabError
from .process import call

UNUSED = ("/usr/share/doc/*", "/usr/share/man/*", "/usr/share/locale/*")


def cached(cache, name, recipe, build):
    """Returns the directory that `build(directory)` has created for this text of a recipe."""
    directory = f"{cache}/{name}-{hashlib.sha256(recipe.encode()).hexdigest()[:12]}"
    with open(f"{cache}/{name}.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(directory):
            shutil.rmtree(f"{directory}.new", ignore_errors=True)
            build(f"{directory}.new")
            os.rename(f"{directory}.new", directory)
    return directory


def install(root, suite, packages, unused=(), options=()):
    """Installs a suite from the machine's mirror. `options` are those of mmdebstrap."""
    if shutil.which("mmdebstrap") is None:
        raise CannotRun("no mmdebstrap: packaging/install-deps lab")
    archives = call("apt-get", "indextargets", "--format", "deb $(REPO_URI) $(RELEASE) main", "Origin: Debian").out.splitlines()
    # The machine's own suite also has its updates.
    archives = sorted({line for line in archives if f" {suite}" in line}) or [
        call("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian").out.split()[0]]
    # The mirror may be a snapshot, in which case the machine's apt already accepts its date.
    options = [*options, *(f"--aptopt={line}" for line in call("apt-config", "dump", "Acquire::Check-Valid-Until").out.splitlines())]
    try:
        call("unshare", "--mount", "mmdebstrap", "--variant=apt", f"--include={','.join(packages)}", *options,
             *(f"--dpkgopt=path-exclude={pattern}" for pattern in (*UNUSED, *unused)), "--dpkgopt=force-confold",
             "--dpkgopt=force-unsafe-io", suite, root, *archives, timeout=3600)
    except LabError as error:
        raise CannotRun(f"Debian cannot be installed: {str(error)[-2000:]}") from error
