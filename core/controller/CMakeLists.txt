# SPDX-License-Identifier: Apache-2.0
mainstay_library(controller
  SOURCES
    wire/cbor.cpp wire/codec.cpp wire/link_protocol.cpp wire/messages.cpp wire/packed_messages.cpp wire/record_codec.cpp
    wire/restart_record.cpp wire/transport.cpp
    replica/actions.cpp replica/attributes.cpp replica/cluster_nodes.cpp replica/configurations.cpp replica/connections.cpp
    replica/evidence.cpp replica/fencing_records.cpp replica/operation_records.cpp replica/remote_nodes.cpp replica/replica.cpp
    replica/snapshot.cpp
    context/context.cpp context/history.cpp context/inbox.cpp context/sync_round.cpp
    local/attribute_sender.cpp local/early_failures.cpp local/latency.cpp local/local_operations.cpp
    local/own_attributes.cpp local/packed_action.cpp
    quorum/authority.cpp quorum/contact.cpp quorum/silent_members.cpp quorum/votes.cpp
    storage/configuration_storage.cpp storage/durability.cpp storage/live_migrations.cpp storage/predecessor.cpp
    storage/restart_recorder.cpp
    clients/clients.cpp clients/fencing_requests.cpp clients/record_keeper.cpp
    transition/action_budget.cpp transition/former_relations.cpp transition/owed_notifications.cpp transition/scheduler.cpp
    transition/transition.cpp transition/transitions.cpp
    fencing/device_checks.cpp fencing/fencing_coordinator.cpp fencing/latecomers.cpp
    remote/remote_deadlines.cpp remote/remote_policy.cpp remote/remote_sessions.cpp remote/remote_supervisor.cpp
    remote/unit_guards.cpp
    data/data_recorder.cpp data/primary_checks.cpp
    dc/action_deadlines.cpp dc/announcements.cpp dc/background_plan.cpp dc/dampening_timers.cpp dc/decision_log.cpp
    dc/designated_controller.cpp dc/expected_losses.cpp dc/missing_daemons.cpp dc/outages.cpp dc/plan_input.cpp dc/setback_review.cpp dc/start_retries.cpp
    departure/departure.cpp departure/watchdog_notice.cpp
    join/join.cpp
    handlers/action_handler.cpp handlers/attribute_handler.cpp handlers/change_handler.cpp handlers/fencing_handler.cpp
    handlers/local_actions.cpp handlers/remote_handler.cpp
    controller.cpp ordered_messages.cpp status.cpp
  DEPENDS mainstay_base mainstay_model mainstay_cib mainstay_scheduler mainstay_fencing mainstay_planner mainstay_healing mainstay_records)
