// SPDX-License-Identifier: Apache-2.0
#include "core/forecast/side_effects.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/forecast/prediction.h"
#include "core/scheduler/schedule.h"

namespace mainstay::forecast {

Result<Strings> others_disturbed(const cib::Document& cib, const cib::Change& change,
                                 const Strings& meant, LocalTime now, bool also_moved) {
  cib::Document changed = cib;
  if (const Status applied = changed.apply(change, {}, now.utc); !applied) {
    return applied.error();
  }
  const auto next = predict(changed.root(), now);
  if (!next) {
    return next.error();
  }
  using Verb = model::Decision::Verb;
  Strings others;
  for (const model::Decision& decision : next->graph.decisions) {
    const std::string id = decision.subject.substr(0, decision.subject.find(':'));
    const bool is_moved = decision.verb == Verb::move || decision.verb == Verb::migrate;
    if (decision.verb != Verb::start && decision.verb != Verb::promote &&
        (also_moved || !is_moved) && !std::ranges::contains(meant, id) &&
        !std::ranges::contains(others, id)) {
      others.push_back(id);
    }
  }
  return others;
}

std::map<std::string, std::string> better_places(const cib::Document& cib,
                                                 model::ClusterState state) {
  for (model::Resource& resource : state.resources) {
    resource.stickiness = 0;
  }
  std::map<std::string, std::string> places;
  for (const model::Decision& decision : scheduler::schedule_possible(state, nullptr).decisions) {
    const bool moves =
        !decision.from.empty() && !decision.to.empty() && decision.from != decision.to;
    const pugi::xml_node resource = cib_edit::find_resource(cib, decision.subject);
    if (moves && !decision.blocked && resource) {
      places[cib_edit::id_of(cib_edit::outermost(resource))] = decision.to;
    }
  }
  return places;
}

}  // namespace mainstay::forecast
