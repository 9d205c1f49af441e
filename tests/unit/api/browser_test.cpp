// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/browser.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace mainstay::api {
namespace {

HttpRequest change(const std::string& origin, const std::string& type) {
  return {.method = "POST",
          .path = "/api/v1/commands",
          .query = {},
          .fields = {{"host", "node1:2224"}, {"origin", origin}, {"content-type", type}},
          .body = "{}",
          .from = {},
          .host_key = {}};
}

std::string field(const HttpResponse& response, const std::string& name) {
  const auto found = std::find_if(response.fields.begin(), response.fields.end(),
                                  [&](const auto& each) { return each.first == name; });
  return found == response.fields.end() ? "" : found->second;
}

TEST(Cookie, IsFoundAmongOthers) {
  EXPECT_EQ(login_cookie("a=1; __Host-mainstay=abc; b=2"), "abc");
  EXPECT_EQ(login_cookie("__Host-mainstay=abc"), "abc");
  EXPECT_EQ(login_cookie("x__Host-mainstay=abc"), "");
  EXPECT_EQ(login_cookie(""), "");
}

TEST(Cookie, StaysWithThisHostAndOutOfScripts) {
  const std::string cookie = set_cookie("abc");
  for (const char* rule :
       {"__Host-mainstay=abc;", "Path=/", "Secure", "HttpOnly", "SameSite=Lax"}) {
    EXPECT_NE(cookie.find(rule), std::string::npos) << rule;
  }
  EXPECT_NE(set_cookie("").find("Max-Age=0;"), std::string::npos);
}

TEST(Changes, ComeFromOurOwnPageAsJson) {
  EXPECT_FALSE(refusal_of_foreign(change("https://node1:2224", "application/json")));
  EXPECT_FALSE(refusal_of_foreign(change("https://node1:2224", "application/json; charset=utf-8")));
  EXPECT_EQ(refusal_of_foreign(change("https://evil.example", "application/json"))->status, 403U);
  EXPECT_EQ(refusal_of_foreign(change("http://node1:2224", "application/json"))->status, 403U);
  EXPECT_EQ(refusal_of_foreign(change("", "application/json"))->status, 403U);
  EXPECT_EQ(refusal_of_foreign(change("https://node1:2224", "text/plain"))->status, 400U);
}

TEST(Changes, ReadingIsFreeForAll) {
  HttpRequest request = change("https://evil.example", "");
  request.method = "GET";
  EXPECT_FALSE(refusal_of_foreign(request));
}

TEST(Tags, SpareWhatTheBrowserHas) {
  const ApiResponse response{.body = "text", .tag = "7"};
  EXPECT_EQ(http_response(response, "").body, "text");
  EXPECT_EQ(http_response(response, "\"6\"").status, 200U);
  for (const char* known : {"\"7\"", "W/\"7\"", R"("6", "7")", "*"}) {
    const HttpResponse spared = http_response(response, known);
    EXPECT_EQ(spared.status, 304U) << known;
    EXPECT_EQ(spared.body, "");
    EXPECT_EQ(field(spared, "ETag"), "\"7\"");
  }
}

TEST(Responses, LoadNothingFromElsewhereAndAreNotKept) {
  const HttpResponse response = http_response({.body = "{}"}, "");
  EXPECT_NE(field(response, "Content-Security-Policy").find("default-src 'none'"),
            std::string::npos);
  EXPECT_EQ(field(response, "X-Content-Type-Options"), "nosniff");
  EXPECT_EQ(field(response, "Cache-Control"), "no-store");
}

}  // namespace
}  // namespace mainstay::api
