// SPDX-License-Identifier: Apache-2.0
#include "core/cib/data_records.h"

#include <string_view>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib/query.h"
#include "core/cib/tree.h"

namespace mainstay::cib {
namespace {

pugi::xml_node node_list_of(const Document& document) {
  return TreeAccess::outline_of(document).configuration().child("nodes");
}

Edit standing_removal(const std::string& node_step, const std::string& primitive) {
  return {.kind = Edit::Kind::remove_all,
          .path = formatted("/cib/configuration/nodes/{}/instance_attributes/nvpair[@name='{}']",
                            node_step, model::data_standing_attribute(primitive))};
}

}  // namespace

DataRecords data_records(const Document& document) {
  DataRecords records;
  for (const pugi::xml_node entry : node_list_of(document).children("node")) {
    for (const pugi::xml_node set : entry.children("instance_attributes")) {
      for (const pugi::xml_node pair : set.children("nvpair")) {
        if (const std::string_view name = value_of(pair, "name");
            name.starts_with(model::kDataStandingPrefix)) {
          records[std::string(name.substr(model::kDataStandingPrefix.size()))].emplace(
              value_of(entry, "uname"), model::parse_data_standing(value_of(pair, "value")));
        }
      }
    }
  }
  return records;
}

Change record_standings(const Document& document, const std::string& primitive,
                        const DataRecord& standings) {
  Change change;
  for (const auto& [node, standing] : standings) {
    const pugi::xml_node entry =
        node_list_of(document).find_child_by_attribute("node", "uname", node.c_str());
    // Only a remote node can lack an entry.
    const std::string id = entry ? std::string(value_of(entry, "id")) : node;
    change.push_back(standing_removal(formatted("node[@id='{}']", id), primitive));
    change.push_back(
        {.kind = Edit::Kind::merge,
         .path = "/cib/configuration/nodes",
         .xml = formatted("<node id='{0}'{1}><instance_attributes id='nodes-{0}-data'><nvpair "
                          "id='nodes-{0}-data-{2}' name='{3}' value='{4}'/></instance_attributes>"
                          "</node>",
                          id, entry ? "" : formatted(" uname='{}' type='remote'", node), primitive,
                          model::data_standing_attribute(primitive), model::name_of(standing))});
  }
  return change;
}

Edit data_record_removal(const std::string& primitive) {
  return standing_removal("node", primitive);
}

std::string with_data_records(std::string replacement, const Document& present) {
  const DataRecords ours = data_records(present);
  if (ours.empty() && !replacement.contains(model::kDataStandingPrefix)) {
    return replacement;
  }
  Result<Document> parsed = Document::parse(replacement, "the new CIB");
  if (!parsed || data_records(*parsed) == ours) {
    return replacement;  // The replica reports an invalid one.
  }
  Change change;
  for (const auto& [primitive, record] : data_records(*parsed)) {
    change.push_back(data_record_removal(primitive));
  }
  for (auto [primitive, record] : ours) {
    std::erase_if(record, [&](const auto& each) {
      return !lists_node(*parsed, each.first) && !has_resource(*parsed, each.first);
    });
    change.append_range(record_standings(*parsed, primitive, record));
  }
  const Version version = parsed->version();
  if (!parsed->apply(change, {}, WallTime{})) {
    return replacement;
  }
  parsed->set_version(version);
  return parsed->compact_text();
}

}  // namespace mainstay::cib
