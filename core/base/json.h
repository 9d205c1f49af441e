// SPDX-License-Identifier: Apache-2.0
// JSON text, read and written. The library's reader and writer are compiled once, in json.cpp: they
// would cost every file that calls them seconds.
#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace mainstay {

using Json = nlohmann::json;
using OrderedJson = nlohmann::ordered_json;  ///< members stay as they were added

/// Throws Json::exception where `text` is no JSON, or has more than 64 levels.
Json parse_json(std::string_view text);

/// One line without a line end. Strings may hold any bytes from agents, so invalid UTF-8 is
/// replaced.
std::string to_line(const Json& json);
/// For people and scripts: indented, with an end. Bytes as above.
std::string to_document(const OrderedJson& json);

}  // namespace mainstay
