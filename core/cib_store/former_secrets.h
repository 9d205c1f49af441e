// SPDX-License-Identifier: Apache-2.0
// Removes the values that have become secrets from the earlier generations.
#pragma once

#include <string>
#include <string_view>

#include "core/base/files.h"

namespace mainstay::cib_store {

/// Whether `text` refers to a secret that `previous` did not.
bool has_new_secret(std::string_view text, std::string_view previous);

/// Replaces the value of each parameter that is a secret in `text` in the generation at `path`. A
/// damaged file stays as it is.
Status hide_former_secrets(Files& files, const std::string& path, std::string_view text);

}  // namespace mainstay::cib_store
