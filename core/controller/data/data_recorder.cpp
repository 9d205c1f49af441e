// SPDX-License-Identifier: Apache-2.0
#include "core/controller/data/data_recorder.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/cib/value_kind.h"
#include "core/model/agent_details.h"
#include "core/model/agent_report.h"
#include "core/model/score.h"

namespace mainstay::controller {
namespace {

using model::DataStanding;

constexpr int kScoreOfLastPrimary = 100;

bool has_instance(const cib::Document& cib, const std::string& node, const std::string& primitive) {
  return !cib::active_resources(cib, node, primitive).empty();
}

bool has_primary(const cib::Document& cib, const std::string& node, const std::string& primitive) {
  return std::ranges::any_of(cib::active_resources(cib, node, primitive), [](const auto& each) {
    return each.may_be_promoted && !each.is_unprobed;
  });
}

}  // namespace

/// A partition that is not confirmed may still lose a fence race, and its changes with it.
void DataRecorder::advance() {
  const auto* const cluster = node_.place().in<InCluster>();
  if (cluster == nullptr || !cluster->confirmed || !node_.supports(Feature::data_records)) {
    setting_ = {};
    return;
  }
  if (const auto setting = std::tie(node_.replica().configurations().digest(),
                                    node_.nodes().seniority(), node_.view().ring_seq);
      setting != setting_) {
    setting_ = setting;
    records_ = cib::data_records(node_.cib());
    for (Watch& watch : watches_ | std::views::values) {
      watch.is_sent = false;
      watch.has_sent_crash = false;
    }
    has_fitness_changed_ = true;
  }
  if (std::exchange(has_fitness_changed_, false)) {
    read_fitness();
    reviewed_.reset();
  }
  const Progress progress{node_.replica().position(), node_.is_idle()};
  const bool must_review = std::exchange(reviewed_, progress) != progress;
  for (auto& [primitive, watch] : watches_) {
    if (must_review) {
      review(primitive, watch);
    }
    if (!watch.pending.empty() && !watch.is_sent && checks_.has_passed(watch.check)) {
      watch.is_sent = true;
      node_.note(LogLevel::notice, "data_record_changed",
                 "recording which nodes have the data of the primary", {{"resource", primitive}});
      node_.send_edit(watch.pending);
    }
  }
}

/// Agents change their other details in every monitor, which must cost little.
void DataRecorder::note(const NodeAttribute& update) {
  if (!model::is_agent_report(update.name, model::AgentReport::Kind::details)) {
    return;
  }
  const model::PrivateAttributes report{{update.node, {{update.name, update.value.value_or("")}}}};
  for (const auto& [instance, details] : model::details_on(report, update.node)) {
    const auto watch = watches_.find(instance);
    const Report known = watch == watches_.end() ? Report() : report_of(watch->second, update.node);
    has_fitness_changed_ =
        has_fitness_changed_ ||
        (known != Report{details.is_fit, details.is_durable()} && !instance.contains(':'));
  }
}

DataRecorder::Report DataRecorder::report_of(const Watch& watch, const std::string& node) {
  const auto found = watch.reports.find(node);
  return found == watch.reports.end() ? Report() : found->second;
}

void DataRecorder::read_fitness() {
  std::map<std::string, std::map<std::string, Report>> reported;
  for (const std::string& primitive : records_ | std::views::keys) {
    reported[primitive];
  }
  const model::PrivateAttributes& all = node_.attributes().private_values();
  for (const std::string& node : all | std::views::keys) {
    for (const auto& [instance, details] : model::details_on(all, node)) {
      if (const Report report{details.is_fit, details.is_durable()};
          report != Report() && !instance.contains(':')) {
        reported[instance][node] = report;
      }
    }
  }
  std::erase_if(watches_, [&](const auto& each) { return !reported.contains(each.first); });
  for (auto& [primitive, reports] : reported) {
    watches_[primitive].reports = std::move(reports);
  }
}

void DataRecorder::review(const std::string& primitive, Watch& watch) {
  const auto found = records_.find(primitive);
  const cib::DataRecord record = found == records_.end() ? cib::DataRecord() : found->second;
  if (is_obsolete(primitive, watch, record)) {
    if (node_.is_dc() && !std::exchange(watch.is_sent, true)) {
      node_.send_edit({cib::data_record_removal(primitive)});
    }
    watch.pending.clear();
    return;
  }
  if (const std::string node = crashed_primary(primitive, watch, record); !node.empty()) {
    if (!std::exchange(watch.has_sent_crash, true)) {
      node_.send_edit(
          cib::record_standings(node_.cib(), primitive, {{node, DataStanding::outdated}}));
    }
    watch.pending.clear();
    return;
  }
  give_score(primitive, watch, record);
  const std::string primary = primary_in_charge(primitive, watch, record);
  cib::Change change =
      primary.empty() ? cib::Change() : change_of(primitive, primary, watch, record);
  if (change == watch.pending && (change.empty() || primary == watch.check.node)) {
    return;
  }
  watch.pending = std::move(change);
  watch.is_sent = false;
  if (!watch.pending.empty()) {
    watch.check = checks_.begin(primary, primitive);
  }
}

/// An agent that has changed its own record has either checked the replicas, or was told to accept
/// a loss.
bool DataRecorder::is_obsolete(const std::string& primitive, Watch& watch,
                               const cib::DataRecord& record) const {
  if (record.empty()) {
    watch.agent_record.clear();
    return false;
  }
  const model::RecordView own = agent_records_.view_of(primitive);
  if (watch.agent_record.empty()) {
    watch.agent_record = own.value;
  }
  const auto is_managed = [&](const std::string& node) {
    return node_.settings().is_managed(node, primitive);
  };
  const auto nodes = record | std::views::keys;
  return !cib::has_resource(node_.cib(), primitive) ||
         (own.value != watch.agent_record && own.is_durable &&
          std::ranges::all_of(nodes, is_managed));
}

/// A volatile primary that has lost its writes. Empty if this member is in charge of none.
/// A fencing erases the history that shows whether the primary had stopped before.
std::string DataRecorder::crashed_primary(const std::string& primitive, Watch& watch,
                                          const cib::DataRecord& record) const {
  const auto found = std::ranges::find_if(
      record, [](const auto& each) { return each.second == DataStanding::volatile_primary; });
  if (found == record.end()) {
    watch.running_volatile.clear();
    return "";
  }
  const std::string& node = found->first;
  if (const RemoteNode* remote = node_.remotes().find(node);
      remote != nullptr ? remote->was_fenced : node_.nodes().fenced().contains(node)) {
    return node_.is_dc() && watch.running_volatile == node ? node : "";
  }
  watch.running_volatile = has_instance(node_.cib(), node, primitive) ? node : "";
  return checks_.is_in_charge_of(node) && cib::is_found_stopped(node_.cib(), node, primitive) ? node
                                                                                              : "";
}

/// Empty unless this member is in charge of a node that has a primary.
std::string DataRecorder::primary_in_charge(const std::string& primitive, const Watch& watch,
                                            const cib::DataRecord& record) const {
  const auto is_primary = [&](const std::string& node) {
    return checks_.is_in_charge_of(node) && has_primary(node_.cib(), node, primitive);
  };
  if (is_primary(node_.self().name)) {
    return node_.self().name;
  }
  // A primary need not report details, so the first record must find it among all remote nodes.
  const auto among = [&](const auto& by_node) {
    const auto nodes = by_node | std::views::keys;
    const auto found = std::ranges::find_if(nodes, is_primary);
    return found == nodes.end() ? std::string() : *found;
  };
  return !record.empty()         ? among(record)
         : watch.reports.empty() ? ""
                                 : among(node_.remotes().all());
}

/// Empty if there is another primary.
cib::Change DataRecorder::change_of(const std::string& primitive, const std::string& primary,
                                    const Watch& watch, const cib::DataRecord& record) const {
  const model::RecordView own = agent_records_.view_of(primitive);
  const bool has_own_record = !own.value.empty() && own.is_managed;
  if (has_own_record || !checks_.can_check(primary)) {
    const bool is_due = !record.empty() && (!has_own_record || own.is_durable);
    return is_due ? cib::Change{cib::data_record_removal(primitive)} : cib::Change{};
  }
  cib::DataRecord wanted = record;
  for (const auto& [node, report] : watch.reports) {
    if (report.is_fit) {
      wanted.try_emplace(node, DataStanding::outdated);
    }
  }
  wanted.erase(primary);
  const bool is_monitored = checks_.is_monitored(primary, primitive);
  for (auto& [node, standing] : wanted) {
    if (has_primary(node_.cib(), node, primitive)) {
      return {};
    }
    standing = own.value.empty()
                   ? standing_of(node, primitive, report_of(watch, node), standing, is_monitored)
                   : DataStanding::outdated;
  }
  if (!wanted.empty()) {
    const bool was_volatile =
        record.contains(primary) && record.at(primary) == DataStanding::volatile_primary;
    wanted[primary] = report_of(watch, primary).is_durable.value_or(!was_volatile)
                          ? DataStanding::primary
                          : DataStanding::volatile_primary;
  }
  std::erase_if(wanted, [&](const auto& each) {
    return record.contains(each.first) && record.at(each.first) == each.second;
  });
  return cib::record_standings(node_.cib(), primitive, wanted);
}

/// No monitor checks a replica in maintenance mode. The restart of a daemon changes nothing, and an
/// accepted loss lasts for the transition that promotes the replica. `is_monitored`: the primary
/// is.
DataStanding DataRecorder::standing_of(const std::string& node, const std::string& primitive,
                                       const Report& report, DataStanding recorded,
                                       bool is_monitored) const {
  const auto is_node = [&](const auto& each) { return each.second.name == node; };
  const bool is_in_maintenance =
      node_.is_in_maintenance(node) ||
      (node_.settings().unmanaged_resources().contains(primitive) && !is_monitored);
  if (!is_in_maintenance && !model::is_last_primary(recorded) &&
      std::ranges::any_of(node_.nodes().lost(), is_node)) {
    return recorded;
  }
  if (report.is_fit.value_or(false) && !is_in_maintenance &&
      has_instance(node_.cib(), node, primitive)) {
    return DataStanding::current;
  }
  return recorded == DataStanding::accepted && !node_.is_idle() ? recorded : DataStanding::outdated;
}

/// An agent that holds an election may wait for instances that are down, or choose an outdated one.
void DataRecorder::give_score(const std::string& primitive, Watch& watch,
                              const cib::DataRecord& record) {
  const std::string& self = node_.self().name;
  const auto own = record.find(self);
  watch.has_given_score = watch.has_given_score && has_instance(node_.cib(), self, primitive);
  if (own == record.end() || watch.has_given_score || !node_.is_idle() ||
      (!model::is_last_primary(own->second) && own->second != DataStanding::accepted) ||
      !has_instance(node_.cib(), self, primitive) || node_.is_in_maintenance(self)) {
    return;
  }
  const std::string name = "master-" + primitive;
  int score = kScoreOfLastPrimary;
  for (const auto& [node, standing] : record) {
    const std::string present = cib::value_in(node_.settings().attributes(node), name);
    const bool may_be_chosen = node == self ? !present.empty()
                                            : standing != DataStanding::outdated &&
                                                  has_instance(node_.cib(), node, primitive);
    if (may_be_chosen || has_primary(node_.cib(), node, primitive)) {
      return;
    }
    score = std::max(score, model::add_scores(cib::parse_score(present).value_or(0), 1));
  }
  watch.has_given_score = true;
  node_.send(NodeAttribute{self, name, std::to_string(score)});
}

}  // namespace mainstay::controller
