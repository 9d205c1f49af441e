// SPDX-License-Identifier: Apache-2.0
#include "core/report/config/properties.h"

#include <algorithm>

#include "core/base/format.h"
#include "core/base/json.h"
#include "core/cib/options.h"
#include "core/cib/settings.h"

namespace mainstay::report {
namespace {

using Properties = std::vector<const cib::Option*>;

/// Errors begin with `what` it is that there is none of.
Result<Properties> named_properties(const Strings& names, const std::string& what) {
  Properties found;
  Strings unknown;
  for (const std::string& name : names) {
    const cib::Option* const option = cib::find_option(cib::OptionOwner::cluster, name);
    (option == nullptr ? unknown.push_back(name) : found.push_back(option));
  }
  if (!unknown.empty()) {
    return fail(Errc::not_found,
                formatted("No {} for propert{}: {}", what, unknown.size() == 1 ? "y" : "ies",
                          quoted_list(unknown)));
  }
  if (names.empty()) {
    for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
      found.push_back(&option);
    }
  }
  return found;
}

Strings words_of(const cib::Option& option) {
  const auto words = cib::words_of(option.kind);
  return {words.begin(), words.end()};
}

std::string description(const cib::Option& option) {
  std::string text = formatted("{}\n  Description: {}\n", option.name, option.text);
  const Strings words = words_of(option);
  text += words.empty() ? formatted("  Type: {}\n", cib::name_of(option.kind))
                        : formatted("  Allowed values: {}\n", quoted_list(words));
  text += option.fallback.empty() ? "" : formatted("  Default: {}\n", option.fallback);
  text += option.older.empty() ? "" : formatted("  Older name: {}\n", option.older);
  return text + (option.reader == cib::ReadBy::nobody
                     ? "  This property has no effect in mainstay\n"
                     : "");
}

}  // namespace

std::string property_text(const cib::Document& cib, const Strings& names, DefaultValues defaults,
                          const Options& facts) {
  Options shown = defaults == DefaultValues::alone ? Options() : facts;
  if (defaults != DefaultValues::alone) {
    const model::Values configured = cib::Settings(cib).properties();
    shown.insert(configured.begin(), configured.end());
  }
  for (const cib::Option& option : cib::options_of(cib::OptionOwner::cluster)) {
    const std::string name(option.name);
    const std::string older(option.older.empty() ? option.name : option.older);
    if (defaults != DefaultValues::no && !shown.contains(name)) {
      shown.emplace(older, option.fallback);
    }
    // A property is found under either name.
    for (const auto& [asked, other] : {std::pair(name, older), std::pair(older, name)}) {
      if (std::ranges::contains(names, asked) && shown.contains(other)) {
        shown.emplace(asked, shown.at(other));
      }
    }
  }
  std::string text = "Cluster Properties:\n";
  for (const auto& [name, value] : shown) {
    if (names.empty() || std::ranges::contains(names, name)) {
      text += formatted(" {}: {}\n", name, value);
    }
  }
  return text;
}

Result<std::string> property_defaults_text(const Strings& names) {
  const auto properties = named_properties(names, "default value");
  if (!properties) {
    return properties.error();
  }
  std::string text;
  for (const cib::Option* option : *properties) {
    text += option->fallback.empty() ? "" : formatted("{}={}\n", option->name, option->fallback);
  }
  return text;
}

Result<std::string> property_descriptions_text(const Strings& names) {
  const auto properties = named_properties(names, "description");
  if (!properties) {
    return properties.error();
  }
  std::string text;
  for (const cib::Option* option : *properties) {
    text += description(*option);
  }
  return text;
}

Result<std::string> property_metadata_json(const Strings& names) {
  const auto properties = named_properties(names, "description");
  if (!properties) {
    return properties.error();
  }
  OrderedJson all = OrderedJson::array();
  for (const cib::Option* option : *properties) {
    const Strings words = words_of(*option);
    all.push_back(
        {{"name", option->name},
         {"shortdesc", option->text},
         {"longdesc", nullptr},
         {"type", words.empty() ? std::string(cib::name_of(option->kind)) : "select"},
         {"default", option->fallback.empty() ? OrderedJson() : OrderedJson(option->fallback)},
         {"enum_values", words.empty() ? OrderedJson() : OrderedJson(words)},
         {"required", false},
         {"advanced", false},
         {"deprecated", false},
         {"deprecated_by", OrderedJson::array()},
         {"deprecated_desc", nullptr},
         {"unique_group", nullptr},
         {"reloadable", false}});
  }
  return to_document({{"properties_metadata", all}, {"readonly_properties", OrderedJson::array()}});
}

Result<std::string> property_descriptions_json(const Strings& names) {
  const auto properties = named_properties(names, "description");
  if (!properties) {
    return properties.error();
  }
  OrderedJson json = OrderedJson::array();
  for (const cib::Option* option : *properties) {
    json.push_back({{"name", option->name},
                    {"older_name", option->older},
                    {"type", cib::name_of(option->kind)},
                    {"values", words_of(*option)},
                    {"default", option->fallback},
                    {"description", option->text},
                    {"since", option->since},
                    {"used", option->reader != cib::ReadBy::nobody}});
  }
  return to_document(json);
}

}  // namespace mainstay::report
