# SPDX-License-Identifier: Apache-2.0
mainstay_library(executor
  SOURCES agent_executor.cpp backlog.cpp catalog.cpp host_process.cpp host_protocol.cpp host_slot.cpp installed_agents.cpp offenders.cpp scripts.cpp
          started.cpp confirmations.cpp host_setup.cpp report_publisher.cpp reported_details.cpp
  DEPENDS mainstay_base mainstay_model mainstay_os)

add_subdirectory(host)
