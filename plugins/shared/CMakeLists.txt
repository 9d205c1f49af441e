# SPDX-License-Identifier: Apache-2.0
# What several plugins are made of, by subject.
mainstay_library(shared_pseudo SOURCES pseudo/numbers.cpp pseudo/pause.cpp pseudo/state_file.cpp pseudo/steps.cpp DEPENDS mainstay_agent_header)
mainstay_library(shared_process SOURCES process/program.cpp DEPENDS mainstay_base mainstay_agent_header)
mainstay_library(shared_partial SOURCES partial/account.cpp partial/cluster_value.cpp partial/observation.cpp partial/socket.cpp
                 DEPENDS mainstay_base mainstay_agent_header)
mainstay_library(shared_power SOURCES power/power_agent.cpp DEPENDS mainstay_base mainstay_agent_header Threads::Threads)
mainstay_library(shared_network SOURCES network/interface_choice.cpp network/kernel_watch.cpp network/outage.cpp network/wanted_address.cpp
                 DEPENDS mainstay_base mainstay_agent_header mainstay_netlink Threads::Threads)

pkg_check_modules(sdbus REQUIRED IMPORTED_TARGET sdbus-c++)
string(REGEX MATCH "^[0-9]+" sdbus_major "${sdbus_VERSION}")
pkg_check_modules(libsystemd REQUIRED IMPORTED_TARGET libsystemd)
mainstay_library(shared_systemd SOURCES systemd/sdbus_bus.cpp systemd/unit_control.cpp systemd/unit_journal.cpp
                         systemd/unit_members.cpp systemd/unit_stop.cpp systemd/unit_watch.cpp systemd/units.cpp
                 DEPENDS mainstay_base mainstay_agent_header mainstay_netlink PkgConfig::sdbus PkgConfig::libsystemd)
set_source_files_properties(systemd/sdbus_bus.cpp systemd/unit_watch.cpp PROPERTIES
                            COMPILE_DEFINITIONS "MAINSTAY_SDBUS_MAJOR=${sdbus_major}")
