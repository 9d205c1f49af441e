// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/tool.h"

#include <array>
#include <utility>

namespace mainstay::cli::crm {

Tool tool_named(std::string_view program) {
  constexpr auto kTools =
      std::to_array<std::pair<std::string_view, Tool>>({{"crm_attribute", crm_attribute},
                                                        {"crm_master", crm_master},
                                                        {"attrd_updater", attrd_updater},
                                                        {"crm_node", crm_node},
                                                        {"pacemakerd", pacemakerd},
                                                        {"pacemaker-based", pacemaker_daemon},
                                                        {"pacemaker-controld", pacemaker_daemon},
                                                        {"pacemaker-fenced", pacemaker_daemon},
                                                        {"pacemaker-schedulerd", pacemaker_daemon},
                                                        {"crm_resource", crm_resource},
                                                        {"crm_mon", crm_mon},
                                                        {"cibadmin", cibadmin},
                                                        {"cibsecret", cibsecret},
                                                        {"crm_standby", crm_standby},
                                                        {"crm_failcount", crm_failcount},
                                                        {"crm_ticket", crm_ticket},
                                                        {"crm_simulate", crm_simulate},
                                                        {"stonith_admin", stonith_admin},
                                                        {"dlm_stonith", dlm_stonith},
                                                        {"crm_diff", crm_diff},
                                                        {"crm_error", crm_error},
                                                        {"crm_report", crm_report},
                                                        {"crm_verify", crm_verify},
                                                        {"crm_shadow", crm_shadow},
                                                        {"crm_rule", crm_rule},
                                                        {"iso8601", iso8601},
                                                        {"crmadmin", crmadmin}});
  const std::string_view name = program.substr(program.rfind('/') + 1);
  for (const auto& [known, tool] : kTools) {
    if (name == known) {
      return tool;
    }
  }
  return nullptr;
}

}  // namespace mainstay::cli::crm
