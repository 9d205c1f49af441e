# SPDX-License-Identifier: Apache-2.0
foreach(name confined fencing launching old_header partial recording reporting watching)
  add_library(test_plugin_${name} MODULE ${name}.cpp)
  list(APPEND test_plugins test_plugin_${name})
endforeach()
add_library(test_plugin_short_table MODULE old_header.cpp)
target_compile_definitions(test_plugin_short_table PRIVATE MAINSTAY_SHORT_TABLE=true)
list(APPEND test_plugins test_plugin_short_table)
foreach(plugin IN LISTS test_plugins)
  string(REPLACE test_plugin_ "" name ${plugin})
  target_link_libraries(${plugin} PRIVATE mainstay_agent_header)
  set_target_properties(${plugin} PROPERTIES PREFIX "" OUTPUT_NAME ${name} CXX_VISIBILITY_PRESET hidden
    LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests/plugins)
endforeach()
target_link_libraries(test_plugin_launching PRIVATE mainstay_shared_process)
add_custom_target(test_plugins DEPENDS ${test_plugins})

# The test compiles the table itself, with and without what must be noticed.
add_test(NAME component_agent_abi
  COMMAND ${MAINSTAY_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/agent_abi_test.py ${CMAKE_CXX_COMPILER}
          ${CMAKE_CURRENT_SOURCE_DIR}/agent_abi.cpp)
mainstay_describe_tests(component_agent_abi LABEL component TIMEOUT 120)
