# SPDX-License-Identifier: Apache-2.0
# How every target of the tree is built: warnings, sanitizers, output places, one library per folder.

set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
set(MAINSTAY_AGENT_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib/mainstay/agents)
set(MAINSTAY_AGENT_INSTALL_DIR ${CMAKE_INSTALL_LIBDIR}/mainstay/agents)

add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wnon-virtual-dtor -Wold-style-cast
                    -Woverloaded-virtual)
# Some libraries ask for it; what is precompiled fits only what is compiled alike.
add_compile_options(-pthread)
# A program loads the libraries that it calls, not all that its folders were built with.
add_link_options(-Wl,--as-needed)
# Messages name sources from the root of the tree, wherever it lies: builds in two places are equal. With ccache they are named
# relative to the build.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  cmake_path(RELATIVE_PATH CMAKE_SOURCE_DIR BASE_DIRECTORY ${CMAKE_BINARY_DIR} OUTPUT_VARIABLE MAINSTAY_SOURCE_FROM_BUILD)
  add_compile_options(-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/= -fmacro-prefix-map=${MAINSTAY_SOURCE_FROM_BUILD}/=)
endif()
# What is linked many times a day is linked fast, where there is such a linker.
find_program(MAINSTAY_LLD ld.lld)
if(MAINSTAY_LLD AND (MAINSTAY_QUICK OR NOT CMAKE_BUILD_TYPE STREQUAL "Release"))
  set(CMAKE_LINKER_TYPE LLD)
endif()
if(MAINSTAY_DEMO)
  add_link_options(-s) # The symbols of unoptimized code would be half of the package.
endif()
if(MAINSTAY_WERROR)
  add_compile_options(-Werror)
endif()
if(MAINSTAY_SANITIZE)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
  # What the sanitizers know of every variable need not be relocated then: half of a program's start.
  add_link_options($<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-no-pie>)
  # With them GCC sees parts of <regex> used before they are set (GCC bug 105562).
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
endif()

if(MAINSTAY_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all)
  add_link_options(-fsanitize=address,undefined)
endif()

# Of the libraries that it carries a program keeps what it calls: `mainstay` is a quarter smaller, and starts faster.
if(NOT MAINSTAY_SANITIZE AND NOT MAINSTAY_FUZZ AND NOT MAINSTAY_QUICK)
  add_compile_options(-ffunction-sections -fdata-sections)
  add_link_options(-Wl,--gc-sections)
endif()

# Most of a source's time goes into headers: several of a folder together cost as much as two or three alone.
function(mainstay_compile_together target)
  set_target_properties(${target} PROPERTIES
    UNITY_BUILD ${MAINSTAY_COMPILE_TOGETHER} UNITY_BUILD_BATCH_SIZE ${MAINSTAY_SOURCES_TOGETHER})
endfunction()

# clang loads only the precompiled declarations that a source uses, so large headers cost the other sources nothing.
add_library(mainstay_large_headers INTERFACE)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  target_precompile_headers(mainstay_large_headers INTERFACE <deque> <filesystem> <fstream> <sstream> <boost/asio/io_context.hpp>
    <boost/asio/local/stream_protocol.hpp> <boost/asio/posix/stream_descriptor.hpp> <boost/asio/steady_timer.hpp>
    <nlohmann/json.hpp> <pugixml.hpp>)
  if(MAINSTAY_QUICK)
    target_precompile_headers(mainstay_large_headers INTERFACE ${CMAKE_CURRENT_LIST_DIR}/common_templates.h)
    target_include_directories(mainstay_large_headers INTERFACE ${CMAKE_SOURCE_DIR})
  endif()
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp") # Otherwise ccache could not reuse precompiled headers.
endif()

# What nearly every source reads of the standard library is compiled once for all folders; lint compiles each source without it.
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/headers.cpp CONTENT "// Nothing but the precompiled headers.\n")
add_library(mainstay_headers OBJECT ${CMAKE_BINARY_DIR}/headers.cpp)
target_link_libraries(mainstay_headers PRIVATE mainstay_large_headers)
target_precompile_headers(mainstay_headers PRIVATE <algorithm> <array> <chrono> <cstdint> <expected> <functional> <map> <memory>
  <optional> <set> <span> <string> <string_view> <unordered_map> <utility> <variant> <vector>)

# CMake warns about each target that reuses precompiled headers while they are disabled.
function(mainstay_reuse_headers target source)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM ${source})
  endif()
endfunction()

# mainstay_library(<name> SOURCES ... [DEPENDS ...]): the static library mainstay_<name> of one folder.
# Sources include headers by their path from the root of the tree ("core/base/result.h").
function(mainstay_library name)
  cmake_parse_arguments(arg "" "" "SOURCES;DEPENDS" ${ARGN})
  add_library(mainstay_${name} STATIC ${arg_SOURCES})
  target_include_directories(mainstay_${name} PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(mainstay_${name} PUBLIC ${arg_DEPENDS})
  mainstay_compile_together(mainstay_${name})
  mainstay_reuse_headers(mainstay_${name} mainstay_headers)
endfunction()

# mainstay_embed_script(<library> <file> <namespace> <function>): the library gets `const char* function()`, which returns the
# file's text. A shell program thus stays in a file that shellcheck reads.
function(mainstay_embed_script library file namespace function)
  file(READ ${file} text)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  configure_file(${CMAKE_SOURCE_DIR}/cmake/embedded_script.cpp.in ${function}.cpp @ONLY)
  target_sources(${library} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${function}.cpp)
endfunction()

# mainstay_inline_freely(<library>): for what every plan runs through. g++ lets inlining grow a large unit by 40 % only, and
# sources that are compiled together reach that long before their hot calls. Precompiled headers would bring their own limit.
function(mainstay_inline_freely library)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
    target_compile_options(${library} PRIVATE --param=inline-unit-growth=200)
    set_target_properties(${library} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  endif()
endfunction()

# mainstay_optimize_for_size(<target>): for code that runs once for a command and mostly waits. It compiles in two thirds of the
# time. With the sanitizers, it is not optimized at all. The precompiled headers fit neither option.
function(mainstay_optimize_for_size target)
  if(MAINSTAY_SANITIZE OR (CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT MAINSTAY_QUICK))
    target_compile_options(${target} PRIVATE $<IF:$<BOOL:${MAINSTAY_SANITIZE}>,-O0,-Os>)
    set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  endif()
endfunction()

# mainstay_program(<name> DESTINATION <folder> SOURCES ... [DEPENDS ...]): a program that is installed.
function(mainstay_program name)
  cmake_parse_arguments(arg "" "DESTINATION" "SOURCES;DEPENDS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS})
  mainstay_compile_together(${name})
  target_compile_options(${name} PRIVATE -fPIC) # as the folders' libraries, whose precompiled headers it shares
  mainstay_reuse_headers(${name} mainstay_headers)
  set_target_properties(${name} PROPERTIES INSTALL_RPATH "${MAINSTAY_PROGRAM_RPATH}")
  install(TARGETS ${name} RUNTIME DESTINATION ${arg_DESTINATION})
  add_dependencies(product ${name})
endfunction()

# mainstay_carries_libraries(<program>): the C++ libraries become part of the program, as far as they are installed as
# archives. For what is started often, lives for milliseconds and loads no plugin: to load them takes longer than its work.
set(CMAKE_REQUIRED_LINK_OPTIONS -static-libstdc++ -static-libgcc)
check_cxx_source_compiles("#include <iostream>\nint main() { std::cout << 1; }" MAINSTAY_HAS_STATIC_LIBSTDCXX)
unset(CMAKE_REQUIRED_LINK_OPTIONS)
function(mainstay_carries_libraries program)
  if(MAINSTAY_SANITIZE OR MAINSTAY_FUZZ)
    return() # the sanitizers want them shared
  endif()
  set_target_properties(${program} PROPERTIES MAINSTAY_CARRIES_LIBRARIES ON)
  if(MAINSTAY_HAS_STATIC_LIBSTDCXX)
    target_link_options(${program} PRIVATE -static-libstdc++ -static-libgcc)
    set_target_properties(${program} PROPERTIES BUILD_RPATH "" INSTALL_RPATH "")
  endif()
endfunction()

# mainstay_may_be_carried(<target> <archive>): the imported library is the archive to such programs, shared to all others.
function(mainstay_may_be_carried target archive)
  find_library(MAINSTAY_${archive} ${archive})
  if(MAINSTAY_${archive})
    get_target_property(shared ${target} INTERFACE_LINK_LIBRARIES)
    set_target_properties(${target} PROPERTIES INTERFACE_LINK_LIBRARIES
      "$<IF:$<BOOL:$<TARGET_PROPERTY:MAINSTAY_CARRIES_LIBRARIES>>,${MAINSTAY_${archive}},${shared}>")
  endif()
endfunction()

# mainstay_install_links(<file> DESTINATION <folder> [COMPONENT <component>] NAMES <name>...): names for an installed file; both
# paths are whole. With a component they are installed only where that is asked for.
function(mainstay_install_links file)
  cmake_parse_arguments(arg "" "DESTINATION;COMPONENT" "NAMES" ${ARGN})
  if(arg_COMPONENT)
    set(component COMPONENT ${arg_COMPONENT} EXCLUDE_FROM_ALL)
  endif()
  set(links ${CMAKE_CURRENT_BINARY_DIR}/links${arg_DESTINATION})
  file(MAKE_DIRECTORY ${links})
  file(RELATIVE_PATH path ${arg_DESTINATION} ${file})
  foreach(name ${arg_NAMES})
    file(CREATE_LINK ${path} ${links}/${name} SYMBOLIC)
    install(FILES ${links}/${name} DESTINATION ${arg_DESTINATION} ${component})
  endforeach()
endfunction()

# mainstay_agent_plugin(<name> [OCF <type>] SOURCES ... [DEPENDS ...]): one of the tree's own plugins,
# lib/mainstay/agents/<name>.so. OCF: also the executable lib/ocf/resource.d/mainstay/<type>, for other cluster managers; for the
# second agent of one name it is <provider>-<type>.
set(MAINSTAY_AGENT_DIR ${MAINSTAY_AGENT_INSTALL_DIR})
include(MainstayAgent)
function(mainstay_agent_plugin name)
  cmake_parse_arguments(arg "" "OCF" "SOURCES;DEPENDS" ${ARGN})
  mainstay_add_agent(mainstay_plugin_${name} ${arg_SOURCES})
  add_dependencies(product mainstay_plugin_${name})
  mainstay_compile_together(mainstay_plugin_${name})
  target_link_libraries(mainstay_plugin_${name} PRIVATE ${arg_DEPENDS})
  # What comes out of our archives is the plugin's own business: what it does not call is left out.
  target_link_options(mainstay_plugin_${name} PRIVATE -Wl,--exclude-libs,ALL)
  set_target_properties(mainstay_plugin_${name} PROPERTIES
    OUTPUT_NAME ${name} LIBRARY_OUTPUT_DIRECTORY ${MAINSTAY_AGENT_OUTPUT_DIRECTORY})
  if(arg_OCF)
    mainstay_ocf_executable(${CMAKE_BINARY_DIR}/lib/ocf/resource.d/mainstay/${arg_OCF} ${name}
      ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
    mainstay_ocf_executable(${CMAKE_CURRENT_BINARY_DIR}/ocf/${arg_OCF} ${name}
      ${CMAKE_INSTALL_FULL_LIBEXECDIR}/mainstay)
    install(PROGRAMS ${CMAKE_CURRENT_BINARY_DIR}/ocf/${arg_OCF} DESTINATION lib/ocf/resource.d/mainstay)
  endif()
endfunction()

# The file by which a plugin is an OCF executable, for programs in `directory`: nothing but its interpreter's name.
function(mainstay_ocf_executable file plugin directory)
  file(CONFIGURE OUTPUT ${file} CONTENT "#!${directory}/mainstay-ocf ${plugin}\n")
  file(CHMOD ${file} PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
endfunction()

# mainstay_describe_tests(<test>... LABEL label [TIMEOUT seconds] [COST seconds])
# Exit code 77 counts as skipped. COST is the duration of a test that takes long, because ctest begins with those.
function(mainstay_describe_tests)
  cmake_parse_arguments(arg "" "LABEL;TIMEOUT;COST" "" ${ARGN})
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 120)
  endif()
  if(NOT arg_COST)
    set(arg_COST 0)
  endif()
  if(MAINSTAY_SANITIZE)
    math(EXPR arg_TIMEOUT "${arg_TIMEOUT} * 8") # watched: several times slower
  endif()
  set_tests_properties(${arg_UNPARSED_ARGUMENTS} PROPERTIES LABELS "${arg_LABEL}" TIMEOUT ${arg_TIMEOUT} COST ${arg_COST} SKIP_RETURN_CODE 77)
endfunction()

# mainstay_test(<name> LABEL <unit|golden|simulation|component|bench|tidy|lab> SOURCES ... [ALONE ...] [DEPENDS ...])
# One GoogleTest program. LABEL, TIMEOUT and COST are for mainstay_describe_tests.
# ALONE: those of the sources that cannot be compiled with the others, because they define the same names.
# SHARDS divides the cases of a program that mostly waits among the tests <name>_1, <name>_2, ..., which run in parallel.
function(mainstay_test name)
  cmake_parse_arguments(arg "" "LABEL;TIMEOUT;COST;SHARDS" "SOURCES;ALONE;DEPENDS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS} mainstay_test_support GTest::gmock GTest::gtest_main)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  mainstay_reuse_headers(${name} mainstay_test_headers)
  mainstay_compile_together(${name})
  set_source_files_properties(${arg_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  if(arg_SHARDS)
    set(tests "")
    foreach(shard RANGE 1 ${arg_SHARDS})
      math(EXPR index "${shard} - 1")
      add_test(NAME ${name}_${shard} COMMAND ${name})
      set_tests_properties(${name}_${shard} PROPERTIES ENVIRONMENT "GTEST_TOTAL_SHARDS=${arg_SHARDS};GTEST_SHARD_INDEX=${index}")
      list(APPEND tests ${name}_${shard})
    endforeach()
  else()
    add_test(NAME ${name} COMMAND ${name})
    set(tests ${name})
  endif()
  mainstay_describe_tests(${tests} LABEL ${arg_LABEL} TIMEOUT ${arg_TIMEOUT} COST ${arg_COST})
endfunction()

# mainstay_long_test(<name> [GATE] [LABELS ...] [WEIGHT n] [TIMEOUT seconds] [SEEDS minutes step] COMMAND ...)
# A test of ./test --night, or of ./test --gate. WEIGHT is its load in thirds of a core; without it, the test runs alone.
# SEEDS repeats a random test with tests/fresh-seeds. Exit 77 counts as skipped.
function(mainstay_long_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "GATE" "WEIGHT;TIMEOUT" "LABELS;SEEDS;COMMAND")
  if(arg_SEEDS)
    list(PREPEND arg_COMMAND ${CMAKE_SOURCE_DIR}/tests/fresh-seeds ${arg_SEEDS})
  endif()
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 7200)
  endif()
  if(arg_GATE)
    list(APPEND arg_LABELS gate)
  else()
    list(APPEND arg_LABELS night)
  endif()
  add_test(NAME ${name} COMMAND ${arg_COMMAND})
  set_tests_properties(${name} PROPERTIES LABELS "${arg_LABELS}" TIMEOUT ${arg_TIMEOUT} SKIP_RETURN_CODE 77)
  if(arg_WEIGHT)
    set_tests_properties(${name} PROPERTIES PROCESSORS ${arg_WEIGHT})
  else()
    set_tests_properties(${name} PROPERTIES RUN_SERIAL ON)
  endif()
endfunction()
