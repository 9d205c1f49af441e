// SPDX-License-Identifier: Apache-2.0
// What cibadmin's changes mean. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/cib_edit/cib_change.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

struct CibTask {
  enum class Kind { create, modify, replace, remove, remove_all, erase, upgrade, bump };
  Kind kind = Kind::create;
  std::string scope{};  ///< a section below configuration; empty: all of it
  std::string xpath{};  ///< instead of a scope
  std::string xml{};
  bool allow_create = false;  ///< modify: what is not there
};

/// Errors: not_found where the object, or the place for it, is not there. To remove what is gone is
/// no error, and changes nothing.
Result<CibChange> change_for(const cib::Document& cib, const CibTask& task);

/// Elements of the CIB that match; errors name what is wrong with the expression.
Result<std::vector<pugi::xml_node>> find_by_xpath(const cib::Document& cib,
                                                  const std::string& xpath);

}  // namespace mainstay::cib_edit
