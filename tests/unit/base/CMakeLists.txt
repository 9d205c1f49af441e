# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_base LABEL unit SOURCES audit_test.cpp child_process_test.cpp command_line_test.cpp error_test.cpp flat_map_test.cpp json_test.cpp log_outlet_test.cpp log_test.cpp memory_test.cpp nearest_word_test.cpp printable_test.cpp read_file_test.cpp secrets_test.cpp words_test.cpp write_file_test.cpp xml_escape_test.cpp DEPENDS mainstay_base)
