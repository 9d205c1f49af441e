# SPDX-License-Identifier: Apache-2.0
pkg_check_modules(libvirt REQUIRED IMPORTED_TARGET libvirt)
mainstay_agent_plugin(virtualdomain SOURCES virtualdomain_agent.cpp hypervisor.cpp
                      DEPENDS mainstay_shared_partial PkgConfig::libvirt Threads::Threads)
# The thread of libvirt's event loop runs until the process exits.
target_link_options(mainstay_plugin_virtualdomain PRIVATE -Wl,-z,nodelete)
