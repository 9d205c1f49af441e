// SPDX-License-Identifier: Apache-2.0
// The clients that wait for a change of the status (ipc::AwaitChange).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "core/base/while_alive.h"
#include "core/os/loop.h"

namespace mainstay::node {

class Subscribers {
 public:
  /// `state` returns a text that changes with the status. `answer` delivers that text.
  Subscribers(os::Loop& loop, std::function<std::string()> state,
              std::function<void(std::uint64_t id, const std::string& state)> answer)
      : loop_(loop), state_(std::move(state)), answer_(std::move(answer)) {}

  void add(std::uint64_t id, std::string seen) {
    seen_[id] = std::move(seen);
    review_soon();
  }
  void remove(std::uint64_t id) { seen_.erase(id); }

  /// One review follows all events of this turn of the loop, so that subscribers delay none.
  void review_soon() {
    if (!seen_.empty() && !std::exchange(is_review_due_, true)) {
      loop_.post(while_alive_([this] { review(); }));
    }
  }

 private:
  void review() {
    is_review_due_ = false;
    const std::string state = state_();
    for (const auto& [id, seen] : std::map(seen_)) {
      if (seen != state) {
        seen_.erase(id);
        answer_(id, state);
      }
    }
  }

  os::Loop& loop_;
  std::function<std::string()> state_;
  std::function<void(std::uint64_t, const std::string&)> answer_;
  std::map<std::uint64_t, std::string> seen_;
  bool is_review_due_ = false;
  WhileAlive while_alive_;
};

}  // namespace mainstay::node
