// SPDX-License-Identifier: Apache-2.0
// The cluster options. Pacemaker Explained, "Cluster-Wide Configuration".
#include "core/cib/options.h"

#include <strings.h>

#include <string_view>
#include <utility>

#include "core/base/check.h"
#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {
namespace {

model::QuorumPolicy read_quorum_policy(const std::string& text, bool fencing, bool allowed) {
  using model::QuorumPolicy;
  const auto is = [&](const char* word) { return ::strcasecmp(text.c_str(), word) == 0; };
  if (is("ignore")) {
    return QuorumPolicy::ignore;
  }
  if (is("freeze")) {
    return QuorumPolicy::freeze;
  }
  if (is("demote")) {
    return QuorumPolicy::demote;
  }
  if (is("suicide") || is("fence")) {
    return fencing && allowed ? QuorumPolicy::fence : QuorumPolicy::stop;
  }
  return QuorumPolicy::stop;
}

/// The properties that are set; of the others the default.
class Properties {
 public:
  explicit Properties(model::Values set) : set_(std::move(set)) {}

  std::string text(std::string_view name) const {
    return std::string(value_of(option_named(name)));
  }
  bool flag(std::string_view name) const {
    const cib::Option& option = option_named(name);
    return parse_bool(value_of(option)).value_or(option.fallback == "true");
  }
  Duration time(std::string_view name) const {
    const cib::Option& option = option_named(name);
    const auto value = parse_duration(value_of(option));
    return value ? *value : parse_duration(option.fallback).value_or(Duration(0));
  }
  int score(std::string_view name) const {
    const cib::Option& option = option_named(name);
    return parse_score(value_of(option), parse_score(option.fallback));
  }

 private:
  static const cib::Option& option_named(std::string_view name) {
    const cib::Option* const option = cib::find_option(cib::OptionOwner::cluster, name);
    MAINSTAY_CHECK(option != nullptr);
    return *option;
  }

  std::string_view value_of(const cib::Option& option) const {
    auto found = set_.find(option.name);
    if (found == set_.end() && !option.older.empty()) {
      found = set_.find(option.older);
    }
    return found == set_.end() ? option.fallback : found->second;
  }

  model::Values set_;
};

}  // namespace

void read_options(Reading& reading) {
  model::Values values;
  read_blocks(reading.configuration.child("crm_config"), "cluster_property_set", reading.ids,
              reading.rule_context(), values, "cib-bootstrap-options");
  model::ClusterOptions& options = reading.state.options;
  options.have_watchdog = read_bool(values, "have-watchdog", false);  // Only the cluster sets it.
  const Properties set(std::move(values));
  // The controller sets this on a node that stops its resources outside its cluster.
  const bool leaves_alone = is_true(attr(reading.cib, "leaving-alone"));
  options.fencing_enabled = set.flag("fencing-enabled") && !leaves_alone;
  options.symmetric = set.flag("symmetric-cluster");
  options.maintenance_mode = set.flag("maintenance-mode");
  options.start_failure_is_fatal = set.flag("start-failure-is-fatal");
  options.startup_fencing = set.flag("startup-fencing");
  options.fence_remote_without_quorum = set.flag("fence-remote-without-quorum");
  options.stop_all_resources = set.flag("stop-all-resources");
  options.stop_removed_resources = set.flag("stop-removed-resources");
  options.cancel_removed_actions = set.flag("cancel-removed-actions");
  options.concurrent_fencing = set.flag("concurrent-fencing");
  options.startup_probes = set.flag("enable-startup-probes");
  options.shutdown_lock = set.flag("shutdown-lock");
  options.self_healing = set.flag("self-healing");
  options.have_quorum = is_true(attr(reading.cib, "have-quorum"));
  options.quorum_policy =
      read_quorum_policy(set.text("no-quorum-policy"), options.fencing_enabled,
                         options.have_quorum || is_true(attr(reading.cib, "no-quorum-panic")));
  // The controller sets it while nodes that make the quorum have not joined yet.
  if (is_true(attr(reading.cib, "quorum-awaited")) &&
      options.quorum_policy != model::QuorumPolicy::ignore) {
    options.quorum_policy = model::QuorumPolicy::freeze;
  }
  if (leaves_alone) {
    options.quorum_policy = model::QuorumPolicy::stop;
  }
  options.fencing_timeout = set.time("fencing-timeout");
  const std::string action = set.text("fencing-action");
  options.fencing_action = action == "off" || action == "poweroff" ? "off" : "reboot";
  const std::string placement = set.text("placement-strategy");
  options.placement_strategy =
      placement == "utilization" || placement == "minimal" || placement == "balanced" ? placement
                                                                                      : "default";
  options.dc_id = attr(reading.cib, "dc-uuid");
  options.feature_set = attr(reading.cib, "crm_feature_set");
  options.node_pending_timeout = set.time("node-pending-timeout");
  options.shutdown_lock_limit = set.time("shutdown-lock-limit");
  options.priority_fencing_delay = set.time("priority-fencing-delay");
  options.health_strategy = set.text("node-health-strategy");
  options.health_base = set.score("node-health-base");
  options.health_red = set.score("node-health-red");
  options.health_yellow = set.score("node-health-yellow");
  options.health_green = set.score("node-health-green");
  options.cluster_name = set.text("cluster-name");
}

}  // namespace mainstay::scheduler
