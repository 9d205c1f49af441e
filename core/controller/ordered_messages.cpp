// SPDX-License-Identifier: Apache-2.0
// Ordered messages: every member does the same to its replica; then the one whom it concerns acts.
#include <utility>

#include "core/base/variants.h"
#include "core/controller/controller_state.h"

namespace mainstay::controller {
namespace {

/// Frequent messages that leave the RestartRecord as it is, or that a PlanReport follows.
bool is_routine(const Message& message) {
  const auto* result = std::get_if<OperationResult>(&message);
  return result != nullptr
             ? is_expected(*result)
             : holds_one_of<RunActions, OweNotifications, RemoteReport, RemoteConnected,
                            RemoteUnreachable, Barrier, Stored, RecordMessage>(message);
}

/// The messages of a transition that runs as planned.
bool is_planned(const Message& message) {
  const auto* result = std::get_if<OperationResult>(&message);
  return result != nullptr ? is_expected(*result) || is_handed_back(*result)
                           : holds_one_of<RunActions, OperationCancelled>(message);
}

/// After a mass failure, thousands of these arrive together.
bool concerns_failure(const Message& message) {
  const auto* const attribute = std::get_if<NodeAttribute>(&message);
  return std::holds_alternative<OperationResult>(message) ||
         (attribute != nullptr && (attribute->name.starts_with(model::kHealingPrefix) ||
                                   attribute->name.starts_with(model::kEarlyFailurePrefix)));
}

}  // namespace

void Controller::State::deliver(std::uint32_t from, const std::string& payload) {
  silent_.note_message(from);
  std::optional<Inbox::Delivery> delivery = inbox_.decode(from, payload);
  if (!delivery) {
    return;
  }
  if (!node_.is<LocalShutdown>() && (inbox_.has_deferred() || dc_.defers_messages())) {
    receive_deferred(!inbox_.defer(std::move(*delivery)));
    return;
  }
  for (Envelope& envelope : delivery->envelopes) {
    receive(from, std::move(envelope));
  }
}

/// For a message of the cluster while this node stops its resources alone. The transport then
/// carries only the messages that the node sends to itself, so it must not count its earlier ones.
void Controller::State::skip(std::uint32_t from, const std::string& payload) {
  const auto delivery = from == node_.self().id ? std::nullopt : inbox_.decode(from, payload);
  if (!delivery) {
    return;
  }
  for (const Envelope& envelope : delivery->envelopes) {
    if (const auto* offer = std::get_if<Offer>(&envelope.message)) {
      join_.skip_offer(*offer);
    }
  }
}

/// Each payload is handled as if corosync had delivered it only now.
void Controller::State::receive_deferred(bool is_urgent) {
  while (inbox_.has_deferred() && (is_urgent || !dc_.defers_messages())) {
    Inbox::Delivery& next = inbox_.oldest();
    if (!node_.is<OutOfCluster>() && !node_.is<LocalShutdown>() && !node_.is<Terminated>()) {
      for (Envelope& envelope : next.envelopes) {
        receive(next.from, std::move(envelope));
      }
      settle();
      history_.record_progress();
    }
    inbox_.drop_oldest();
  }
}

void Controller::State::receive(std::uint32_t from, Envelope envelope) {
  const auto apply_message = [&] {
    const std::uint64_t position = replica_.position();
    apply(from, envelope.sent, envelope.message);
    if (replica_.position() != position && !is_planned(envelope.message)) {
      local_actions_.note_surprise();
    }
    remote_handler_.apply_connection_results(envelope.sent);
  };
  if (holds_one_of<Offer, EndRound, Snapshot>(envelope.message)) {
    apply_message();
    replica_.set_local_time(node_.now().local());  // A round can replace the replica.
    return;
  }
  if (node_.is<Receiving>()) {
    join_.keep(from, std::move(envelope));
    return;
  }
  const auto member = node_.nodes().members().find(from);
  if ((!node_.is<InCluster>() && !node_.is<LocalShutdown>()) ||
      member == node_.nodes().members().end() || member->second.session != envelope.session) {
    return;  // sent before its sender took over our state, or in another partition
  }
  observe(from, envelope);
  replica_.at_time_of(envelope.sent, apply_message);
}

/// The side effects of any valid message.
void Controller::State::observe(std::uint32_t from, const Envelope& envelope) {
  if (!is_routine(envelope.message)) {
    history_.members_may_differ();
    records_.may_differ();
    if (concerns_failure(envelope.message)) {
      recorder_.may_differ_after_failure();
    } else {
      recorder_.may_differ();
    }
  }
  const bool has_senders_time = holds_one_of<Barrier, QuorumInfo>(envelope.message);
  if (has_senders_time && from != node_.self().id && !place_.is_behind() &&
      !inbox_.has_deferred()) {
    node_.clocks().observe(from, envelope.sent - node_.now().wall);
  }
}

void Controller::State::apply(std::uint32_t from, WallTime sent, const Message& message) {
  const bool is_own = from == node_.self().id;
  std::visit(
      Overloaded{
          [&](const Offer& offer) { join_.receive_offer(from, offer); },
          [&](const EndRound& end) { join_.end_round(end); },
          [&](const Snapshot& snapshot) {
            for (auto& [sender, envelope] : join_.receive_snapshot(snapshot)) {
              receive(sender, std::move(envelope));
            }
          },
          [&](const QuorumInfo& quorum_info) { apply_quorum_info(sent, quorum_info); },
          [&](const PlanReport& report) { replica_.apply(report); },
          [&](const GiveUp& given_up) {
            replica_.apply(given_up);
            dc_.give_up_delivered(given_up.node);
            dc_.replan();
          },
          [&](const MemberSilent& silent) { join_.drop_silent(silent); },
          [&](const AdoptConfiguration& adoption) { change_handler_.apply(from, sent, adoption); },
          [&](const ShutdownNode&) { apply_shutdown(from, sent); },
          [&](const Leaving&) { apply_leaving(from); },
          [&](const Witnessed& witnessed) { departure_.on(witnessed); },
          [&](const Barrier& barrier) {
            if (is_own) {
              contact_.barrier_returned(barrier.number);
              local_actions_.barrier_returned(barrier.number);
              silent_.heartbeat_returned();
            }
          },
          [&](const Stored& report) {
            if (!is_own) {
              storage_.note_report(from, report);
            }
          },
          [&](const RecordMessage& record) { records_.apply(from, record); },
          [&](const EditCib& edit) { change_handler_.apply(from, sent, edit); },
          [&](const SwapCib& swap) { change_handler_.apply(from, sent, swap); },
          [&](const RunActions& run) { action_handler_.apply(sent, run); },
          [&](const OweNotifications& owed) {
            if (!is_own) {
              dc_.take_owed(owed);
            }
          },
          [&](const OperationResult& result) { action_handler_.apply(sent, result); },
          [&](const OperationCancelled& cancelled) { action_handler_.apply(cancelled); },
          [&](const OperationLost& lost) { action_handler_.apply(sent, lost); },
          [&](const NodeAttribute& update) { attribute_handler_.apply(from, sent, update); },
          [&](const WriteDampened& write) { attribute_handler_.apply(from, write); },
          [&](const FenceRequested& request) { fencing_handler_.apply(request); },
          [&](const FenceStep& step) { fencing_handler_.apply(from, step); },
          [&](const FenceStepEnded& ended) { replica_.apply(ended); },
          [&](const FenceEnded& ended) { fencing_handler_.apply(from, sent, ended); },
          [&](const PowerOnEnded& ended) { fencing_handler_.apply(from, sent, ended); },
          [&](const ForgetPast& forget) { fencing_handler_.apply(from, forget); },
          [&](const Returned& returned) { fencing_handler_.apply(from, returned); },
          [&](const RemoteConnected& connected) { remote_handler_.apply(from, sent, connected); },
          [&](const RemoteUnreachable& fault) { remote_handler_.apply(from, fault); },
          [&](const RemoteLost& lost) { remote_handler_.apply(lost); },
          [&](const RemoteReturned& returned) { remote_handler_.apply(returned); },
          [&](const RemoteReport& report) { remote_handler_.apply(from, sent, report); }},
      message);
}

void Controller::State::apply_quorum_info(WallTime sent, const QuorumInfo& quorum_info) {
  if (!authority_.accept(quorum_info)) {
    return;
  }
  const Status done = replica_.apply(quorum_info, sent);
  if (!done) {
    node_.note(
        LogLevel::warning, "node_not_listed",
        "cannot add a node to the CIB; no resource can run on that node. Compare the nodes in the "
        "CIB with corosync.conf",
        {{"reason", done.error().context}});
  }
  watchdog_.record();
  authority_.review_forcing();
  dc_.quorum_info_changed();
}

void Controller::State::apply_shutdown(std::uint32_t from, WallTime sent) {
  node_.note(LogLevel::notice, "shutdown_requested", "node requested shutdown",
             {{"node", node_.name_of(from)}});
  replica_.apply_shutdown(from, sent);
  attribute_handler_.announce(node_.name_of(from), "shutdown");
  dc_.replan();
}

void Controller::State::apply_leaving(std::uint32_t from) {
  replica_.apply_leaving(from);
  dc_.replan();
  departure_.note_leaving(from);
}

}  // namespace mainstay::controller
