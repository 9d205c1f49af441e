// SPDX-License-Identifier: Apache-2.0
// What keeps passwords from those who need not know them.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace mainstay {

/// Whether a parameter's value is a password or the like, as far as its name tells.
bool names_secret(std::string_view parameter);

/// Whether a parameter is a secret by its name, or its value embeds one: "user=a password=b",
/// "https://user:password@host/".
bool holds_secret(std::string_view name, std::string_view value);

/// An alert recipient without the parts of a URL that can be a credential: all but scheme and host.
/// Other recipients, such as mail addresses and files, are returned unchanged.
std::string without_url_secrets(std::string_view recipient);

/// Whether a resource id or parameter name can be one step of the path to a secret's file.
bool is_secret_file_name(std::string_view name);

/// What is shown instead of a secret. The scheduler does not take a value of stars for a new one.
inline constexpr const char* kHiddenSecret = "******";

/// Everybody can read the arguments of a process. After this its own have stars for what follows
/// the "=" of a secret, also in "--option=passwd=…" and in XML.
void hide_secrets(std::span<char*> arguments);

/// The kernel writes no core of this process, in which passwords would be found. Programs that it
/// starts say so for themselves.
void leave_no_core();

}  // namespace mainstay
