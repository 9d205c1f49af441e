# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(yaml_cpp REQUIRED IMPORTED_TARGET GLOBAL yaml-cpp)
mainstay_may_be_carried(PkgConfig::yaml_cpp libyaml-cpp.a)

mainstay_library(config_yaml
  SOURCES value.cpp problems.cpp yaml_parser.cpp format.cpp element.cpp run_time_state.cpp rule_text.cpp ids.cpp export.cpp schema.cpp
          import.cpp lost_state.cpp merge.cpp edits.cpp difference.cpp agents.cpp checks.cpp proposal.cpp target_roles.cpp
          overridden_values.cpp
  DEPENDS mainstay_cib_edit PkgConfig::yaml_cpp)
mainstay_optimize_for_size(mainstay_config_yaml)
