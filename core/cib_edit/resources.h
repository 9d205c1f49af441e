// SPDX-License-Identifier: Apache-2.0
// Changes of resources that exist: update, meta, enable, disable, delete.
#pragma once

#include <map>
#include <string>

#include "core/cib_edit/create_resource.h"
#include "core/cib_edit/procedure_marks.h"

namespace mainstay::cib_edit {

/// ID [k=v…] [op NAME k=v…]… [meta k=v…]; an empty value removes. `metadata` as for create.
Result<CibChange> update_resource(const cib::Document& cib, const CreateArguments& arguments,
                                  const std::optional<agent::AgentInfo>& metadata);

/// Sets (or, with an empty value, removes) meta attributes of each resource.
Result<CibChange> set_meta(const cib::Document& cib, const Strings& ids, const Options& values);

/// Meta attribute target-role; enable also opens the groups and clones around. A tag stands for its
/// resources, here and below.
Result<CibChange> enable_resources(const cib::Document& cib, const Strings& ids);
Result<CibChange> disable_resources(const cib::Document& cib, const Strings& ids);

/// By ID: a resource, and those of its members whose own target role would override a pause.
using PauseStates = std::map<std::string, PauseState>;
PauseStates pause_states_of(const cib::Document& cib, const pugi::xml_node& resource);
/// Disables the resources for a procedure; see paused().
Result<CibChange> pause_resources(const cib::Document& cib, const Strings& ids,
                                  const char* procedure);
/// Restores each previous target role, unless another command has set one since.
CibChange resume_resources(const cib::Document& cib, const PauseStates& before);

/// Meta attribute is-managed; with `monitors` their monitors are switched, too.
Result<CibChange> manage_resources(const cib::Document& cib, const Strings& ids, bool monitors);
Result<CibChange> unmanage_resources(const cib::Document& cib, const Strings& ids, bool monitors);

/// The elements, what is left empty around them, and all references to these, in one change.
/// Errors: Errc::not_found if one does not exist.
Result<CibChange> delete_resources(const cib::Document& cib, const Strings& ids);

}  // namespace mainstay::cib_edit
