# SPDX-License-Identifier: Apache-2.0
mainstay_agent_plugin(controld OCF controld SOURCES controld_agent.cpp DEPENDS mainstay_base mainstay_shared_process)
target_compile_definitions(mainstay_plugin_controld PRIVATE MAINSTAY_TOOLS_DIR="${CMAKE_INSTALL_FULL_LIBEXECDIR}/mainstay/crm")
