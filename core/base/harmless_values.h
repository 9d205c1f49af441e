// SPDX-License-Identifier: Apache-2.0
// Decides which parameters of agents appear in logs, the audit log and reports. No list of secret
// names can be complete, so everything is masked unless it is known to be harmless.
#pragma once

#include <string_view>

namespace mainstay {

/// True if holds_secret() is false, and one of these applies:
/// - The name denotes something public, such as a file, an address, a user or a timeout, and the
///   value has no command-line options, no query, and no password after a user.
/// - The value is a boolean, a short number or duration, an IP address or an absolute path, and the
///   name does not suggest a key.
bool is_harmless(std::string_view name, std::string_view value);

}  // namespace mainstay
