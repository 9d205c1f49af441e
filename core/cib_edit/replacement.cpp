// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/replacement.h"

#include <utility>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/words.h"

namespace mainstay::cib_edit {

Status require_sections(const std::string& xml, const std::string& source,
                        const std::string& scope) {
  pugi::xml_document given;
  const bool is_parsed = given.load_buffer(xml.data(), xml.size());
  const pugi::xml_node cib = given.child("cib");
  const pugi::xml_node configuration = (cib ? cib : given.root()).child("configuration");
  if (!is_parsed || (!cib && !configuration)) {
    return Done{};
  }
  const bool is_whole = scope.empty() || scope == "configuration";
  for (const std::string& name :
       is_whole ? Strings{"crm_config", "nodes", "resources", "constraints"} : Strings{scope}) {
    if (!configuration.child(name.c_str())) {
      const std::string missing = is_whole && !configuration ? "configuration" : name;
      return fail(Errc::not_found,
                  formatted("scope '{0}' not present in new CIB: {1} has no <{0}> element, so "
                            "nothing was changed. To empty that section, write <{0}/>",
                            missing, source));
    }
  }
  return Done{};
}

Result<cib::Document> parse_replacement(const std::string& xml, const std::string& source,
                                        const std::string& scope) {
  auto parsed = cib::Document::parse(xml, source);
  const Status complete = parsed ? require_sections(xml, source, scope) : Done{};
  return complete ? std::move(parsed) : complete.error();
}

}  // namespace mainstay::cib_edit
