// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/crm_result.h"

#include "core/report/status/crm_codes.h"

namespace mainstay::report {

void begin_result(XmlLines& xml, const std::string& request, const char* api_version) {
  xml.open("pacemaker-result", {{"api-version", api_version}, {"request", request}});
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
