// SPDX-License-Identifier: Apache-2.0
// The order of reading: options, nodes, resources, status, then constraints (their rules look at
// node attributes of the status).
#include "core/scheduler/read/reader.h"

#include "core/base/unix_time.h"
#include "core/scheduler/read/parts.h"

namespace mainstay::scheduler {

std::optional<WallTime> execution_date(pugi::xml_node cib) {
  const std::string text = attr(cib, "execution-date");
  if (text.empty()) {
    return std::nullopt;
  }
  return from_unix_seconds(std::strtoll(text.c_str(), nullptr, 10));
}

Result<model::ClusterState> read_cluster_state(pugi::xml_node cib, LocalTime now) {
  return read_cluster_state(cib, now, {});
}

Result<model::ClusterState> read_cluster_state(pugi::xml_node cib, LocalTime now,
                                               const ReadingRules& rules) {
  if (!cib || std::string(cib.name()) != "cib") {
    return fail(Errc::invalid_input, "the document has no <cib> element");
  }
  Reading reading(cib, now, rules);
  if (!reading.configuration) {
    return fail(Errc::invalid_input, "the <cib> element has no <configuration>");
  }
  read_options(reading);
  read_nodes(reading);
  read_tags(reading);
  read_tickets(reading);
  read_resources(reading);
  read_node_states(reading);
  manage_unseen_connections(reading);
  identify_unseen_remotes(reading);
  read_histories(reading);
  count_failures(reading);
  apply_node_health(reading);
  if (rules.with_constraints) {
    read_constraints(reading);
  }
  reading.state.recheck_at = reading.clock.next_change();
  reading.state.index_names();
  return std::move(reading.state);
}

}  // namespace mainstay::scheduler
