// SPDX-License-Identifier: Apache-2.0
// ocf:test:Reporting: its start reports progress until the file `gate` exists, and then fails with
// error output. With slow=1, its recurring monitor runs until it is cancelled. Its stop reports
// details.
#include <filesystem>

#include "core/agent/mainstay_agent_readiness.h"
#include "core/agent/mainstay_agent_values.h"

namespace {

namespace agent = mainstay::agent;
using agent::ActionContext;
using agent::ActionResult;

constexpr auto kParameters =
    std::to_array<agent::Parameter>({{.name = "gate"}, {.name = "password"}, {.name = "slow"}});
constexpr auto kActions =
    std::to_array<agent::Action>({{.name = "start"}, {.name = "stop"}, {.name = "monitor"}});
constexpr agent::Description kDescription{.provider = "test",
                                          .type = "Reporting",
                                          .version = "4.2",
                                          .parameters = kParameters,
                                          .actions = kActions};

class Reporting final : public agent::ResourceAgent {
 public:
  ActionResult start(const ActionContext& context) override {
    context.progress("replaying the log");
    agent::wait_until(agent::time_left(context),
                      [&] { return std::filesystem::exists(context.parameter("gate")); });
    context.log(agent::LogSeverity::info, "an ordinary line");
    context.log(agent::LogSeverity::error,
                "cannot log in with " + std::string(context.parameter("password")));
    return ActionResult::failed("no login");
  }
  ActionResult stop(const ActionContext& context) override {
    context.set_summary("stopped");
    context.set_detail("lag", "1");
    context.set_fit_for_promotion(false);
    return {};
  }
  ActionResult monitor(const ActionContext& context) override {
    if (context.is_true("slow")) {
      context.set_attribute("monitoring", "yes");
      agent::wait_until(agent::time_left(context), [&] { return context.is_cancelled(); });
      context.set_attribute("cancelled", context.is_cancelled() ? "yes" : "no");
    }
    return ActionResult::not_running();
  }
};

}  // namespace

MAINSTAY_AGENT_PLUGIN(Reporting, kDescription)
