# SPDX-License-Identifier: Apache-2.0
mainstay_test(unit_ipc LABEL unit
  SOURCES frame_socket_test.cpp protocol_test.cpp audited_command_test.cpp
  DEPENDS mainstay_ipc)
