# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(libmount REQUIRED IMPORTED_TARGET mount)
mainstay_library(filesystem SOURCES device_check.cpp filesystem_agent.cpp mount_watch.cpp mounted_device.cpp mounts.cpp settings.cpp
                                    known_mount.cpp users.cpp
                 DEPENDS mainstay_base mainstay_agent_header mainstay_shared_process PkgConfig::libmount)
mainstay_agent_plugin(filesystem OCF Filesystem SOURCES plugin.cpp DEPENDS mainstay_filesystem)
