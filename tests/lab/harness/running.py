# SPDX-License-Identifier: Apache-2.0
"""Paths of the tree and the build, and run_lab() for programs that use a lab without pytest: the demo, benchmarks, browser tests."""

import argparse
import glob
import os
import shutil
import sys
import traceback

from .errors import CannotRun, LabError
from .host import Host
from .lab import Lab
from .narrator import Narrator

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", "..", ".."))
BUILD = os.path.abspath(os.environ.get("MAINSTAY_BUILD", f"{ROOT}/build/release"))
AGENT_SOURCES = f"{ROOT}/tests/lab/harness/agents"
TESTS = "/opt/mainstay-tests"  # on a host that runs some of what was built


def built_package(pattern):
    """The newest package in out/ that matches; raises LabError with what to do if there is none."""
    found = sorted(glob.glob(f"{ROOT}/out/{pattern}"), key=os.path.getmtime)
    if not found:
        raise LabError(f"no out/{pattern}: packaging/build deb rpm")
    return found[-1]


def bring_built(host, *parts):
    """Copies files of the build into the host's folder TESTS."""
    os.makedirs(host.root + TESTS, exist_ok=True)
    for part in parts:
        shutil.copy(f"{BUILD}/{part}", host.root + TESTS)


def script_options(description, add=None):
    """The command line that all scripts have; add(parser) brings more."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--keep", action="store_true", help="leave the hosts running and print how to log in")
    parser.add_argument("--package", help="the mainstay_*.deb to test; by default the one that was built last")
    if add is not None:
        add(parser)
    return parser.parse_args()


def chosen_debs(options):
    """The `debs` of run_lab() for --package."""
    return [options.package] if options.package else None


def run_lab(hosts, tell, debs=None, keep=False, kind=Host):
    """Creates a lab, calls tell(lab, narrator) and returns an exit code (77: skipped). `debs` defaults to the newest package."""
    try:
        with Lab(hosts, debs=[built_package("mainstay_*.deb")] if debs is None else debs, kind=kind) as lab:
            narrator = Narrator(lab)
            held = False
            try:
                tell(lab, narrator)
                held = True
            except LabError as error:
                print(f"\nFAILED: {error}", flush=True)
                narrator.save_journals(f"{ROOT}/out/lab/{os.path.basename(sys.argv[0]).removesuffix('.py')}")
            except KeyboardInterrupt:
                raise
            except Exception:
                traceback.print_exc()
            if keep:
                say_how_to_log_in(lab)
            return 0 if held else 1
    except CannotRun as reason:
        print(f"skipped: cannot boot hosts here: {reason}")
        return 77
    except LabError as error:
        print(f"FAILED: {error}")
        return 1
    except KeyboardInterrupt:
        print("\ninterrupted; the hosts were removed")
        return 130


def say_how_to_log_in(lab):
    log_in, remove = lab.keep()
    print("\nThe hosts are still running. To log in:")
    for name, command in log_in.items():
        print(f"  {name}: {command}")
    print(f"To send a request as the client: ip netns exec {lab.network.client} curl http://192.168.56.10/")
    print(f"To remove the hosts: {remove}")
