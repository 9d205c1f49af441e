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
def stubs(distribution, tmp_path_factory):
    return rpms.as_repository(rpms.build_stubs(tmp_path_factory.mktemp("stubs"), [base_system(), *cluster_packages(distribution)]))
