// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/http.h"

#include <charconv>

namespace mainstay::api {

Result<HttpResponse> parse_response(std::string_view text) {
  constexpr std::string_view kProtocol = "HTTP/1.1 ";
  constexpr std::size_t kStatusDigits = 3;
  const std::size_t end = text.find("\r\n\r\n");
  if (end == std::string_view::npos || end < kProtocol.size() + kStatusDigits ||
      !text.starts_with(kProtocol)) {
    return fail(Errc::invalid_input, "this is no response of HTTP/1.1");
  }
  const char* const digits = text.data() + kProtocol.size();
  HttpResponse response{.status = 0, .fields = {}, .body = std::string(text.substr(end + 4))};
  if (std::from_chars(digits, digits + kStatusDigits, response.status).ptr !=
      digits + kStatusDigits) {
    return fail(Errc::invalid_input, "the response has no status");
  }
  return response;
}

}  // namespace mainstay::api
