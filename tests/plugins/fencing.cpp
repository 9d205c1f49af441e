// SPDX-License-Identifier: Apache-2.0
// stonith:fence_scribe as a plugin. It appends the machine that it would switch off to a file.
#include <array>
#include <fstream>
#include <string>

#include "core/agent/mainstay_agent.h"

namespace {

namespace agent = mainstay::agent;
using agent::ActionContext;
using agent::ActionResult;

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "ipport", .default_value = "443"},
    {.name = "plug", .default_value = "default"},
    {.name = "fails"},
});
constexpr auto kActions = std::to_array<agent::Action>({{.name = "off"}, {.name = "monitor"}});
constexpr agent::Description kDescription{.standard = "stonith",
                                          .provider = "",
                                          .type = "fence_scribe",
                                          .parameters = kParameters,
                                          .actions = kActions};

class Scribe final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext&) override { return ActionResult::ok(); }
  ActionResult stop(const ActionContext&) override { return ActionResult::ok(); }
  ActionResult monitor(const ActionContext&) override { return ActionResult::ok(); }
  ActionResult power_off(const ActionContext& context) override {
    std::ofstream(std::string(context.state_directory()) + "/switched", std::ios::app)
        << context.parameter("ipport") << " " << context.parameter("plug") << "\n";
    return context.is_true("fails") ? ActionResult::failed("busy") : ActionResult::ok();
  }
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(Scribe, kDescription)
