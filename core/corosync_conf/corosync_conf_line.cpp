// SPDX-License-Identifier: Apache-2.0
#include "core/corosync_conf/corosync_conf_line.h"

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/base/text.h"

namespace mainstay::corosync_conf {
namespace {

constexpr std::size_t kMaxLine = 510;  // bytes, without its end
constexpr std::string_view kBlanks = " \t";

std::string_view trim(std::string_view text) {
  return trimmed(text, kBlanks);
}

/// The name of a section or a key: corosync drops colons and braces behind it, as in "nodelist: {".
std::string_view name_in(std::string_view text) {
  return trimmed_end(trim(text), " \t:{");
}

Result<ConfLine> opening(std::string_view name, std::string_view behind) {
  if (name.empty()) {
    return fail(Errc::invalid_input, "missing section name before '{'");
  }
  if (!behind.empty()) {
    return fail(Errc::invalid_input,
                formatted("unexpected '{}' after '{{'. Move it to a separate line", behind));
  }
  return ConfLine{.kind = ConfLine::Kind::opens, .name = name};
}

}  // namespace

std::optional<std::uint32_t> parse_conf_number(std::string_view text) {
  return parse_number<std::uint32_t>(text.substr(text.starts_with('+') ? 1 : 0));
}

std::string path_below(const std::string& above, std::string_view name) {
  return formatted("{}{}{}", above, above.empty() ? "" : ".", name);
}

Result<ConfLine> read_conf_line(std::string_view line) {
  if (line.size() > kMaxLine) {
    return fail(Errc::invalid_input,
                formatted("the line is longer than corosync's limit of {} characters", kMaxLine));
  }
  line = trim(line.ends_with('\r') ? line.substr(0, line.size() - 1) : line);
  if (line.empty() || line.front() == '#') {
    return ConfLine{};
  }
  if (const std::size_t brace = line.find('{'); brace != std::string_view::npos) {
    return opening(name_in(line.substr(0, brace)), trim(line.substr(brace + 1)));
  }
  if (const std::size_t colon = line.find(':'); colon != std::string_view::npos) {
    const std::string_view name = name_in(line.substr(0, colon));
    if (name.empty()) {
      return fail(Errc::invalid_input, "missing key before ':'");
    }
    return ConfLine{
        .kind = ConfLine::Kind::sets, .name = name, .value = trim(line.substr(colon + 1))};
  }
  if (line == "}") {
    return ConfLine{.kind = ConfLine::Kind::closes};
  }
  return fail(
      Errc::invalid_input,
      line.contains('}')
          ? formatted(
                "invalid line '{}': the '}}' that closes a section must be on a separate line",
                line)
          : formatted("invalid line '{}': expected 'key: value', 'section {{' or '}}'", line));
}

}  // namespace mainstay::corosync_conf
