# SPDX-License-Identifier: Apache-2.0
mainstay_library(postgresql SOURCES synchronous_set.cpp DEPENDS mainstay_agent_header)
