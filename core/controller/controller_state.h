// SPDX-License-Identifier: Apache-2.0
// The inside of Controller. It owns the parts, and passes each event and message to the part that
// it concerns. A part uses only those that are declared before it, except for Departure's callback.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/controller/clients/record_keeper.h"
#include "core/controller/context/inbox.h"
#include "core/controller/controller.h"
#include "core/controller/data/data_recorder.h"
#include "core/controller/fencing/device_checks.h"
#include "core/controller/handlers/change_handler.h"
#include "core/controller/handlers/fencing_handler.h"
#include "core/controller/handlers/remote_handler.h"
#include "core/controller/quorum/silent_members.h"
#include "core/controller/remote/remote_supervisor.h"
#include "core/controller/remote/unit_guards.h"

namespace mainstay::controller {

class Controller::State {
 public:
  State(model::Node self, Replica stored, const std::string& instance, Scheduler schedule,
        int level);

  std::vector<Effect> handle(const Event& event, Now now);
  ClusterInfo info() const;
  LocalActivity local_activity() const;
  void check(Invariants& invariants);

 private:
  friend Controller;

  // Events (controller.cpp)
  void dispatch(const Event& event);
  void fire(std::uint64_t timer);
  void disconnect(const Disconnected& event);
  void finish(const model::ActionOutcome& outcome);
  void take_started(const std::vector<std::string>& resources);
  void settle();
  void publish_service_status();

  // Ordered messages (ordered_messages.cpp)
  void deliver(std::uint32_t from, const std::string& payload);
  void skip(std::uint32_t from, const std::string& payload);
  void receive_deferred(bool is_urgent);
  void receive(std::uint32_t from, Envelope envelope);
  void observe(std::uint32_t from, const Envelope& envelope);
  void apply(std::uint32_t from, WallTime sent, const Message& message);
  void apply_quorum_info(WallTime sent, const QuorumInfo& quorum_info);
  void apply_shutdown(std::uint32_t from, WallTime sent);
  void apply_leaving(std::uint32_t from);

  // Status (status.cpp)
  std::vector<std::string> notices() const;

  Place place_;
  Replica replica_;
  Transport transport_{place_.self().id};
  Context node_{place_, replica_, transport_};
  Inbox inbox_;
  History history_{node_};
  LocalOperations local_;
  AttributeSender attributes_{node_};
  Contact contact_{node_, place_, attributes_};
  SilentMembers silent_{node_};
  Authority authority_{node_, place_};
  ConfigurationStorage storage_{node_};
  LiveMigrations migrations_{node_};
  RestartRecorder recorder_{node_, migrations_};
  Predecessor predecessor_;
  Clients clients_{node_};
  FencingRequests fencing_requests_{node_, clients_};
  RecordKeeper records_{node_, clients_, recorder_};
  UnitGuards unit_guards_{node_, sessions_};
  FencingCoordinator fencer_{node_};
  DeviceChecks device_checks_{node_};
  RemoteSessions sessions_;
  PrimaryChecks primary_checks_{node_, local_, sessions_};
  DataRecorder data_{node_, primary_checks_, records_};
  RemoteDeadlines deadlines_{node_};
  RemoteSupervisor remotes_{node_,
                            {replica_, sessions_, deadlines_, contact_, history_, recorder_}};
  DesignatedController dc_;
  WatchdogNotice watchdog_{node_, attributes_, storage_};
  Departure departure_;
  Join join_;
  LocalActions local_actions_;
  AttributeHandler attribute_handler_{
      node_, {replica_, attributes_, clients_, data_, device_checks_, sessions_, dc_}};
  ActionHandler action_handler_{
      node_, {replica_, history_, migrations_, sessions_, dc_, local_actions_, attribute_handler_}};
  ChangeHandler change_handler_{
      node_, {replica_, history_, clients_, sessions_, dc_, local_actions_, join_}};
  FencingHandler fencing_handler_{
      node_, {replica_, history_, clients_, fencing_requests_, fencer_, dc_, departure_}};
  RemoteHandler remote_handler_{
      node_, {replica_, sessions_, fencer_, dc_, attribute_handler_, action_handler_}};

  std::string condition_;               ///< as last emitted
  std::uint64_t checked_position_ = 0;  ///< see check()
};

}  // namespace mainstay::controller
