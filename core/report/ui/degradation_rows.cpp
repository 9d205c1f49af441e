// SPDX-License-Identifier: Apache-2.0
// Places each degraded service below its cause in the list of problems.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "core/base/format.h"
#include "core/report/name_list.h"
#include "core/report/plan/cause_chain.h"
#include "core/report/ui/problem_row.h"
#include "core/scheduler/schedule.h"

namespace mainstay::report {
namespace {

using forecast::Obstacle;

class DegradedServices {
 public:
  DegradedServices(const StatusView& view, const ResourceTree& tree, ProblemRows& rows)
      : view_(view), tree_(tree), rows_(rows) {
    for (int entry = 0; entry < std::ssize(tree.entries); ++entry) {
      tops_[tree.at(entry).id] = tree.top_of(entry);
    }
    for (const model::ColocationConstraint& each : view.state.colocations) {
      if (each.score >= model::kInfinity && each.dependent >= 0 && each.primary >= 0) {
        required_.emplace(top_of_resource(each.dependent), top_of_resource(each.primary));
      }
    }
    for (const model::OrderingConstraint& each : view.state.orderings) {
      const auto* const pair = std::get_if<model::OrderConstraint>(&each);
      if (pair != nullptr && pair->kind == model::OrderKind::mandatory && pair->first >= 0 &&
          pair->then >= 0) {
        required_.emplace(top_of_resource(pair->then), top_of_resource(pair->first));
      }
    }
    for (std::size_t row = 0; row < rows.size(); ++row) {
      if (rows[row].is_cause && tops_.contains(rows[row].resource)) {
        causes_.emplace(tops_.at(rows[row].resource), row);
      }
    }
  }

  void add(const std::string& id) {
    forecast::ServiceHealth service = view_.health.at(id);
    const int top = tops_.contains(id) ? tops_.at(id) : -1;
    for (const forecast::BrokenReplica& replica : std::exchange(service.broken, {})) {
      causes_.emplace(top, rows_.size());
      rows_.push_back(replica_row(replica));
    }
    const std::string reason = forecast::degradation_text(service);
    if (reason.empty()) {
      return;
    }
    if (const auto cause = cause_of(service, top)) {
      consequences_[{*cause, reason}].push_back(id);
      return;
    }
    const auto [own, is_new] = own_rows_.try_emplace(reason, rows_.size(), Strings());
    if (is_new) {
      rows_.emplace_back();
    }
    own->second.second.push_back(id);
    if (is_of_clone(service)) {
      causes_.emplace(top, own->second.first);
    }
  }

  void finish() {
    for (const auto& [reason, own] : own_rows_) {
      rows_[own.first] = explained_row(own.second);
    }
    for (const auto& [key, ids] : consequences_) {
      rows_[key.first].consequences.push_back(
          formatted("{}{} {}.", ids.size() > 1 ? "Each of " : "", listed_names(ids), key.second));
    }
  }

  static bool is_of_clone(const forecast::ServiceHealth& service) {
    return service.lacks_instance() || !service.broken.empty() ||
           service.obstacle == Obstacle::no_replica;
  }

 private:
  int top_of_resource(int resource) const {
    const int entry = tree_.entry_of[scheduler::at(resource)];
    return entry < 0 ? -1 : tree_.top_of(entry);
  }

  static ProblemRow replica_row(const forecast::BrokenReplica& replica) {
    return {.severity = "warning",
            .title = formatted("The replica of {} on {} is broken", replica.clone, replica.node),
            .details = replica.summary.empty()
                           ? Strings()
                           : Strings{(replica.cause == forecast::BrokenReplica::Cause::reported
                                          ? "Its agent reports: "
                                          : "Its state: ") +
                                     replica.summary},
            .remedy = "Repair the replication.",
            .resource = replica.clone,
            .consequences = {replica.is_barred()
                                 ? "The cluster does not promote that replica."
                                 : "A failover to that replica can lose acknowledged writes."}};
  }

  /// A fault of the service or of a resource that it requires, or else of a node.
  std::optional<std::size_t> cause_of(const forecast::ServiceHealth& service, int top) const {
    const bool is_of_node =
        service.obstacle == Obstacle::no_fencing || service.obstacle == Obstacle::no_quorum;
    std::vector<int> chain =
        is_of_node && !service.lacks_instance() ? std::vector<int>() : std::vector{top};
    for (std::size_t next = 0; next < chain.size(); ++next) {
      if (const auto cause = causes_.find(chain[next]); cause != causes_.end()) {
        return cause->second;
      }
      for (auto [each, last] = required_.equal_range(chain[next]); each != last; ++each) {
        if (std::ranges::count(chain, each->second) == 0) {
          chain.push_back(each->second);
        }
      }
    }
    const auto row = std::ranges::find_if(rows_, [&](const ProblemRow& each) {
      return service.obstacle == Obstacle::no_fencing
                 ? each.node == service.node && each.title.ends_with("be fenced")
                 : each.is_cause && !each.node.empty();
    });
    return row == rows_.end() ? std::nullopt : std::optional<std::size_t>(row - rows_.begin());
  }

  /// The page shows the output of `explain`, instead of the command.
  ProblemRow explained_row(const Strings& ids) {
    const Advice remedy = degradation_advice(view_, ids);
    ProblemRow row = advice_row(view_, remedy);
    const int entry = tree_.find(ids.front());
    if (entry < 0 || remedy.command.empty() || remedy.command.front() != "explain") {
      return row;
    }
    if (!graph_) {
      graph_ = scheduler::schedule_possible(view_.state, &trace_);
    }
    const CauseChains chains(view_.state, *graph_, trace_, view_.cluster.private_attributes);
    int subject = tree_.at(entry).instances.front();
    const bool lacks_instance = view_.health.at(ids.front()).lacks_instance();
    for (const int instance :
         lacks_instance ? view_.state.resource(subject).children : std::vector<int>()) {
      subject = view_.state.resource(instance).running_on.empty() ? instance : subject;
    }
    row.remedy.clear();
    for (CauseLink& link : chains.of(subject)) {
      row.details.push_back(std::move(link.text));
    }
    return row;
  }

  const StatusView& view_;
  const ResourceTree& tree_;
  ProblemRows& rows_;
  std::map<std::string, int> tops_;    ///< by ID: the outermost entry
  std::multimap<int, int> required_;   ///< the mandatory dependencies between those
  std::map<int, std::size_t> causes_;  ///< by outermost entry: the row of its fault
  std::map<std::pair<std::size_t, std::string>, Strings> consequences_;  ///< by row and reason
  std::map<std::string, std::pair<std::size_t, Strings>> own_rows_;      ///< by reason
  scheduler::PlacementTrace trace_;
  std::optional<model::TransitionGraph> graph_;
};

}  // namespace

void add_degraded_services(const StatusView& view, const ResourceTree& tree, ProblemRows& rows) {
  Strings ids = forecast::services_in(view.health, forecast::Condition::degraded);
  if (ids.empty()) {
    return;
  }
  // A clone may be the cause for the resources that depend on it.
  std::stable_partition(ids.begin(), ids.end(), [&view](const std::string& id) {
    return DegradedServices::is_of_clone(view.health.at(id));
  });
  DegradedServices services(view, tree, rows);
  for (const std::string& id : ids) {
    services.add(id);
  }
  services.finish();
}

}  // namespace mainstay::report
