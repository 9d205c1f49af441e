# SPDX-License-Identifier: Apache-2.0
"""`packaging/build repo`: apt and dnf install from the repositories with the guide's commands, and refuse changed files."""

import functools
import glob
import http.server
import os
import re
import shutil
import threading

import pytest

from harness import rpms
from harness.distributions import EL9, base_system, cluster_packages
from harness.manual import typed_lines
from harness.process import call
from harness.running import ROOT

GUIDE = "docs/install.md"
SIGNER = "packages@example.com"


def build_repositories(out, **environment):
    return call(f"{ROOT}/packaging/build", "repo", check=False, timeout=600, env=dict(os.environ, OUT=str(out), **environment))


@pytest.fixture(scope="session")
def signed(tmp_path_factory):
    """The repositories of the packages in out/, signed with a new key."""
    out, keys = tmp_path_factory.mktemp("out"), tmp_path_factory.mktemp("keys")
    for package in glob.glob(f"{ROOT}/out/*.deb") + glob.glob(f"{ROOT}/out/*.rpm"):
        shutil.copy(package, out)
    environment = dict(os.environ, GNUPGHOME=str(keys), OUT=str(out))
    try:
        for line in typed_lines(GUIDE, "Creating the repositories"):
            call("sh", "-c", line.replace("gpg ", "gpg --batch --passphrase= "), cwd=ROOT, env=environment, timeout=600)
    finally:
        call("gpgconf", "--kill", "gpg-agent", env=environment)
    return out / "repo"


@pytest.fixture
def served(signed, tmp_path):
    """A copy of the repositories that a test may change, and its URL on the loopback interface."""
    directory = shutil.copytree(signed, tmp_path / "served")
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=directory)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever).start()
        yield directory, f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def follow_guide(heading, url, root, program, run):
    """Runs a section's commands with its files below `root`. `run` receives the arguments of `program`. Stops at the first failure."""
    assignment, *lines = typed_lines(GUIDE, heading)
    assert assignment.startswith("URL=")
    for line in lines:
        if line.startswith(f"{program} "):
            answer = run(line.removeprefix(f"{program} "))
        else:
            answer = call("sh", "-c", f"URL={url}; " + line.replace("/etc/", f"{root}/etc/"))
        if answer.code != 0:
            break
    return answer


def install_with_apt(url, root):
    """apt verifies and downloads the package for this machine's installed packages. The lab tests run dpkg."""
    for directory in ("etc/apt/sources.list.d", "etc/apt/keyrings", "etc/apt/preferences.d", "lists/partial", "cache/archives/partial"):
        (root / directory).mkdir(parents=True)
    (root / "apt.conf").write_text(f'Dir::Etc "{root}/etc/apt"; Dir::State::lists "{root}/lists"; Dir::Cache "{root}/cache";\n'
                                   'APT::Sandbox::User "root"; Debug::NoLocking "true"; APT::Get::Download-Only "true";\n')
    return follow_guide("Installing with apt", url, root, "apt", lambda arguments: call(
        "apt", "--yes", *arguments.split(), check=False, timeout=300, env=dict(os.environ, APT_CONFIG=f"{root}/apt.conf", LC_ALL="C")))


@pytest.fixture(scope="session")
def dependencies(signed, tmp_path_factory):
    base = base_system(rpms.libraries_required_by(signed.glob("rpm/*.rpm")))
    return rpms.as_repository(rpms.build_stubs(tmp_path_factory.mktemp("dependencies"), [base, *cluster_packages(EL9)]))


@pytest.fixture
def system(tmp_path, dependencies):
    return rpms.System(tmp_path / "root", distribution=dependencies)


def install_with_dnf(url, system):
    return follow_guide("Installing with dnf", url, system.root, "dnf", lambda arguments: system.dnf(arguments, check=False))


def change_one_byte(path):
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)


def test_apt_installs(served, tmp_path):
    directory, url = served
    answer = install_with_apt(url, tmp_path)
    assert answer.code == 0, answer.out
    package, = directory.glob("deb/mainstay_*.deb")
    assert (tmp_path / "cache/archives" / package.name).read_bytes() == package.read_bytes()


@pytest.mark.parametrize("pattern, error", (("mainstay_*.deb", "Hash Sum mismatch"), ("Packages", "Hash Sum mismatch"),
                                            ("InRelease", "is not signed")))
def test_apt_refuses_a_changed_file(served, tmp_path, pattern, error):
    directory, url = served
    path, = directory.glob(f"deb/{pattern}")
    if pattern == "InRelease":
        path.write_text(path.read_text().replace("Label: mainstay", "Label: other"))
    else:
        change_one_byte(path)
    answer = install_with_apt(url, tmp_path)
    assert answer.code != 0 and error in answer.out, answer.out
    assert not list(tmp_path.glob("cache/archives/*.deb"))


def test_dnf_installs(served, system):
    answer = install_with_dnf(served[1], system)
    assert answer.code == 0, answer.out
    assert re.search(r"\d\.\d", call(f"{system.root}/usr/bin/mainstay", "--version").out)


def test_dnf_refuses_a_changed_package(served, system):
    directory, url = served
    change_one_byte(*directory.glob("rpm/mainstay-[0-9]*.rpm"))
    answer = install_with_dnf(url, system)
    assert answer.code != 0 and "checksum" in answer.out, answer.out
    assert "mainstay" not in system.installed()


def test_dnf_refuses_a_changed_index(served, system):
    directory, url = served
    with open(directory / "rpm/repodata/repomd.xml", "a", encoding="utf-8") as index:
        index.write("<!-- changed -->\n")
    answer = install_with_dnf(url, system)
    assert answer.code != 0 and "Bad GPG signature" in answer.out, answer.out
    assert "mainstay" not in system.installed()


def test_unknown_key_keeps_the_existing_repository(signed, tmp_path):
    answer = build_repositories(signed.parent, SIGNING_KEY=SIGNER, GNUPGHOME=str(tmp_path))
    assert answer.code == 1 and "no secret key" in answer.out, answer.out
    assert (signed / "deb/InRelease").exists()
