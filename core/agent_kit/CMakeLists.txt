# SPDX-License-Identifier: Apache-2.0
# The project that `agent new` writes, as it lies in template, inside of the program.
set(agent_template_files "")
foreach(file CMakeLists.txt.in README.md.in agent.c.in agent.cpp.in agent.py.in agent.sh.in)
  file(READ template/${file} text)
  string(REGEX REPLACE "[.]in$" "" name ${file})
  string(APPEND agent_template_files "    {\"${name}\", R\"=====(${text})=====\"},\n")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS template/${file})
endforeach()
file(READ template.cpp.in text)
string(REPLACE "@agent_template_files@" "${agent_template_files}" text "${text}")
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/agent_template.cpp CONTENT "${text}")

mainstay_library(agent_kit
  SOURCES agent_verdict.cpp checks.cpp conformance_run.cpp description.cpp metadata_rules.cpp project.cpp stop_audit.cpp test_environment.cpp
          test_host.cpp verdict.cpp ${CMAKE_CURRENT_BINARY_DIR}/agent_template.cpp
  DEPENDS mainstay_client)
