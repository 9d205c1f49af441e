// SPDX-License-Identifier: Apache-2.0
// What hosts and browsers send before anybody knows who they are: HTTP in both directions, lists of
// hosts, codes of invitations. What is accepted must be written and read again equal.
#include <algorithm>
#include <cstdint>
#include <string_view>

#include <boost/asio/buffer.hpp>

#include "core/api/transport/host_request.h"
#include "core/api/transport/http.h"
#include "core/api/transport/https_server.h"
#include "core/api/transport/invitation.h"
#include "core/api/transport/known_hosts.h"
#include "core/api/transport/request_parser.h"
#include "core/base/check.h"

namespace {

using namespace mainstay::api;

/// In two pieces, as the network may bring it.
void read_request(std::string_view input) {
  RequestParser parser(HttpsServer::kMaxHead, HttpsServer::kMaxBody);
  parser.eager(true);
  boost::system::error_code failure;
  const std::size_t half = input.size() / 2;
  const std::size_t taken = parser.put(boost::asio::buffer(input.data(), half), failure);
  if (failure == boost::beast::http::error::need_more) {
    failure = {};
  }
  if (!failure && !parser.is_done()) {
    parser.put(boost::asio::buffer(input.data() + taken, input.size() - taken), failure);
  }
  if (failure) {
    static_cast<void>(status_of(failure));
  } else if (parser.is_done()) {
    const HttpRequest request = values_of(parser.release());
    MAINSTAY_CHECK(!request.method.empty() && request.path.find('?') == std::string::npos);
    MAINSTAY_CHECK(request.body.size() <= HttpsServer::kMaxBody);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);  // NOLINT
  read_request(input);
  if (const auto hosts = parse_known_hosts(input)) {
    const auto again = parse_known_hosts(known_hosts_text(*hosts));
    MAINSTAY_CHECK(again.has_value() && *again == *hosts);
  }
  if (const auto requests = decode_requests(input)) {
    MAINSTAY_CHECK(decode_requests(encode(*requests)).has_value());
  }
  static_cast<void>(decode_responses(input));
  if (const auto invitation = parse_invitation(input)) {
    const auto again = parse_invitation(invitation_code(*invitation));
    MAINSTAY_CHECK(again.has_value() && again->secret == invitation->secret);
  }
  return 0;
}
