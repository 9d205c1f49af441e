// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/mistakes.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/nearest_word.h"
#include "core/base/text.h"
#include "core/cib/options.h"
#include "core/cib_edit/option_check.h"

namespace mainstay::cib_edit {
namespace {

constexpr const char* kSuggestion = ". Did you mean ";

/// For a name that is valid in another place. `of_resource`: the command defines a resource.
std::string proper_place(const std::string& name, const std::string& value, bool of_resource) {
  const auto remedy = [&](const char* kind, const char* words) {
    return formatted(": it is {}{}'{} {}={}'?", kind, kSuggestion, words, name, value);
  };
  const auto is_of = [&](cib::OptionOwner owner) {
    return cib::find_option(owner, name) != nullptr && name != "name" && name != "id";
  };
  if (is_only_for_clones(name)) {
    return remedy("a meta attribute of a clone", "mainstay resource meta CLONE");
  }
  if (is_of(cib::OptionOwner::resource)) {
    return remedy("a meta attribute", of_resource ? "meta" : "mainstay resource defaults update");
  }
  if (is_of(cib::OptionOwner::operation)) {
    return remedy("an option of an operation",
                  of_resource ? "op monitor" : "mainstay resource op defaults update");
  }
  if (is_of(cib::OptionOwner::cluster)) {
    return remedy("a cluster property", "mainstay property set");
  }
  if (is_of(cib::OptionOwner::node)) {
    return remedy("a node attribute", "mainstay node attribute NODE");
  }
  return of_resource && name == "group" ? formatted("{}'--group {}'?", kSuggestion, value) : "";
}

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
  if (sentence.contains("\" or \"")) {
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

bool is_only_for_clones(const std::string& name) {
  const cib::Option* const option = cib::find_option(cib::OptionOwner::resource, name);
  return option != nullptr && (option->text.starts_with("For clones") ||
                               option->text.starts_with("For promotable clones"));
}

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

std::string unknown_option_text(cib::OptionOwner owner, const std::string& what,
                                const std::string& name, const std::string& value) {
  const std::string meant = likely_name(name, option_names(owner));
  const std::string place = proper_place(name, value, owner != cib::OptionOwner::cluster);
  // "maintenance" is a meta attribute, but as a property it stands for maintenance-mode.
  return place.empty() || meant.starts_with(name)
             ? unknown_option_text(what, name, option_names(owner))
             : formatted("invalid {} '{}'{}", what, name, place);
}

std::string parameter_remedy(const std::string& name, const std::string& value,
                             const Strings& parameters) {
  if (std::string place = proper_place(name, value, true); !place.empty()) {
    return place;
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

Strings misplaced_clone_options(const pugi::xml_node& resource, const Options& meta) {
  pugi::xml_node clone = resource.parent();
  clone = clone.name() == std::string_view("group") ? clone.parent() : clone;
  Strings warnings;
  for (const auto& [name, value] : meta) {
    if (clone.name() == std::string_view("clone") && !value.empty() && is_only_for_clones(name)) {
      warnings.push_back(formatted(
          "'{0}' has no effect on '{1}'. Set it for the clone: mainstay resource meta {2} {0}={3}",
          name, resource.attribute("id").value(), clone.attribute("id").value(), value));
    }
  }
  return warnings;
}

std::string overridable_errors(const Strings& errors) {
  Strings lines;
  for (const std::string& error : errors) {
    lines.push_back(error.contains(kSuggestion) ? error : error + ", use --force to override");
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
