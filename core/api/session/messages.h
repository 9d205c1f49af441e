// SPDX-License-Identifier: Apache-2.0
// The messages between mainstay-gate and mainstay-session: JSON in frames (core/ipc).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "core/base/result.h"

namespace mainstay::api {

inline constexpr std::size_t kMaxMessage = 64UL << 20U;

/// The first message of all, or HostLogin; answered like a request with the id 0.
struct Login {
  std::string user;
  std::string password;
  std::string from;  ///< address, for the log
  /// Of a host that only enrolls. Empty for a user.
  std::string host_key = {};
  std::string host_name = {};
  std::string code = {};  ///< the secret of an invitation, which a host may have instead of a user
};

/// A known host, which may have done to this one what core/hosts/verbs.h has.
struct HostLogin {
  std::string key;
  std::string from;
};

struct ApiRequest {
  std::uint64_t id = 0;
  std::string method = {};
  std::string path = {};  ///< behind "/api/v1"
  std::string query = {};
  std::string body = {};
  std::string if_match = {};
  std::string repetition = {};  ///< Idempotency-Key
};

/// Whether to report changes of the cluster's state.
struct Watch {
  bool on = false;
};

struct ApiResponse {
  std::uint64_t id = 0;
  unsigned status = 200;
  std::string body = {};
  std::string type = "application/json";
  std::string tag = {};  ///< equal for equal content; empty: not to be kept
};

/// The cluster's state has this version now; empty: mainstayd does not answer.
struct Changed {
  std::string version;
};

using ToSession = std::variant<Login, HostLogin, ApiRequest, Watch>;
using ToGate = std::variant<ApiResponse, Changed>;

std::string encode(const ToSession& message);
std::string encode(const ToGate& message);
Result<ToSession> decode_to_session(std::string_view json);
Result<ToGate> decode_to_gate(std::string_view json);

/// The corresponding status code.
unsigned http_status(std::error_code code);

/// {"error":{"code","message"}}.
ApiResponse refusal(unsigned status, const std::string& message, const std::string& fix = {});
ApiResponse refusal(const Error& error);

}  // namespace mainstay::api
