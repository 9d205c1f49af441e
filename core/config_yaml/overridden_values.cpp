// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/overridden_values.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/cib_edit/overrides.h"

namespace mainstay::config_yaml {
namespace {

/// The values of a file, and the values in the CIB that it keeps.
struct FileValues {
  std::vector<cib_edit::AssignedValue> assigned;
  std::vector<const Element*> pairs;  ///< of each assignment
  std::set<const Element*> of_new_owners;
  std::set<std::pair<std::string, std::string>> kept;  ///< by set ID and name

  void collect(const Element& owner, bool is_retained) {
    for (const Element& child : owner.children) {
      if (child.kind != nullptr && child.kind->is_set()) {
        collect_set(owner, child, is_retained || child.is_retained);
      } else if (child.kind != nullptr) {
        collect(child, is_retained || child.is_retained);
      }
    }
  }

  void collect_set(const Element& owner, const Element& set, bool is_retained) {
    const bool is_checked = set.is_plain_set() && (owner.is("node") || owner.is("crm_config") ||
                                                   owner.kind->is_resource());
    for (const Element& pair : set.children) {
      if (is_retained || pair.is_retained) {
        kept.emplace(set.id(), pair.get("name"));
      } else if (is_checked && pair.is("nvpair") && !pair.get("value").empty() &&
                 (pair.is_changed || !owner.kind->is_resource() || set.is("meta_attributes"))) {
        assigned.push_back({std::string(owner.kind->tag),
                            owner.get(owner.is("node") ? "uname" : "id"),
                            std::string(set.kind->tag), pair.get("name"), pair.get("value")});
        pairs.push_back(&pair);
        if (owner.before == nullptr) {
          of_new_owners.insert(&pair);
        }
      }
    }
  }
};

}  // namespace

void check_overrides(const Element& target, const cib::Document& result,
                     const ipc::ClusterStatus* cluster, Problems& problems) {
  FileValues values;
  values.collect(target, false);
  for (const cib_edit::Override& each : find_overrides(result, values.assigned, cluster)) {
    const Element& pair = *values.pairs[each.assignment];
    const bool is_transient =
        each.set_id.empty() && values.assigned[each.assignment].element == "node";
    const bool is_by_state = is_transient || values.kept.contains({each.set_id, each.name});
    const bool is_edit =
        each.is_by_relative ? !values.of_new_owners.contains(&pair) : pair.before != nullptr;
    if (pair.is_changed && !each.is_partial && (is_by_state || is_edit)) {
      problems.overridable(pair.line, each.text);
    } else if (is_by_state || (pair.is_changed && each.name != pair.get("name"))) {
      problems.warning(pair.line, each.text);
    }
  }
}

}  // namespace mainstay::config_yaml
