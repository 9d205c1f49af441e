// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/active_history.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/history.h"
#include "core/cib/value_kind.h"
#include "core/model/operation_codes.h"

namespace mainstay::cib_edit {
namespace {

bool proves_stopped(const pugi::xml_node& op) {
  const std::string_view operation = op.attribute("operation").value();
  const int rc = op.attribute("rc-code").as_int(model::kOcfUnknown);
  if (operation == "stop") {
    return rc == model::kOcfOk && op.attribute("op-status").as_int() == 0;
  }
  if (operation != "monitor") {
    return false;
  }
  if (op.attribute("interval").as_llong() == 0) {
    return rc == model::kOcfNotRunning || rc == model::kOcfErrInstalled;
  }
  // Only a monitor of the role Stopped expects this result. For any other it is a failure.
  return rc == model::kOcfNotRunning &&
         cib::expected_rc(op.attribute("transition-key").value()) == rc;
}

}  // namespace

bool is_offline(const pugi::xml_node& node_state) {
  return cib::is_one_of(node_state.attribute("crmd").value(), {"offline", "0"}) ||
         cib::is_one_of(node_state.attribute("in_ccm").value(), {"false", "0"});
}

bool may_be_active(const pugi::xml_node& lrm_resource) {
  pugi::xml_node latest;
  for (const pugi::xml_node op : lrm_resource.children("lrm_rsc_op")) {
    if (op.attribute("op-status").as_int() == model::kOpPending) {
      if (std::string_view(op.attribute("operation").value()) != "monitor") {
        return true;
      }
    } else if (!latest ||
               op.attribute("call-id").as_llong() > latest.attribute("call-id").as_llong()) {
      latest = op;
    }
  }
  return latest && !proves_stopped(latest);
}

Strings active_while_offline(const cib::Document& cib, const std::string& node) {
  const pugi::xml_node state =
      cib.root().child("status").find_child_by_attribute("node_state", "uname", node.c_str());
  Strings active;
  for (const pugi::xml_node history :
       state.child("lrm").child("lrm_resources").children("lrm_resource")) {
    if (is_offline(state) && may_be_active(history)) {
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
