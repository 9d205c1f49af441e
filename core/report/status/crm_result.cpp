// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/crm_result.h"

#include <array>

#include "core/report/status/crm_codes.h"

namespace mainstay::report {

void begin_result(XmlLines& xml, const std::string& request, const ResultFormat& format) {
  static constexpr auto kCurrentNames = std::to_array<XmlLines::Alias>({
      {"cluster_options", "stonith-enabled", "fencing-enabled"},
      {"cluster_options", "stonith-timeout-ms", "fencing-timeout-ms"},
      {"resource", "orphaned", "removed"},
      {"resource_history", "orphan", "removed"},
  });
  if (format.has_current_names) {
    xml.use(kCurrentNames);
  }
  xml.open("pacemaker-result", {{"api-version", format.api_version}, {"request", request}});
}

void end_result(XmlLines& xml, int status, const std::vector<std::string>& errors) {
  xml.open("status", {{"code", std::to_string(status)}, {"message", exit_text(status)}});
  if (!errors.empty()) {
    xml.open("errors");
    for (const std::string& error : errors) {
      xml.add_text("error", error);
    }
    xml.close();
  }
  xml.close();
  xml.close();
}

}  // namespace mainstay::report
