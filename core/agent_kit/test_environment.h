// SPDX-License-Identifier: Apache-2.0
// The files that replace an installation and a cluster during `mainstay agent test`.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/model/agent_name.h"

namespace mainstay::cli {

/// Makes `directory` an OCF root in which `name` runs the script `file`. The script's promotion
/// scores are recorded in the directory instead of being sent to a cluster.
Status stage_script(const std::string& directory, const model::AgentName& name,
                    const std::string& file);

/// Whether a staged script has set a promotion score for the resource, and has not deleted it.
bool has_staged_score(const std::string& directory, const std::string& resource);

/// Writes a CIB that contains only this node, for the attributes that a plugin accesses with
/// crm_attribute. Returns its path.
Result<std::string> stage_cib(const std::string& directory, const std::string& node);

}  // namespace mainstay::cli
