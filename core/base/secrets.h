// SPDX-License-Identifier: Apache-2.0
// Hides passwords from users who do not need them.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace mainstay {

/// Whether the parameter's name suggests a password or a similar secret.
bool names_secret(std::string_view parameter);

/// Whether a parameter is a secret by its name, or its value embeds one: "user=a password=b",
/// "https://user:password@host/".
bool holds_secret(std::string_view name, std::string_view value);

/// An alert recipient without the parts of a URL that can be a credential: all but scheme and host.
/// Other recipients, such as mail addresses and files, are returned unchanged.
std::string without_url_secrets(std::string_view recipient);

/// Whether a resource id or parameter name can be one step of the path to a secret's file.
bool is_secret_file_name(std::string_view name);

/// Stands in the configuration for a value that each node stores in a file.
inline constexpr const char* kSecretMark = "lrm://";

/// Replaces a secret in output. The scheduler does not treat this value as a change.
inline constexpr const char* kHiddenSecret = "******";

/// Every user can read the arguments of a process. This replaces the value of each secret in this
/// process's arguments with stars, also in "--option=passwd=…" and in XML.
void hide_secrets(std::span<char*> arguments);

/// Disables core dumps of this process, which would contain passwords. Child programs must do that
/// themselves.
void leave_no_core();

}  // namespace mainstay
