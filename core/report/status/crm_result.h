// SPDX-License-Identifier: Apache-2.0
// The envelope of the XML output of Pacemaker's tools: the request and its status.
#pragma once

#include <string>
#include <vector>

#include "core/report/xml_lines.h"

namespace mainstay::report {

/// The version of the XML results of Pacemaker 2.1.5.
inline constexpr const char* kDefaultApiVersion = "2.25";

/// `request`: the words of the command.
void begin_result(XmlLines& xml, const std::string& request,
                  const char* api_version = kDefaultApiVersion);
/// `status`: what the tool exits with.
void end_result(XmlLines& xml, int status, const std::vector<std::string>& errors = {});

}  // namespace mainstay::report
