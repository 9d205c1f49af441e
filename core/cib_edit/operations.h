// SPDX-License-Identifier: Apache-2.0
// Parses, checks and writes the operations of a resource.
#pragma once

#include <string>
#include <vector>

#include "core/cib_edit/cib_change.h"

namespace pugi {
class xml_node;
}

namespace mainstay::cib_edit {

struct OperationArguments {
  std::string name;
  Options options;  ///< as given: interval, timeout, …
};

/// "60s" of a monitor for which none is given.
std::string interval_of(const OperationArguments& operation);

/// Names and values of one operation's options, and what does not go together.
Strings operation_errors(const OperationArguments& operation);

/// Whether agents commonly have an action of that name which the cluster never requests by itself.
bool is_manual_action(const std::string& name);

/// Appends <op>. An id that was given goes before `id`.
void append_operation(pugi::xml_node operations, const OperationArguments& operation,
                      const std::string& id);

/// A name that the cluster does not use causes a warning. A likely misspelling requires `force`.
Result<CibChange> add_operation(const cib::Document& cib, const std::string& id,
                                const OperationArguments& operation, bool force = false);
/// By its own id.
Result<CibChange> remove_operation(const cib::Document& cib, const std::string& id);
/// Empty options: every operation of that name.
Result<CibChange> remove_operation(const cib::Document& cib, const std::string& id,
                                   const OperationArguments& operation);
/// Adds to `change` what makes the operations of a resource so, or what adds them: the one of that
/// name, role and interval is replaced, else the first of that name and role, which keeps its
/// interval unless another is given.
Status update_operations(CibChange& change, const cib::Document& cib,
                         const pugi::xml_node& primitive,
                         const std::vector<OperationArguments>& operations, bool force);

}  // namespace mainstay::cib_edit
