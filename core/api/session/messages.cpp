// SPDX-License-Identifier: Apache-2.0
#include "core/api/session/messages.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/ipc/codec.h"

namespace mainstay::api {

// Argument-dependent lookup would not find these in an unnamed namespace.

static void fields(ipc::Codec& codec, Login& login) {
  codec("user", login.user);
  codec("password", login.password);
  codec("from", login.from);
  codec("host_key", login.host_key);
  codec("host_name", login.host_name);
  codec("code", login.code);
}

static void fields(ipc::Codec& codec, HostLogin& host) {
  codec("key", host.key);
  codec("from", host.from);
}

static void fields(ipc::Codec& codec, ApiRequest& request) {
  codec("id", request.id);
  codec("method", request.method);
  codec("path", request.path);
  codec("query", request.query);
  codec("body", request.body);
  codec("if_match", request.if_match);
  codec("repetition", request.repetition);
}

static void fields(ipc::Codec& codec, Watch& watch) {
  codec.whole(watch.on);
}

static void fields(ipc::Codec& codec, ApiResponse& response) {
  codec("id", response.id);
  codec("status", response.status);
  codec("body", response.body);
  codec("type", response.type);
  codec("tag", response.tag);
}

static void fields(ipc::Codec& codec, Changed& changed) {
  codec.whole(changed.version);
}

/// A message is an object whose one key names its type.
template <class Message, class Keys>
static void keyed_fields(ipc::Codec& codec, Message& message, const Keys& keys) {
  if (codec.is_reading()) {
    const auto key = std::ranges::find_if(keys, [&](const char* each) { return codec.has(each); });
    codec.require(key != keys.end(), "the type is unknown");
    message = variant_of_index<Message>(static_cast<std::size_t>(key - keys.begin()));
  }
  std::visit([&](auto& body) { codec(keys.at(message.index()), body); }, message);
}

static void fields(ipc::Codec& codec, ToSession& message) {
  keyed_fields(codec, message, std::array{"login", "host", "request", "watch"});
}

static void fields(ipc::Codec& codec, ToGate& message) {
  keyed_fields(codec, message, std::array{"response", "changed"});
}

namespace {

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
  return to_line(ipc::Codec::write(message));
}
std::string encode(const ToGate& message) {
  return to_line(ipc::Codec::write(message));
}
Result<ToSession> decode_to_session(std::string_view json) {
  return ipc::decode_message<ToSession>(json, "message");
}
Result<ToGate> decode_to_gate(std::string_view json) {
  return ipc::decode_message<ToGate>(json, "message");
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
