// SPDX-License-Identifier: Apache-2.0
// Parts of the configuration as JSON, with the members that pcs's --output-format=json has.
#pragma once

#include <string>
#include <string_view>

#include "core/cib_edit/snapshot.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

/// The named ones with what is in them, or all; either fencing devices or all the others. Errors: a
/// name that does not exist.
enum class Which { resources, devices };
Result<std::string> resources_json(const cib_edit::Snapshot& at, Which which, const Strings& ids);

/// `tag`: only those constraints ("rsc_order"); there are empty lists for the others.
std::string constraints_json(const cib_edit::Snapshot& at, std::string_view tag = {});

std::string properties_json(const cib_edit::Snapshot& at);
/// `section`: "rsc_defaults" or "op_defaults".
std::string defaults_json(const cib_edit::Snapshot& at, const std::string& section);
std::string tags_json(const cib_edit::Snapshot& at, const Strings& ids);
std::string nodes_json(const cib_edit::Snapshot& at);
std::string alerts_json(const cib_edit::Snapshot& at);
std::string levels_json(const cib_edit::Snapshot& at);

}  // namespace mainstay::report
