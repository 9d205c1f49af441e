# SPDX-License-Identifier: Apache-2.0
find_package(CLI11 REQUIRED)
mainstay_library(base
  SOURCES audit.cpp child_process.cpp command_line.cpp error.cpp files.cpp format.cpp json.cpp libexec.cpp log.cpp log_line.cpp
          log_outlet.cpp memory.cpp nearest_word.cpp own_program.cpp printable.cpp process.cpp read_file.cpp secrets.cpp
          harmless_values.cpp script_traits.cpp text.cpp time.cpp unit_names.cpp utf8.cpp words.cpp
          system_files.cpp write_file.cpp xml_escape.cpp)
target_link_libraries(mainstay_base PUBLIC nlohmann_json::nlohmann_json Boost::headers)
# Alone, so that a plugin that only handles text does not carry the rest of the unit.
set_source_files_properties(format.cpp text.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Alone, so that only programs with a command line of ours carry it.
set_source_files_properties(command_line.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON
  COMPILE_OPTIONS $<$<NOT:$<BOOL:${MAINSTAY_DEMO}>>:-O1>)
target_include_directories(mainstay_base SYSTEM PRIVATE $<TARGET_PROPERTY:CLI11::CLI11,INTERFACE_INCLUDE_DIRECTORIES>)
# Alone, as packages of another kind have another directory.
set_source_files_properties(libexec.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS MAINSTAY_LIBEXEC_DIR="${CMAKE_INSTALL_FULL_LIBEXECDIR}/mainstay")

# Nettle has MD5 also in FIPS mode. This is a library of its own, so that only the programs that use it require Nettle.
pkg_check_modules(nettle REQUIRED IMPORTED_TARGET GLOBAL nettle)
mainstay_may_be_carried(PkgConfig::nettle libnettle.a)
mainstay_library(hashes SOURCES hashes.cpp)
target_link_libraries(mainstay_hashes PRIVATE PkgConfig::nettle)
