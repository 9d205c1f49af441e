// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/problems.h"

#include "core/base/format.h"
#include "core/base/nearest_word.h"
#include "core/base/printable.h"

namespace mainstay::config_yaml {
namespace {

constexpr std::size_t kMaxProblems = 20;
constexpr std::size_t kMaxMessageBytes = 1000;

void add_limited(Strings& messages, std::string message) {
  if (messages.size() < kMaxProblems) {
    messages.push_back(std::move(message));
  } else if (messages.size() == kMaxProblems) {
    messages.emplace_back("further problems are not shown");
  }
}

}  // namespace

std::string Problems::located(int line, const std::string& message) const {
  const std::string text = printable(message.substr(0, kMaxMessageBytes));
  return line > 0 ? formatted("{}:{}: {}", source_, line, text) : source_ + ": " + text;
}

void Problems::error(int line, const std::string& message) {
  add_limited(errors_, located(line, message));
}

void Problems::overridable(int line, const std::string& message) {
  add_limited(force_ ? warnings_ : errors_,
              located(line, message) + (force_ ? "" : " (use --force to override)"));
}

void Problems::warning(int line, const std::string& message) {
  add_limited(warnings_, located(line, message));
}

std::string Problems::suggestion(const std::string& typed, const Strings& known,
                                 const std::string& otherwise) {
  // A search for each of many wrong names would take quadratic time.
  const std::string nearest = ++suggestions_ > 2 * kMaxProblems ? "" : nearest_word(typed, known);
  return nearest.empty() ? otherwise : formatted(". Did you mean '{}'?", nearest);
}

Error Problems::failure() const {
  return fail(Errc::invalid_input, join(errors_, "\nError: "));
}

Strings Problems::warnings() const {
  return warnings_;
}

}  // namespace mainstay::config_yaml
