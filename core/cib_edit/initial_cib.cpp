// SPDX-License-Identifier: Apache-2.0
#include "core/cib_edit/initial_cib.h"

#include <pugixml.hpp>

#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {

cib::Document initial_cib() {
  cib::Document cib;
  pugi::xml_node defaults = cib.mutable_root().child("configuration").append_child("rsc_defaults");
  append_nvpairs(defaults, "meta_attributes", kInitialDefaultsId, {{"resource-stickiness", "1"}});
  defaults.first_child().append_attribute("score") = "-INFINITY";
  return cib;
}

}  // namespace mainstay::cib_edit
