# SPDX-License-Identifier: Apache-2.0
# The toolchain file of the builds that use clang. By default, clang would take the C++ library of the distribution's older GCC.
set(CMAKE_CXX_COMPILER clang++-22)
set(MAINSTAY_GCC g++)
execute_process(COMMAND ${MAINSTAY_GCC} -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_directory)
set(CMAKE_CXX_FLAGS_INIT --gcc-install-dir=${gcc_directory})
