# SPDX-License-Identifier: Apache-2.0
mainstay_library(test_support SOURCES cib_builder.cpp DEPENDS mainstay_cib)
