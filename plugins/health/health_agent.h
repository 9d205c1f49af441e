// SPDX-License-Identifier: Apache-2.0
// An agent that sets a node health attribute from one of the CPU time counters.
#pragma once

#include <chrono>
#include <optional>

#include "core/agent/mainstay_agent.h"
#include "plugins/health/cpu_times.h"

namespace mainstay::health {

/// The differences between HealthCPU and HealthIOWait.
struct Metric {
  Counter counter;
  bool is_bad_when_low;
  const char* attribute;
  std::chrono::seconds dampening;
  const char* state_prefix;
  const char* default_yellow_limit;
  const char* default_red_limit;
};

class HealthAgent : public agent::ResourceAgent {
 public:
  explicit HealthAgent(const Metric& metric) : metric_(metric) {}

  agent::ActionResult start(const agent::ActionContext& context) override;
  agent::ActionResult stop(const agent::ActionContext& context) override;
  agent::ActionResult monitor(const agent::ActionContext& context) override;
  agent::ActionResult validate_all(const agent::ActionContext& context) override;
  agent::ActionResult reload(const agent::ActionContext&) override { return {}; }

 private:
  std::optional<long> measure();
  const char* color(const agent::ActionContext& context, long percent) const;

  Metric metric_;
  std::optional<CpuTimes> sample_;
  agent::ActionContext::Clock::time_point sampled_at_;
  std::optional<long> percent_;
};

}  // namespace mainstay::health
