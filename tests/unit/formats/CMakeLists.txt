# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_formats LABEL unit SOURCES formats_test.cpp
  DEPENDS mainstay_agent_host mainstay_report mainstay_api mainstay_cib_store mainstay_controller mainstay_executor mainstay_ipc mainstay_membership)
target_compile_definitions(unit_formats PRIVATE MAINSTAY_RECORDED_FORMATS="${CMAKE_CURRENT_SOURCE_DIR}/recorded")
