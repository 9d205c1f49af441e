// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/unsupported.h"

namespace mainstay::cib_edit {

Strings unsupported(const model::ClusterState& state) {
  Strings sentences;
  for (const model::Resource& resource : state.resources) {
    if (resource.variant == model::Variant::bundle && !resource.removed) {
      sentences.push_back("'" + resource.id +
                          "' is a bundle. It stays in the configuration but is not started: this "
                          "version does not run bundles");
    }
  }
  for (const model::NodeState& node : state.nodes) {
    if (node.type == model::NodeType::remote && !node.of_removed && !node.of_bundle) {
      sentences.push_back("'" + node.name +
                          "' is a remote or guest node. It stays in the configuration but runs no "
                          "resources: this version does not run remote or guest nodes");
    }
  }
  return sentences;
}

}  // namespace mainstay::cib_edit
