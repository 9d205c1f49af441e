// SPDX-License-Identifier: Apache-2.0
// A start must hold. Events reveal a failure within milliseconds, so a service that dies just after
// each start would be restarted without end, and never fail over. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

class EarlyFailures {
 public:
  /// Pacemaker checks a systemd unit 2 s after its start, and takes a moment to do so.
  static constexpr Duration kHoldTime{2'500};
  static constexpr int kLimit = 3;

  /// Takes each result that this node reports.
  void note(const OperationResult& result, TimePoint now);
  /// Takes a successful run of a monitor, which is not reported.
  void note_running(std::string_view resource, TimePoint now);
  /// The reason why this action must fail without running: it is the start in the recovery from the
  /// last of kLimit consecutive failures within kHoldTime. The next start runs again.
  std::optional<std::string> refusal(const DispatchedAction& action, TimePoint now);

 private:
  struct Series {
    int failures = 0;
    bool is_running = false;
    TimePoint changed;  ///< the end of the last start or stop
    std::string reason;
  };

  std::map<std::string, Series, std::less<>> series_;
};

}  // namespace mainstay::controller
