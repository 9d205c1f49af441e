// SPDX-License-Identifier: Apache-2.0
// ocf:test:Launching: its start runs the parameter `script`, in the way that `launcher` selects.
#include <cstdlib>
#include <string>

#include "core/agent/mainstay_agent_tools.h"
#include "plugins/shared/process/program.h"

namespace {

namespace agent = mainstay::agent;
using agent::ActionContext;
using agent::ActionResult;

constexpr auto kParameters =
    std::to_array<agent::Parameter>({{.name = "script"}, {.name = "launcher"}});
constexpr auto kActions =
    std::to_array<agent::Action>({{.name = "start"}, {.name = "stop"}, {.name = "monitor"}});
constexpr agent::Description kDescription{.provider = "test",
                                          .type = "Launching",
                                          .parameters = kParameters,
                                          .actions = kActions,
                                          .leaves_processes = true};

class Launching final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    const std::string script(context.parameter("script"));
    if (context.parameter("launcher") == "system") {
      // NOLINTNEXTLINE(bugprone-command-processor,cert-env33-c,concurrency-mt-unsafe): a plugin may
      return std::system(script.c_str()) == 0 ? ActionResult::ok() : ActionResult::failed("");
    }
    if (context.parameter("launcher") == "shared") {
      const auto end = mainstay::process::run_program(
          {"sh", "-c", script}, ActionContext::Clock::now() + agent::time_left(context));
      return end && end->code == 0 ? ActionResult::ok() : ActionResult::failed("");
    }
    return agent::run_program({"sh", "-c", script}, agent::time_left(context)).result;
  }
  ActionResult stop(const ActionContext&) override { return ActionResult::ok(); }
  ActionResult monitor(const ActionContext&) override { return ActionResult::not_running(); }
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(Launching, kDescription)
