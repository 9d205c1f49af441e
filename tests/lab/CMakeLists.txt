# SPDX-License-Identifier: Apache-2.0
# Every module in scenarios/ becomes the test lab_<module>, and every other module the test night_<module>.
# The tests need the packages in out/ (packaging/build deb rpm). `./test --night --no-lab` leaves out the label `hosts`.

add_library(booth_netlink MODULE nightly/booth_netlink.cpp)
set_target_properties(booth_netlink PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# These modules are split into one test for each parameter.
set(night_apache_parameters 0 1 2 3 bookworm trixie sid)
set(night_el_hosts_parameters el9 el10)
set(night_el_network_parameters el9 el10)
set(night_fault_injection_parameters 2 3 without_fencing)
set(night_first_month_parameters getting_started haproxy pgsql mariadb redis drbd)
set(night_generated_parity_parameters 2 3 remote)
set(night_host_interruptions_parameters SIGINT SIGKILL node administrator)
set(night_partial_agents_parameters bookworm trixie sid)
set(night_storage_parameters drbd nfs scsi sbd watchdog gfs2)

# Further arguments are passed to pytest. conftest.py makes it exit with 77 if all selected tests were skipped.
function(add_lab_test name module)
  add_test(NAME ${name} COMMAND ${MAINSTAY_PYTHON} -B -m pytest ${CMAKE_CURRENT_SOURCE_DIR}/${module} ${ARGN})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT MAINSTAY_BUILD=${CMAKE_BINARY_DIR})
  if(name MATCHES "^lab_")
    set_tests_properties(${name} PROPERTIES LABELS lab TIMEOUT 600)
  else()
    set_tests_properties(${name} PROPERTIES LABELS "night;hosts" TIMEOUT 3600)
  endif()
endfunction()

file(GLOB_RECURSE modules CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.py)
list(FILTER modules EXCLUDE REGEX "^harness/|^conftest\\.py$|/__init__\\.py$|_list\\.py$")
foreach(module IN LISTS modules)
  get_filename_component(stem ${module} NAME_WE)
  set(name night_${stem})
  if(module MATCHES "^scenarios/")
    set(name lab_${stem})
  endif()
  if(NOT DEFINED ${name}_parameters)
    add_lab_test(${name} ${module})
    continue()
  endif()
  # The last test runs everything that the others do not select, so a parameter that is missing above still runs.
  list(POP_BACK ${name}_parameters last)
  foreach(parameter IN LISTS ${name}_parameters)
    add_lab_test(${name}_${parameter} ${module} -k "[${parameter}]")
  endforeach()
  list(JOIN ${name}_parameters "] or [" others)
  add_lab_test(${name}_${last} ${module} -k "not ([${others}])")
endforeach()

# ctest starts the test with the highest cost first. The story measures failover times, so it runs alone.
set_tests_properties(lab_story PROPERTIES RUN_SERIAL ON COST 1000)
set_tests_properties(lab_upgrade lab_first_cluster PROPERTIES COST 200)
# The first run of the tutorial installs the image of its hosts.
set_tests_properties(lab_el_tutorial PROPERTIES COST 300)
set_tests_properties(lab_upgrade lab_el_tutorial PROPERTIES TIMEOUT 1800)
set_property(TEST lab_first_cluster lab_rpm_package lab_upgrade APPEND PROPERTY LABELS long)

# These download packages into the same directory.
set_tests_properties(night_automation night_clients night_corosync_settings night_drbd night_haproxy night_manual night_sbd night_take_over night_script_events
  night_bundles night_partial_agents_bookworm night_partial_agents_trixie night_partial_agents_sid
  night_first_month_haproxy night_first_month_pgsql night_first_month_mariadb night_first_month_redis PROPERTIES RESOURCE_LOCK packages)

# These are long, and they need both processor cores or depend on timing.
set_tests_properties(night_fast_failover night_switchover_benchmark night_nfs night_shell_agents night_script_events night_watchdog night_power_cuts
  night_ordinary_life night_fault_injection_2 night_fault_injection_3 night_fault_injection_without_fencing
  night_generated_parity_2 night_generated_parity_3 night_generated_parity_remote
  night_first_month_drbd night_storage_drbd night_storage_nfs night_storage_scsi night_storage_sbd night_storage_watchdog night_storage_gfs2
  PROPERTIES RUN_SERIAL ON TIMEOUT 7200)
set_tests_properties(night_soak PROPERTIES RUN_SERIAL ON TIMEOUT 9000)

# Debian 13 and unstable have Pacemaker 3.0, pcs 0.12 and crmsh 5. The later tests use the packages that the earlier have built there.
set(in_debian ${CMAKE_CURRENT_SOURCE_DIR}/in-debian)
add_test(NAME night_demo COMMAND ${CMAKE_SOURCE_DIR}/demo)
add_test(NAME night_debian13_demo COMMAND ${in_debian} trixie ./demo)
add_test(NAME night_debian13_test COMMAND ${in_debian} trixie ./test --long)
add_test(NAME night_debian13_clients
  COMMAND ${in_debian} trixie ctest --test-dir build/release --output-on-failure -R "^night_(automation|clients|take_over)$")
add_test(NAME night_unstable_demo COMMAND ${in_debian} sid ./demo)
foreach(module clients take_over)
  add_test(NAME night_unstable_${module} COMMAND ${in_debian} sid sh -ec
    "packaging/install-deps lab; packaging/build deb; python3 -B -m pytest tests/lab/nightly/${module}.py")
endforeach()
set_tests_properties(night_demo night_debian13_demo night_debian13_test night_debian13_clients night_unstable_demo night_unstable_clients
  night_unstable_take_over PROPERTIES LABELS "night;hosts" RUN_SERIAL ON TIMEOUT 7200 SKIP_RETURN_CODE 77)
set_tests_properties(night_debian13_clients PROPERTIES DEPENDS night_debian13_test)
