// SPDX-License-Identifier: Apache-2.0
// Graceful shutdown: requests that the cluster move all resources away, receives do_shutdown, sends
// the leave message, and exits when another member has confirmed it. A node that could not stop a
// resource stays until it can, because the others would otherwise start a resource that still runs
// here. Without a cluster, the node does the same as a cluster of one.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "core/controller/clients/clients.h"
#include "core/controller/dc/designated_controller.h"
#include "core/controller/departure/watchdog_notice.h"
#include "core/controller/local/local_operations.h"
#include "core/controller/quorum/contact.h"
#include "core/controller/storage/predecessor.h"

namespace mainstay::controller {

class Departure {
 public:
  struct Parts {
    Place& place;
    Replica& replica;
    Transport& transport;
    Contact& contact;
    LocalOperations& local;
    Predecessor& predecessor;
    Clients& clients;
    DesignatedController& dc;
    WatchdogNotice& watchdog;
  };
  /// `rejoin` receives the current view when this node has been alone and joins again.
  Departure(Context& node, Parts parts, std::string instance,
            std::function<void(const model::View&)> rejoin)
      : node_(node), parts_(parts), instance_(std::move(instance)), rejoin_(std::move(rejoin)) {}

  bool is_leaving() const { return progress_.has_value(); }
  /// The replica has its leave message. It takes no decision while it waits for a confirmation.
  bool has_departed() const { return progress_ && progress_->stage == Stage::departed; }
  /// A short description of the actions that delay the shutdown of a node.
  std::string waits_for(const std::string& node) const;
  /// See SetServiceStatus.
  std::string condition() const;

  /// For ShutdownRequested.
  void request();
  /// The DC has ordered do_shutdown.
  void release();
  /// The replica has applied the leave message of that member.
  void note_leaving(std::uint32_t member);
  /// Confirms the leave messages that the replica has.
  void witness_others();
  void on(const Witnessed& witnessed);
  /// The cluster has fenced this node, and the others start what runs here.
  void react_to_own_fencing();
  /// The cluster does not know of the departure any more.
  void start_over();
  /// Stops the local resources without the cluster. `missed`: the node stays, and only corosync is
  /// gone.
  void begin_local_shutdown(std::optional<OutageDeadlines> missed = {});
  /// After each event: sends the next message of the departure if that is due.
  void advance();
  /// Ends the departure. `why_early` is empty if all resources have stopped.
  void leave(const std::string& why_early);

  /// For Timer::departure.
  void remind();
  /// For Timer::outage.
  void judge_outage();

 private:
  enum class Stage { wanted, requested, released, announced, departed };
  struct Progress {
    Stage stage = Stage::wanted;
    std::string held_by = {};     ///< failed stops that hold it up, as last logged
    std::string waited_for = {};  ///< as last logged
    std::optional<TimePoint> witness_due = {};
  };

  void begin();
  bool gives_up_alone();
  bool may_wait_for_witness();
  bool awaits_witness();
  bool awaits_confirmation();
  void send_leave_message();
  void come_back();
  void end_local_shutdown();

  Context& node_;
  Parts parts_;
  std::string instance_;
  std::function<void(const model::View&)> rejoin_;
  std::optional<Progress> progress_;
};

}  // namespace mainstay::controller
