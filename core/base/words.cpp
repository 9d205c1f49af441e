// SPDX-License-Identifier: Apache-2.0
#include "core/base/words.h"

#include <algorithm>

#include "core/base/format.h"

namespace mainstay {
namespace {

bool is_time_unit(std::string_view word) {
  return word == "s" || word == "ms" || word.starts_with("sec") || word.starts_with("min") ||
         word.starts_with("hour");
}

}  // namespace

std::string_view take_until(std::string_view& text, char separator) {
  const std::string_view taken = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(taken.size() + 1, text.size()));
  return taken;
}

Words split_at_spaces(std::string_view text) {
  Words words;
  while (!text.empty()) {
    if (const std::string_view word = take_until(text, ' '); !word.empty()) {
      words.emplace_back(word);
    }
  }
  return words;
}

std::string quoted_list(const Strings& words) {
  std::string result;
  for (const std::string& word : words) {
    result += (result.empty() ? "'" : ", '") + word + "'";
  }
  return result;
}

Result<std::pair<std::string, std::string>> split_option(const std::string& token) {
  const std::size_t equals = token.find('=');
  if (equals == std::string::npos) {
    return fail(Errc::invalid_input,
                "missing value of '" + token + "' option. Write NAME=VALUE without blanks");
  }
  if (equals == 0) {
    return fail(Errc::invalid_input, "missing key in '" + token + "' option");
  }
  return std::pair{token.substr(0, equals), token.substr(equals + 1)};
}

Result<Options> parse_options(const Strings& tokens) {
  Options options;
  const std::string* previous = nullptr;
  for (const std::string& token : tokens) {
    auto pair = split_option(token);
    if (!pair) {
      Error error = pair.error();
      if (previous != nullptr && !token.contains('=')) {
        // The value is not repeated, because it may be a secret.
        const std::string name = previous->substr(0, previous->find('='));
        error.context +=
            is_time_unit(token)
                ? formatted(". If it belongs to '{0}', write a time such as {0}=30s or {0}=5min",
                            name)
                : formatted(". If it belongs to '{}', put the whole value in quotes", name);
      }
      return error;
    }
    previous = &token;
    const auto [place, inserted] = options.insert(*pair);
    if (!inserted && place->second != pair->second) {
      return fail(Errc::invalid_input, "duplicate option '" + pair->first +
                                           "' with different values '" + place->second + "' and '" +
                                           pair->second + "'");
    }
  }
  return options;
}

}  // namespace mainstay
