// SPDX-License-Identifier: Apache-2.0
// Whether a rule that depends on dates is in effect, as crm_rule reports it. Pure.
#pragma once

#include <string>

#include "core/base/time.h"
#include "core/cib/document.h"

namespace pugi {
class xml_node;
}

namespace mainstay::report {

/// The values are crm_rule's exit codes.
enum class RuleState {
  in_effect = 0,
  too_complex = 3,  ///< Only rules with one date expression can be checked.
  unknown_rule = 105,
  expired = 110,
  not_yet = 111,
  not_in_effect = 112,  ///< it may have been, and may be again
};

/// Of a <rule>; anything else is unknown.
RuleState rule_state(const pugi::xml_node& rule, LocalTime now);
RuleState rule_state(const cib::Document& cib, const std::string& id, LocalTime now);

}  // namespace mainstay::report
