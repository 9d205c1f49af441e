// SPDX-License-Identifier: Apache-2.0
#include "plugins/health/health_agent.h"

#include <poll.h>

#include <fstream>

#include "core/base/script_traits.h"
#include "plugins/shared/pseudo/numbers.h"
#include "plugins/shared/pseudo/steps.h"

namespace mainstay::health {
namespace {

using agent::ActionContext;
using agent::ActionResult;

/// A shorter period has too few clock ticks for a percentage.
constexpr std::chrono::milliseconds kShortestPeriod{1000};

std::optional<CpuTimes> read_cpu_times() {
  std::string line;
  std::getline(std::ifstream("/proc/stat"), line);
  return parse_cpu_times(line);
}

std::optional<long> limit(const ActionContext& context, const char* name, const char* fallback) {
  return pseudo::read_number(pseudo::parameter_or(context, name, fallback));
}

ActionResult check_limits(const ActionContext& context) {
  for (const char* name : {"yellow_limit", "red_limit"}) {
    const auto percent = limit(context, name, "0");
    if (!percent || *percent < 0 || *percent > 100) {
      return ActionResult::misconfigured(std::string(name) + " must be an integer from 0 to 100");
    }
  }
  return ActionResult::ok();
}

}  // namespace

ActionResult HealthAgent::start(const ActionContext& context) {
  return pseudo::mark_started(pseudo::state_file_of(context, metric_.state_prefix));
}

ActionResult HealthAgent::stop(const ActionContext& context) {
  return pseudo::mark_stopped(pseudo::state_file_of(context, metric_.state_prefix));
}

ActionResult HealthAgent::monitor(const ActionContext& context) {
  // Newer scripts validate the limits in each monitor, and they accept different ranges.
  if (const ActionResult checked = check_limits(context);
      checked.code != agent::OcfExitCode::success &&
      script_traits::kValidatesInMonitor.is_in(context.script_code())) {
    return ActionResult::decline(checked.reason);
  }
  if (!pseudo::state_file_of(context, metric_.state_prefix).exists()) {
    return ActionResult::not_running();
  }
  const auto percent = measure();
  if (!percent) {
    return ActionResult::failed("cannot read the CPU times from /proc/stat");
  }
  return pseudo::publish(context, metric_.attribute, color(context, *percent), metric_.dampening);
}

ActionResult HealthAgent::validate_all(const ActionContext& context) {
  if (ActionResult checked = check_limits(context); checked.code != agent::OcfExitCode::success) {
    return checked;
  }
  return pseudo::check_directory(context, pseudo::state_file_of(context, metric_.state_prefix),
                                 agent::OcfExitCode::err_args);
}

/// The average since the previous measurement. Only the first measurement has to wait.
std::optional<long> HealthAgent::measure() {
  if (!percent_) {
    sample_ = read_cpu_times();
    ::poll(nullptr, 0, static_cast<int>(kShortestPeriod.count()));
  } else if (ActionContext::Clock::now() - sampled_at_ < kShortestPeriod) {
    return percent_;
  }
  const auto previous = std::exchange(sample_, read_cpu_times());
  sampled_at_ = ActionContext::Clock::now();
  percent_ = previous && sample_ ? percentage(metric_.counter, *previous, *sample_) : std::nullopt;
  return percent_;
}

const char* HealthAgent::color(const ActionContext& context, long percent) const {
  const auto violates = [&](const char* name, const char* fallback) {
    const auto bound = limit(context, name, fallback);
    return bound && (metric_.is_bad_when_low ? percent < *bound : percent > *bound);
  };
  if (violates("red_limit", metric_.default_red_limit)) {
    return "red";
  }
  return violates("yellow_limit", metric_.default_yellow_limit) ? "yellow" : "green";
}

}  // namespace mainstay::health
