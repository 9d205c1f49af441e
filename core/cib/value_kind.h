// SPDX-License-Identifier: Apache-2.0
// The kinds of values that a configuration has, as Pacemaker reads them: one grammar for each.
#pragma once

#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace mainstay::cib {

enum class ValueKind {
  text,
  boolean,
  integer,
  count,  ///< an integer or INFINITY
  score,  ///< the same, or a colour of a node's health
  percentage,
  time,  ///< see is_duration()
  // One of some words.
  role,
  on_fail,
  order_kind,
  order_action,
  quorum_policy,
  fencing_action,
  fence_reaction,
  placement_strategy,
  health_strategy,
  multiple_active,
  requirement,
};

bool is_one_of(std::string_view value, std::initializer_list<std::string_view> words);

bool fits(ValueKind kind, std::string_view value);

/// Whether a length of time is written as it should be: a number with one of the units us, ms, s,
/// m, h and their longer forms, or ISO 8601. parse_duration() reads more, as Pacemaker does.
bool is_duration(std::string_view text);
/// The same without ISO 8601.
bool is_plain_duration(std::string_view text);

/// Nothing if it is none of the words for true and false.
std::optional<bool> parse_boolean(std::string_view value);

inline bool is_true(std::string_view value) {
  return parse_boolean(value).value_or(false);
}

/// INFINITY, -INFINITY, or the whole number at the beginning, clamped to those (model/score.h).
/// Nothing for other texts.
std::optional<int> parse_score(std::string_view value);

/// The same for a setting: it may also be a colour of a node's health.
int score_or(std::string_view value, int fallback);

/// The whole number at the beginning; INFINITY or -INFINITY if it is too large for an int.
int parse_int(std::string_view text, int fallback);

/// "boolean"; "select" for one of some words, as meta-data has it.
const char* name_of(ValueKind kind);

/// The words of a kind that has some, without those of older releases.
std::span<const std::string_view> words_of(ValueKind kind);

/// "is no score; write a whole number, INFINITY or -INFINITY".
std::string complaint_about(ValueKind kind);

}  // namespace mainstay::cib
