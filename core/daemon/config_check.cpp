// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/config_check.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/base/nearest_word.h"
#include "core/base/printable.h"
#include "core/base/text.h"
#include "core/base/words.h"

namespace mainstay::daemon {
namespace {

constexpr std::size_t kMaxQuoted = 80;

std::string excerpt(std::string_view text) {
  return printable(text.substr(0, kMaxQuoted));
}

/// Checks one line after the other.
class ConfigChecker {
 public:
  explicit ConfigChecker(const std::vector<std::string>& known) : known_(known) {}

  /// The fault of a line that is neither empty nor a comment; empty if it has none.
  std::string fault_of(std::string_view line, const std::string& location) {
    if (line.starts_with('[') && line.ends_with(']')) {
      section_ = trimmed(line, "[]") == "default" ? "" : excerpt(line);
      return {};
    }
    const bool has_value = line.contains('=');
    const std::string name(trimmed(trimmed(take_until(line, '='), " \t"), "\"'"));
    const std::string_view value = trimmed(line.substr(0, line.find('#')), " \t");
    if (!std::ranges::contains(known_, name)) {
      return unknown_name(name, has_value);
    }
    if (!section_.empty()) {
      return formatted("'{}' is ignored because it follows {}. Remove that line", name, section_);
    }
    const std::string shown = formatted("{}: '{}'", location, excerpt(trimmed(value, "\"'")));
    if (!locations_.emplace(name, shown).second) {
      return formatted("'{}' is set more than once. Remove all but one line", name);
    }
    if (!has_value) {
      return formatted("'{0}' has no value. Write: {0} = VALUE", name);
    }
    const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
    return !is_quoted && value.find_first_of(" ,") != std::string_view::npos
               ? formatted("only the last word of '{}' is used. Put the value in quotes", name)
               : "";
  }

  const std::map<std::string, std::string>& locations() const { return locations_; }

 private:
  std::string unknown_name(const std::string& name, bool has_value) const {
    const std::string nearest =
        nearest_word(name.substr(0, std::min(name.find_first_of(": \t"), kMaxQuoted)), known_);
    if (!has_value) {
      return formatted("'{}' is ignored because it is not a setting. Write: {} = VALUE",
                       excerpt(name), nearest.empty() ? "NAME" : nearest);
    }
    return formatted("the unknown setting '{}' is ignored. {}", excerpt(name),
                     nearest.empty() ? "For the valid settings, see 'mainstayd --help'"
                                     : "Did you mean '" + nearest + "'?");
  }

  const std::vector<std::string>& known_;
  std::string section_;
  std::map<std::string, std::string> locations_;
};

}  // namespace

ConfigCheck check_config(const std::string& path, std::string_view content,
                         const std::vector<std::string>& known) {
  ConfigChecker checker(known);
  ConfigCheck check;
  std::size_t faults = 0;
  for (int number = 1; !content.empty(); ++number) {
    const std::string_view line = trimmed(take_until(content, '\n'), " \t");
    if (line.empty() || line.starts_with('#') || line.starts_with(';')) {
      continue;
    }
    const std::string location = formatted("{}:{}", path, number);
    const std::string fault = checker.fault_of(line, location);
    if (!fault.empty() && ++faults <= ConfigCheck::kMaxWarnings) {
      check.warnings.push_back(formatted("{}: {}", location, fault));
    }
  }
  if (faults > ConfigCheck::kMaxWarnings) {
    check.warnings.push_back(
        formatted("{}: {} more lines have errors", path, faults - ConfigCheck::kMaxWarnings));
  }
  check.locations = checker.locations();
  return check;
}

}  // namespace mainstay::daemon
