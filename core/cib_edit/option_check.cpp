// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/option_check.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/cib_edit/mistakes.h"
#include "core/model/health_check.h"

namespace mainstay::cib_edit {
namespace {

/// In pcs's words.
std::string hint_at(cib::ValueKind kind) {
  switch (kind) {
    case cib::ValueKind::boolean:
      return "a pacemaker boolean value: '0', '1', 'false', 'n', 'no', 'off', "
             "'on', 'true', 'y', "
             "'yes'";
    case cib::ValueKind::integer:
      return "an integer";
    case cib::ValueKind::time:
      return "time interval (e.g. 1, 2s, 3m, 4h, ...)";
    case cib::ValueKind::count:
    case cib::ValueKind::score:
      return "an integer, INFINITY or -INFINITY";
    case cib::ValueKind::percentage:
      return "a percentage (e.g. 80%)";
    default:
      break;
  }
  const auto args = cib::words_of(kind);
  return quoted_list(Strings(args.begin(), args.end()));
}

std::string doubt_about(cib::OptionOwner owner, const std::string& name, const std::string& value) {
  const cib::Option* const option = cib::find_option(owner, name);
  if (option == nullptr) {
    const std::string meant = likely_name(name, option_names(owner));
    return meant.empty()
               ? ""
               : formatted(
                     "unknown option '{}' is stored, but mainstay ignores it. Did you mean '{}'?",
                     name, meant);
  }
  if (name == model::kHealthCheckMeta && !model::parse_health_check(value)) {
    return formatted("'{}' is not a valid {} value, so the resource cannot start. Use {}", value,
                     name, model::kHealthCheckSyntax);
  }
  return option->reader == cib::ReadBy::nobody && option->kind != cib::ValueKind::text
             ? formatted(
                   "'{}' is accepted for compatibility with Pacemaker but has no effect in "
                   "mainstay",
                   name)
             : value_error(*option, name, value);
}

}  // namespace

std::string value_error(const cib::Option& option, const std::string& name,
                        const std::string& value) {
  return cib::fits(option.kind, value)
             ? ""
             : formatted("'{}' is not a valid {} value, use {}", value, name, hint_at(option.kind));
}

Strings option_names(cib::OptionOwner owner) {
  Strings names;
  for (const cib::Option& option : cib::options_of(owner)) {
    names.emplace_back(option.name);
    if (!option.older.empty()) {
      names.emplace_back(option.older);
    }
  }
  std::sort(names.begin(), names.end());
  return names;
}

Strings doubts_about(cib::OptionOwner owner, const Options& values) {
  Strings doubts;
  for (const auto& [name, value] : values) {
    const std::string doubt = value.empty() ? "" : doubt_about(owner, name, value);
    if (!doubt.empty()) {
      doubts.push_back(doubt);
    }
  }
  return doubts;
}

}  // namespace mainstay::cib_edit
