// SPDX-License-Identifier: Apache-2.0
// crm_resource --fail: a failure that no agent has reported.
#include <algorithm>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/base/unix_time.h"
#include "core/cib/failures.h"
#include "core/cib_edit/cib_index.h"
#include "core/crm_tools/crm_resource.h"
#include "core/crm_tools/resource_text.h"

namespace mainstay::cli::crm {
namespace {

/// The history of the resource on the node; null if it is not active there.
const model::HistoryResource* offline_nodes(const model::ClusterState& state,
                                            const std::string& resource, const std::string& node) {
  const int index = state.find_node(node);
  const auto places = whereabouts(state, primitives_in(state, resource));
  if (index < 0 ||
      std::ranges::none_of(places, [&](const Whereabouts& place) { return place.node == node; })) {
    return nullptr;
  }
  const auto& histories = state.nodes[static_cast<std::size_t>(index)].history;
  const auto found = std::ranges::find_if(
      histories, [&](const model::HistoryResource& history) { return history.id == resource; });
  return found == histories.end() ? nullptr : &*found;
}

/// The entry has the newest call id and a later time. It therefore sorts after all results so far,
/// and before the next one, whose call id the node will choose.
cib::Edit failure_entry(const model::HistoryResource& history, const std::string& node,
                        std::int64_t now) {
  std::int64_t call = 0;
  for (const model::HistoryEntry& entry : history.entries) {
    call = std::max<std::int64_t>(call, entry.call_id);
    now = std::max<std::int64_t>(now, entry.last_change + 1);
  }
  const std::string key = formatted("{}:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx", call);
  const Options attributes = {{"id", formatted("{}_last_failure_0", history.id)},
                              {"operation_key", formatted("{}_asyncmon_0", history.id)},
                              {"operation", "asyncmon"},
                              {"transition-key", key},
                              {"transition-magic", "0:1;" + key},
                              {"exit-reason", "Simulated failure"},
                              {"call-id", std::to_string(call)},
                              {"rc-code", "1"},
                              {"op-status", "0"},
                              {"interval", "0"},
                              {"last-rc-change", std::to_string(now)}};
  pugi::xml_document scratch;
  pugi::xml_node entry = scratch.append_child("lrm_rsc_op");
  for (const auto& [name, value] : attributes) {
    entry.append_attribute(name.c_str()) = value.c_str();
  }
  return {.kind = cib::Edit::Kind::merge,
          .path = formatted("/cib/status/node_state[@uname='{}']//lrm_resource[@id='{}']", node,
                            history.id),
          .xml = cib_edit::xml_text(entry)};
}

}  // namespace

int fail_resource(Run& run, const ResourceRequest& request) {
  const auto known = run.state();
  if (!known) {
    return run.print_error(known.error());
  }
  const std::string node = request.node.empty() ? local_node(known->snapshot) : request.node;
  const auto* const history = offline_nodes(known->state, request.resource, node);
  if (history == nullptr) {
    return run.print_error(
        kNoSuch, formatted("cannot fail '{}': no primitive resource of that name is active on {}. "
                           "Use --node to select the node",
                           request.resource, node));
  }
  const std::int64_t now = to_unix_seconds(known->snapshot.now.utc);
  // The fail count comes first, so that the recovery respects migration-threshold.
  const std::string suffix = cib::failure_key(request.resource, "asyncmon", Duration{0});
  for (const auto& [name, value] : Options{{cib::fail_count_name(suffix), "value++"},
                                           {cib::last_failure_name(suffix), std::to_string(now)}}) {
    if (const int code = run.set_transient(node, {.name = name, .value = value}); code != kOk) {
      return code;
    }
  }
  CibChange change;
  change.edits.push_back(failure_entry(*history, node, now));
  const auto done = run.cib().change([&change](const Snapshot& /*at*/) { return change; });
  return done ? kOk : run.print_error(done.error());
}

}  // namespace mainstay::cli::crm
