# SPDX-License-Identifier: Apache-2.0
mainstay_library(records SOURCES ledger.cpp record.cpp DEPENDS mainstay_base)
