// SPDX-License-Identifier: Apache-2.0
// Constraints as text in the layout of pcs.
#pragma once

#include <string>

#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace pugi {
class xml_node;
}

namespace mainstay::report {

struct Shown {
  bool full = false;     ///< ids, too
  bool expired = false;  ///< constraints whose time is over, too
  LocalTime now = {};
};

/// "Rule: boolean-op=and score=100" and its expressions below.
std::string rule_lines(const pugi::xml_node& rule, const std::string& indent, const Shown& shown);

/// All of them.
std::string constraint_text(const cib::Document& cib, const Shown& shown);

/// Under the resources, or the nodes; `wanted` of these, or all if it is empty.
std::string location_text(const cib::Document& cib, const Shown& shown, bool by_node = false,
                          const Strings& wanted = {});
std::string order_text(const cib::Document& cib, bool full);
std::string colocation_text(const cib::Document& cib, bool full);
std::string ticket_text(const cib::Document& cib, bool full);

/// The ids of the constraints that name each resource.
std::string references_text(const cib::Document& cib, const Strings& resources);

}  // namespace mainstay::report
