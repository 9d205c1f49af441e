// SPDX-License-Identifier: Apache-2.0
// See watchdog_record.h.
#include "core/fencing/watchdog_record.h"

#include <cstdlib>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/node_names.h"

namespace mainstay::fencing {
namespace {

pugi::xml_node entry_of(const cib::Document& document, const std::string& node) {
  return document.root()
      .child("configuration")
      .child("nodes")
      .find_child_by_attribute("node", "uname", node.c_str());
}

std::string set_id(const pugi::xml_node& entry) {
  return formatted("nodes-{}-watchdog", entry.attribute("id").as_uint());
}

}  // namespace

std::optional<std::string> recorded_watchdog(const cib::Document& document,
                                             const std::string& node) {
  const pugi::xml_node entry = entry_of(document, node);
  const pugi::xml_node pair =
      entry.find_child_by_attribute("instance_attributes", "id", set_id(entry).c_str())
          .find_child_by_attribute("nvpair", "id", (set_id(entry) + "-timeout").c_str());
  return pair ? std::optional<std::string>(pair.attribute("value").value()) : std::nullopt;
}

cib::Change record_watchdog(const cib::Document& document, const std::string& node,
                            const std::optional<std::string>& timeout) {
  const pugi::xml_node entry = entry_of(document, node);
  if (!entry || recorded_watchdog(document, node) == timeout) {
    return {};
  }
  const std::string path =
      formatted("/cib/configuration/nodes/node[@id='{}']", entry.attribute("id").as_uint());
  // The set stays, because commands put other attributes into a node's first set.
  if (!timeout) {
    return {{.kind = cib::Edit::Kind::remove_all,
             .path = formatted("{0}/instance_attributes[@id='{1}']/nvpair[@id='{1}-timeout']", path,
                               set_id(entry))}};
  }
  return {{.kind = cib::Edit::Kind::merge,
           .path = path,
           .xml = formatted("<instance_attributes id='{0}'><nvpair id='{0}-timeout' "
                            "name='{1}' value='{2}'/></instance_attributes>",
                            set_id(entry), cib::kRecordedWatchdog,
                            std::strtoul(timeout->c_str(), nullptr, 10))}};
}

std::optional<std::string> watchdog_obstacle(const model::View& view) {
  if (view.quorum.shrinks) {
    return "with last_man_standing or allow_downscale in corosync.conf, two partitions can have "
           "quorum";
  }
  const bool has_arbiter = view.quorum.device_votes > 0 && !view.quorum.two_node;
  if (view.configured.size() < (has_arbiter ? 2U : 3U)) {
    return "watchdog fencing requires three nodes, or two nodes and a quorum device";
  }
  return std::nullopt;
}

}  // namespace mainstay::fencing
