// SPDX-License-Identifier: Apache-2.0
// `mainstay property …`.
#include <array>

#include "core/cib_edit/settings.h"
#include "core/cli/commands/formats.h"
#include "core/cli/commands/groups.h"
#include "core/report/config/config_json.h"
#include "core/report/config/properties.h"
#include "core/report/config/section_commands.h"

namespace mainstay::command {
namespace {

Result<Answer> show_properties(const Snapshot& at, const Asked& asked) {
  const DefaultValues defaults = asked.has("defaults") ? DefaultValues::alone
                                 : asked.has("all")    ? DefaultValues::too
                                                       : DefaultValues::no;
  return in_format(asked, {.text = [&] { return property_text(at.cib, asked.words, defaults); },
                           .commands = [&] { return property_commands_text(at.cib); },
                           .json = [&] { return properties_json(at); }});
}

Result<Answer> set_values(const Snapshot& at, const Asked& asked) {
  const auto values = parse_options(asked.words);
  return values ? answer(set_properties(at.cib, *values, asked.force)) : values.error();
}

Result<Answer> unset_values(const Snapshot& at, const Asked& asked) {
  return asked.words.empty() ? usage_error("property unset wants NAME [NAME]…")
                             : answer(unset_properties(at.cib, asked.words, asked.force));
}

Result<Answer> show_defaults(const Snapshot& /*at*/, const Asked& asked) {
  return answer(property_defaults_text(asked.words));
}

Result<Answer> describe_properties(const Snapshot& /*at*/, const Asked& asked) {
  return answer(asked.has("json") ? property_descriptions_json(asked.words)
                                  : property_descriptions_text(asked.words));
}

constexpr auto kWithDefaults = std::to_array<Switch>(
    {{"--all", "The defaults of those that are not set, too", Switch::Kind::flag},
     {"--defaults", "The defaults alone", Switch::Kind::flag},
     kOutputFormat});
constexpr auto kDescribeSwitches =
    std::to_array<Switch>({{"--json", "For programs", Switch::Kind::flag}});

constexpr auto kPropertyCommands = std::to_array<Command>({
    {.names = "set",
     .text = "Set properties",
     .words = "NAME=VALUE [NAME=VALUE]…",
     .run = set_values,
     .sets = cib::OptionOwner::cluster},
    {"unset", "Back to the default", "NAME [NAME]…", unset_values},
    {"config,list,show", "Show what is set", "[NAME]…", show_properties, kWithDefaults},
    {.names = "defaults",
     .text = "Show what counts where nothing is set",
     .words = "[NAME]…",
     .run = show_defaults,
     .needs_cib = false},
    {.names = "describe",
     .text = "Tell what properties mean",
     .words = "[NAME]…",
     .run = describe_properties,
     .switches = kDescribeSwitches,
     .needs_cib = false},
});

}  // namespace

Command property_command() {
  return {.names = "property",
          .text = "Manage cluster properties",
          .run = show_properties,
          .switches = kWithDefaults,
          .commands = kPropertyCommands};
}

}  // namespace mainstay::command
