// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/browser.h"

#include <algorithm>
#include <chrono>

#include "core/api/server/logins.h"
#include "core/base/format.h"
#include "core/base/text.h"

namespace mainstay::api {
namespace {

constexpr std::string_view kCookie = "__Host-mainstay=";
/// Our own files and nothing else; no code inside of a document.
constexpr const char* kPolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' "
    "data:; "
    "manifest-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

/// Calls `use` with each part until it is true.
template <class Use>
bool any_part(std::string_view text, char separator, Use use) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    if (use(trimmed(text.substr(0, end)))) {
      return true;
    }
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return false;
}

}  // namespace

std::string login_cookie(std::string_view cookies) {
  std::string token;
  any_part(cookies, ';', [&](std::string_view part) {
    if (part.starts_with(kCookie)) {
      token = part.substr(kCookie.size());
    }
    return !token.empty();
  });
  return token;
}

std::string set_cookie(const std::string& token) {
  const auto life = token.empty()
                        ? std::chrono::seconds(0)
                        : std::chrono::duration_cast<std::chrono::seconds>(Logins::kMaxAge);
  return formatted("{}{}; Path=/; Max-Age={}; Secure; HttpOnly; SameSite=Lax", std::string(kCookie),
                   token, life.count());
}

std::optional<ApiResponse> refusal_of_foreign(const HttpRequest& request) {
  if (request.method == "GET" || request.method == "HEAD") {
    return std::nullopt;
  }
  const std::string host = request.field("host");
  if (host.empty() || request.field("origin") != "https://" + host) {
    return refusal(403, "cross-origin request rejected: the Origin header does not match this host",
                   "send the header 'Origin: https://" + host + "'");
  }
  const std::string type = request.field("content-type");
  if (!request.body.empty() && type.substr(0, type.find(';')) != "application/json") {
    return refusal(400, "the content type of the request is not JSON",
                   "send the header 'Content-Type: application/json'");
  }
  return std::nullopt;
}

bool is_known(std::string_view if_none_match, const std::string& tag) {
  const std::string quoted = '"' + tag + '"';
  return any_part(if_none_match, ',', [&](std::string_view part) {
    part.remove_prefix(part.starts_with("W/") ? 2 : 0);
    return part == "*" || part == quoted;
  });
}

HttpResponse http_response(const ApiResponse& response, const std::string& if_none_match) {
  HttpResponse http{.status = response.status,
                    .fields = {{"Content-Type", response.type},
                               {"Content-Security-Policy", kPolicy},
                               {"X-Content-Type-Options", "nosniff"},
                               {"Referrer-Policy", "no-referrer"}}};
  if (response.tag.empty()) {
    http.fields.emplace_back("Cache-Control", "no-store");
  } else {
    http.fields.emplace_back("Cache-Control", "no-cache");
    http.fields.emplace_back("ETag", '"' + response.tag + '"');
    if (response.status == 200 && is_known(if_none_match, response.tag)) {
      http.status = 304;
      return http;
    }
  }
  http.body = response.body;
  return http;
}

}  // namespace mainstay::api
