// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/command_report.h"

#include "core/ipc/codec.h"

namespace mainstay::ipc {

static void fields(Codec& codec, CommandReport& report) {
  codec("messages", report.messages);
  codec("warnings", report.warnings);
  codec("version", report.version);
  if (codec.is_reading() ? !codec.has("error") : !report.error) {
    return;
  }
  Error& error = report.error ? *report.error : report.error.emplace();
  const bool is_ours = error.code.category() == make_error_code(Errc::internal).category();
  int code = is_ours ? error.code.value() : 0;
  codec("code", code);
  codec("error", error.context);
  if (codec.is_reading()) {
    error.code = make_error_code(static_cast<Errc>(code));
  }
}

std::string encode(const CommandReport& report) {
  return to_line(Codec::write(report));
}

Result<CommandReport> decode_command_report(std::string_view text) {
  return decode_message<CommandReport>(text, "report");
}

}  // namespace mainstay::ipc
