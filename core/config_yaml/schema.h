// SPDX-License-Identifier: Apache-2.0
// The JSON Schema of the file format, for editors.
#pragma once

#include <string>

namespace mainstay::config_yaml {

/// A draft-07 schema. It describes the structure of a file, but not the parameters of agents.
std::string json_schema();

}  // namespace mainstay::config_yaml
