// SPDX-License-Identifier: Apache-2.0
// Shared parts of all kinds of constraints. Private to core/cib_edit.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/cib_edit/cib_change.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

using Attributes = std::vector<std::pair<std::string, std::string>>;

/// Whether a constraint may name the resource. One inside of a clone is reached only from the clone
/// itself, as pcs insists.
Status check_constrained(const cib::Document& cib, const std::string& id, bool force);

/// The id among the options, if it is free, or a free one like `wanted`.
Result<std::string> chosen_id(const cib::Document& cib, const Options& options,
                              const std::string& wanted);

Error unknown_option(const std::string& name, const std::string& known);
Status check_score(const std::string& score);
/// A bare score among the options, such as "INFINITY", becomes "score=INFINITY".
Strings with_named_score(Strings options);

/// The kind of an order constraint as the CIB spells it. Empty if the word is none.
std::string kind_word(std::string_view word);

/// "Promoted" of "master", "promoted", …; "" for what is no role.
std::string role_word(std::string_view word);

/// Appends the making of one constraint, attributes in their order.
void create_constraint(CibChange& change, const char* tag, const Attributes& attributes);
void create_constraint(CibChange& change, const pugi::xml_node& constraint);

Error duplicate(const std::string& described, const pugi::xml_node& existing);

}  // namespace mainstay::cib_edit
