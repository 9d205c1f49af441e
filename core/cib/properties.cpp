// SPDX-License-Identifier: Apache-2.0
// The cluster properties. Pacemaker Explained, "Cluster-Wide Configuration".
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/check.h"
#include "core/base/text.h"
#include "core/cib/attribute_sets.h"
#include "core/cib/duration.h"
#include "core/cib/options.h"

namespace mainstay::cib {
namespace {

model::QuorumPolicy read_quorum_policy(const std::string& text, bool fencing) {
  using model::QuorumPolicy;
  const auto is = [&](const char* word) { return equal_ignoring_case(text, word); };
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
    return fencing ? QuorumPolicy::fence : QuorumPolicy::stop;
  }
  return QuorumPolicy::stop;
}

/// The properties that are set; of the others the default.
class Properties {
 public:
  explicit Properties(model::Values set) : set_(std::move(set)) {}

  std::string text(std::string_view name) const { return std::string(written(option_named(name))); }
  bool flag(std::string_view name) const {
    const Option& option = option_named(name);
    return parse_boolean(written(option)).value_or(option.fallback == "true");
  }
  Duration time(std::string_view name) const {
    const Option& option = option_named(name);
    const auto value = parse_duration(written(option));
    return value ? *value : parse_duration(option.fallback).value_or(Duration(0));
  }
  int score(std::string_view name) const {
    const Option& option = option_named(name);
    return score_or(written(option), score_or(option.fallback, 0));
  }
  /// A negative number counts as 0.
  std::size_t limit(std::string_view name) const {
    const Option& option = option_named(name);
    return static_cast<std::size_t>(
        std::max(0, parse_int(written(option), parse_int(option.fallback, 0))));
  }

 private:
  static const Option& option_named(std::string_view name) {
    const Option* const option = find_option(OptionOwner::cluster, name);
    MAINSTAY_CHECK(option != nullptr);
    return *option;
  }

  std::string_view written(const Option& option) const {
    auto found = set_.find(option.name);
    if (found == set_.end() && !option.older.empty()) {
      found = set_.find(option.older);
    }
    return found == set_.end() ? option.fallback : found->second;
  }

  model::Values set_;
};

}  // namespace

model::Values read_properties(pugi::xml_node configuration, const ReferenceIndex& ids,
                              Clock& clock) {
  RuleContext context;
  context.clock = &clock;
  model::Values values;
  read_blocks(configuration.child("crm_config"), "cluster_property_set", ids, context, values,
              "cib-bootstrap-options");
  return values;
}

model::ClusterSettings typed_properties(model::Values properties) {
  const Properties set(std::move(properties));
  model::ClusterSettings settings;
  settings.fencing_enabled = set.flag("fencing-enabled");
  settings.symmetric = set.flag("symmetric-cluster");
  settings.maintenance_mode = set.flag("maintenance-mode");
  settings.start_failure_is_fatal = set.flag("start-failure-is-fatal");
  settings.startup_fencing = set.flag("startup-fencing");
  settings.fence_remote_without_quorum = set.flag("fence-remote-without-quorum");
  settings.stop_all_resources = set.flag("stop-all-resources");
  settings.stop_removed_resources = set.flag("stop-removed-resources");
  settings.cancel_removed_actions = set.flag("cancel-removed-actions");
  settings.concurrent_fencing = set.flag("concurrent-fencing");
  settings.startup_probes = set.flag("enable-startup-probes");
  settings.shutdown_lock = set.flag("shutdown-lock");
  settings.self_healing = set.flag("self-healing");
  settings.enable_acl = set.flag("enable-acl");
  settings.panics_when_fenced =
      set.text("fence-reaction") == "panic" || set.text("fencing-reaction") == "panic";
  settings.quorum_policy =
      read_quorum_policy(set.text("no-quorum-policy"), settings.fencing_enabled);
  settings.fencing_action =
      is_one_of(set.text("fencing-action"), {"off", "poweroff"}) ? "off" : "reboot";
  const std::string placement = set.text("placement-strategy");
  settings.placement_strategy =
      fits(ValueKind::placement_strategy, placement) ? placement : "default";
  settings.cluster_name = set.text("cluster-name");
  settings.health_strategy = set.text("node-health-strategy");
  settings.health_base = set.score("node-health-base");
  settings.health_red = set.score("node-health-red");
  settings.health_yellow = set.score("node-health-yellow");
  settings.health_green = set.score("node-health-green");
  settings.batch_limit = set.limit("batch-limit");
  settings.node_action_limit = set.limit("node-action-limit");
  settings.migration_limit = set.limit("migration-limit");
  settings.load_threshold = set.limit("load-threshold");
  settings.fencing_max_attempts = set.limit("fencing-max-attempts");
  settings.fencing_timeout = set.time("fencing-timeout");
  settings.watchdog_timeout = set.time("fencing-watchdog-timeout");
  settings.priority_fencing_delay = set.time("priority-fencing-delay");
  settings.node_pending_timeout = set.time("node-pending-timeout");
  settings.shutdown_lock_limit = set.time("shutdown-lock-limit");
  settings.shutdown_escalation = set.time("shutdown-escalation");
  settings.cluster_delay = set.time("cluster-delay");
  settings.recheck_interval = set.time("cluster-recheck-interval");
  settings.transition_delay = set.time("transition-delay");
  settings.dc_deadtime = set.time("dc-deadtime");
  settings.lost_daemon_timeout = set.time("lost-daemon-timeout");
  return settings;
}

}  // namespace mainstay::cib
