// SPDX-License-Identifier: Apache-2.0
#include "core/commands/formats.h"

namespace mainstay::cli {

Result<CommandResult> in_format(const CommandArgs& request, const Formats& formats) {
  const std::string format = request.value_of("output-format");
  if (!format.empty() && format != "text" && format != "cmd" && format != "json") {
    return usage_error(
        "Unknown value '" + format +
        "' for '--output-format' option. Supported values are: 'cmd', 'json', 'text'");
  }
  return answer(format == "json"  ? formats.json()
                : format == "cmd" ? formats.commands()
                                  : formats.text());
}

}  // namespace mainstay::cli
