// SPDX-License-Identifier: Apache-2.0
// What the gate and its sessions read: messages, API requests, cookies. What is accepted must be
// written and read again equal.
#include <cstdint>
#include <string_view>

#include "core/api/server/browser.h"
#include "core/api/session/messages.h"
#include "core/api/session/routes.h"
#include "core/base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace mainstay;
  const std::string_view input(reinterpret_cast<const char*>(data), size);  // NOLINT
  if (const auto message = api::decode_to_session(input)) {
    const std::string text = api::encode(*message);
    const auto again = api::decode_to_session(text);
    MAINSTAY_CHECK(again.has_value() && api::encode(*again) == text);
    if (const auto* const request = std::get_if<api::ApiRequest>(&*message)) {
      const auto call = api::call_for(*request);
      MAINSTAY_CHECK(!call || !call->args.empty());
    }
  }
  if (const auto message = api::decode_to_gate(input)) {
    const std::string text = api::encode(*message);
    const auto again = api::decode_to_gate(text);
    MAINSTAY_CHECK(again.has_value() && api::encode(*again) == text);
  }
  static_cast<void>(api::is_known(input, api::login_cookie(input)));
  return 0;
}
