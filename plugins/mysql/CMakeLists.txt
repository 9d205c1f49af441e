# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(libmariadb REQUIRED IMPORTED_TARGET libmariadb)
mainstay_agent_plugin(mysql SOURCES mysql_agent.cpp session.cpp DEPENDS mainstay_shared_partial PkgConfig::libmariadb)
