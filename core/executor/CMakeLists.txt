# SPDX-License-Identifier: Apache-2.0
mainstay_library(executor
  SOURCES agent_executor.cpp catalog.cpp catalog_reader.cpp host_cgroup.cpp host_process.cpp host_protocol.cpp host_slot.cpp installed_agents.cpp offenders.cpp scripts.cpp spawn.cpp started.cpp
          confirmations.cpp host_setup.cpp report_publisher.cpp timer_service.cpp
  DEPENDS mainstay_base mainstay_model mainstay_timer)
target_link_libraries(mainstay_executor PUBLIC Boost::headers Threads::Threads)

add_subdirectory(host)
