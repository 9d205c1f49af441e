// SPDX-License-Identifier: Apache-2.0
#include "plugins/shared/partial/cluster_value.h"

#include "core/agent/mainstay_agent_attributes.h"
#include "core/base/format.h"
#include "core/base/words.h"
#include "plugins/shared/process/cluster_tool.h"

namespace mainstay::partial {

ClusterValue::Value ClusterValue::get(std::chrono::steady_clock::time_point now,
                                      const std::function<Value()>& query) {
  if (now >= expiry_) {
    const Value previous = std::exchange(value_, query());
    if (value_ && value_ == previous) {
      expiry_ = now + kLifetime;
    }
  }
  return value_;
}

ClusterValue::Value ClusterValue::transient_attribute(const agent::ActionContext& context,
                                                      const std::string& name) {
  return get(std::chrono::steady_clock::now(),
             [&] { return agent::read_attribute(context, agent::node_name(context), name); });
}

ClusterValue::Value ClusterValue::promotion_score(const agent::ActionContext& context) {
  return transient_attribute(context, formatted("master-{}", context.resource_id()));
}

ClusterValue::Value ClusterValue::resource_definition(const agent::ActionContext& context) {
  return get(std::chrono::steady_clock::now(), [&]() -> Value {
    std::string_view instance = context.resource_id();
    const agent::ProgramResult query =
        agent::run_program({process::cluster_tool(context, "cibadmin"), "--query", "--xpath",
                            formatted("//primitive[@id='{}']", take_until(instance, ':'))},
                           agent::time_left(context));
    return query ? Value(query.output) : std::nullopt;
  });
}

bool is_promotable(const agent::ActionContext& context) {
  return context.meta("promotable") == "true" || context.meta("master-max").value_or("0") != "0";
}

}  // namespace mainstay::partial
