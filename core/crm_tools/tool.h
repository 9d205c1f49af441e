// SPDX-License-Identifier: Apache-2.0
// Pacemaker's commands for agents, by the name under which the program was called.
#pragma once

#include <string_view>

namespace mainstay::cli::crm {

using Tool = int (*)(int argc, char** argv);

int crm_attribute(int argc, char** argv);
int crm_master(int argc, char** argv);
int attrd_updater(int argc, char** argv);
int crm_node(int argc, char** argv);
int pacemakerd(int argc, char** argv);
/// pacemaker-based, -controld, -fenced, -schedulerd.
int pacemaker_daemon(int argc, char** argv);
int crm_resource(int argc, char** argv);
int crm_mon(int argc, char** argv);
int cibadmin(int argc, char** argv);
int cibsecret(int argc, char** argv);
int crm_standby(int argc, char** argv);
int crm_failcount(int argc, char** argv);
int crm_ticket(int argc, char** argv);
int crm_simulate(int argc, char** argv);
int stonith_admin(int argc, char** argv);
int dlm_stonith(int argc, char** argv);
int crm_diff(int argc, char** argv);
int crm_error(int argc, char** argv);
int crm_report(int argc, char** argv);
int crm_verify(int argc, char** argv);
int crm_shadow(int argc, char** argv);
int crm_rule(int argc, char** argv);
int iso8601(int argc, char** argv);
int crmadmin(int argc, char** argv);

/// Null if it is none of them. `program` may have a path.
Tool tool_named(std::string_view program);

}  // namespace mainstay::cli::crm
