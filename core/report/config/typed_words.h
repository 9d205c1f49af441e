// SPDX-License-Identifier: Apache-2.0
// Words of the commands that would make again what is configured. For core/report/config only.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "core/report/shell_word.h"

namespace pugi {
class xml_node;
}

namespace mainstay::report {

/// " NAME=VALUE…" of an element's attributes but some, and of all its sets with that tag.
std::string typed_attributes(const pugi::xml_node& element,
                             std::initializer_list<std::string_view> without = {});
std::string typed_pairs(const pugi::xml_node& owner, const char* set_tag);

/// The comment for something, such as "constraint c1", that uses a feature which commands lack.
std::string omission(const std::string& subject, std::string_view feature);

/// The keyword and what follows it, on the command's next line; nothing without any.
std::string typed_part(const std::string& keyword, const std::string& pairs);

}  // namespace mainstay::report
