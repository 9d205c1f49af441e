// SPDX-License-Identifier: Apache-2.0
// The envelope of the XML output of Pacemaker's tools: the request and its status.
#pragma once

#include <string>
#include <vector>

#include "core/report/xml_lines.h"

namespace mainstay::report {

/// The default is that of Pacemaker 2.1.5.
struct ResultFormat {
  const char* api_version = "2.25";
  bool has_current_names = false;  ///< also the attribute names that Pacemaker 3.0.2 has added
};

/// `request`: the words of the command.
void begin_result(XmlLines& xml, const std::string& request, const ResultFormat& format = {});
/// `status`: what the tool exits with.
void end_result(XmlLines& xml, int status, const std::vector<std::string>& errors = {});

}  // namespace mainstay::report
