# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_records LABEL unit SOURCES ledger_test.cpp DEPENDS mainstay_records)
