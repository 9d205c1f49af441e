# SPDX-License-Identifier: Apache-2.0
mainstay_library(ipc
  SOURCES command_report.cpp daemon_client.cpp frame_socket.cpp record_client.cpp reply.cpp request.cpp audited_command.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib Boost::headers)
