# SPDX-License-Identifier: Apache-2.0
"""The packages of each distribution, built once for all tests."""

import pytest

from harness import rpms
from harness.distributions import EL9, EL10, FEDORA, base_system, cluster_packages


@pytest.fixture(scope="session", params=(EL9, EL10, FEDORA), ids=lambda distribution: distribution.name)
def distribution(request):
    return request.param


@pytest.fixture(scope="session")
def mainstay(distribution, tmp_path_factory):
    return rpms.as_repository(rpms.build_mainstay(tmp_path_factory.mktemp("mainstay"), distribution))


@pytest.fixture(scope="session")
def stubs(distribution, mainstay, tmp_path_factory):
    """The programs are empty, but a private C++ runtime is real. It may require only the C library."""
    required = rpms.libraries_required_by(mainstay.glob("**/*.rpm"))
    base = base_system([name for name in required if name.startswith(("ld-linux", "libc.so", "libdl.so", "libm.so", "rtld("))])
    return rpms.as_repository(rpms.build_stubs(tmp_path_factory.mktemp("stubs"), [base, *cluster_packages(distribution)]))
