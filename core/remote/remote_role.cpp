// SPDX-License-Identifier: Apache-2.0
#include "core/remote/remote_role.h"

#include <utility>

namespace mainstay::remote {

RemoteRole::RemoteRole(node::Node& node, node::Links& links, std::string life)
    : node_(node),
      loop_(node.host().system.loop),
      links_(links),
      life_(std::move(life)),
      relay_(
          {.send = [&links](std::uint64_t link,
                            const std::string& frame) { links.send(link, frame); },
           .answer = [&node](std::uint64_t id,
                             const ipc::Reply& reply) { node.host().clients.answer(id, reply); }}) {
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
    relay_.take_reply(relayed->id, relayed->body);
  }
}

/// A monitor must not fail because one of its tools waits for the cluster.
void RemoteRole::after_event() {
  if (!relay_.is_empty() && !controller_->has_contact(loop_.steady())) {
    controller_->excuse_monitors();
  }
  relay_.advance(controller_->session_link(), loop_.steady());
}

bool RemoteRole::is_in_contact() const {
  return controller_->may_feed_watchdog(loop_.steady());
}

void RemoteRole::on_shutdown() {
  node_.host().manager.notify("STATUS=Waiting for the cluster to stop the resources");
}

void RemoteRole::queue_attribute(std::uint64_t id, const model::AttributeUpdate& update) {
  node_.handle(controller::AttributeSet{update});
  node_.host().clients.answer(id,
                              {.detail = "the value is written when the cluster has connected"});
}

void RemoteRole::queue_unless_answered(std::uint64_t id, const model::AttributeUpdate& update) {
  constexpr Duration kAnswerTime{750};  // A cluster node that is running answers within 500 ms.
  loop_.arm(loop_.steady() + kAnswerTime, while_alive_([this, id, update] {
              if (relay_.is_repeatable(id)) {
                relay_.withdraw(id);
                queue_attribute(id, update);
              }
            }));
}

void RemoteRole::on_request(std::uint64_t id, ipc::Request&& request, const node::Peer& peer) {
  node::Clients& clients = node_.host().clients;
  const auto* set = std::get_if<ipc::ChangeAttribute>(&request);
  const bool sets_own = set != nullptr && (set->node.empty() || set->node == controller_->name());
  if (const auto* hold = std::get_if<ipc::Hold>(&request)) {
    node_.holds().add(id, *hold, peer);
  } else if (controller_->name().empty()) {
    clients.answer(id, {.error = RequestRelay::not_connected()});
  } else if (std::holds_alternative<ipc::QueryTimes>(request)) {
    clients.answer(id, {.times = controller_->monitor_times()});
  } else if (sets_own && controller_->session_link() == 0) {
    queue_attribute(id, set->update);
  } else {
    if (sets_own) {
      queue_unless_answered(id, set->update);
    }
    relay_.add(id, request, peer.command, loop_.steady());
    after_event();
  }
}

}  // namespace mainstay::remote
