// SPDX-License-Identifier: Apache-2.0
// The daemon's end of a connection to corosync. A connection is a process, mainstay-corosync: it is
// lost when that ends, and made again by starting another.
#include "core/membership/corosync.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "core/base/log.h"
#include "core/membership/corosync_frames.h"
#include "core/membership/send_queue.h"

namespace mainstay::membership {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kFirstRetry{100};
constexpr milliseconds kLastRetry{1000};
/// Counts from the last frame that the helper has read, so that a long queue is sent completely.
constexpr milliseconds kLeaveDeadline{2000};
/// Longer than the interval of the controller's heartbeats, so that an idle cluster needs no ping.
constexpr milliseconds kIdleTime{6000};
constexpr milliseconds kPingInterval{1000};
/// Pings are counted instead of time, so a stall of the whole machine costs at most one.
constexpr int kMaxPings = 4;
/// The requests with which the helper connects block while corosync forms a ring.
constexpr int kMaxPingsBeforeView = 30;

std::string how_it_ended(const ProcessResult& result) {
  return result.signal != 0
             ? "mainstay-corosync was killed by signal " + std::to_string(result.signal)
             : "mainstay-corosync exited with status " + std::to_string(result.exit_status);
}

}  // namespace

class CorosyncMembership::State {
 public:
  State(os::System system, std::string program)
      : system_(system), program_(std::move(program)), timer_(system.loop), silence_(system.loop) {}

  Status join(Listener& listener) {
    if (listener_ != nullptr) {
      return fail(Errc::conflict,
                  "cannot join the cluster: mainstayd has already joined it. This is a bug in "
                  "mainstay. Restart mainstayd and report the bug");
    }
    listener_ = &listener;
    connect();
    return Done{};
  }

  Status broadcast(const std::string& payload) {
    if (payload.size() > kMaxPayload) {
      return fail(Errc::limit_exceeded,
                  "cannot send a cluster message: its size of " + std::to_string(payload.size()) +
                      " bytes exceeds the limit of " + std::to_string(kMaxPayload) +
                      ". This is a bug in mainstay. Report it with 'mainstay cluster report'");
    }
    if (unreported_loss_ && !leaving_) {
      return Done{};  // It belongs to the lost history, like the payloads that were queued.
    }
    if (!viewed_ || leaving_) {
      return fail(Errc::unavailable,
                  "cannot send a cluster message: this node is not connected to the cluster. Check "
                  "corosync with 'systemctl status corosync'");
    }
    if (silence_.due() > system_.loop.steady() + kPingInterval) {
      ping_after(kPingInterval);
    }
    return send(PayloadFrame{payload});
  }

  void leave() {
    if (leaving_ || listener_ == nullptr) {
      return;
    }
    leaving_ = true;
    timer_.cancel();
    silence_.cancel();
    if (helper_) {
      kill_after_deadline();
      if (!send(LeaveFrame{})) {
        helper_->kill();
      }
    }
  }

  bool congested() const { return queue_.more_than_half_full(); }
  bool is_device_silent() const { return is_device_silent_; }
  const model::Node& self() const { return self_; }

 private:
  void kill_after_deadline() {
    timer_.after(kLeaveDeadline, [this] { helper_->kill(); });
  }

  void connect();
  Status start_engine();
  void not_connected(const Error& reason);
  void report_loss();

  void ping_after(milliseconds delay) {
    silence_.after(delay, [this] { on_silence(); });
  }
  void on_silence();

  void on_data(std::string_view bytes);
  void take(const Frame& frame);
  void on_exit(const ProcessResult& result);

  Status send(const Frame& frame);
  void flush();

  os::System system_;
  std::string program_;
  Listener* listener_ = nullptr;
  model::Node self_;
  std::unique_ptr<os::Helper> helper_;
  os::Timer timer_;    // to the next try, or to the end of leaving
  os::Timer silence_;  // to the next ping
  int unanswered_pings_ = 0;
  bool is_device_silent_ = false;
  FrameReader frames_;
  SendQueue queue_;
  std::size_t sent_ = 0;  // bytes of the queue's front
  bool flushing_ = false;
  std::optional<Error> reason_;           // why the child ends, in its own words
  std::optional<Error> unreported_loss_;  // of the connection whose view the listener has
  milliseconds retry_delay_ = kFirstRetry;
  std::string last_complaint_;
  bool viewed_ = false;  // the listener has a view of this connection
  bool leaving_ = false;
};

// --- the process ---

void CorosyncMembership::State::connect() {
  if (const Status started = start_engine(); !started) {
    not_connected(started.error());
    report_loss();
  }
}

Status CorosyncMembership::State::start_engine() {
  auto helper = system_.processes.start_helper(
      {.arguments = {program_, std::to_string(kProtocol)}},
      {.on_data = [this](std::string_view bytes) { on_data(bytes); },
       .on_exit = [this](const ProcessResult& result) { on_exit(result); }});
  if (!helper) {
    return helper.error();
  }
  helper_ = std::move(*helper);
  unanswered_pings_ = 0;
  ping_after(kIdleTime);
  return Done{};
}

void CorosyncMembership::State::not_connected(const Error& reason) {
  if (last_complaint_ != reason.context) {  // once per outage, not once per try
    last_complaint_ = reason.context;
    const bool operator_must_act =
        reason.code == Errc::already_exists || reason.code == Errc::unsupported;
    log(operator_must_act ? LogLevel::error : LogLevel::warning, "corosync_connect_failed",
        "cannot join the cluster through corosync; retrying", {{"reason", reason.context}});
  }
  timer_.after(retry_delay_, [this] { connect(); });
  retry_delay_ = std::min(2 * retry_delay_, kLastRetry);
}

void CorosyncMembership::State::report_loss() {
  if (const std::optional<Error> loss = std::exchange(unreported_loss_, {})) {
    listener_->on_disconnected(*loss);
  }
}

void CorosyncMembership::State::on_silence() {
  if (!helper_ || leaving_) {
    return;
  }
  if (++unanswered_pings_ > (viewed_ ? kMaxPings : kMaxPingsBeforeView)) {
    log(LogLevel::error, "corosync_helper_hung",
        "mainstay-corosync does not respond; replacing it");
    reason_ = fail(Errc::timed_out, "mainstay-corosync did not respond");
    helper_->kill();
    return;
  }
  static_cast<void>(send(PingFrame{}));  // A helper with a full queue pings by itself.
  ping_after(kPingInterval);
}

void CorosyncMembership::State::on_exit(const ProcessResult& result) {
  const std::string how = how_it_ended(result);
  helper_.reset();
  timer_.cancel();
  silence_.cancel();
  frames_ = {};
  queue_.clear();
  sent_ = 0;
  flushing_ = false;
  const bool was_member = std::exchange(viewed_, false);
  // Neither the crash of a member nor a timeout shows that corosync is down.
  const bool may_be_running = reason_ ? reason_->code == Errc::timed_out : was_member;
  const Error reason = std::exchange(reason_, {}).value_or(fail(Errc::unavailable, how));
  if (leaving_) {
    return;
  }
  not_connected(reason);
  if (was_member) {
    unreported_loss_ = reason;
  }
  if (!may_be_running) {
    report_loss();
  }
}

// --- what it tells ---

void CorosyncMembership::State::on_data(std::string_view bytes) {
  unanswered_pings_ = 0;
  if (!leaving_) {
    ping_after(kIdleTime);
  }
  frames_.add(bytes);
  for (;;) {
    const auto frame = frames_.next();
    if (!frame) {
      reason_ = frame.error();
      helper_->kill();
      return;
    }
    if (!*frame) {
      return;
    }
    take(**frame);
  }
}

void CorosyncMembership::State::take(const Frame& frame) {
  if (const auto* end = std::get_if<EndFrame>(&frame)) {
    reason_ = end->reason;
  } else if (std::holds_alternative<ViewFrame>(frame) && !leaving_) {
    report_loss();
  }
  if (leaving_) {
    return;
  }
  if (const auto* view = std::get_if<ViewFrame>(&frame)) {
    self_ = view->self;
    viewed_ = true;
    retry_delay_ = kFirstRetry;
    last_complaint_.clear();
    listener_->on_view(view->view);
  } else if (const auto* message = std::get_if<MessageFrame>(&frame)) {
    listener_->on_message(message->from, message->payload);
  } else if (const auto* device = std::get_if<DeviceFrame>(&frame)) {
    is_device_silent_ = device->is_silent;
  }
}

// --- what it is told ---

Status CorosyncMembership::State::send(const Frame& frame) {
  if (Status queued = queue_.push(encode(frame)); !queued) {
    return queued;
  }
  if (!flushing_) {
    flush();
  }
  return Done{};
}

void CorosyncMembership::State::flush() {
  flushing_ = false;
  while (!queue_.empty()) {
    const std::string& front = queue_.front();
    const std::size_t count = helper_->send(std::string_view(front).substr(sent_));
    if (count == 0) {
      flushing_ = true;
      helper_->when_writable([this] { flush(); });
      return;
    }
    sent_ += count;
    if (sent_ == front.size()) {
      queue_.pop();
      sent_ = 0;
      if (leaving_) {
        kill_after_deadline();
      }
    }
  }
}

CorosyncMembership::CorosyncMembership(os::System system, std::string program)
    : state_(std::make_unique<State>(system, std::move(program))) {}
CorosyncMembership::~CorosyncMembership() = default;

Status CorosyncMembership::join(Listener& listener) {
  return state_->join(listener);
}
Status CorosyncMembership::broadcast(std::string payload) {
  return state_->broadcast(std::move(payload));
}
bool CorosyncMembership::congested() const {
  return state_->congested();
}
bool CorosyncMembership::is_device_silent() const {
  return state_->is_device_silent();
}
void CorosyncMembership::leave() {
  state_->leave();
}
model::Node CorosyncMembership::self() const {
  return state_->self();
}

}  // namespace mainstay::membership
