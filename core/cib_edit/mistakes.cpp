// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/mistakes.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "core/base/format.h"
#include "core/base/nearest_word.h"
#include "core/cib/options.h"
#include "core/cib_edit/option_check.h"

namespace mainstay::cib_edit {
namespace {

constexpr const char* kSuggestion = ". Did you mean ";

std::string without_separators(const std::string& name) {
  std::string plain = lower_case(name);
  std::erase_if(plain, [](char c) { return c == '-' || c == '_'; });
  return plain;
}

/// Many scripts declare a string, and list its values in the first sentence of its description:
/// 'The mode may be "async" or "sync".'
Strings quoted_choices(std::string_view description) {
  std::string_view sentence =
      description.substr(0, std::min(description.find(". "), description.find(".\n")));
  Strings choices;
  if (sentence.find("\" or \"") != std::string_view::npos) {
    for (take_until(sentence, '"'); !sentence.empty(); take_until(sentence, '"')) {
      choices.emplace_back(take_until(sentence, '"'));
    }
  }
  return choices;
}

std::string doubt_about_value(const agent::ParameterInfo& parameter, const std::string& value) {
  const Strings choices =
      parameter.options.empty() ? quoted_choices(parameter.longdesc) : parameter.options;
  const std::string typed = lower_case(value);
  if (choices.empty() || value.empty() || value == "lrm://" || value == parameter.default_value ||
      std::ranges::any_of(choices,
                          [&](const std::string& each) { return lower_case(each) == typed; })) {
    return "";
  }
  // A description may give only examples, so there the value must resemble one of them.
  const bool resembles = std::ranges::any_of(choices, [&](const std::string& each) {
    return !each.empty() && (typed.starts_with(each) || each.starts_with(typed));
  });
  if (parameter.options.empty() && !resembles && nearest_word(typed, choices).empty()) {
    return "";
  }
  return formatted("the agent does not list '{}' as a value of {}. Use one of {}", value,
                   parameter.name, quoted_list(choices));
}

}  // namespace

std::string likely_name(const std::string& typed, const Strings& known) {
  const auto same = std::ranges::find(known, without_separators(typed), without_separators);
  std::string meant = same != known.end() ? *same : nearest_word(typed, known);
  if (!meant.empty() || typed.size() < 3) {
    return meant;
  }
  for (const std::string& name : known) {
    const bool has_word = std::ranges::any_of(std::string_view("-_"), [&](char separator) {
      return name.starts_with(typed + separator) || name.ends_with(separator + typed);
    });
    if (has_word && (meant.empty() || name.size() < meant.size())) {
      meant = name;
    }
  }
  return meant;
}

std::string unknown_option_text(const std::string& what, const std::string& name,
                                const Strings& known) {
  const std::string meant = likely_name(name, known);
  return meant.empty()
             ? formatted("invalid {} '{}', allowed options are: {}", what, name, quoted_list(known))
             : formatted("invalid {} '{}'{}'{}'?", what, name, kSuggestion, meant);
}

std::string parameter_remedy(const std::string& name, const std::string& value,
                             const Strings& parameters) {
  for (const auto& [owner, kind, keyword] :
       {std::tuple(cib::OptionOwner::resource, "a meta attribute", "meta"),
        std::tuple(cib::OptionOwner::operation, "an option of an operation", "op monitor")}) {
    if (cib::find_option(owner, name) != nullptr && name != "name" && name != "id") {
      return formatted(": it is {}{}'{} {}={}'?", kind, kSuggestion, keyword, name, value);
    }
  }
  if (const std::string meant = likely_name(name, parameters); !meant.empty()) {
    return formatted("{}'{}'?", kSuggestion, meant);
  }
  const auto resembles = [&](const std::string& known) {
    return std::min(known.size(), name.size()) > 1 &&
           (known.starts_with(name) || name.starts_with(known));
  };
  if (const auto meant = std::ranges::find_if(parameters, resembles); meant != parameters.end()) {
    return formatted("{}'{}'?", kSuggestion, *meant);
  }
  Strings usual = option_names(cib::OptionOwner::resource);
  // These would turn the resource into a guest node.
  std::erase_if(usual, [](const std::string& each) { return each.starts_with("remote-"); });
  const std::string meta = likely_name(name, usual);
  return meta.empty() ? ""
                      : formatted("{}the meta attribute? Write 'meta {}=VALUE'", kSuggestion, meta);
}

std::string overridable_errors(const Strings& errors) {
  Strings lines;
  for (const std::string& error : errors) {
    lines.push_back(
        error.find(kSuggestion) == std::string::npos ? error + ", use --force to override" : error);
  }
  return join(lines, "\nError: ");
}

Strings doubtful_values(const agent::AgentInfo& metadata, const Options& parameters) {
  Strings doubts;
  for (const agent::ParameterInfo& parameter : metadata.parameters) {
    const auto given = parameters.find(parameter.name);
    if (std::string doubt =
            given == parameters.end() ? "" : doubt_about_value(parameter, given->second);
        !doubt.empty()) {
      doubts.push_back(std::move(doubt));
    }
  }
  return doubts;
}

Strings misplaced_parameters(const agent::AgentInfo& metadata, const Options& meta) {
  Strings doubts;
  for (const agent::ParameterInfo& parameter : metadata.parameters) {
    if (meta.contains(parameter.name) && parameter.name != "provides" &&
        cib::find_option(cib::OptionOwner::resource, parameter.name) == nullptr) {
      doubts.push_back(
          formatted("'{}' is a parameter of the agent, and has no effect as a meta attribute. "
                    "Write it before 'meta'",
                    parameter.name));
    }
  }
  return doubts;
}

}  // namespace mainstay::cib_edit
