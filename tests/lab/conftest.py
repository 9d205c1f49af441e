# SPDX-License-Identifier: Apache-2.0
"""Options, fixtures and hooks of the tests on booted hosts. README.md describes their use."""

import contextlib
import glob
import os
import re
import shutil
import signal
import sys

import pytest

from harness import CannotRun, Lab, LabError, cannot_run_reason
from harness.host import Host
from harness.narrator import Narrator
from harness.postgresql_cluster import PostgresqlCluster
from harness.process import call
from harness.releases import released_debs
from harness.running import ROOT, built_package, say_how_to_log_in

SKIP_RETURN_CODE = 77
OPEN_LABS = pytest.StashKey()


def pytest_addoption(parser):
    add = parser.getgroup("mainstay lab").addoption
    add("--package", help="the mainstay_*.deb to test (default: the newest in out/)")
    add("--keep", action="store_true", help="leave the hosts running and print how to log in")
    add("--released", default=call(f"{ROOT}/tests/data-directory").out.strip() + "/released", metavar="DIRECTORY",
        help="contains the packages of each earlier release, in a subdirectory such as 0.5.0")
    add("--seed", type=int, help="fault_injection, postgresql_faults, self_healing, soak (default: random); "
                                 "generated_parity, apache, power_cuts, postgresql_power_cuts: first seed (default: 1)")
    add("--sequences", type=int, default=100, help="apache: number of generated sequences (default: 100)")
    add("--days", type=int, default=25, help="fault_injection: number of runs; self_healing: number of faults (default: 25)")
    add("--day", type=int, help="fault_injection: only the run with this number")
    add("--soak-minutes", type=int, default=120, help="soak: its duration (default: 120)")
    add("--runs", type=int, default=15, help="generated_parity: number of runs (default: 15)")
    add("--fault", action="append", help="storage, postgresql_faults: only this fault; may be repeated")
    add("--faults", type=int, default=125, help="postgresql_faults: their number in each of the four shards (default: 125)")
    add("--load-minutes", type=int, default=10, help="fast_failover: duration of the load (default: 10)")
    add("--power-cuts", type=int, default=30, help="power_cuts, postgresql_power_cuts: their number (default: 30)")
    add("--rounds", type=int, default=3, help="postgresql_benchmark: trials of each case, and half as many of the slow ones (default: 3)")
    add("--compare", action="store_true", help="ordinary_life: compare with Pacemaker, which runs if it has no saved outcome")
    add("--resume", action="store_true", help="ordinary_life: use the saved outcomes of mainstay")
    add("--results", default=f"{ROOT}/out/life", metavar="DIRECTORY", help="ordinary_life: for outcomes and logs (default: out/life)")
    add("--labs", type=int, default=6, help="ordinary_life: number of trials at once (default: 6)")
    add("--gtest-filter", default="Nfs*:Fuse*", help="nfs: the cases of component_parity to run")


def pytest_configure(config):
    config.stash[OPEN_LABS] = []
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    # Python cached this file and its imports before any hook could prevent it.
    sys.dont_write_bytecode = True
    for directory in (".", "harness"):
        shutil.rmtree(config.rootpath / directory / "__pycache__", ignore_errors=True)


def pytest_runtest_setup(item):
    for marker in item.iter_markers("requires"):
        if shutil.which(marker.args[0], path="/usr/sbin:/usr/bin") is None:
            pytest.skip(f"{marker.args[0]} is not installed: packaging/install-deps lab")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item, call):
    """Reports CannotRun as a skip, and saves the journals of a failed test while its hosts still run."""
    report = (yield).get_result()
    if call.excinfo and call.excinfo.errisinstance(CannotRun):
        report.outcome = "skipped"
        report.longrepr = (str(item.path), item.location[1] + 1, str(call.excinfo.value))
    elif report.failed:
        for lab in item.config.stash[OPEN_LABS]:
            save_journals(lab, item)


@pytest.hookimpl(tryfirst=True)
def pytest_sessionfinish(session, exitstatus):
    """Removes the hosts of an interrupted run despite --keep. Lets ctest show a run as skipped if all tests were skipped."""
    if exitstatus == pytest.ExitCode.INTERRUPTED:
        session.config.option.keep = False
    outcomes = session.config.pluginmanager.get_plugin("terminalreporter").stats
    if exitstatus == pytest.ExitCode.OK and "skipped" in outcomes and "passed" not in outcomes:
        session.exitstatus = SKIP_RETURN_CODE


def save_journals(lab, node):
    name = re.sub(r"\W+", "-", node.name.removeprefix("test_")).strip("-")
    Narrator(lab).save_journals(f"{ROOT}/out/lab/{name}")


def expect_no_violated_invariant(lab):
    for name, host in lab.hosts.items():
        with contextlib.suppress(LabError):  # The test may have left the host frozen.
            logged = host.run("journalctl -q -p err", check=False, timeout=10).out if host.pid is not None else ""
            assert "event=invariant_violated" not in logged, f"an invariant was violated on {name}:\n{logged}"


@pytest.fixture(scope="session")
def bootable():
    """Skips the test if this machine cannot boot hosts."""
    if reason := cannot_run_reason():
        raise CannotRun(f"cannot boot hosts here: {reason}")


@pytest.fixture(scope="session")
def package(bootable, pytestconfig):
    """The path of the mainstay_*.deb under test."""
    return pytestconfig.option.package or built_package("mainstay_*.deb")


@pytest.fixture(scope="session")
def open_lab(bootable, pytestconfig):
    """A context manager that creates and removes a lab: `with open_lab(request.node, names, debs) as lab`."""
    @contextlib.contextmanager
    def manager(node, names, debs, kind=Host):
        with Lab(names, debs, kind) as lab:
            pytestconfig.stash[OPEN_LABS].append(lab)
            try:
                yield lab
                expect_no_violated_invariant(lab)
            except Exception:
                save_journals(lab, node)
                raise
            finally:
                pytestconfig.stash[OPEN_LABS].remove(lab)
            if pytestconfig.option.keep:
                say_how_to_log_in(lab)

    return manager


def hosts_marker(request):
    return request.node.get_closest_marker("hosts", pytest.mark.hosts.mark)


@pytest.fixture
def node_count():
    """A test overrides this fixture with a parameter of the same name."""
    return 2


@pytest.fixture
def host_names(request, node_count):
    """The names in the marker `hosts`, or else node1 to node<node_count>."""
    return hosts_marker(request).args or [f"node{number + 1}" for number in range(node_count)]


@pytest.fixture
def deb_names(request):
    return hosts_marker(request).kwargs.get("debs", ["mainstay"])


@pytest.fixture
def new_debs(request, deb_names):
    """The paths of the packages under test."""
    def find(name):
        if name == "mainstay":
            return request.getfixturevalue("package")
        chosen = request.config.option.package
        beside = glob.glob(f"{os.path.dirname(os.path.abspath(chosen))}/{name}_*.deb") if chosen else []
        return max(beside, key=os.path.getmtime) if beside else built_package(f"{name}_*.deb")

    return [find(name) for name in deb_names]


@pytest.fixture
def debs(request, deb_names):
    """The paths of the packages that `lab` installs: `new_debs`, unless the marker `hosts` has a `release`. A module may override this."""
    if release := hosts_marker(request).kwargs.get("release"):
        return released_debs(request.config.option.released, release, deb_names)
    return request.getfixturevalue("new_debs")


@pytest.fixture
def host_kind(request):
    """The class in the marker `hosts`. A module may override this fixture."""
    return hosts_marker(request).kwargs.get("kind", Host)


@pytest.fixture
def lab(request, open_lab, host_names, debs, host_kind):
    """Hosts with their packages installed. The test may change their disks before it calls lab.boot_all()."""
    with open_lab(request.node, host_names, debs, host_kind) as lab:
        yield lab


@pytest.fixture
def admin(lab):
    """Runs commands on the hosts of `lab` and checks their output."""
    return Narrator(lab)


@pytest.fixture
def start_postgresql(lab, request):
    """A function that returns a healthy PostgresqlCluster whose primary is node1. It takes lines for postgresql.conf, and parameters."""
    cluster = PostgresqlCluster(lab)

    def start_cluster(settings="", **parameters):
        cluster.boot()
        cluster.create_databases()
        cluster.on_each(lambda node: cluster.configure(node, settings))
        cluster.create_cluster()
        cluster.create_resource(**parameters)
        assert cluster.wait_until_healthy() == "node1"
        return cluster

    failures = request.session.testsfailed
    yield start_cluster
    if request.session.testsfailed > failures:
        cluster.diagnose(request.node.originalname)
