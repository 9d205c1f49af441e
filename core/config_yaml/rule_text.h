// SPDX-License-Identifier: Apache-2.0
// Rules in the syntax of pcs, such as "pingd lt 1 or not_defined pingd".
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/config_yaml/element.h"

namespace mainstay::config_yaml {

/// Adds the expressions of `text` and their operator to an empty rule.
/// Errors: those of cib_edit::parse_rule(); Errc::limit_exceeded.
Status add_expressions(Element& rule, const std::string& text);

/// The text from which add_expressions() restores the rule; empty if there is no such text.
std::string lossless_rule_text(const Element& rule);

}  // namespace mainstay::config_yaml
