// SPDX-License-Identifier: Apache-2.0
// The state machine of mainstay-remoted: events in, effects out, without I/O. It runs the actions
// of its session, and keeps each report until the cluster has applied it.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/controller/context/event.h"
#include "core/controller/local/local_operations.h"
#include "core/controller/local/own_attributes.h"
#include "core/controller/wire/link_protocol.h"

namespace mainstay::remote {

class RemoteController {
 public:
  struct Host {
    std::string boot;                                   ///< identifies this boot of the host
    std::string life;                                   ///< identifies this process
    std::function<std::vector<std::string>()> started;  ///< see Executor::started()
    /// While it is true, no report is sent. A queued write must precede its action's result.
    std::function<bool()> has_queued_writes = [] { return false; };
    std::chrono::seconds watchdog{0};  ///< the timeout; 0: it has none
    bool relies_on_watchdog = false;   ///< as the previous process has left it
  };
  explicit RemoteController(Host host) : host_(std::move(host)) {}

  /// Takes the events of links, the executor and timers, Restarted and ShutdownRequested. It
  /// ignores the others. An empty LinkFrame is a heartbeat. After Left, the process must exit.
  std::vector<controller::Effect> handle(const controller::Event& event, Now now);

  /// The link on which requests can be relayed; 0 if there is no session.
  std::uint64_t session_link() const { return is_resumed_ ? link_ : 0; }
  /// Whether the node has a session that is not silent.
  bool has_contact(TimePoint now) const;
  /// Whether the cluster has used this node within that time, and has not released it.
  bool had_contact(Duration within, TimePoint now) const {
    return !is_released_ && now - last_contact_ <= within;
  }
  /// See LocalOperations::excuse_monitors().
  void excuse_monitors() { local_.excuse_monitors(); }
  /// Empty until the cluster has connected.
  const std::string& name() const { return name_; }
  std::vector<model::MonitorTimes> monitor_times() const { return local_.times(); }

  /// Whether the cluster may treat this node as fenced when its watchdog's timeout has passed.
  bool relies_on_watchdog() const { return host_.relies_on_watchdog; }
  /// True while the node has a live session or runs nothing.
  bool may_feed_watchdog(TimePoint now) const;
  /// Whether a result or an attribute is not acknowledged yet.
  bool has_reports() const { return !reports_.empty(); }
  /// Whether a value of the attribute waits to be sent. A relayed write would overtake it.
  bool has_unsent(const std::string& attribute) const;

  void check(Invariants& invariants) const;

 private:
  struct Report {
    std::string envelope;
    std::string key;        ///< of the action that it completes, if any
    std::string resource;   ///< of a result
    std::string attribute;  ///< of an update
  };

  struct PrimaryCheck {
    controller::link::CheckPrimary request;
    std::uint64_t since = 0;  ///< the first call ID that can answer it
  };

  void on(const controller::LinkFrame& event);
  void on(const controller::LinkClosed& event);
  void on(const controller::OperationFinished& event);
  void on(const controller::ResourceChanged& event);
  void on(const controller::AttributeSet& event);
  void on(const controller::AgentsChanged& event);
  void on(const controller::TimerFired& event);
  void on(const controller::Restarted& event);
  void on(const controller::ShutdownRequested& event);
  template <class Other>
  void on(const Other&) {}

  void open(const controller::LinkFrame& event, const controller::link::Open& request);
  void take(const controller::link::Resume& message);
  void take(const controller::link::Run& message);
  void take(const controller::link::Acknowledge& message);
  void take(const controller::link::Align& message);
  void take(const controller::link::Adopt& message);
  void take(const controller::link::Hint& message);
  void take(const controller::link::CheckPrimary& message);
  void take(const controller::link::Release& message);
  void take(const controller::link::Relay& message);
  template <class Other>
  void take(const Other&) {
    refuse(link_, "the cluster node sent an unexpected message");
  }

  void refuse(std::uint64_t link, const std::string& reason);
  void end_session(const std::string& reason);
  void begin_history(std::string history);
  void report(controller::Message message, const std::string& key = {});
  void answer_primary_checks();
  void report_attributes();
  void send_reports();
  void save_attributes(std::map<std::string, std::string> values);
  void leave_if_due();
  bool runs_resources() const;
  void send(std::uint64_t link, const controller::link::Message& message);
  void emit(std::vector<controller::Effect> effects);

  Host host_;
  Now now_{};
  std::vector<controller::Effect> out_;
  controller::LocalOperations local_;
  controller::OwnAttributes attributes_;
  std::map<std::string, std::string> saved_attributes_;

  std::string name_;
  std::uint64_t link_ = 0;
  std::uint64_t sessions_ = 0;
  bool is_resumed_ = false;
  TimePoint last_contact_{};

  std::string history_;
  std::deque<Report> reports_;  ///< the first has the number acknowledged_ + 1
  std::uint64_t acknowledged_ = 0;
  std::uint64_t sent_ = 0;
  std::map<std::string, std::uint64_t> actions_;        ///< see Welcome
  std::map<std::string, PrimaryCheck> primary_checks_;  ///< of this session, by resource

  bool is_released_ = false;
  bool is_in_maintenance_ = false;
  std::optional<bool> offered_watchdog_;
  bool have_agents_changed_ = false;
  std::optional<TimePoint> leaving_since_;
  bool has_left_ = false;
};

}  // namespace mainstay::remote
