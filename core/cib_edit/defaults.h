// SPDX-License-Identifier: Apache-2.0
// Sets of defaults for resources and operations, which may hold at times or for some agents only.
// `section`: "rsc_defaults" or "op_defaults".
#pragma once

#include "core/cib_edit/cib_change.h"
#include "core/cib_edit/rule.h"

namespace mainstay::cib_edit {

/// An empty value removes; changes the first set.
Result<CibChange> set_defaults(const cib::Document& cib, const std::string& section,
                               const Options& values);

/// "[id=…] [score=…] [meta NAME=VALUE…] [rule EXPRESSION]".
Result<CibChange> create_default_set(const cib::Document& cib, const std::string& section,
                                     const Strings& args);
/// "ID [meta] NAME=VALUE…".
Result<CibChange> update_default_set(const cib::Document& cib, const std::string& section,
                                     const Strings& args);
Result<CibChange> delete_default_sets(const cib::Document& cib, const std::string& section,
                                      const Strings& ids);

/// The expressions that the rule of a set in this section may have.
RuleSubjects subjects_of_defaults(const std::string& section_name);

}  // namespace mainstay::cib_edit
