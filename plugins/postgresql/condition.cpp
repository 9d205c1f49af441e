// SPDX-License-Identifier: Apache-2.0
#include "plugins/postgresql/condition.h"

#include "plugins/postgresql/origin.h"

namespace mainstay::postgresql {
namespace {

/// The other nodes must know this also while the instance is stopped or has not looked at its data.
bool is_unrecorded(const Site& site) {
  try {
    return site.database() && !site.note().is_writable && site.note().repair == Repair::none &&
           !site.files.has_file("standby.signal") &&
           judge_data(site.files.inspect(), site.note(), *site.database(), site.self) ==
               Verdict::unrecorded;
  } catch (const std::exception&) {
    return false;
  }
}

/// The first report with a port must have it, because the other nodes then connect.
bool has_tls(const Site& site, const Condition& condition) {
  try {
    return condition.has_tls || site.shared().port != 0
               ? condition.has_tls.value_or(site.shared().has_tls)
               : site.files.setting("ssl") == "on";
  } catch (const Failure&) {
    return true;
  }
}

}  // namespace

void announce(const Site& site, const Condition& condition) {
  if (!condition.keeps_score) {
    // A location rule would promote an instance that merely has no score.
    site.context.set_promotion_score(condition.score ? std::to_string(*condition.score)
                                                     : "-INFINITY");
  }
  if (site.view().nodes.empty()) {
    return;
  }
  Report report = site.database() ? Report{} : report_data(site);
  report.phase = condition.phase != Phase::primary && is_unrecorded(site) ? Phase::unrecorded
                                                                          : condition.phase;
  report.address = site.address();
  report.verifier = site.verifier();
  report.access = condition.access;
  if (condition.phase == Phase::primary || Peer{.report = report}.is_standby()) {
    report.port = site.server.port();
    report.has_tls = has_tls(site, condition);
  }
  if (condition.is_recorded) {
    report.promotion = site.database()->promotions.back();
  }
  agent::share(site.context, encode(report));
}

void describe(const Site& site, const Condition& condition) {
  const agent::ActionContext& context = site.context;
  context.set_summary(condition.summary +
                      (condition.needs_restart ? "; a changed setting requires a restart" : ""));
  context.set_detail("state", phase_name(condition.phase));
  if (condition.timeline != 0) {
    context.set_detail("timeline", std::to_string(condition.timeline));
  }
  if (condition.lag) {
    context.set_detail("lag_bytes", std::to_string(*condition.lag));
  }
  if (condition.progress) {
    context.set_detail("progress_percent", std::to_string(*condition.progress));
  }
  if (!condition.unlogged_tables.empty()) {
    context.set_detail("empties_unlogged_tables", condition.unlogged_tables);
  }
  if (const auto& database = site.database()) {
    const SynchronousSet& set = database->set;
    const bool is_synchronous =
        set.is_synchronous && set.members.size() > 1 && set.members.contains(site.self);
    context.set_detail("synchronous", is_synchronous ? "1" : "0");
  }
  if (condition.phase != Phase::primary && !condition.keeps_score) {
    context.set_fit_for_promotion(condition.score.has_value());
  }
}

}  // namespace mainstay::postgresql
