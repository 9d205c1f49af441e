// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/command_report.h"

#include "core/ipc/json_fields.h"

namespace mainstay::ipc {
namespace {

CommandReport read_report(const Json& json) {
  CommandReport report{.messages = texts(json, "messages"),
                       .warnings = texts(json, "warnings"),
                       .version = text(json, "version")};
  if (json.contains("error")) {
    report.error = fail(static_cast<Errc>(number(json, "code")), text(json, "error"));
  }
  return report;
}

}  // namespace

std::string encode(const CommandReport& report) {
  Json json{
      {"messages", report.messages}, {"warnings", report.warnings}, {"version", report.version}};
  if (report.error) {
    const std::error_code code = report.error->code;
    const bool is_ours = code.category() == make_error_code(Errc::internal).category();
    json["code"] = is_ours ? static_cast<unsigned>(code.value()) : 0U;
    json["error"] = report.error->context;
  }
  return to_line(json);
}

Result<CommandReport> decode_command_report(std::string_view text) {
  return decode(text, "report", read_report);
}

}  // namespace mainstay::ipc
