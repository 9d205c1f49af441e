// SPDX-License-Identifier: Apache-2.0
#include "core/crm_tools/name_pattern.h"

#include <regex>

namespace mainstay::cli::crm {

Result<NamePredicate> name_pattern(const std::string& expression) {
  try {
    return NamePredicate([pattern = std::regex(expression, std::regex::extended)](
                             const std::string& name) { return std::regex_search(name, pattern); });
  } catch (const std::regex_error&) {
    return fail(Errc::invalid_input,
                "invalid --pattern: '" + expression + "' is not a valid regular expression");
  }
}

}  // namespace mainstay::cli::crm
