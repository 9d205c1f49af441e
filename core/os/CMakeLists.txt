# SPDX-License-Identifier: Apache-2.0
mainstay_library(os SOURCES processes.cpp worker.cpp DEPENDS mainstay_base)

mainstay_library(linux
  SOURCES linux/asio_loop.cpp linux/async_process.cpp linux/host_cgroup.cpp linux/inotify_watch.cpp linux/kernel_watchdog.cpp
          linux/linux_system.cpp linux/notify_socket.cpp linux/socket_helper.cpp linux/spawn.cpp
  DEPENDS mainstay_os mainstay_timer Boost::headers Threads::Threads)
