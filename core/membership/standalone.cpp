// SPDX-License-Identifier: Apache-2.0
#include "core/membership/standalone.h"

#include <utility>

#include "core/membership/send_queue.h"

namespace mainstay::membership {

class StandaloneMembership::State : public std::enable_shared_from_this<State> {
 public:
  State(os::Loop& loop, std::string name) : loop_(loop), self_{1, std::move(name)} {}

  Status join(Listener& listener) {
    if (listener_ != nullptr) {
      return fail(Errc::conflict,
                  "cannot join the cluster: mainstayd has already joined it. This is a bug in "
                  "mainstay. Restart mainstayd and report the bug");
    }
    listener_ = &listener;
    view_due_ = true;
    wake();
    return Done{};
  }

  Status broadcast(std::string payload) {
    if (listener_ == nullptr || view_due_) {
      return fail(Errc::unavailable,
                  "cannot send a cluster message: mainstayd is still starting. Try again");
    }
    if (payload.size() > kMaxPayload) {
      return fail(Errc::limit_exceeded,
                  "cannot send a cluster message: its size of " + std::to_string(payload.size()) +
                      " bytes exceeds the limit of " + std::to_string(kMaxPayload) +
                      ". This is a bug in mainstay. Report it with 'mainstay cluster report'");
    }
    Status queued = queue_.push(std::move(payload));
    wake();
    return queued;
  }

  void leave() {
    listener_ = nullptr;
    view_due_ = false;
    queue_.clear();
  }

  bool congested() const { return queue_.more_than_half_full(); }
  const model::Node& self() const { return self_; }

 private:
  // One delivery per turn of the loop: timers and sockets get theirs between.
  void wake() {
    if (awake_) {
      return;
    }
    awake_ = true;
    loop_.post([weak = weak_from_this()] {
      if (const auto state = weak.lock()) {
        state->awake_ = false;
        state->deliver();
      }
    });
  }

  void deliver() {
    if (listener_ == nullptr) {
      return;
    }
    if (std::exchange(view_due_, false)) {
      listener_->on_view({.ring_seq = 0,
                          .quorate = true,
                          .hosts = {self_},
                          .members = {{self_, 1}},
                          .configured = {self_}});
    } else if (!queue_.empty()) {
      const std::string payload = queue_.front();
      queue_.pop();
      listener_->on_message(self_.id, payload);
    }
    if (!queue_.empty()) {
      wake();
    }
  }

  os::Loop& loop_;
  model::Node self_;
  Listener* listener_ = nullptr;
  SendQueue queue_;
  bool view_due_ = false;
  bool awake_ = false;
};

StandaloneMembership::StandaloneMembership(os::Loop& loop, std::string node_name)
    : state_(std::make_shared<State>(loop, std::move(node_name))) {}
StandaloneMembership::~StandaloneMembership() = default;

Status StandaloneMembership::join(Listener& listener) {
  return state_->join(listener);
}
Status StandaloneMembership::broadcast(std::string payload) {
  return state_->broadcast(std::move(payload));
}
bool StandaloneMembership::congested() const {
  return state_->congested();
}
void StandaloneMembership::leave() {
  state_->leave();
}
model::Node StandaloneMembership::self() const {
  return state_->self();
}

}  // namespace mainstay::membership
