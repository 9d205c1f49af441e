// SPDX-License-Identifier: Apache-2.0
// An ordered action in one small piece of memory, a quarter of what its texts and lists take apart:
// for the thousands of monitors that wait for their next run. Never leaves the process. Pure.
#pragma once

#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/controller/wire/messages.h"

namespace mainstay::controller {

class PackedAction {
 public:
  explicit PackedAction(const DispatchedAction& action);

  DispatchedAction unpacked() const;

  /// The views hold as long as this does, wherever it is moved.
  std::string_view resource() const;
  std::string_view task() const;
  Duration interval() const { return interval_; }
  Duration timeout() const { return timeout_; }

 private:
  std::vector<char> texts_;
  Duration interval_;
  Duration timeout_;
};

}  // namespace mainstay::controller
