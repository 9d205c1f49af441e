// SPDX-License-Identifier: Apache-2.0
#include "ocf-compat/site_environment.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <utility>

#include "core/base/distributions.h"
#include "core/base/read_file.h"
#include "core/base/text.h"

namespace mainstay::ocf {
namespace {

constexpr std::string_view kBlanks = " \t";
constexpr std::string_view kLineEnds = "\n\r";

/// Follows systemd.exec(5).
class EnvironmentReader {
 public:
  explicit EnvironmentReader(std::string_view text) : rest_(text) {}

  std::vector<Assignment> all() {
    std::vector<Assignment> assignments;
    for (skip(" \t\n\r"); !rest_.empty(); skip(" \t\n\r")) {
      const int line = line_;
      const std::string name = take_before(is_at("#;") ? kLineEnds : "=\n\r");
      if (is_at("=")) {
        take();
        assignments.push_back({line, std::string(trimmed_end(name, kBlanks)), value()});
      }
    }
    return assignments;
  }

 private:
  bool is_at(std::string_view characters) const {
    return !rest_.empty() && characters.contains(rest_.front());
  }

  /// Empty at the end of the text.
  std::string_view take() {
    const std::string_view first = rest_.substr(0, 1);
    rest_.remove_prefix(first.size());
    line_ += first == "\n" ? 1 : 0;
    return first;
  }

  void skip(std::string_view characters) {
    while (is_at(characters)) {
      take();
    }
  }

  std::string take_before(std::string_view ends) {
    std::string text;
    while (!rest_.empty() && !is_at(ends)) {
      text += take();
    }
    return text;
  }

  /// The character after a backslash. A line end continues the value on the next line.
  std::string_view escaped() {
    const bool continues = is_at(kLineEnds);
    const std::string_view next = take();
    return continues ? std::string_view() : next;
  }

  std::string double_quoted() {
    std::string text = take_before("\"\\");
    while (take() == "\\") {
      text += is_at("\"\\`$\n") ? escaped() : "\\";
      text += take_before("\"\\");
    }
    return text;
  }

  /// Quotes count only before the first unquoted character.
  std::string value() {
    std::string text;
    for (skip(kBlanks); is_at("'\""); skip(kBlanks)) {
      if (take() == "'") {
        text += take_before("'");
        take();
      } else {
        text += double_quoted();
      }
    }
    while (true) {
      const std::string plain = take_before("\\\n\r");
      if (!is_at("\\")) {
        return text.append(trimmed_end(plain, kBlanks));
      }
      take();
      text.append(plain).append(escaped());
    }
  }

  std::string_view rest_;
  int line_ = 1;
};

}  // namespace

bool Assignment::has_valid_name() const {
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  return !name.empty() && (name[0] < '0' || name[0] > '9') && std::ranges::all_of(name, is_allowed);
}

std::vector<Assignment> parse_environment_file(std::string_view text) {
  return EnvironmentReader(without_byte_order_mark(text)).all();
}

std::vector<Assignment> read_environment_file(const std::string& path) {
  constexpr std::size_t kMaxSize = std::size_t{1} << 20U;
  return parse_environment_file(read_file(path, kMaxSize).value_or(""));
}

void adopt_site_environment() {
  for (const char* path : distributions::kPacemakerSettings) {
    for (const Assignment& each : read_environment_file(path)) {
      if (each.has_valid_name()) {
        ::setenv(each.name.c_str(), each.value.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
      }
    }
  }
}

}  // namespace mainstay::ocf
