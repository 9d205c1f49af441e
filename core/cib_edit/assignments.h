// SPDX-License-Identifier: Apache-2.0
// The rule for every command that sets a value: the value becomes the effective one, or the command
// fails and names what overrides it.
#pragma once

#include <string>
#include <vector>

#include "core/cib_edit/cib_change.h"
#include "core/cib_edit/cib_index.h"

namespace mainstay::cib_edit {

/// Adds the edits that give `owner` these values; an empty value removes. A new value goes into the
/// first set that always applies, which is created as `set_id` if necessary. The owner's other such
/// sets, and the other name of an option, follow if they have a value. Sets with a rule, and other
/// elements, stay as they are.
void write_values(cib::Change& change, FreshIds& ids, const pugi::xml_node& owner,
                  const char* set_tag, const std::string& set_id, const Options& values,
                  NewSet place = NewSet::last);

/// Records the values in CibChange::assigned.
void require_values(CibChange& change, const pugi::xml_node& owner, const char* set_tag,
                    const Options& values);

/// Both of the above.
void assign_values(CibChange& change, FreshIds& ids, const pugi::xml_node& owner,
                   const char* set_tag, const std::string& set_id, const Options& values);

/// For --force on a group, a clone or defaults, whose values are meant to have exceptions.
Result<CibChange> with_overrides_accepted(Result<CibChange> change, bool force);

/// The effective value among the owner's sets if write_values() can change it, and otherwise "".
std::string writable_value(const cib::Document& cib, const pugi::xml_node& owner,
                           const char* set_tag, const std::string& name);

/// Whether any set of `owner` that write_values() can change has a value under either name.
bool has_writable_value(const pugi::xml_node& owner, const char* set_tag, const std::string& name);

}  // namespace mainstay::cib_edit
