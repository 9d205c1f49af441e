// SPDX-License-Identifier: Apache-2.0
// The vocabulary that mainstayd and mainstay-metrics share for the checks of load balancers. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "core/cib/serving.h"

namespace mainstay::metrics {

/// The detail of the reply to ipc::QueryRole, and the last part of a check's path.
std::string_view serving_text(cib::Serving state);
/// `stopped` for any other text.
cib::Serving parse_serving(std::string_view text);

struct RoleCheck {
  static constexpr std::string_view kPrefix = "/resources/";

  std::string resource;
  cib::Serving wanted = cib::Serving::started;

  /// A resource is started in either role.
  bool passes(cib::Serving actual) const {
    return wanted == cib::Serving::started ? actual >= wanted : actual == wanted;
  }
};

/// Of "/resources/ID/started", "…/promoted" or "…/unpromoted". None for any other path, and for an
/// ID with other characters than ASCII letters, digits, '_', '-' and '.'.
std::optional<RoleCheck> parse_role_check(std::string_view path);

/// The answers that a daemon leaves for the time of its graceful restart.
struct LastAnswers {
  static constexpr const char* kFileName = "last-roles";  ///< beside the control socket
  static constexpr std::size_t kMaxSize = 4UL << 20U;

  TimePoint until;  ///< by the monotonic clock, which all processes of a boot share
  std::map<std::string, cib::Serving> states = {};
};

std::string last_answers_text(const LastAnswers& answers);
/// Has no states if the text is malformed, or if its time has passed at `now`.
LastAnswers parse_last_answers(std::string_view text, TimePoint now);

}  // namespace mainstay::metrics
