# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(libmariadb REQUIRED IMPORTED_TARGET libmariadb)
mainstay_library(mysql_session SOURCES session.cpp DEPENDS mainstay_shared_partial PkgConfig::libmariadb)
mainstay_agent_plugin(mysql SOURCES mysql_agent.cpp DEPENDS mainstay_mysql_session)
mainstay_agent_plugin(mariadb SOURCES mariadb_agent.cpp DEPENDS mainstay_mysql_session)
