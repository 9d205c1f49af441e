// SPDX-License-Identifier: Apache-2.0
// The daemon's end of a connection to corosync. A connection is a process, mainstay-corosync: it is
// lost when that ends, and made again by starting another.
#include "core/membership/corosync.h"

#include <sys/socket.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <optional>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/child_process.h"
#include "core/base/log.h"
#include "core/membership/corosync_frames.h"
#include "core/membership/send_queue.h"

namespace mainstay::membership {
namespace {

using boost::asio::steady_timer;
using Descriptor = boost::asio::posix::stream_descriptor;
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
constexpr int kSocketInChild = 3;
constexpr int kReadsPerTurn = 16;  // then timers and other sockets get theirs

std::string how_it_ended(int status) {
  return WIFSIGNALED(status)
             ? "mainstay-corosync was killed by signal " + std::to_string(WTERMSIG(status))
             : "mainstay-corosync exited with status " + std::to_string(WEXITSTATUS(status));
}

}  // namespace

class CorosyncMembership::State : public std::enable_shared_from_this<State> {
 public:
  State(boost::asio::io_context& io, std::string program)
      : program_(std::move(program)), socket_(io), exit_(io), timer_(io), silence_(io) {}
  ~State() {
    if (child_ != 0) {
      ::kill(child_, SIGKILL);
      ::waitpid(child_, nullptr, WNOHANG);  // whom it is too early for, init buries
    }
  }
  State(const State&) = delete;
  State& operator=(const State&) = delete;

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
    if (silence_.expiry() > steady_timer::clock_type::now() + kPingInterval) {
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
    if (child_ != 0) {
      arm(kLeaveDeadline, &State::kill);
      if (!send(LeaveFrame{})) {
        kill();
      }
    }
  }

  bool congested() const { return queue_.more_than_half_full(); }
  const model::Node& self() const { return self_; }

 private:
  using Handler = void (State::*)();

  // Every handler in the loop goes through here: it does nothing once we are gone.
  auto guarded(Handler handler) {
    return [weak = weak_from_this(), handler](const auto& error) {
      const auto state = weak.lock();
      if (state && !error) {
        ((*state).*handler)();
      }
    };
  }
  void arm(milliseconds delay, Handler handler) {
    timer_.expires_after(delay);
    timer_.async_wait(guarded(handler));
  }

  void connect();
  Status start_engine();
  void not_connected(const Error& reason);
  void report_loss();

  void ping_after(milliseconds delay) {
    silence_.expires_after(delay);
    silence_.async_wait(guarded(&State::on_silence));
  }
  void on_silence();

  void watch_socket() { socket_.async_wait(Descriptor::wait_read, guarded(&State::on_readable)); }
  void on_readable();
  enum class More { later, now, never };
  More read_once();
  void take(const Frame& frame);
  void on_exit();
  void kill() {  // NOLINT(readability-make-member-function-const): a handler
    ::kill(child_, SIGKILL);
  }

  Status send(const Frame& frame);
  void flush();

  std::string program_;
  Listener* listener_ = nullptr;
  model::Node self_;
  pid_t child_ = 0;
  Descriptor socket_;
  Descriptor exit_;       // readable when the child has ended
  steady_timer timer_;    // to the next try, or to the end of leaving
  steady_timer silence_;  // to the next ping
  int unanswered_pings_ = 0;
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
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return fail_errno("cannot create a socket pair for mainstay-corosync");
  }
  UniqueFd ours(ends[0]);
  const UniqueFd theirs(ends[1]);
  const auto child = start_child({.arguments = {program_, std::to_string(kProtocol)},
                                  .fds = {{theirs.get(), kSocketInChild}}});
  if (!child) {
    return child.error();
  }
  auto exit = watch_child(*child);
  if (!exit) {
    ::kill(*child, SIGKILL);
    wait_for_child(*child);
    return exit.error();
  }
  child_ = *child;
  socket_.assign(ours.release());
  exit_.assign(exit->release());
  exit_.async_wait(Descriptor::wait_read, guarded(&State::on_exit));
  watch_socket();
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
  arm(retry_delay_, &State::connect);
  retry_delay_ = std::min(2 * retry_delay_, kLastRetry);
}

void CorosyncMembership::State::report_loss() {
  if (const std::optional<Error> loss = std::exchange(unreported_loss_, {})) {
    listener_->on_disconnected(*loss);
  }
}

void CorosyncMembership::State::on_silence() {
  if (child_ == 0 || leaving_) {
    return;
  }
  if (++unanswered_pings_ > (viewed_ ? kMaxPings : kMaxPingsBeforeView)) {
    log(LogLevel::error, "corosync_helper_hung",
        "mainstay-corosync does not respond; replacing it");
    reason_ = fail(Errc::timed_out, "mainstay-corosync did not respond");
    kill();
    return;
  }
  static_cast<void>(send(PingFrame{}));  // A helper with a full queue pings by itself.
  ping_after(kPingInterval);
}

void CorosyncMembership::State::on_exit() {
  while (read_once() == More::now) {  // what it said before it ended counts
  }
  const std::string how = how_it_ended(wait_for_child(std::exchange(child_, 0)));
  socket_.close();
  exit_.close();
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

void CorosyncMembership::State::on_readable() {
  unanswered_pings_ = 0;
  if (!leaving_) {
    ping_after(kIdleTime);
  }
  More more = More::now;
  for (int count = 0; count < kReadsPerTurn && more == More::now; ++count) {
    more = read_once();
  }
  if (more != More::never) {
    watch_socket();
  }
}

CorosyncMembership::State::More CorosyncMembership::State::read_once() {
  std::array<char, 65'536> bytes;  // NOLINT(*-member-init): recv() fills what is read
  const ssize_t count = ::recv(socket_.native_handle(), bytes.data(), bytes.size(), MSG_DONTWAIT);
  if (count < 0 && errno == EINTR) {
    return More::now;
  }
  if (count < 0 && errno == EAGAIN) {
    return More::later;
  }
  if (count <= 0) {
    return More::never;  // its end tells the rest
  }
  frames_.add({bytes.data(), static_cast<std::size_t>(count)});
  for (;;) {
    const auto frame = frames_.next();
    if (!frame) {
      reason_ = frame.error();
      kill();
      return More::never;
    }
    if (!*frame) {
      return More::now;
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
    const ssize_t count = ::send(socket_.native_handle(), front.data() + sent_,
                                 front.size() - sent_, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (count < 0 && errno == EINTR) {
      continue;
    }
    if (count < 0 && errno == EAGAIN) {
      flushing_ = true;
      socket_.async_wait(Descriptor::wait_write, guarded(&State::flush));
      return;
    }
    if (count < 0) {
      return;  // it has ended, which is told by itself
    }
    sent_ += static_cast<std::size_t>(count);
    if (sent_ == front.size()) {
      queue_.pop();
      sent_ = 0;
      if (leaving_) {
        arm(kLeaveDeadline, &State::kill);
      }
    }
  }
}

CorosyncMembership::CorosyncMembership(boost::asio::io_context& io, std::string program)
    : state_(std::make_shared<State>(io, std::move(program))) {}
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
void CorosyncMembership::leave() {
  state_->leave();
}
model::Node CorosyncMembership::self() const {
  return state_->self();
}

}  // namespace mainstay::membership
