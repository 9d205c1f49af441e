// SPDX-License-Identifier: Apache-2.0
// Which hosts may manage this one: they become known by a password or an invitation, and are known
// by their keys then. For a process that is still root.
#pragma once

#include <string>

#include "core/api/session/messages.h"
#include "core/base/result.h"

namespace mainstay::api {

/// `user` is who vouches for it. Errors: Errc::permission_denied, he may not.
Status trust_host(const Login& login, const std::string& user, const std::string& known_hosts);

/// The host's name. Errors: Errc::permission_denied, it is not known.
Result<std::string> known_host(const HostLogin& host, const std::string& known_hosts);

}  // namespace mainstay::api
