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
set(night_first_month_parameters getting_started haproxy postgresql pgsql mariadb redis drbd)
set(night_generated_parity_parameters 2 3 remote notify2 notify3)
set(night_host_interruptions_parameters SIGINT SIGKILL node administrator)
set(night_partial_agents_parameters bookworm trixie sid)
set(night_postgresql_faults_parameters 2a 2b 3a 3b)
set(night_self_healing_parameters 2 3 events)
set(night_storage_parameters drbd nfs scsi sbd watchdog gfs2)

# `./test --gate` runs these, and shorter runs of the fault injection.
set(gate night_safety night_runtime_guarantees night_runtime_rules night_fencing night_ordinary_life night_upgrade_under_load
  night_el_hosts_el9)

# These depend on timing, or need both processor cores, as emulated machines do.
set(alone "fast_failover|switchover_benchmark|nfs|shell_agents|script_events|watchdog|power_cuts|ordinary_life|remote_connections|soak"
  "postgresql_benchmark|postgresql_power_cuts|postgresql_watchdog|virtual_machines|fault_injection_.*|generated_parity_.*|first_month_drbd|storage_.*")
list(JOIN alone "|" alone)

# The random tests: their minutes, the step between their seeds, and the size of one run.
set(night_fault_injection_random 35 1 --days 5)
set(night_generated_parity_random 20 20 --runs 5)
set(night_postgresql_faults_random 0 1)
set(night_postgresql_power_cuts_random 0 1)
set(night_power_cuts_random 30 1 --power-cuts 10)
set(night_self_healing_2_random 60 1 --days 50)
set(night_self_healing_3_random 60 1 --days 50)
set(night_soak_random 0 1)
foreach(suite bookworm trixie sid)
  set(night_apache_${suite}_random 20 25 --sequences 25)
endforeach()

# conftest.py makes pytest exit with 77 if all selected tests were skipped.
set(pytest env MAINSTAY_BUILD=${CMAKE_BINARY_DIR} ${MAINSTAY_PYTHON} -B -m pytest)

# Further arguments are passed to pytest.
function(add_lab_test name module)
  set(command ${pytest} ${CMAKE_CURRENT_SOURCE_DIR}/${module} ${ARGN})
  if(name MATCHES "^lab_")
    add_test(NAME ${name} COMMAND ${command})
    set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 LABELS lab TIMEOUT 600)
    return()
  endif()
  set(options LABELS hosts TIMEOUT 9000)
  if(name IN_LIST gate)
    list(APPEND options GATE)
  endif()
  if(NOT name MATCHES "^night_(${alone})$")
    list(APPEND options WEIGHT 2)
  endif()
  get_filename_component(stem ${module} NAME_WE)
  set(random ${night_${stem}_random})
  if(DEFINED ${name}_random)
    set(random ${${name}_random})
  endif()
  if(DEFINED random)
    list(POP_FRONT random minutes step)
    list(APPEND options SEEDS ${minutes} ${step})
    list(APPEND command --seed {seed} ${random})
  endif()
  mainstay_long_test(${name} ${options} COMMAND ${command})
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

foreach(nodes 2 3)
  mainstay_long_test(gate_fault_injection_${nodes} GATE LABELS hosts WEIGHT 2 SEEDS 10 1
    COMMAND ${pytest} ${CMAKE_CURRENT_SOURCE_DIR}/nightly/fault_injection.py -k "[${nodes}]" --seed {seed} --days 3)
endforeach()
mainstay_long_test(gate_postgresql_faults GATE LABELS hosts WEIGHT 2 SEEDS 0 1
  COMMAND ${pytest} ${CMAKE_CURRENT_SOURCE_DIR}/nightly/postgresql_faults.py -k "[2a]" --seed {seed} --faults 12)

# ctest starts the test with the highest cost first. The story measures failover times, so it runs alone.
set_tests_properties(lab_story PROPERTIES RUN_SERIAL ON COST 1000)
set_tests_properties(night_safety night_runtime_guarantees PROPERTIES COST 1000)
set_tests_properties(lab_upgrade lab_upgrade_limits lab_first_cluster PROPERTIES COST 200)
# The first run of the tutorial installs the image of its hosts.
set_tests_properties(lab_el_tutorial PROPERTIES COST 300)
set_tests_properties(lab_upgrade lab_upgrade_limits lab_first_cluster lab_el_tutorial PROPERTIES TIMEOUT 1800)

# These download packages into the same directory.
set_tests_properties(night_automation night_clients night_corosync_settings night_drbd night_haproxy night_manual night_sbd night_take_over night_script_events
  night_load_balancer night_postgresql_benchmark night_quorum_votes night_upgrade_under_load night_virtual_machines
  night_bundles night_partial_agents_bookworm night_partial_agents_trixie night_partial_agents_sid
  night_first_month_haproxy night_first_month_postgresql night_postgresql_conversion
  night_first_month_pgsql night_first_month_mariadb night_first_month_redis PROPERTIES RESOURCE_LOCK packages)

# Debian 13 and unstable have Pacemaker 3.0, pcs 0.12 and crmsh 5. The later tests use the packages that the earlier have built there.
set(in_debian LABELS hosts docs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/in-debian)
mainstay_long_test(night_demo LABELS hosts COMMAND ${CMAKE_SOURCE_DIR}/demo)
mainstay_long_test(night_demo_postgresql LABELS hosts COMMAND ${CMAKE_SOURCE_DIR}/demo --postgresql)
mainstay_long_test(night_debian13_demo ${in_debian} trixie ./demo)
mainstay_long_test(night_debian13_test ${in_debian} trixie ./test --long)
mainstay_long_test(night_debian13_clients
  ${in_debian} trixie ctest --test-dir build/release --output-on-failure -R "^night_(automation|clients|take_over)$")
mainstay_long_test(night_unstable_demo ${in_debian} sid ./demo)
foreach(module clients take_over)
  mainstay_long_test(night_unstable_${module}
    ${in_debian} sid sh -c "packaging/install-deps lab && packaging/build deb && python3 -B -m pytest tests/lab/nightly/${module}.py")
endforeach()
set_tests_properties(night_debian13_clients PROPERTIES DEPENDS night_debian13_test)
