// SPDX-License-Identifier: Apache-2.0
// Parses requests incrementally with Beast. Private to core/api/transport and its fuzz test.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "core/api/transport/http.h"
#include "core/base/text.h"

namespace mainstay::api {

class RequestParser : public boost::beast::http::request_parser<boost::beast::http::string_body> {
 public:
  RequestParser(std::uint32_t max_head, std::uint64_t max_body) {
    header_limit(max_head);
    body_limit(max_body);
  }
};

/// Of Beast's own kind of view, which differs between its versions.
template <class Text>
std::string_view view_of(const Text& text) {
  return {text.data(), text.size()};
}

inline HttpRequest values_of(
    boost::beast::http::request<boost::beast::http::string_body>&& message) {
  HttpRequest request;
  request.method = view_of(message.method_string());
  const std::string_view target = view_of(message.target());
  const std::size_t question = std::min(target.find('?'), target.size());
  request.path = target.substr(0, question);
  request.query = target.substr(std::min(question + 1, target.size()));
  for (const auto& field : message) {
    request.fields.emplace(lower_case(view_of(field.name_string())), view_of(field.value()));
  }
  request.body = std::move(message.body());
  return request;
}

/// The status code for a request that cannot be read. 0 if the peer has closed or is too slow.
inline unsigned status_of(const boost::system::error_code& failure) {
  namespace http = boost::beast::http;
  if (failure == http::error::header_limit) {
    return 431;
  }
  if (failure == http::error::body_limit) {
    return 413;
  }
  const bool ended =
      failure == http::error::end_of_stream || failure == http::error::partial_message;
  return !ended && failure.category() == http::make_error_code(http::error::bad_method).category()
             ? 400
             : 0;
}

}  // namespace mainstay::api
