// SPDX-License-Identifier: Apache-2.0
#include "core/api/server/gate.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/api/server/browser.h"
#include "core/api/server/page_files.h"
#include "core/api/server/session_link.h"
#include "core/api/transport/tokens.h"
#include "core/base/format.h"
#include "core/base/json.h"
#include "core/base/read_file.h"
#include "core/ipc/json_fields.h"

namespace mainstay::api {
namespace {

constexpr std::size_t kMaxFile = 1UL << 20U;

void answer(const Gate::Exchange& exchange, const ApiResponse& response,
            const std::string& if_none_match = {}) {
  exchange->answer(http_response(response, if_none_match));
}

std::string type_of(const std::string& name) {
  static constexpr auto kTypes = std::to_array<std::pair<std::string_view, const char*>>(
      {{".html", "text/html; charset=utf-8"},
       {".css", "text/css; charset=utf-8"},
       {".js", "text/javascript; charset=utf-8"},
       {".svg", "image/svg+xml"},
       {".webmanifest", "application/manifest+json"}});
  const auto* const found = std::find_if(
      kTypes.begin(), kTypes.end(), [&](const auto& type) { return name.ends_with(type.first); });
  return found == kTypes.end() ? "application/octet-stream" : found->second;
}

Login read_login(const Json& json) {
  return {.user = ipc::text(json, "user"), .password = ipc::text(json, "password"), .from = {}};
}

/// A host that enrolls sends its name, and may have an invitation.
Login read_host_login(const Json& json) {
  const bool is_invited = json.is_object() && json.contains("code");
  Login login = is_invited ? Login{} : read_login(json);
  login.code = is_invited ? ipc::text(json, "code") : "";
  login.host_name = ipc::text(json, "name");
  return login;
}

}  // namespace

void Gate::on_request(const HttpRequest& request, const Exchange& exchange) {
  const std::string known = request.field("if-none-match");
  if (!request.path.starts_with("/api/")) {
    answer(exchange,
           request.method == "GET" || request.method == "HEAD"
               ? page(request.path)
               : refusal(404,
                         "the web UI's files accept only GET and HEAD. The REST API is at /api/v1"),
           known);
    return;
  }
  if (!request.path.starts_with(std::string(kApi) + "/")) {
    answer(exchange, refusal(404, "unsupported API version. This node serves /api/v1"));
    return;
  }
  const std::string what = request.path.substr(kApi.size());
  if (!request.host_key.empty()) {
    serve_host(request, exchange);
    return;
  }
  if (const auto refused = refusal_of_foreign(request)) {
    answer(exchange, *refused);
    return;
  }
  if (what == "/version" && request.method == "GET") {
    answer(exchange, {.body = to_line({{"product", "mainstay"},
                                       {"version", MAINSTAY_VERSION},
                                       {"api", Json::array({"v1"})}})});
    return;
  }
  if (what == "/session" && request.method == "POST") {
    log_in(request, exchange);
    return;
  }
  const std::string cookie = login_cookie(request.field("cookie"));
  Logins::Entry* const login =
      cookie.empty() ? nullptr : logins_.find(digest_of(cookie), settings_.clock());
  if (login == nullptr) {
    answer(exchange, refusal(401, "not logged in, or the session has expired", "log in"));
    return;
  }
  serve(*login, request, exchange);
}

void Gate::serve(Logins::Entry& login, const HttpRequest& request, const Exchange& exchange) {
  const std::string what = request.path.substr(kApi.size());
  if (what == "/session") {
    HttpResponse response = http_response({.body = to_line({{"user", login.user}})}, std::string());
    if (request.method == "DELETE") {
      response.fields.emplace_back("Set-Cookie", set_cookie(""));
      logins_.remove(digest_of(login_cookie(request.field("cookie"))));
    }
    exchange->answer(response);
    return;
  }
  if (what == "/events" && request.method == "GET") {
    login.session->listen(exchange);
    return;
  }
  login.session->ask({.method = request.method,
                      .path = what,
                      .query = request.query,
                      .body = request.body,
                      .if_match = request.field("if-match"),
                      .repetition = request.field("idempotency-key")},
                     [exchange, known = request.field("if-none-match")](
                         const ApiResponse& response) { answer(exchange, response, known); });
}

/// Its key is its login: each request has a session of its own, and nothing stays open.
void Gate::serve_host(const HttpRequest& request, const Exchange& exchange) {
  const std::string what = request.path.substr(kApi.size());
  if (what == "/hosts" && request.method == "POST") {
    log_in(request, exchange);
    return;
  }
  if (what != "/hosts/self" || request.method != "POST") {
    answer(exchange,
           refusal(
               404,
               "unsupported request: hosts can POST only to /api/v1/hosts and /api/v1/hosts/self"));
    return;
  }
  const auto session = std::make_shared<SessionLink>(io_);
  session->log_in(
      settings_.session_socket, HostLogin{request.host_key, request.from},
      [exchange, session, body = request.body](const ApiResponse& response) {
        if (response.status != 200) {
          answer(exchange, response);
          return;
        }
        session->ask({.method = "POST", .path = "/hosts/self", .query = {}, .body = body},
                     [exchange, session](const ApiResponse& done) { answer(exchange, done); });
      },
      nullptr);
}

void Gate::log_in(const HttpRequest& request, const Exchange& exchange) {
  const bool is_host = !request.host_key.empty();
  auto login = ipc::decode(request.body, "login", is_host ? read_host_login : read_login);
  if (!login) {
    answer(exchange, refusal(login.error()));
    return;
  }
  const TimePoint now = settings_.clock();
  if (const Duration delay = pace_.delay(request.from, now); delay > Duration::zero()) {
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(delay).count();
    HttpResponse later = http_response(
        refusal(429, formatted("too many failed logins. Try again in {} s", seconds)), "");
    later.fields.emplace_back("Retry-After", std::to_string(seconds));
    exchange->answer(later);
    return;
  }
  if (checks_ >= kMaxChecks) {
    answer(exchange, refusal(503, "too many concurrent logins. Try again in a moment"));
    return;
  }
  pace_.tried(request.from, now);
  ++checks_;
  login->from = request.from;
  login->host_key = request.host_key;
  const auto session = std::make_shared<SessionLink>(io_);
  session->log_in(
      settings_.session_socket, *login,
      [this, exchange, session, login = *login](const ApiResponse& response) {
        on_login(response, login, session, exchange);
      },
      [this, raw = session.get()] { logins_.remove_session(raw); });
}

void Gate::on_login(const ApiResponse& response, const Login& login,
                    const std::shared_ptr<SessionLink>& session, const Exchange& exchange) {
  --checks_;
  HttpResponse http = http_response(response, "");
  if (response.status == 200) {
    pace_.succeeded(login.from);
  }
  if (response.status == 200 && login.host_key.empty()) {
    const std::string cookie = random_token();
    logins_.add(digest_of(cookie), login.user, session, settings_.clock());
    http.fields.emplace_back("Set-Cookie", set_cookie(cookie));
  }
  exchange->answer(http);
}

void Gate::beat() {
  const TimePoint now = settings_.clock();
  logins_.expire(now);
  logins_.for_each([now](Logins::Entry& login) {
    login.session->beat();
    if (login.session->has_listeners()) {
      login.used = now;
    }
  });
}

ApiResponse Gate::page(const std::string& path) const {
  const std::string name =
      path == "/" ? "index.html" : path.substr(std::min<std::size_t>(1, path.size()));
  const auto found = [&name](std::string content) {
    std::string tag = digest_of(content).substr(0, 16);
    return ApiResponse{.body = std::move(content), .type = type_of(name), .tag = std::move(tag)};
  };
  if (!settings_.page_directory.empty() && !name.starts_with('.') && !name.contains('/')) {
    if (auto content = read_file(settings_.page_directory + "/" + name, kMaxFile)) {
      return found(std::move(*content));
    }
  }
  for (const PageFile& file : page_files()) {
    if (settings_.page_directory.empty() && file.name == name) {
      return found(std::string(file.content));
    }
  }
  return {.status = 404,
          .body = "Page not found. The web UI is at /\n",
          .type = "text/plain; charset=utf-8"};
}

}  // namespace mainstay::api
