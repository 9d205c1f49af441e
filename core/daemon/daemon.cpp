// SPDX-License-Identifier: Apache-2.0
#include "core/daemon/daemon.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <functional>
#include <type_traits>
#include <utility>

#include <boost/asio/post.hpp>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/log_outlet.h"
#include "core/base/memory.h"
#include "core/base/write_file.h"
#include "core/cib/node_names.h"
#include "core/cib/query.h"
#include "core/daemon/predecessor.h"
#include "core/daemon/startup.h"
#include "core/daemon/versions.h"
#include "core/fencing/device.h"
#include "core/fencing/watchdog_record.h"
#include "core/ipc/audited_command.h"
#include "core/membership/identity.h"
#include "core/model/agent_report.h"

namespace mainstay::daemon {
namespace {

constexpr std::size_t kMaxNotices = 20;
constexpr const char* kNoCorosyncConf =
    "this node manages no resources: its stored configuration belongs to a cluster, but "
    "/etc/corosync/corosync.conf is missing or is the packaged example. Restore that file from "
    "another node. To run this node alone instead, set membership = \"standalone\" in "
    "/etc/mainstay/mainstay.conf and restart mainstayd";

/// Identifies this run of the daemon among all runs on all hosts.
std::string new_instance_id(const std::string& node, Now now) {
  return node + "-" + std::to_string(::getpid()) + "-" +
         std::to_string(now.wall.time_since_epoch().count());
}

}  // namespace

Daemon::Daemon(const Parts& parts, Store store, bool corosync)
    : parts_(parts),
      corosync_(corosync),
      store_lost_(store.lost),
      awaits_corosync_conf_(!corosync && parts.options.membership == MembershipKind::automatic &&
                            cib_store::belongs_to_cluster(store.loaded)),
      notices_(std::move(store.loaded.notices)),
      stored_(std::move(store.loaded.document)),
      accepted_(store.loaded.accepted),
      writer_(parts_.io,
              {.program = parts_.options.libexec_dir + "/mainstay-cib-writer",
               .directory = parts_.options.cib_dir(),
               .lock = std::move(store.lock)},
              [this](const cib::Version& version, std::optional<Error> error) {
                handle(controller::CibStored{version, std::move(error)});
              }),
      socket_(parts_.io, client_handlers()),
      history_(parts_.io,
               [this] {
                 return history::Recorder::Moment{
                     controller_->cib(), executor::read_clocks().local(), engine_.until_missed()};
               }),
      watchdog_(parts_.io, parts_.options.run_dir + "/had-quorum",
                [this] {
                  // Not View::gathering: the others need not wait for the quorum device's timeout.
                  return controller_ && controller_->is_in_contact(executor::read_clocks().steady,
                                                                   engine_.until_missed());
                }),
      engine_(parts_.io, manager_.is_systemd()),
      list_jobs_(parts_.io, "mainstayd.service"),
      alert_agents_(parts_.io, parts_.options.libexec_dir + "/mainstay-alert"),
      signals_(parts_.io, SIGTERM, SIGINT, SIGHUP),
      heartbeat_(parts_.io) {}

ControlSocket::Handlers Daemon::client_handlers() {
  return {.on_request = [this](std::uint64_t id, ipc::Request&& request,
                               const Peer& peer) { on_request(id, std::move(request), peer); },
          .on_client_gone =
              [this](std::uint64_t id) {
                audit_.abandoned(id);
                onlookers_.erase(id);
                handle(controller::ClientGone{id});
              }};
}

Status Daemon::start() {
  for (const std::string& warning : parts_.options.warnings) {
    log(LogLevel::warning, "config_invalid", "the configuration file has an invalid line",
        {{"reason", warning}});
    notice(warning);
  }
  if (auto listening = socket_.listen(parts_.options.socket_path()); !listening) {
    return listening;
  }
  if (const Options& options = parts_.options; !options.watchdog.empty()) {
    const std::chrono::seconds timeout(options.watchdog_timeout);
    if (auto armed = watchdog_.open(options.watchdog, timeout); !armed) {
      return armed;
    }
    if (watchdog_.timeout() == std::chrono::seconds(0)) {
      notice(options.watchdog +
             " is disarmed when mainstayd dies (its driver lacks the magic close feature), so it "
             "cannot fence this node");
    }
  }
  await_signal();
  parts_.executor.on_change(
      [this](const std::string& resource) { handle(controller::ResourceChanged{resource}); });
  parts_.executor.on_attribute(
      [this](const model::AttributeUpdate& update) { handle(controller::AttributeSet{update}); });
  parts_.executor.on_agents([this] { handle(controller::AgentsChanged{}); });
  if (awaits_corosync_conf_) {
    notice(kNoCorosyncConf);
    manager_.notify("READY=1\nSTATUS=Waiting for corosync.conf");
    beat();
    return Done{};
  }
  if (auto joined = parts_.membership.join(*this); !joined) {
    return within("cannot join the cluster", joined.error());
  }
  manager_.notify("READY=1\nSTATUS=Waiting for the cluster");
  engine_.bind(corosync_);
  if (corosync_) {
    engine_.revive();
  }
  beat();
  return Done{};
}

void Daemon::create_controller(const model::View& view) {
  model::Node self = parts_.membership.self();
  if (self.name.empty()) {
    self.name = membership::own_name(self.id, parts_.options.node_name,
                                     cib::name_of_node(stored_, self.id), view.configured);
  }
  controller_.emplace(self, std::move(stored_), new_instance_id(self.name, executor::read_clocks()),
                      controller::Planner(), controller::kLevel, accepted_);
  controller_->explain_with(history::withdrawal_reasons);
  controller_->plan_in_background(cib::kLargeCib);
  if (store_lost_) {
    perform(controller::StoreLost{});
  }
  if (const auto restarted =
          read_predecessor(parts_.options.run_dir, self.name, !parts_.executor.started().empty())) {
    perform(*restarted);
  }
  perform(controller::StartedHere{parts_.executor.started()});
}

void Daemon::on_view(const model::View& view) {
  if (corosync_) {
    engine_.found();
  }
  const bool first = !controller_;
  if (first) {
    create_controller(view);
  }
  watchdog_.set_quorum(view.quorate);
  handle(controller::ViewChanged{view});
  if (first) {
    handle(controller::AttributeSet{
        {.name = model::kVersionAttribute, .value = kVersion, .is_private = true}});
  }
  tell_watchdog(view);
}

void Daemon::tell_watchdog(const model::View& view) {
  watchdog_obstacle_ =
      parts_.options.watchdog.empty() ? std::nullopt : fencing::watchdog_obstacle(view);
  const auto now = watchdog_obstacle_ ? std::chrono::seconds(0) : watchdog_.timeout();
  if (std::exchange(told_watchdog_, now) != now) {
    const bool counts = now > std::chrono::seconds(0);
    handle(controller::AttributeSet{
        {.name = fencing::kWatchdogAttribute,
         .value = counts ? std::optional(std::to_string(now.count())) : std::nullopt}});
  }
}

void Daemon::on_message(std::uint32_t from, std::string_view payload) {
  handle(controller::MessageArrived{from, std::string(payload)});
}

void Daemon::on_disconnected(const Error& reason) {
  watchdog_.set_quorum(false);
  handle(controller::Disconnected{reason.context, engine_.until_missed()});
  if (!shutting_down_) {
    engine_.revive();
  }
}

/// One visitor per effect; kept apart so that the daemon's header need not name them all.
struct Daemon::Performer {
  Daemon& self;

  void operator()(controller::Broadcast& effect) const {
    if (auto sent = self.parts_.membership.broadcast(std::move(effect.payload)); !sent) {
      // The controller's state rests on every broadcast arriving: going on without one would let
      // copies differ.
      log(LogLevel::error, "cluster_unreachable",
          "cannot send a message to the cluster; exiting in order to rejoin with a clean state",
          {{"reason", sent.error().context}});
      self.exit_code_ = 1;
      self.leave();
    }
  }
  void operator()(controller::RunAction& effect) const {
    if (self.handing_over_) {
      self.postponed_.push_back(std::move(effect));
    } else {
      self.run(std::move(effect));
    }
  }
  void operator()(controller::CancelAction& effect) const {
    self.parts_.executor.cancel(effect.call_id);
  }
  void operator()(const controller::EndWatch& effect) const {
    self.parts_.executor.unwatch(effect.resource);
  }
  void operator()(const controller::ListStarted&) const {  // later: effects keep their order
    boost::asio::post(self.parts_.io, [daemon = &self] {
      daemon->handle(controller::StartedHere{daemon->parts_.executor.started()});
    });
  }
  void operator()(const controller::ArmTimer& effect) const { self.timers_.arm(effect); }
  void operator()(const controller::CancelTimer& effect) const {
    self.timers_.cancel(effect.timer);
  }
  void operator()(const controller::OpenLink& effect) const { self.links_.perform(effect); }
  void operator()(const controller::SendOnLink& effect) const { self.links_.perform(effect); }
  void operator()(const controller::CloseLink& effect) const { self.links_.perform(effect); }
  void operator()(const controller::BeatLinks& effect) const { self.links_.perform(effect); }
  void operator()(const controller::Relayed& effect) const { self.links_.perform(effect); }
  void operator()(controller::StoreCib& effect) const {
    self.writer_.store({effect.version, std::move(effect.text)});
  }
  void operator()(controller::KeepAside& effect) const {
    self.writer_.keep_aside(std::move(effect.text), [daemon = &self, why = std::move(effect.why)](
                                                        const Result<std::string>& path) {
      daemon->notice(
          why +
          (path
               ? ". It was saved as " + *path +
                     ". Compare it with the output of `mainstay cib`. `mainstay cib push --force " +
                     *path +
                     "` would replace the cluster's configuration, including all newer changes"
               : ". It could not be saved: " + path.error().context));
    });
  }
  /// The run directory is in memory, so this does not wait for a disk.
  void operator()(const controller::SaveRestartRecord& effect) const {
    save_restart_record(restart_record_path(self.parts_.options.run_dir), effect.record);
  }
  void operator()(controller::Reply& effect) const {
    self.answer(effect.request,
                {.error = std::move(effect.error), .detail = std::move(effect.detail)});
  }
  void operator()(const controller::Settled&) const {
    if (self.rest_policy_.is_due(self.controller_->cib(), executor::read_clocks().steady)) {
      self.controller_->rest();
      give_back_memory();
    }
  }
  void operator()(controller::ComputePlan& effect) const {
    self.planner_.run(std::move(effect.compute), [daemon = &self, number = effect.number] {
      daemon->handle(controller::PlanComputed{number});
    });
  }
  void operator()(const controller::Left& effect) const {
    if (effect.watchdog_withdrawn) {
      self.watchdog_.release();
    }
    self.leave();
    if (effect.was_fenced) {
      self.engine_.stop();
    }
  }
  void operator()(const controller::ResetHost&) const {
    self.watchdog_.starve();
    flush_log();
    log(LogLevel::error, "reset_failed", "cannot reset this node. Power it off manually",
        {{"reason", reset_host().context}});
  }
  void operator()(const controller::Condition& effect) const {
    self.manager_.notify("STATUS=" + effect.text);
  }
  void operator()(const controller::Happened& effect) const {
    const Now now = executor::read_clocks();
    self.counters_.count(effect.event, now.steady);
    if (!effect.calls) {
      return;
    }
    for (alerts::Call& call :
         alerts::calls_for(self.controller_->cib(), effect.event, now.wall, self.alert_calls_)) {
      self.alert_agents_.call(std::move(call));
    }
  }
  void operator()(const controller::Observed& effect) const {
    self.history_.observe(effect.what, effect.position);
  }
  void operator()(const controller::ValuesChanged& effect) const {
    self.audit_.record_values(effect.request, effect.changes);
  }
  void operator()(const controller::Note& effect) const {
    log(effect.level, effect.event, effect.message, effect.fields);
  }
};

void Daemon::handle(const controller::Event& event) {
  if (!controller_) {
    refuse(event);
    return;
  }
  if (stood_still()) {
    perform(controller::Resumed{});
  }
  perform(event);
}

void Daemon::perform(const controller::Event& event) {
  for (controller::Effect& effect : controller_->handle(event, executor::read_clocks())) {
    std::visit(Performer{*this}, effect);
  }
  tell_onlookers();
}

/// What can happen before the first view: clients and signals.
void Daemon::refuse(const controller::Event& event) {
  const auto turn_away = [this](std::uint64_t id) {
    answer(id,
           {.error = fail(Errc::unavailable, awaits_corosync_conf_
                                                 ? kNoCorosyncConf
                                                 : "mainstayd on this node is waiting for "
                                                   "corosync. Check 'systemctl status corosync'")});
  };
  if (const auto* change = std::get_if<controller::ChangeCib>(&event)) {
    turn_away(change->request);
  } else if (const auto* replace = std::get_if<controller::ReplaceCib>(&event)) {
    turn_away(replace->request);
  } else if (const auto* attribute = std::get_if<controller::ChangeAttribute>(&event)) {
    turn_away(attribute->request);
  } else if (const auto* await = std::get_if<controller::AwaitIdle>(&event)) {
    turn_away(await->request);
  } else if (const auto* fence = std::get_if<controller::RequestFencing>(&event)) {
    turn_away(fence->request);
  } else if (const auto* confirmed = std::get_if<controller::ConfirmFencing>(&event)) {
    turn_away(confirmed->request);
  } else if (const auto* forget = std::get_if<controller::ForgetFencings>(&event)) {
    turn_away(forget->request);
  } else if (std::holds_alternative<controller::ShutdownRequested>(event)) {
    leave();
  }
}

void Daemon::run(controller::RunAction&& action) {
  const std::string resource = action.request.resource;
  const bool changes = action.request.action != "monitor";
  changing_ += changes ? 1 : 0;
  parts_.executor.run(std::move(action.request),
                      [this, resource, changes](model::ActionOutcome outcome) {
                        changing_ -= changes ? 1 : 0;
                        on_finished(resource, std::move(outcome));
                      });
}

void Daemon::on_finished(const std::string& resource, model::ActionOutcome outcome) {
  notice_agent_note(resource, outcome.note);
  handle(controller::OperationFinished{std::move(outcome)});
  if (handing_over_ && changing_ == 0 && !list_jobs_.running()) {
    stop_or_hand_over();  // a restart that had to wait may have become a stop
  }
}

void Daemon::notice_agent_note(const std::string& resource, const std::string& note) {
  const auto known = agent_notes_.find(resource);
  if (note.empty()) {
    if (known != agent_notes_.end()) {
      agent_notes_.erase(known);
    }
  } else if (known == agent_notes_.end() || known->second != note) {
    log(LogLevel::notice, "agent_not_native",
        "the native agent cannot run the resource as configured",
        {{"resource", resource}, {"why", note}});
    agent_notes_[resource] = note;
    notes_fit_.reset();
  }
}

namespace {

/// ACLs protect the CIB. A restricted user therefore receives no value that is on its way there.
model::PrivateAttributes attributes_outside_cib(const controller::ClusterInfo& info,
                                                bool is_restricted) {
  model::PrivateAttributes attributes = info.private_attributes;
  if (is_restricted) {
    model::remove_agent_text(attributes);
    return attributes;
  }
  for (const auto& [node, values] : info.dampened_attributes) {
    for (const auto& [name, value] : values) {
      attributes[node][name] = value;
    }
  }
  return attributes;
}

/// Grows with each element and attribute. Masking a password does not change it.
std::ptrdiff_t count_markup(const std::string& xml) {
  return std::ranges::count_if(xml, [](char c) { return c == '<' || c == '"'; });
}

/// No user's keys count for another.
std::string key_of(const cib::User& user, const std::string& key) {
  return key.empty() ? key : user.name + " " + key;
}

}  // namespace

/// What the kernel says of a client counts; root may speak for others.
void Daemon::on_request(std::uint64_t id, ipc::Request&& request, const Peer& peer) {
  audit_.record_request(id, request, peer);
  const cib::User& user = peer.user;
  const auto origin = [&user](cib::Origin told) {
    told.user = user.name == "root" ? told.user : user.name;
    return told;
  };
  std::visit(
      [&](auto& asked) {
        using Asked = std::decay_t<decltype(asked)>;
        if constexpr (std::is_same_v<Asked, ipc::QueryStatus>) {
          answer(id, status_for(peer, asked));
        } else if constexpr (std::is_same_v<Asked, ipc::QueryTimes>) {
          ipc::Reply reply;
          reply.times = controller_ ? controller_->monitor_times() : reply.times;
          answer(id, reply);
        } else if constexpr (std::is_same_v<Asked, ipc::QueryCounters>) {
          answer(id, {.detail = counters_.text()});
        } else if constexpr (std::is_same_v<Asked, ipc::QueryDone>) {
          answer(id,
                 {.detail =
                      controller_ && controller_->has_done(key_of(user, asked.once)) ? "yes" : ""});
        } else if constexpr (std::is_same_v<Asked, ipc::ChangeCib>) {
          handle(controller::ChangeCib{id, std::move(asked.change), origin(asked.origin), user,
                                       key_of(user, asked.once)});
        } else if constexpr (std::is_same_v<Asked, ipc::ReplaceCib>) {
          handle(controller::ReplaceCib{id, std::move(asked.xml), origin(asked.origin), user});
        } else if constexpr (std::is_same_v<Asked, ipc::ChangeAttribute>) {
          handle(controller::ChangeAttribute{id, std::move(asked.node), std::move(asked.update),
                                             user});
        } else if constexpr (std::is_same_v<Asked, ipc::FenceNode>) {
          handle(controller::RequestFencing{id, std::move(asked.node), std::move(asked.action),
                                            std::move(asked.client), user, asked.timing,
                                            asked.allows_any_host});
        } else if constexpr (std::is_same_v<Asked, ipc::ConfirmFenced>) {
          handle(
              controller::ConfirmFencing{id, std::move(asked.node), std::move(asked.client), user});
        } else if constexpr (std::is_same_v<Asked, ipc::ForgetFencings>) {
          handle(controller::ForgetFencings{id, std::move(asked.node), user});
        } else if constexpr (std::is_same_v<Asked, ipc::AwaitChange>) {
          onlookers_[id] = std::move(asked.seen);
          tell_onlookers();
        } else {
          handle(controller::AwaitIdle{id});
        }
      },
      request);
}

ipc::Reply Daemon::status_for(const Peer& peer, const ipc::QueryStatus& query) {
  const cib::User& user = peer.user;
  const cib::Document& cib = controller_ ? controller_->cib() : stored_;
  const bool is_restricted = cib::is_restricted(cib, user);
  ipc::Reply reply{.status = status(is_restricted), .is_cib_raw = query.accepts_raw_cib};
  if (!peer.remote_node.empty()) {
    reply.status->self = {0, peer.remote_node};
  }
  using Scope = ipc::QueryStatus::Scope;
  if (query.scope == Scope::membership) {
    reply.status->private_attributes.clear();
    reply.cib = "<cib/>";
    return reply;
  }
  std::string node;
  if (query.scope == Scope::node_attributes) {
    node = query.node.empty() ? reply.status->self.name : query.node;
    std::erase_if(reply.status->private_attributes,
                  [&](const auto& each) { return each.first != node; });
  }
  reply.cib = is_restricted || query.scope == Scope::everything ? cib::readable_text(cib, user)
                                                                : cib::attributes_text(cib, node);

  if (!is_restricted || count_markup(reply.cib) == count_markup(cib.compact_text())) {
    reply.detail = ipc::kNothingHidden;
  }
  return reply;
}

void Daemon::answer(std::uint64_t id, ipc::Reply reply) {
  audit_.answered(id, reply);
  links_.answer(id, reply);
  socket_.answer(id, std::move(reply));
}

ipc::ClusterStatus Daemon::status(bool is_restricted) {
  controller::ClusterInfo info;
  if (controller_) {
    info = controller_->info();
  } else {
    info.self = parts_.membership.self();
    if (info.self.name.empty()) {
      info.self.name = parts_.options.node_name;
    }
    info.connected = !engine_.is_refused() && !awaits_corosync_conf_;  // joining
  }
  ipc::ClusterStatus status;
  static_cast<model::ClusterStatus&>(status) = static_cast<const model::ClusterStatus&>(info);
  status.private_attributes = attributes_outside_cib(info, is_restricted);
  status.membership = corosync_ || awaits_corosync_conf_ ? "corosync" : "standalone";
  status.notices = notices_;
  status.notices.insert(status.notices.end(), info.notices.begin(), info.notices.end());
  if (watchdog_obstacle_) {
    status.notices.push_back("the watchdog cannot fence this node: " + *watchdog_obstacle_);
  }
  if (std::string versions = differing_versions(info); !versions.empty()) {
    status.notices.push_back(std::move(versions));
  }
  status.fencings = info.fencings;
  status.past_fencings = info.past_fencings;
  const cib::Document& cib = controller_ ? controller_->cib() : stored_;
  // Once for a configuration: looking for a resource wakes a CIB that rests.
  cib::Version configuration = cib.version();
  configuration.num_updates = 0;
  if (std::exchange(notes_fit_, configuration) != configuration) {
    std::vector<std::string> noted;
    noted.reserve(agent_notes_.size());
    for (const auto& [resource, note] : agent_notes_) {
      noted.push_back(resource);
    }
    for (const std::string& deleted : cib::undefined_resources(cib, std::move(noted))) {
      agent_notes_.erase(deleted);
    }
  }
  for (const auto& [resource, note] : agent_notes_) {
    status.notices.push_back(resource);
    status.notices.back().append(": ").append(note);
  }
  for (std::string& notice : parts_.executor.notices()) {
    status.notices.push_back(std::move(notice));
  }
  if (const std::uint64_t dropped = alert_agents_.dropped(); dropped > 0) {
    status.notices.push_back(formatted(
        "{} alerts were dropped since mainstayd started because alert agents are too slow",
        dropped));
  }
  status.daemon_version = kVersion;
  return status;
}

/// Once for all that happened in this turn of the loop, and after it: nobody waits for onlookers.
void Daemon::tell_onlookers() {
  if (onlookers_.empty() || std::exchange(onlookers_due_, true)) {
    return;
  }
  boost::asio::post(parts_.io, while_alive_([this] {
                      onlookers_due_ = false;
                      const cib::Document& cib = controller_ ? controller_->cib() : stored_;
                      const std::size_t rest =
                          std::hash<std::string>()(ipc::encode({.status = status()}));
                      const std::string now = formatted("{}-{:x}", cib.version().text(), rest);
                      std::vector<std::uint64_t> told;
                      for (const auto& [id, seen] : onlookers_) {
                        if (seen != now) {
                          told.push_back(id);
                        }
                      }
                      for (const std::uint64_t id : told) {
                        onlookers_.erase(id);
                        answer(id, {.detail = now});
                      }
                    }));
}

void Daemon::notice(std::string text) {
  log(LogLevel::warning, "daemon_notice", text);
  if (notices_.size() >= kMaxNotices) {
    notices_.erase(notices_.begin());
  }
  notices_.push_back(std::move(text));
}

}  // namespace mainstay::daemon
