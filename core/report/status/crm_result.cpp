// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/crm_result.h"

#include "core/report/status/crm_codes.h"

namespace mainstay::report {
namespace {

/// Of the form of the result, not of the program: what Pacemaker 2.1.5 says.
constexpr const char* kApiVersion = "2.25";

}  // namespace

void begin_result(XmlLines& xml, const std::string& request) {
  xml.open("pacemaker-result", {{"api-version", kApiVersion}, {"request", request}});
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
