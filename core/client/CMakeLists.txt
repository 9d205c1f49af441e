# SPDX-License-Identifier: Apache-2.0
find_package(BZip2 REQUIRED)
add_library(mainstay_bzip2 INTERFACE)
target_link_libraries(mainstay_bzip2 INTERFACE BZip2::BZip2)
mainstay_may_be_carried(mainstay_bzip2 libbz2.a)

mainstay_library(client
  SOURCES acting_user.cpp agent_descriptions.cpp change_wait.cpp cib_access.cpp cib_file.cpp command.cpp conditional_change.cpp
          hidden_input.cpp holds.cpp invocation.cpp name_suggestion.cpp node_hazards.cpp
          outcome.cpp output.cpp planned.cpp remote_session.cpp temporary_directory.cpp
  DEPENDS mainstay_report mainstay_cib_store mainstay_corosync_conf mainstay_executor mainstay_linux mainstay_ocf_compat)
target_link_libraries(mainstay_client PRIVATE mainstay_bzip2)
