// SPDX-License-Identifier: Apache-2.0
// The headers for browsers: cookies, and the protection against cross-site requests.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/api/session/messages.h"
#include "core/api/transport/http.h"

namespace mainstay::api {

inline constexpr std::string_view kApi = "/api/v1";

/// Of "a=1; __Host-mainstay=…"; empty: there is none.
std::string login_cookie(std::string_view cookies);
/// Set-Cookie's value; with an empty token the browser forgets it.
std::string set_cookie(const std::string& token);

/// A request that changes something must come from our own page (Origin) and be JSON: neither can
/// be had from a form or a link elsewhere.
std::optional<ApiResponse> refusal_of_foreign(const HttpRequest& request);

/// "W/"…", "…"" names the tag, or "*" does.
bool is_known(std::string_view if_none_match, const std::string& tag);

/// A response with all that browsers are to know of it; 304 where they have it already.
HttpResponse http_response(const ApiResponse& response, const std::string& if_none_match);

}  // namespace mainstay::api
