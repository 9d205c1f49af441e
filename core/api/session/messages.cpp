// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/messages.h"

#include <array>
#include <utility>

#include "core/base/json.h"
#include "core/ipc/json_fields.h"

namespace mainstay::api {
namespace {

Json json_of(const Login& login) {
  return {{"login",
           {{"user", login.user},
            {"password", login.password},
            {"from", login.from},
            {"host_key", login.host_key},
            {"host_name", login.host_name},
            {"code", login.code}}}};
}
Json json_of(const HostLogin& host) {
  return {{"host", {{"key", host.key}, {"from", host.from}}}};
}
Json json_of(const ApiRequest& request) {
  return {{"request",
           {{"id", request.id},
            {"method", request.method},
            {"path", request.path},
            {"query", request.query},
            {"body", request.body},
            {"if_match", request.if_match},
            {"repetition", request.repetition}}}};
}
Json json_of(const Watch& watch) {
  return {{"watch", watch.on}};
}
Json json_of(const ApiResponse& response) {
  return {{"response",
           {{"id", response.id},
            {"status", response.status},
            {"body", response.body},
            {"type", response.type},
            {"tag", response.tag}}}};
}
Json json_of(const Changed& changed) {
  return {{"changed", changed.version}};
}

template <class Message>
std::string encoded(const Message& message) {
  return std::visit([](const auto& one) { return to_line(json_of(one)); }, message);
}

ToSession read_to_session(const Json& json) {
  using namespace ipc;
  if (json.is_object() && json.contains("login")) {
    const Json& login = json.at("login");
    return Login{text(login, "user"),     text(login, "password"),  text(login, "from"),
                 text(login, "host_key"), text(login, "host_name"), text(login, "code")};
  }
  if (json.is_object() && json.contains("host")) {
    return HostLogin{text(json.at("host"), "key"), text(json.at("host"), "from")};
  }
  if (json.is_object() && json.contains("watch")) {
    return Watch{flag(json, "watch")};
  }
  const Json& request = member(json, "request");
  return ApiRequest{number(request, "id"),      text(request, "method"), text(request, "path"),
                    text(request, "query"),     text(request, "body"),   text(request, "if_match"),
                    text(request, "repetition")};
}

ToGate read_to_gate(const Json& json) {
  using namespace ipc;
  if (json.is_object() && json.contains("changed")) {
    return Changed{text(json, "changed")};
  }
  const Json& response = member(json, "response");
  return ApiResponse{number(response, "id"), static_cast<unsigned>(number(response, "status")),
                     text(response, "body"), text(response, "type"), text(response, "tag")};
}

struct Meaning {
  Errc code;
  unsigned status;
};
constexpr auto kMeanings = std::to_array<Meaning>({{Errc::invalid_input, 400},
                                                   {Errc::permission_denied, 403},
                                                   {Errc::not_found, 404},
                                                   {Errc::already_exists, 409},
                                                   {Errc::conflict, 409},
                                                   {Errc::limit_exceeded, 413},
                                                   {Errc::unavailable, 503},
                                                   {Errc::timed_out, 504},
                                                   {Errc::unsupported, 501}});

const char* name_of(unsigned status) {
  switch (status) {
    case 400:
      return "invalid_input";
    case 401:
      return "not_logged_in";
    case 403:
      return "permission_denied";
    case 404:
      return "not_found";
    case 409:
      return "conflict";
    case 412:
      return "changed_meanwhile";
    case 413:
      return "limit_exceeded";
    case 429:
      return "too_often";
    case 501:
      return "unsupported";
    case 503:
      return "unavailable";
    case 504:
      return "timed_out";
    default:
      return "internal";
  }
}

}  // namespace

std::string encode(const ToSession& message) {
  return encoded(message);
}
std::string encode(const ToGate& message) {
  return encoded(message);
}
Result<ToSession> decode_to_session(std::string_view json) {
  return ipc::decode(json, "message", read_to_session);
}
Result<ToGate> decode_to_gate(std::string_view json) {
  return ipc::decode(json, "message", read_to_gate);
}

unsigned http_status(std::error_code code) {
  for (const Meaning& meaning : kMeanings) {
    if (code == make_error_code(meaning.code)) {
      return meaning.status;
    }
  }
  return 500;
}

ApiResponse refusal(unsigned status, const std::string& message, const std::string& fix) {
  Json error = {{"code", name_of(status)}, {"message", message}};
  if (!fix.empty()) {
    error["fix"] = fix;
  }
  return {.status = status, .body = to_line({{"error", std::move(error)}})};
}

ApiResponse refusal(const Error& error) {
  return refusal(http_status(error.code), error.context);
}

}  // namespace mainstay::api
