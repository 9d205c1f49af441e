// SPDX-License-Identifier: Apache-2.0
#include "core/http/client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace mainstay::http {
namespace {

/// Delivers a response in pieces of one size, and then closes the connection.
struct RecordedServer : Stream {
  RecordedServer(std::string_view text, std::size_t size) : response(text), piece(size) {}

  Status write(std::string_view bytes, Deadline /*deadline*/) override {
    received += bytes;
    return Done{};
  }
  Result<std::size_t> read(std::span<char> into, Deadline /*deadline*/) override {
    const std::size_t count = response.copy(into.data(), std::min(piece, into.size()));
    response.remove_prefix(count);
    return count;
  }

  std::string_view response;
  std::size_t piece;
  std::string received;
};

Result<Response> answer_of(std::string_view text, std::size_t piece, const char* method = "GET") {
  RecordedServer server(text, piece);
  return exchange(server, {.method = method, .host = "host", .path = "/"}, 5, {});
}

TEST(HttpClient, WritesTheRequest) {
  RecordedServer server("", 1);
  ASSERT_TRUE(send(server, {"POST", host_header("::1", "81"), "/a", {{"A", "b"}}, "body"}, {}));
  EXPECT_EQ(server.received,
            "POST /a HTTP/1.1\r\nHost: [::1]:81\r\nUser-Agent: mainstay\r\nA: b\r\n"
            "Content-Length: 4\r\nConnection: close\r\n\r\nbody");
}

TEST(HttpClient, SendsNoLineBreakInAHeader) {
  RecordedServer server("", 1);
  EXPECT_FALSE(send(server, {.host = "host\r\nA: b", .path = "/"}, {}));
  EXPECT_EQ(server.received, "");
}

TEST(HttpClient, ReadsEveryFormOfBodyInPiecesOfEverySize) {
  for (const std::string_view text :
       {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello", "HTTP/1.0 200 OK\r\n\r\nhello",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n3\r\nllo\r\n0\r\n\r\n"}) {
    for (std::size_t piece = 1; piece <= text.size(); ++piece) {
      EXPECT_EQ(answer_of(text, piece).value_or({}).body, "hello") << text << piece;
    }
  }
}

TEST(HttpClient, RefusesAnIncompleteOrLargeResponse) {
  const std::string_view text = "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello";
  for (std::size_t size = 0; size < text.size(); ++size) {
    EXPECT_FALSE(answer_of(text.substr(0, size), 100)) << size;
  }
  for (const char* large :
       {"HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nhello!", "HTTP/1.0 200 OK\r\n\r\nhello!"}) {
    const Result<Response> response = answer_of(large, 100);
    ASSERT_FALSE(response);
    EXPECT_EQ(response.error().code, Errc::limit_exceeded);
  }
}

TEST(HttpClient, ExpectsNoBodyForHead) {
  EXPECT_EQ(
      answer_of("HTTP/1.1 302 Found\r\nLocation: /b\r\nContent-Length: 5\r\n\r\n", 100, "HEAD")
          .value_or({})
          .location,
      "/b");
}

TEST(HttpClient, ReadsAStatusWithoutTheHeaders) {
  RecordedServer server("HTTP/1.1 204\r\nno header", 5);
  EXPECT_EQ(receive_status(server, {}).value_or(0), 204U);
  RecordedServer other("SSH-2.0-OpenSSH", 5);
  EXPECT_FALSE(receive_status(other, {}));
}

}  // namespace
}  // namespace mainstay::http
