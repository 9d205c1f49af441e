// SPDX-License-Identifier: Apache-2.0
#include "core/healing/record.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/base/number.h"
#include "core/model/score.h"

namespace mainstay::healing {
namespace {

std::string_view field(std::string_view text, std::string_view name) {
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find(' '));
    if (word.starts_with(name)) {
      return word.substr(name.size());
    }
    text.remove_prefix(std::min(word.size() + 1, text.size()));
  }
  return {};
}

}  // namespace

Second limited(Second time) {
  constexpr Second kLatest = Second{1} << 40U;
  return std::clamp<Second>(time, 0, kLatest);
}

std::string record_text(const Record& record) {
  return formatted("failures={} last={} retries={} tried={}{}", record.failures, record.last,
                   record.retries, record.tried,
                   record.protects.empty() ? "" : " protects=" + record.protects);
}

Record parse_record(std::string_view text) {
  const auto count = [text](std::string_view name) {
    return std::clamp(parse_number<int>(field(text, name)).value_or(0), 0, model::kInfinity);
  };
  const auto time = [text](std::string_view name) {
    return limited(parse_number<Second>(field(text, name)).value_or(0));
  };
  return {.failures = count("failures="),
          .last = time("last="),
          .retries = count("retries="),
          .tried = time("tried="),
          .protects = std::string(field(text, "protects="))};
}

}  // namespace mainstay::healing
