# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(libpq REQUIRED IMPORTED_TARGET libpq)
mainstay_agent_plugin(pgsql SOURCES pgsql_agent.cpp DEPENDS mainstay_shared_partial PkgConfig::libpq Threads::Threads)
