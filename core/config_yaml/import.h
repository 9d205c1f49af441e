// SPDX-License-Identifier: Apache-2.0
// Reads a configuration file into elements. This step does not depend on the cluster.
#pragma once

#include <functional>
#include <string>

#include "core/base/result.h"
#include "core/config_yaml/element.h"

namespace mainstay::config_yaml {

/// Returns the value of {env: NAME} or {file: PATH}. `source` is "env" or "file".
using SecretReader =
    std::function<Result<std::string>(const std::string& source, const std::string& name)>;

struct ConfigFile {
  std::string name;
  Element root;                  ///< has only the sections that the file manages
  std::string partial_for = {};  ///< the user whose ACLs have limited this export
};

/// Errors: Errc::invalid_input with `name`, lines and similar valid keys; those of parse_yaml().
Result<ConfigFile> import_file(std::string text, const std::string& name,
                               const SecretReader& read_secret);

}  // namespace mainstay::config_yaml
