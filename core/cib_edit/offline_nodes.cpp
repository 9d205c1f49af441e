// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/offline_nodes.h"

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/evidence.h"
#include "core/cib/node_state.h"

namespace mainstay::cib_edit {

Strings active_while_offline(const cib::Document& cib, const std::string& node) {
  const pugi::xml_node state =
      cib.root().child("status").find_child_by_attribute("node_state", "uname", node.c_str());
  Strings active;
  for (const pugi::xml_node history :
       state.child("lrm").child("lrm_resources").children("lrm_resource")) {
    if (cib::is_offline(state) && cib::may_be_active(history)) {
      active.emplace_back(history.attribute("id").value());
    }
  }
  return active;
}

std::string offline_active_text(const std::string& node, const Strings& resources) {
  return formatted("{} is offline and {} may still be active there", node, quoted_list(resources));
}

std::string offline_active_remedy(const std::string& node) {
  return formatted(
      "Start the cluster on {0}, or power it off and run: mainstay stonith confirm {0}", node);
}

}  // namespace mainstay::cib_edit
