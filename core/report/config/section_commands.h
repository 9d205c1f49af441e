// SPDX-License-Identifier: Apache-2.0
// `--output-format=cmd` of properties, defaults, tags, nodes, alerts and fencing levels: the
// commands, for a shell, that would make them again.
#pragma once

#include <string>

#include "core/cib/document.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {

/// Without those that the cluster itself sets.
std::string property_commands_text(const cib::Document& cib);
/// `section`: "rsc_defaults" or "op_defaults".
std::string default_commands_text(const cib::Document& cib, const std::string& section);
std::string tag_commands_text(const cib::Document& cib, const Strings& ids);
/// `set_tag`: "instance_attributes" or "utilization".
std::string node_commands_text(const cib::Document& cib, const char* set_tag);
std::string alert_commands_text(const cib::Document& cib);
std::string level_commands_text(const cib::Document& cib);

}  // namespace mainstay::report
