// SPDX-License-Identifier: Apache-2.0
#include "core/controller/transition/probe_order.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <unordered_set>
#include <vector>

#include "core/cib/evidence.h"
#include "core/cib/query.h"
#include "core/cib/relations.h"

namespace mainstay::controller {
namespace {

using Indices = std::vector<std::size_t>;

/// The steps of a transition that concern resources in an unknown state, and their dependents.
struct Uncertainty {
  Indices erased;   ///< probes of resources that were active on that node
  Indices unknown;  ///< probes of resources that are not known to be active on any node
  Indices changes;  ///< actions that change the state of a resource, or announce that
};

/// A node without quorum must stop its resources whatever the probes find.
bool is_stopping_everything(const cib::Document& document) {
  return document.attribute("have-quorum") == "0" &&
         cib::cluster_option(document, "no-quorum-policy") != "ignore" &&
         cib::cluster_option(document, "no-quorum-policy") != "freeze" &&
         document.attribute("quorum-awaited").empty();
}

Uncertainty find_uncertainty(const Transition& transition, const cib::Document& document) {
  Uncertainty found;
  const Indices probes = transition.select([](const model::GraphAction& action) {
    return is_probe(action) && !is_of_connection(action);
  });
  if (probes.empty()) {
    return found;
  }
  std::unordered_set<std::string> active;
  std::unordered_set<std::string> unprobed;
  for (cib::ActiveResource& each : cib::active_resources(document, "")) {
    if (each.is_unprobed) {
      unprobed.insert(each.resource + " " + each.node);
    }
    active.insert(std::move(each.resource));
  }
  std::unordered_set<std::string_view> awaiting;
  for (const std::size_t index : probes) {
    const model::GraphAction& probe = transition.graph().actions[index];
    if (unprobed.contains(probe.resource + " " + probe.node)) {
      found.erased.push_back(index);
      awaiting.insert(probe.resource);
    } else if (!active.contains(probe.resource) && transition.is_unobstructed(index) &&
               transition.can_ever_start(probe)) {
      found.unknown.push_back(index);
    }
  }
  found.changes = transition.select([&](const model::GraphAction& action) {
    // The graph already orders a start after the probes of its own resource.
    return changes_state(subject_of(action)) && !is_of_connection(action) &&
           !(subject_of(action) == "start" && awaiting.contains(action.resource));
  });
  return found;
}

/// Orders each of `thens` after those of `probes` whose resources are connected with its own.
void order_in_components(Transition& transition, const cib::Relations& relations,
                         const Indices& probes, const Indices& thens) {
  std::map<std::size_t, Transition::Barrier> barriers;
  const auto component_of = [&](std::size_t index) {
    return relations.component_of(transition.graph().actions[index].resource);
  };
  for (const std::size_t index : thens) {
    if (const auto component = component_of(index)) {
      barriers[*component].thens.push_back(index);
    }
  }
  for (const std::size_t index : probes) {
    if (const auto component = component_of(index)) {
      barriers[*component].firsts.push_back(index);
    }
  }
  for (const auto& [component, barrier] : barriers) {
    transition.add(barrier);
  }
}

/// The balance of the nodes and their capacity also connect resources that have no relation. A
/// start on another node than in the alternative harms nothing, unless the nodes have a capacity.
Indices doubtful_changes(const Transition& transition, Indices changes,
                         const model::TransitionGraph& alternative, bool has_capacity) {
  using Change = std::tuple<std::string_view, std::string_view, std::string_view>;
  const auto change_of = [has_capacity](const model::GraphAction& action) {
    const std::string& task = subject_of(action);
    return Change(task, action.resource,
                  task == "start" && !has_capacity ? std::string_view() : action.node);
  };
  std::set<Change> agreed;
  for (const model::GraphAction& action : alternative.actions) {
    agreed.insert(change_of(action));
  }
  std::erase_if(changes, [&](std::size_t index) {
    return agreed.contains(change_of(transition.graph().actions[index]));
  });
  return changes;
}

}  // namespace

void order_after_probes(Transition& transition, const cib::Document& document,
                        const AlternativePlanner& alternative) {
  if (is_stopping_everything(document)) {
    return;
  }
  const Uncertainty found = find_uncertainty(transition, document);
  Indices withdrawals = found.changes;
  std::erase_if(withdrawals, [&](std::size_t index) {
    return !is_withdrawal(subject_of(transition.graph().actions[index]));
  });
  const bool risks_changes = !found.erased.empty() && !found.changes.empty();
  if (!risks_changes && (found.unknown.empty() || withdrawals.empty())) {
    return;
  }
  const cib::Relations relations(document);
  order_in_components(transition, relations, found.unknown, withdrawals);
  if (risks_changes) {
    order_in_components(transition, relations, found.erased, found.changes);
    const Result<model::TransitionGraph> other = alternative();
    const bool has_capacity = cib::cluster_option(document, "placement-strategy") != "default";
    transition.add(
        {found.erased, other ? doubtful_changes(transition, found.changes, *other, has_capacity)
                             : found.changes});
  }
}

}  // namespace mainstay::controller
