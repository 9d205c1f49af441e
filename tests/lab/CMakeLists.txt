# SPDX-License-Identifier: Apache-2.0
# Each boots hosts of its own and needs the packages in out/ (packaging/build deb rpm); 77 means skipped. They run side by
# side, but for the story, which measures how fast mainstay is. ctest begins with what has the highest cost.
foreach(script story first_cluster standalone corosync_service gate nodes everyday fencing fencer_options monitoring units rpm_package pacemaker agent_environment)
  add_test(NAME lab_${script} COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py)
  set_tests_properties(lab_${script} PROPERTIES LABELS lab TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
set_tests_properties(lab_story PROPERTIES RUN_SERIAL ON COST 1000)
# These skip unless the released packages are beside the tree.
set(released ${CMAKE_SOURCE_DIR}/../shared/released)
add_test(NAME lab_upgrade COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/upgrade.py ${released}/0.2.0)
set_tests_properties(lab_upgrade PROPERTIES LABELS lab COST 200 TIMEOUT 1800 SKIP_RETURN_CODE 77)
add_test(NAME night_upgrade_from_first COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/upgrade.py ${released})
set_tests_properties(night_upgrade_from_first PROPERTIES LABELS "night;hosts" TIMEOUT 1800 SKIP_RETURN_CODE 77)
set_tests_properties(lab_units PROPERTIES ENVIRONMENT MAINSTAY_BUILD=${CMAKE_BINARY_DIR})
# Apache's stories take minutes, in which hosts mostly wait: a host for each quarter.
foreach(part RANGE 3)
  add_test(NAME lab_apache_${part} COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/apache.py)
  set_tests_properties(lab_apache_${part} PROPERTIES LABELS lab COST 100 TIMEOUT 1800 SKIP_RETURN_CODE 77
    ENVIRONMENT "MAINSTAY_BUILD=${CMAKE_BINARY_DIR};GTEST_TOTAL_SHARDS=4;GTEST_SHARD_INDEX=${part}")
endforeach()

# Those of the night have the label `hosts` beside, by which `./test --night --no-lab` leaves them out. Packages are fetched into
# one folder, by one test at a time.
# Twenty shell agents with their software.
add_test(NAME night_shell_agents COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/shell_agents.py)
set_tests_properties(night_shell_agents PROPERTIES LABELS "night;hosts" TIMEOUT 7200 SKIP_RETURN_CODE 77 RUN_SERIAL ON)

# A hundred lines of pcs and crmsh, whose packages are fetched.
add_test(NAME night_clients COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/clients.py)
set_tests_properties(night_clients PROPERTIES LABELS "night;hosts" TIMEOUT 3600 SKIP_RETURN_CODE 77 RESOURCE_LOCK packages)

# A tutorial's cluster, made by pcs, whose package is fetched, on Pacemaker.
add_test(NAME night_take_over COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/take_over.py)
set_tests_properties(night_take_over PROPERTIES LABELS "night;hosts" TIMEOUT 1800 SKIP_RETURN_CODE 77 RESOURCE_LOCK packages)

# Replicated databases, whose packages are fetched.
foreach(database pgsql mariadb redis)
  add_test(NAME night_replication_${database} COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/replication.py ${database})
  set_tests_properties(night_replication_${database} PROPERTIES LABELS "night;hosts" TIMEOUT 1800 SKIP_RETURN_CODE 77 RESOURCE_LOCK packages)
endforeach()

# A second link and a quorum device, whose packages are fetched.
add_test(NAME night_corosync_settings COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/corosync_settings.py)
set_tests_properties(night_corosync_settings PROPERTIES LABELS "night;hosts" TIMEOUT 900 SKIP_RETURN_CODE 77)

# Two sites with Booth, whose packages are fetched.
add_library(booth_netlink MODULE booth_netlink.cpp)
set_target_properties(booth_netlink PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
add_test(NAME night_booth COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/booth.py)
set_tests_properties(night_booth PROPERTIES LABELS "night;hosts" TIMEOUT 900 SKIP_RETURN_CODE 77
  ENVIRONMENT MAINSTAY_BUILD=${CMAKE_BINARY_DIR})

# DRBD's handlers, whose package is fetched.
add_test(NAME night_drbd COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/drbd.py)
set_tests_properties(night_drbd PROPERTIES LABELS "night;hosts" TIMEOUT 600 SKIP_RETURN_CODE 77 RESOURCE_LOCK packages)

# Every chapter of fencing, with devices that are dead.
add_test(NAME night_fencing COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/fencing.py --all)
set_tests_properties(night_fencing PROPERTIES LABELS "night;hosts" TIMEOUT 1800 SKIP_RETURN_CODE 77)

# The table of the fencer's options holds for Pacemaker, too.
add_test(NAME night_fencer_options COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/fencer_options.py --pacemaker)
set_tests_properties(night_fencer_options PROPERTIES LABELS "night;hosts" TIMEOUT 1800 SKIP_RETURN_CODE 77)

# Ten situations beside Pacemaker; a disk that hosts share, with Debian's sbd, which is fetched; the fast profile.
foreach(script fencing_parity sbd fast_failover fencing_benchmark)
  add_test(NAME night_${script} COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py)
  set_tests_properties(night_${script} PROPERTIES LABELS "night;hosts" TIMEOUT 3600 SKIP_RETURN_CODE 77)
endforeach()

# Random faults, commands and concurrent writers; the same generated sequences under Pacemaker and under mainstay.
foreach(nodes 2 3)
  add_test(NAME night_bad_days_${nodes} COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/bad_days.py --nodes ${nodes} --days 25)
  add_test(NAME night_generated_parity_${nodes}
    COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/generated_parity.py --nodes ${nodes} --runs 15)
  set_tests_properties(night_bad_days_${nodes} night_generated_parity_${nodes}
    PROPERTIES LABELS "night;hosts" TIMEOUT 7200 SKIP_RETURN_CODE 77 RUN_SERIAL ON)
endforeach()
add_test(NAME night_bad_days_without_fencing COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/bad_days.py --no-fencing --days 25)
set_tests_properties(night_bad_days_without_fencing PROPERTIES LABELS "night;hosts" TIMEOUT 7200 SKIP_RETURN_CODE 77 RUN_SERIAL ON)

# One cluster for each fault that once broke a safety rule.
add_test(NAME night_safety COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/safety.py)
set_tests_properties(night_safety PROPERTIES LABELS "night;hosts" TIMEOUT 3600 SKIP_RETURN_CODE 77)

# Storage stacks on virtual machines with Debian's kernel.
foreach(stack drbd nfs scsi sbd watchdog gfs2)
  add_test(NAME night_storage_${stack} COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/storage.py ${stack})
  set_tests_properties(night_storage_${stack} PROPERTIES LABELS "night;hosts" TIMEOUT 5400 SKIP_RETURN_CODE 77 RUN_SERIAL ON)
endforeach()
add_test(NAME night_watchdog COMMAND ${MAINSTAY_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/watchdog.py)
set_tests_properties(night_watchdog PROPERTIES LABELS "night;hosts" TIMEOUT 5400 SKIP_RETURN_CODE 77 RUN_SERIAL ON)
