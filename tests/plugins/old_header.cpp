// SPDX-License-Identifier: Apache-2.0
// ocf:test:OldHeader: built against the header of 0.5.0. Answers a monitor with success and
// everything else with the value of its parameter. As ocf:test:ShortTable, its table ends before
// `watch`, so the host must not read that field.
#include <cstddef>
#include <cstdlib>
#include <cstring>

#include "tests/plugins/abi_of_previous_release.h"

#ifndef MAINSTAY_SHORT_TABLE
#define MAINSTAY_SHORT_TABLE false
#endif

namespace {

using previous_release::ActionInput;
using previous_release::ActionOutput;
using previous_release::Plugin;

int g_object = 0;

void* create(ActionOutput*) {
  return &g_object;
}
void destroy(void*) {}

void run(void*, const ActionInput* input, ActionOutput* output) {
  output->exit_code = 0;
  for (std::uint64_t i = 0; i < input->parameter_count; ++i) {
    const bool monitor = std::strcmp(input->action, "monitor") == 0;
    if (!monitor && std::strcmp(input->parameters[i].name, "rc") == 0) {
      output->exit_code = std::atoi(input->parameters[i].value);
    }
  }
  std::strncpy(output->reason, "told by an old plugin", output->reason_capacity - 1);
}

void* watch(void*, const ActionInput*, const previous_release::WatchInput*, ActionOutput*) {
  std::abort();
}
void unwatch(void*) {}

// NOLINTBEGIN(modernize-avoid-c-arrays): as a plugin of that release declares them
constexpr previous_release::Parameter kParameters[] = {
    {"rc", "Exit code", "", "0", nullptr, 1, false, false, false, nullptr, false},
};
constexpr previous_release::Action kActions[] = {
    {"monitor", 20'000, 10'000, 0, nullptr, nullptr, nullptr, false}};
// NOLINTEND(modernize-avoid-c-arrays)

constexpr Plugin table(bool is_short) {
  Plugin plugin{};
  plugin.abi_version = 1;
  plugin.size = is_short ? offsetof(Plugin, watch) : sizeof(Plugin);
  plugin.standard = "ocf";
  plugin.provider = "test";
  plugin.type = is_short ? "ShortTable" : "OldHeader";
  plugin.version = "1";
  plugin.shortdesc = plugin.longdesc = "";
  plugin.parameters = kParameters;
  plugin.parameter_count = 1;
  plugin.parameter_size = sizeof(previous_release::Parameter);
  plugin.actions = kActions;
  plugin.action_count = 1;
  plugin.action_size = sizeof(previous_release::Action);
  plugin.create = create;
  plugin.destroy = destroy;
  plugin.run = run;
  plugin.watch = is_short ? watch : nullptr;
  plugin.unwatch = is_short ? unwatch : nullptr;
  return plugin;
}

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming): the name that the loader looks for
extern "C" __attribute__((visibility("default"))) const Plugin mainstay_agent_plugin;
const Plugin mainstay_agent_plugin = table(MAINSTAY_SHORT_TABLE);
