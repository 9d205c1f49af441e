// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/exposition.h"

#include <array>
#include <charconv>
#include <cmath>

#include "core/base/format.h"

namespace mainstay::metrics {
namespace {

std::string escaped(const std::string& value) {
  std::string text;
  for (const char c : value) {
    if (c == '\\' || c == '"') {
      text += '\\';
    }
    text += c == '\n' ? "\\n" : std::string(1, c);
  }
  return text;
}

}  // namespace

std::string number_text(double value) {
  if (std::isinf(value)) {
    return value > 0 ? "+Inf" : "-Inf";
  }
  std::array<char, 400> text{};  // The longest number has 327 characters.
  return {
      text.data(),
      std::to_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed).ptr};
}

void Exposition::begin(const std::string& name, const char* type, const char* help) {
  name_ = name;
  rows_.clear();
  text_ += formatted("# HELP {0} {1}\n# TYPE {0} {2}\n", name, help, type);
}

void Exposition::add(const std::string& suffix, const Labels& labels, double value) {
  std::string row = name_ + suffix;
  const char* before = "{";
  for (const auto& [name, content] : labels) {
    row += formatted("{}{}=\"{}\"", before, name, escaped(content));
    before = ",";
  }
  row += labels.empty() ? "" : "}";
  if (rows_.insert(row).second) {
    text_ += formatted("{} {}\n", row, number_text(value));
  }
}

void Exposition::add_gauge(const std::string& name, const char* help, double value) {
  begin(name, "gauge", help);
  add(value);
}

}  // namespace mainstay::metrics
