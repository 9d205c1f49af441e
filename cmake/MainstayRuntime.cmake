# SPDX-License-Identifier: Apache-2.0
# A GCC that is newer than the distribution's has runtime libraries that the cluster's nodes lack. They are then installed with the programs.
# They stay shared, because a process must have one C++ runtime: the distribution's libraries and users' plugins throw through it, too.

# This path is absolute, because the loader ignores $ORIGIN after an SELinux domain transition.
set(MAINSTAY_RUNTIME_DIR ${CMAKE_INSTALL_PREFIX}/lib/mainstay/runtime)
set(staged ${CMAKE_BINARY_DIR}/lib/mainstay/runtime)
file(REMOVE_RECURSE ${staged})
file(MAKE_DIRECTORY ${staged})
install(DIRECTORY ${staged} DESTINATION lib/mainstay)

if(NOT MAINSTAY_GCC) # clang.cmake sets it
  set(MAINSTAY_GCC ${CMAKE_CXX_COMPILER})
endif()
foreach(library libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND ${MAINSTAY_GCC} -print-file-name=${library}
    OUTPUT_VARIABLE path OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH ${path} path)
  cmake_path(GET path PARENT_PATH directory)
  if(NOT directory MATCHES "^(/usr)?/lib(64|/${CMAKE_LIBRARY_ARCHITECTURE})?$")
    execute_process(COMMAND ${CMAKE_STRIP} --strip-unneeded -o ${staged}/${library} ${path} COMMAND_ERROR_IS_FATAL ANY)
    set(CMAKE_BUILD_RPATH ${directory})
    set(MAINSTAY_PROGRAM_RPATH ${MAINSTAY_RUNTIME_DIR})
  endif()
endforeach()

# Unlike RPATH, RUNPATH yields to the library path with which the programs are started in a bundle's container.
add_link_options(LINKER:--enable-new-dtags)
