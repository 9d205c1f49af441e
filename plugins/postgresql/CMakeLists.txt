# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(libpq REQUIRED IMPORTED_TARGET libpq)
mainstay_library(postgresql
  SOURCES configuration_text.cpp data_policy.cpp facts.cpp synchronous_set.cpp timelines.cpp
  DEPENDS mainstay_base)
mainstay_agent_plugin(postgresql OCF postgresql
  SOURCES account.cpp archive.cpp condition.cpp configuration_files.cpp data_copy.cpp follower.cpp installation.cpp instance.cpp
          launcher.cpp leader.cpp old_data.cpp origin.cpp parameters.cpp plugin.cpp promotion.cpp repair.cpp server.cpp session.cpp
          site.cpp unlogged_tables.cpp upkeep.cpp
  DEPENDS mainstay_postgresql mainstay_shared_partial PkgConfig::libpq Threads::Threads)
