// SPDX-License-Identifier: Apache-2.0
#include "core/commands/resource_status.h"

#include <algorithm>

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"
#include "core/report/status/mon_view.h"

namespace mainstay::cli {

Result<std::string> resource_status_text(const Snapshot& at, const CommandArgs& request,
                                         report::Which which) {
  std::string resource;
  std::string node;
  for (const std::string& word : request.args) {
    const bool is_node = word.starts_with("node=");
    (is_node ? node : resource) = is_node ? word.substr(5) : word;
  }
  auto view = report::make_status_view(at.cib, at.cluster.value_or(ipc::ClusterStatus{}), at.now);
  if (!view) {
    return view.error();
  }
  model::ClusterState& state = view->state;
  if (!resource.empty() && !cib_edit::find_resource(at.cib, resource) &&
      !state.tags.contains(resource)) {
    return fail(Errc::not_found, "resource or tag id '" + resource + "' not found");
  }
  report::StatusOptions shown{.show_inactive = !request.has("hide-inactive")};
  shown.only = report::selection(state, resource, node);
  const bool devices = which == report::Which::devices;
  const auto fences = [&state](int index) {
    return state.resources[static_cast<std::size_t>(index)].agent.standard == "stonith";
  };
  std::erase_if(state.top_level, [&](int index) {
    const auto& members = state.resources[static_cast<std::size_t>(index)].children;
    return resource.empty() &&
           (devices ? !fences(index) && std::ranges::none_of(members, fences) : fences(index));
  });
  if (devices ? state.top_level.empty() : state.resources.empty()) {
    return std::string(devices ? "NO stonith devices configured\n" : "NO resources configured\n");
  }
  return report::resource_list_text(*view, shown);
}

}  // namespace mainstay::cli
