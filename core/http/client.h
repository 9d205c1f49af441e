// SPDX-License-Identifier: Apache-2.0
// One HTTP/1.1 request and its response, bounded in time and size.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "core/http/connection.h"

namespace mainstay::http {

struct Request {
  std::string method = "GET";
  std::string host;  ///< the value of the Host header; see host_header()
  std::string path;
  std::vector<std::pair<std::string, std::string>> headers = {};
  std::string body = {};
  bool keeps_connection = false;
};

struct Response {
  unsigned status = 0;
  std::string location;
  std::string body;
  bool keeps_connection = false;
};

/// "host:port", or "[host]:port" for an IPv6 address. An empty port is left out.
std::string host_header(const std::string& host, const std::string& port);

/// Errors: those of the stream; invalid_input for a line break in the path or a header.
Status send(Stream& stream, const Request& request, Deadline deadline);

/// Errors: those of the stream; limit_exceeded if the body has more than `max_body` bytes;
/// unavailable if the response is incomplete or not HTTP.
Result<Response> receive(Stream& stream, const Request& request, std::size_t max_body,
                         Deadline deadline);

/// Reads only the status code, so that no header can delay or fail the call. Errors: as above.
Result<unsigned> receive_status(Stream& stream, Deadline deadline);

/// send() and receive().
Result<Response> exchange(Stream& stream, const Request& request, std::size_t max_body,
                          Deadline deadline);

}  // namespace mainstay::http
