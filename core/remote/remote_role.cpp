// SPDX-License-Identifier: Apache-2.0
#include "core/remote/remote_role.h"

#include <utility>

#include "core/base/log.h"

namespace mainstay::remote {
namespace {

using Scope = ipc::QueryStatus::Scope;

/// The IDs of clients count up from 1.
constexpr std::uint64_t kCopyId = 1ULL << 62U;
constexpr Duration kAnswerTime{750};  ///< A cluster node that is running answers within 500 ms.

void log_lost_write(const Error& error) {
  log(LogLevel::warning, "queued_attribute_lost",
      "cannot write a queued transient attribute of another node", {{"reason", error.context}});
}

}  // namespace

RemoteRole::RemoteRole(node::Node& node, node::Links& links, std::string life)
    : node_(node),
      loop_(node.host().system.loop),
      links_(links),
      life_(std::move(life)),
      relay_({.send = sender(),
              .answer = [&node](std::uint64_t id,
                                const ipc::Reply& reply) { node.host().clients.answer(id, reply); },
              .lose = log_lost_write}),
      attributes_(Scope::all_attributes, kCopyId, sender()),
      everything_(Scope::everything, kCopyId + 1, sender()) {}

StatusCopy::Send RemoteRole::sender() {
  return [this](std::uint64_t link, const std::string& frame) { links_.send(link, frame); };
}

Status RemoteRole::start() {
  constexpr std::size_t kBootIdSize = 36;
  node::Watchdog& watchdog = node_.watchdog();
  const Result<std::string> boot =
      node_.host().system.files.read("/proc/sys/kernel/random/boot_id", kBootIdSize + 1);
  controller_.emplace(
      RemoteController::Host{.boot = boot.value_or(life_).substr(0, kBootIdSize),
                             .life = life_,
                             .started = [this] { return node_.executor().started(); },
                             .has_queued_writes = [this] { return relay_.has_queued(); },
                             .watchdog = watchdog.timeout(),
                             .relies_on_watchdog = watchdog.is_relied_on()});
  watchdog.set_quorum(watchdog.is_relied_on());
  node_.handle(node_.restart_file().read().value_or(controller::Restarted{}));
  node_.holds().publish();
  node_.host().manager.notify("READY=1\nSTATUS=Waiting for the cluster");
  beat_links();
  return Done{};
}

void RemoteRole::beat_links() {
  links_.beat();
  after_event();
  next_beat_.after(controller::link::kHeartbeat, [this] { beat_links(); });
}

std::vector<controller::Effect> RemoteRole::decide(const controller::Event& event, Now now) {
  std::vector<controller::Effect> effects = controller_->handle(event, now);
  // A session is to a remote node's watchdog what quorum is to a cluster node's.
  node::Watchdog& watchdog = node_.watchdog();
  if (controller_->relies_on_watchdog() && !watchdog.is_relied_on()) {
    watchdog.set_quorum(true);
  } else if (!controller_->relies_on_watchdog() && watchdog.is_relied_on()) {
    watchdog.suspend();
  }
  return effects;
}

void RemoteRole::perform(controller::Effect& effect) {
  if (const auto* send = std::get_if<controller::SendOnLink>(&effect)) {
    links_.send(send->link, send->frame);
  } else if (const auto* close = std::get_if<controller::CloseLink>(&effect)) {
    links_.close(close->link);
  } else if (const auto* relayed = std::get_if<controller::Relayed>(&effect)) {
    take_reply(*relayed);
  }
}

void RemoteRole::take_reply(const controller::Relayed& reply) {
  attributes_.take_reply(reply.id, reply.body, loop_.steady());
  everything_.take_reply(reply.id, reply.body, loop_.steady());
  const bool held_reports = relay_.has_queued();
  relay_.take_reply(reply.id, reply.body);
  if (held_reports && !relay_.has_queued()) {  // The controller sends them after any event.
    loop_.post(while_alive_([this] { node_.handle(controller::Tick{}); }));
  }
}

/// A monitor must not fail because one of its tools waits for the cluster.
void RemoteRole::after_event() {
  if (relay_.has_waiting_clients() && !controller_->has_contact(loop_.steady())) {
    controller_->excuse_monitors();
  }
  relay_.advance(controller_->session_link(), loop_.steady());
  attributes_.advance(controller_->session_link(), loop_.steady());
  everything_.advance(controller_->session_link(), loop_.steady());
}

bool RemoteRole::is_in_contact() const {
  return controller_->may_feed_watchdog(loop_.steady());
}

void RemoteRole::on_shutdown() {
  node_.host().manager.notify("STATUS=Waiting for the cluster to stop the resources");
}

StatusCopy& RemoteRole::copy_for(const ipc::QueryStatus& query) {
  return query.scope == Scope::everything ? everything_ : attributes_;
}

bool RemoteRole::is_own(const ipc::ChangeAttribute& request) const {
  return request.node.empty() || request.node == controller_->name();
}

void RemoteRole::answer_alone(std::uint64_t id, const ipc::ChangeAttribute& request) {
  if (is_own(request)) {
    if (!relay_.take_back(id)) {
      return;
    }
    node_.handle(controller::AttributeSet{request.update});
  } else if (!relay_.queue(id, loop_.steady())) {
    return;
  }
  node_.host().clients.answer(id,
                              {.detail = "the value is written when the cluster has connected"});
}

void RemoteRole::answer_alone(std::uint64_t id, const ipc::QueryStatus& query) {
  if (!controller_->had_contact(RequestRelay::kOutageTimeout, loop_.steady())) {
    return;
  }
  if (std::optional<ipc::Reply> reply = copy_for(query).last_known()) {
    relay_.withdraw(id);
    node_.host().clients.answer(id, std::move(*reply));
  }
}

/// Agents send these requests during their actions, which must not time out because of the cluster.
template <class Request>
void RemoteRole::answer_soon(std::uint64_t id, const Request& request, bool may_relay) {
  const auto answer = [this, id, request] {
    if (relay_.is_waiting(id)) {
      answer_alone(id, request);
    }
  };
  if (may_relay && controller_->has_contact(loop_.steady())) {
    loop_.arm(loop_.steady() + kAnswerTime, while_alive_(answer));
  } else {
    answer();
  }
}

void RemoteRole::on_request(std::uint64_t id, ipc::Request&& request, const node::Peer& peer) {
  node::Clients& clients = node_.host().clients;
  if (const auto* hold = std::get_if<ipc::Hold>(&request)) {
    if (const Status added = node_.holds().add(id, *hold, peer); !added) {
      clients.answer(id, {.error = added.error()});
    }
  } else if (controller_->name().empty()) {
    clients.answer(id, {.error = RequestRelay::not_connected()});
  } else if (std::holds_alternative<ipc::QueryTimes>(request)) {
    clients.answer(id, {.times = controller_->monitor_times()});
  } else {
    relay_.add(id, request, peer.command, loop_.steady());
    if (const auto* set = std::get_if<ipc::ChangeAttribute>(&request)) {
      answer_soon(id, *set, !is_own(*set) || !controller_->has_unsent(set->update.name));
    } else if (const auto* query = std::get_if<ipc::QueryStatus>(&request);
               query != nullptr && query->accepts_last_known) {
      copy_for(*query).follow();
      answer_soon(id, *query);
    }
    after_event();
  }
}

}  // namespace mainstay::remote
