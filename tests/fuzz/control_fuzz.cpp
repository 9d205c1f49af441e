// SPDX-License-Identifier: Apache-2.0
// The control socket's decoders: what they accept must encode and decode to the same text.
#include <cstdint>
#include <string_view>

#include "core/base/check.h"
#include "core/ipc/audited_command.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace ipc = mainstay::ipc;
  const std::string_view input(reinterpret_cast<const char*>(data), size);  // NOLINT
  if (const auto request = ipc::decode_audited_request(input)) {
    const std::string text = ipc::encode(request->request);
    const auto again = ipc::decode_audited_request(text);
    MAINSTAY_CHECK(again.has_value() && ipc::encode(again->request) == text);
  }
  if (const auto reply = ipc::decode_reply(std::string(input))) {
    const std::string text = ipc::encode(*reply);
    const auto again = ipc::decode_reply(text);
    MAINSTAY_CHECK(again.has_value() && ipc::encode(*again) == text);
  }
  return 0;
}
