// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/redefinition.h"

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {

Result<CibChange> redefine(const cib::Document& cib, const std::string& tag, const std::string& id,
                           const std::function<Result<CibChange>(const cib::Document&)>& create) {
  const pugi::xml_node old = find_by_id(cib, id);
  if (tag != old.name()) {
    return fail(Errc::not_found, formatted("cannot replace '{}': no {} element has this ID. List "
                                           "the IDs with 'mainstay cib'",
                                           id, tag));
  }
  cib::Document without = cib;
  cib::Change removal;
  remove_element(removal, old);
  const Status removed = without.apply(removal, {}, {});
  auto change = removed ? create(without) : removed.error();
  if (!change) {
    return change;
  }
  // The new element may be wrapped in its section.
  pugi::xml_document scratch;
  for (const cib::Edit& edit : change->edits) {
    if (edit.kind == cib::Edit::Kind::create || edit.kind == cib::Edit::Kind::merge) {
      scratch.append_buffer(edit.xml.data(), edit.xml.size());
    }
  }
  const pugi::xpath_node_set created = scratch.select_nodes(("//" + tag).c_str());
  if (created.size() != 1) {
    return fail(Errc::invalid_input,
                formatted("cannot replace '{}': the new definition does not create exactly one "
                          "element. Define a single replacement",
                          id));
  }
  created.first().node().attribute("id") = id.c_str();
  change->edits = {{.kind = cib::Edit::Kind::replace,
                    .path = path_of(old),
                    .xml = xml_text(created.first().node())}};
  change->messages.clear();
  return change;
}

}  // namespace mainstay::cib_edit
