# SPDX-License-Identifier: Apache-2.0
mainstay_library(remote_key SOURCES remote_key.cpp DEPENDS mainstay_base)
target_link_libraries(mainstay_remote_key PRIVATE mainstay_hashes)
