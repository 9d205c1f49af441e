// SPDX-License-Identifier: Apache-2.0
// The decoders of messages between nodes. An accepted message must survive a round trip.
#include <cstdint>
#include <string>

#include "core/base/check.h"
#include "core/controller/replica/replica.h"
#include "core/controller/wire/messages.h"
#include "core/controller/wire/packed_messages.h"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer requires this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace controller = mainstay::controller;
  const std::string input(data, data + size);
  for (const auto& envelope :
       controller::decode_all(input).value_or(std::vector<controller::Envelope>())) {
    const std::string bytes = controller::encode(envelope);
    for (const std::string& form : {bytes, controller::pack(envelope).value_or(bytes)}) {
      const auto again = controller::decode_all(form);
      MAINSTAY_CHECK(again.has_value() && controller::encode(again->front()) == bytes);
    }
  }
  if (const auto replica = controller::Replica::decode(input)) {
    MAINSTAY_CHECK(controller::Replica::decode(replica->encode()).has_value());
  }
  return 0;
}
