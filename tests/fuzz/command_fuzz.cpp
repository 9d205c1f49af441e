// SPDX-License-Identifier: Apache-2.0
// What hosts order each other to do, and tell of it: what is accepted must be written and read
// again.
#include <cstdint>
#include <string_view>

#include "core/base/check.h"
#include "core/history/audit.h"
#include "core/history/availability.h"
#include "core/history/events.h"
#include "core/hosts/verbs.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace mainstay::cli;
  using namespace mainstay::report;
  const std::string_view input(reinterpret_cast<const char*>(data), size);  // NOLINT
  if (const auto action = decode_host_action(input)) {
    const auto text = encode(*action);
    MAINSTAY_CHECK(text.has_value() && decode_host_action(*text).has_value());
  }
  if (const auto outcome = decode_host_outcome(input)) {
    const auto again = decode_host_outcome(encode(*outcome));
    MAINSTAY_CHECK(again.has_value() && again->output == outcome->output);
  }
  const mainstay::history::Chronicle chronicle({{"node1", std::string(input)}}, {});
  static_cast<void>(audit_json(chronicle.audit) + events_text(chronicle) +
                    availability_json(chronicle));
  return 0;
}
