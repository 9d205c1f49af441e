# SPDX-License-Identifier: Apache-2.0
mainstay_library(controller
  SOURCES controller.cpp fence_steps.cpp leave_steps.cpp order_steps.cpp quorum_steps.cpp store_steps.cpp sync_steps.cpp watchdog_steps.cpp
          context.cpp clients.cpp designated_controller.cpp durability.cpp fencing_coordinator.cpp latency.cpp local_operations.cpp
          own_attributes.cpp packed_action.cpp plan.cpp real_planner.cpp replica.cpp replica_attributes.cpp replica_fencing.cpp
          sync_round.cpp transition.cpp transport.cpp fence_wire.cpp messages.cpp replica_codec.cpp restart_record.cpp wire.cpp
          history_steps.cpp link_protocol.cpp remote_deadlines.cpp remote_policy.cpp remote_sessions.cpp remote_steps.cpp
          replica_connections.cpp replica_remotes.cpp background_plan.cpp packed_messages.cpp delivery_steps.cpp
          in_flight_order.cpp probe_order.cpp replica_evidence.cpp restore_steps.cpp unseen_order.cpp
          migration_order.cpp announcements.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib mainstay_scheduler mainstay_fencing)
