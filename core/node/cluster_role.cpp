// SPDX-License-Identifier: Apache-2.0
#include "core/node/cluster_role.h"

#include <functional>
#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"
#include "core/base/memory.h"
#include "core/base/saved_state.h"
#include "core/cib/node_names.h"
#include "core/controller/wire/restart_record.h"
#include "core/corosync_conf/corosync_conf.h"
#include "core/fencing/device.h"
#include "core/fencing/watchdog_record.h"
#include "core/membership/identity.h"
#include "core/metrics/role_checks.h"
#include "core/node/requests.h"
#include "core/node/versions.h"

namespace mainstay::node {
namespace {

constexpr Duration kFirstViewTimeout{3'000};
constexpr std::size_t kMaxEarlyRequests = 256;

constexpr const char* kNoCorosyncConf =
    "this node manages no resources: its stored configuration belongs to a cluster, but "
    "/etc/corosync/corosync.conf is missing or is the packaged example. Restore that file from "
    "another node. To run this node alone instead, set membership = \"standalone\" in "
    "/etc/mainstay/mainstay.conf and restart mainstayd";

}  // namespace

ClusterRole::ClusterRole(Node& node, Parts parts, StoredCib stored, Tuning tuning)
    : node_(node),
      system_(node.host().system),
      parts_(std::move(parts)),
      tuning_(std::move(tuning)),
      awaits_corosync_conf_(!parts_.has_corosync &&
                            node.settings().membership == MembershipKind::automatic &&
                            cib_store::belongs_to_cluster(stored.loaded)),
      notices_(stored.loaded.notices),
      stored_(std::move(stored)),
      writer_(system_,
              {.program = node.settings().libexec_dir + "/mainstay-cib-writer",
               .directory = node.settings().cib_dir(),
               .lock = parts_.store_lock},
              [this](const cib::Version& version, std::optional<Error> error) {
                node_.handle(controller::CibStored{version, std::move(error)});
              }),
      engine_(system_, node.host().manager.is_systemd()),
      subscribers_(
          system_.loop,
          [this] {
            const std::string rest = ipc::encode({.status = status(false)});
            return formatted("{}-{:x}", cib().version().text(), std::hash<std::string>()(rest));
          },
          [this](std::uint64_t id, const std::string& state) { answer(id, {.detail = state}); }),
      history_(system_.loop,
               [this] {
                 return history::Recorder::Moment{cib(), system_.loop.now().local(),
                                                  engine_.until_missed()};
               }),
      alert_agents_(system_.loop, system_.processes,
                    node.settings().libexec_dir + "/mainstay-alert") {}

// The life of the daemon

Status ClusterRole::start() {
  const Settings& settings = node_.settings();
  for (const std::string& warning : settings.warnings) {
    log(LogLevel::warning, "config_invalid", "the configuration file has an invalid line",
        {{"reason", warning}});
    notices_.add(warning);
  }
  if (!settings.watchdog.empty() && node_.watchdog().timeout().count() == 0) {
    notices_.add(settings.watchdog +
                 " is disarmed when mainstayd dies (its driver lacks the magic close feature), so "
                 "it cannot fence this node");
  }
  roles_.take_over(system_.loop.steady());
  if (awaits_corosync_conf_) {
    notices_.add(kNoCorosyncConf);
    node_.host().manager.notify("READY=1\nSTATUS=Waiting for corosync.conf");
    return Done{};
  }
  early_requests_.emplace();
  early_deadline_.after(kFirstViewTimeout, [this] {
    release_early_requests();
    shut_down_without_view();
  });
  if (const Status joined = parts_.membership.join(*this); !joined) {
    return within("cannot join the cluster", joined.error());
  }
  node_.host().manager.notify("READY=1\nSTATUS=Waiting for the cluster");
  engine_.bind(parts_.has_corosync);
  if (parts_.has_corosync) {
    engine_.revive();
  }
  return Done{};
}

void ClusterRole::on_beat() {
  if (controller_) {
    controller_->set_starts_at_boot(node_.host().manager.starts_at_boot());
  }
  if (parts_.has_corosync) {
    node_.handle(controller::Tick{});
  } else if (awaits_corosync_conf_ && uses_corosync(system_.files, node_.settings().membership,
                                                    RebootState::kCorosyncConf)) {
    // The membership is chosen at the start.
    log(LogLevel::notice, "corosync_conf_restored",
        "corosync.conf was restored; mainstayd exits so that systemd restarts it");
    node_.exit(1);
  }
  history_.tick();
  if (const auto limit =
          controller_ ? load_limit_.review(cib(), system_.loop.steady()) : std::nullopt) {
    node_.handle(controller::AttributeSet{*limit});
  }
}

/// Not View::gathering: the other nodes need not wait for the quorum device's timeout.
bool ClusterRole::is_in_contact() const {
  return controller_ && controller_->is_in_contact(system_.loop.steady(), engine_.until_missed());
}

bool ClusterRole::requires_this_release() const {
  const controller::ClusterInfo info =
      controller_ ? controller_->info() : controller::ClusterInfo{};
  return info.synced && info.level > controller::kOldestLevel && info.view.members.size() > 1;
}

bool ClusterRole::owes_results() const {
  if (!controller_) {
    return false;
  }
  const controller::LocalActivity activity = controller_->local_activity();
  return std::ranges::any_of(activity.running,
                             [&](const auto& each) { return each.first.first == activity.node; });
}

bool ClusterRole::needs_watchdog() const {
  if (!node_.executor().started().empty()) {
    return true;
  }
  if (controller_) {
    return controller_->expects_migration();
  }
  const auto restarted = node_.restart_file().read();
  return restarted && !controller::decode_restart_record(restarted->record).arriving.empty();
}

void ClusterRole::check(Invariants& invariants) {
  if (controller_) {
    controller_->check(invariants);
  }
}

void ClusterRole::on_shutdown() {
  is_shutting_down_ = true;
  engine_.let_go();
}

void ClusterRole::on_exit() {
  history_.close();
  parts_.membership.leave();
}

// Membership

void ClusterRole::create_controller(const model::Node& self) {
  // This identifies the process among all that ever run on any node.
  const std::string instance = formatted("{}-{}-{}", self.name, parts_.process_id,
                                         system_.loop.now().wall.time_since_epoch().count());
  controller_.emplace(self, std::move(stored_.loaded.document), instance, tuning_.scheduler,
                      tuning_.level, stored_.loaded.accepted, std::move(stored_.loaded.lineage),
                      stored_.loaded.level);
  if (!tuning_.scheduler) {
    controller_->explain_with(history::withdrawal_reasons);
  }
  controller_->plan_in_background(tuning_.large_cib);
  controller_->set_starts_at_boot(node_.host().manager.starts_at_boot());
  if (stored_.is_lost) {
    node_.handle(controller::StoreLost{});
  }
  if (!stored_.records.empty()) {
    node_.handle(controller::RecordsLoaded{std::move(stored_.records)});
  }
  const std::vector<std::string> started = node_.executor().started();
  const auto restarted = node_.restart_file().read();
  // An empty record means that the last daemon has left the cluster. Without a record, the started
  // resources show that a daemon ran on this boot.
  if (restarted ? !restarted->record.empty() : !started.empty()) {
    node_.handle(restarted.value_or(controller::Restarted{}));
  }
  node_.handle(controller::StartedHere{started});
}

void ClusterRole::on_view(const model::View& view) {
  if (parts_.has_corosync) {
    engine_.found();
  }
  const bool is_first = !controller_;
  if (is_first) {
    model::Node self = parts_.membership.self();
    if (self.name.empty()) {
      self.name = membership::own_name(self.id, node_.settings().node_name,
                                       cib::name_of_node(cib(), self.id), view.configured);
    }
    create_controller(self);
  }
  node_.watchdog().set_quorum(view.quorate);
  node_.handle(controller::ViewChanged{view});
  if (is_first) {
    node_.handle(controller::AttributeSet{
        {.name = model::kVersionAttribute, .value = node_.settings().version, .is_private = true}});
    node_.holds().publish();
  }
  announce_watchdog(view);
  release_early_requests();
  if (is_first && is_shutting_down_) {
    node_.handle(controller::ShutdownRequested{});
  }
}

void ClusterRole::announce_watchdog(const model::View& view) {
  watchdog_obstacle_ =
      node_.settings().watchdog.empty() ? std::nullopt : fencing::watchdog_obstacle(view);
  const auto timeout = watchdog_obstacle_ ? std::chrono::seconds(0) : node_.watchdog().timeout();
  if (std::exchange(announced_watchdog_, timeout) != timeout) {
    node_.handle(controller::AttributeSet{
        {.name = fencing::kWatchdogAttribute,
         .value =
             timeout.count() > 0 ? std::optional(std::to_string(timeout.count())) : std::nullopt}});
  }
}

void ClusterRole::on_message(std::uint32_t from, std::string_view payload) {
  node_.handle(controller::MessageArrived{from, std::string(payload)});
}

void ClusterRole::on_disconnected(const Error& reason) {
  node_.watchdog().set_quorum(false);
  node_.handle(controller::Disconnected{reason.context, engine_.until_missed()});
  if (!is_shutting_down_) {
    engine_.revive();
  }
}

// Events and effects

std::vector<controller::Effect> ClusterRole::decide(const controller::Event& event, Now now) {
  if (const auto* closed = std::get_if<controller::LinkClosed>(&event)) {
    relayed_.remove_link(closed->link);
  }
  if (std::holds_alternative<controller::HandingOver>(event)) {
    roles_.hand_over(moment());
  }
  std::vector<controller::Effect> effects =
      controller_ ? controller_->handle(event, now) : hold_or_refuse(event);
  roles_.observe(effects);
  return effects;
}

void ClusterRole::release_early_requests() {
  if (const auto requests = std::exchange(early_requests_, std::nullopt)) {
    early_deadline_.cancel();
    for (const controller::Event& request : *requests) {
      node_.handle(request);
    }
  }
}

/// None unless the previous daemon has left resources running.
std::optional<model::Node> ClusterRole::identity_for_shutdown() const {
  const auto restarted = node_.restart_file().read();
  const model::Node self =
      restarted ? controller::decode_restart_record(restarted->record).node : model::Node();
  return node_.executor().started().empty() || self.name.empty() ? std::nullopt
                                                                 : std::optional(self);
}

void ClusterRole::shut_down_without_view() {
  if (!controller_ && is_shutting_down_) {
    if (std::optional<model::Node> self = identity_for_shutdown()) {
      create_controller(*self);
    }
    node_.handle(controller::ShutdownRequested{});
  }
}

/// Before the first view, only clients and signals require an effect.
std::vector<controller::Effect> ClusterRole::hold_or_refuse(const controller::Event& event) {
  if (std::holds_alternative<controller::ShutdownRequested>(event)) {
    if (!identity_for_shutdown()) {
      return {controller::Left{}};
    }
    if (!early_requests_) {
      early_deadline_.after(Duration{0}, [this] { shut_down_without_view(); });
    }
    return {};
  }
  if (const auto* gone = std::get_if<controller::ClientGone>(&event);
      gone != nullptr && early_requests_) {
    std::erase_if(*early_requests_,
                  [&](const auto& held) { return request_of(held) == gone->request; });
    return {};
  }
  const std::optional<std::uint64_t> request = request_of(event);
  if (!request) {
    return {};
  }
  if (early_requests_ && early_requests_->size() < kMaxEarlyRequests) {
    early_requests_->push_back(event);
    return {};
  }
  return {controller::Reply{
      *request,
      fail(Errc::unavailable, awaits_corosync_conf_
                                  ? kNoCorosyncConf
                                  : "mainstayd on this node is waiting for "
                                    "corosync. Check 'systemctl status corosync'"),
      {}}};
}

struct ClusterRole::Performer {
  ClusterRole& self;

  void operator()(controller::Broadcast& effect) const {
    if (const Status sent = self.parts_.membership.broadcast(std::move(effect.payload)); !sent) {
      // The replicas would differ if the controller continued without one of its messages.
      log(LogLevel::error, "cluster_unreachable",
          "cannot send a message to the cluster; exiting in order to rejoin with a clean state",
          {{"reason", sent.error().context}});
      self.node_.exit(1);
    }
  }
  void operator()(controller::OpenLink& effect) const {
    self.relayed_.add_link(effect.link);
    self.parts_.links.open(effect);
  }
  void operator()(controller::SendOnLink& effect) const {
    self.parts_.links.send(effect.link, effect.frame);
  }
  void operator()(controller::CloseLink& effect) const {
    self.relayed_.remove_link(effect.link);
    self.parts_.links.close(effect.link);
  }
  void operator()(controller::BeatLinks& /*effect*/) const { self.parts_.links.beat(); }
  void operator()(controller::Relayed& effect) const { self.relayed_.receive(effect); }
  void operator()(controller::StoreCib& effect) const {
    self.writer_.store({effect.version, std::move(effect.text)});
  }
  void operator()(controller::StoreRecords& effect) const {
    self.writer_.store_records(
        std::move(effect.bytes), [&node = self.node_](const Result<std::string>& done) {
          node.handle(controller::RecordsStored{done ? std::nullopt : std::optional(done.error())});
        });
  }
  void operator()(controller::SaveDivergedCib& effect) const {
    self.writer_.keep_aside(std::move(effect.text), [&role = self, why = std::move(effect.why)](
                                                        const Result<std::string>& path) {
      if (path) {
        role.node_.handle(controller::DivergedCibSaved{*path});
      } else {
        role.notices_.add(why + ". It could not be saved: " + path.error().context);
      }
    });
  }
  void operator()(controller::Reply& effect) const {
    self.answer(effect.request,
                {.error = std::move(effect.error), .detail = std::move(effect.detail)});
  }
  void operator()(controller::Settled& /*effect*/) const {
    if (self.tuning_.does_housekeeping &&
        self.rest_policy_.is_due(self.cib(), self.system_.loop.steady())) {
      self.controller_->rest();
      give_back_memory();
    }
  }
  void operator()(controller::ComputePlan& effect) const {
    self.planner_.run(std::move(effect.compute), [&node = self.node_, number = effect.number] {
      node.handle(controller::PlanComputed{number});
    });
  }
  void operator()(controller::Left& effect) const {
    if (effect.was_fenced) {
      self.engine_.stop();
    }
  }
  void operator()(controller::PublishEvent& effect) const {
    const Now now = self.system_.loop.now();
    self.counters_.count(effect.event, now.steady);
    if (!effect.calls) {
      return;
    }
    for (alerts::Call& call :
         alerts::calls_for(self.cib(), effect.event, now.wall, self.alert_calls_)) {
      self.alert_agents_.call(std::move(call));
    }
  }
  void operator()(controller::Observed& effect) const {
    if (self.tuning_.does_housekeeping) {
      self.history_.observe(effect.what, effect.position);
    }
  }
  void operator()(controller::ValuesChanged& effect) const {
    self.audit_.record_values(effect.request, effect.changes);
  }
  template <class OfNode>
  void operator()(OfNode& /*effect*/) const {
    MAINSTAY_CHECK(!"an effect is not performed");
  }
};

void ClusterRole::perform(controller::Effect& effect) {
  std::visit(Performer{*this}, effect);
}

// Clients

void ClusterRole::on_request(std::uint64_t id, ipc::Request&& request, const Peer& peer) {
  audit_.record_request(id, request, peer, system_.loop.now().wall);
  if (const auto event = event_of(id, request, peer.user)) {
    node_.handle(*event);
  } else if (const auto* query = std::get_if<ipc::QueryStatus>(&request)) {
    answer(id, status_reply(*query, peer, cib(), status(cib::is_restricted(cib(), peer.user))));
  } else if (auto* await = std::get_if<ipc::AwaitChange>(&request)) {
    subscribers_.add(id, std::move(await->seen));
  } else if (const auto* done = std::get_if<ipc::QueryDone>(&request)) {
    const bool is_done = controller_ && controller_->has_done(key_of(peer.user, done->once));
    answer(id, {.detail = is_done ? "yes" : ""});
  } else if (const auto* hold = std::get_if<ipc::Hold>(&request)) {
    if (peer.remote_node.empty()) {
      const Status added = node_.holds().add(id, *hold, peer);
      added ? audit_.answered(id, {}) : answer(id, {.error = added.error()});
    } else {
      answer(id,
             {.error = fail(
                  Errc::unsupported,
                  "a remote node cannot relay this request. Run the command on a cluster node")});
    }
  } else if (const auto* role = std::get_if<ipc::QueryRole>(&request)) {
    answer(id, role_reply(role->resource, peer));
  } else if (const auto* record = std::get_if<ipc::QueryRecord>(&request)) {
    answer(id, record_reply(record->resource, peer));
  } else if (std::holds_alternative<ipc::QueryCounters>(request)) {
    answer(id, {.detail = counters_.text()});
  } else {
    MAINSTAY_CHECK(std::holds_alternative<ipc::QueryTimes>(request));
    answer(id, controller_ ? ipc::Reply{.times = controller_->monitor_times()} : ipc::Reply{});
  }
}

void ClusterRole::on_client_gone(std::uint64_t id) {
  audit_.abandoned(id);
  subscribers_.remove(id);
  node_.holds().remove(id);
  node_.handle(controller::ClientGone{id});
}

void ClusterRole::answer(std::uint64_t id, ipc::Reply reply) {
  audit_.answered(id, reply);
  relayed_.answer(id, reply);
  node_.host().clients.answer(id, std::move(reply));
}

RoleAnswers::Moment ClusterRole::moment() const {
  return {cib(), controller(), system_.loop.steady(),
          parts_.has_corosync ? std::optional(engine_.until_missed()) : std::nullopt};
}

ipc::Reply ClusterRole::role_reply(const std::string& resource, const Peer& peer) {
  // A remote node must not get the answer of this one, and ACLs may hide the resource.
  const bool may_ask = peer.remote_node.empty() && !cib::is_restricted(cib(), peer.user);
  const std::optional<cib::Serving> state =
      may_ask ? roles_.answer(resource, moment()) : cib::Serving::stopped;
  if (!state) {
    return {.error = fail(Errc::not_found,
                          "bundle/clone/group/resource '" + resource + "' does not exist")};
  }
  return {.detail = std::string(metrics::serving_text(*state))};
}

ipc::Reply ClusterRole::record_reply(const std::string& resource, const Peer& peer) {
  if (!controller_) {
    return {
        .error = fail(
            Errc::unavailable,
            "mainstayd on this node is waiting for corosync. Check 'systemctl status corosync'")};
  }
  if (!peer.remote_node.empty()) {
    return {.record = model::RecordView{.obstacle = "a remote node cannot use records"}};
  }
  if (!peer.user.privileged) {  // An agent validates a new resource as the user who creates it.
    model::RecordView view = controller_->record_view(resource);
    return {.record = model::RecordView{.obstacle = std::move(view.obstacle),
                                        .limitation = std::move(view.limitation)}};
  }
  node_.handle(controller::RecordRead{resource});
  return {.record = controller_->record_view(resource)};
}

ipc::ClusterStatus ClusterRole::status(bool is_restricted) {
  controller::ClusterInfo info;
  if (controller_) {
    info = controller_->info();
  } else {
    info.self = parts_.membership.self();
    if (info.self.name.empty()) {
      info.self.name = node_.settings().node_name;
    }
    info.connected = !engine_.is_refused() && !awaits_corosync_conf_;  // It is joining.
  }
  ipc::ClusterStatus status;
  static_cast<model::ClusterStatus&>(status) = static_cast<const model::ClusterStatus&>(info);
  status.private_attributes = attributes_outside_cib(info, is_restricted);
  status.membership = parts_.has_corosync || awaits_corosync_conf_ ? "corosync" : "standalone";
  status.is_device_silent = parts_.membership.is_device_silent();
  status.notices = notices(info);
  status.daemon_version = node_.settings().version;
  status.fencings = std::move(info.fencings);
  status.past_fencings = std::move(info.past_fencings);
  return status;
}

std::vector<std::string> ClusterRole::notices(const controller::ClusterInfo& info) {
  std::vector<std::string> notices = notices_.general();
  const auto append = [&notices](const std::vector<std::string>& more) {
    notices.insert(notices.end(), more.begin(), more.end());
  };
  append(info.notices);
  if (watchdog_obstacle_) {
    notices.push_back("the watchdog cannot fence this node: " + *watchdog_obstacle_);
  }
  if (std::string versions = differing_versions(info); !versions.empty()) {
    notices.push_back(std::move(versions));
  }
  if (!node_.unit_guard().problem().empty()) {
    notices.push_back(node_.unit_guard().problem());
  }
  append(notices_.about_agents(cib()));
  append(node_.executor().notices());
  append(node_.self_check().notices());
  if (const std::uint64_t dropped = alert_agents_.dropped(); dropped > 0) {
    notices.push_back(formatted(
        "{} alerts were dropped since mainstayd started because alert agents are too slow",
        dropped));
  }
  return notices;
}

}  // namespace mainstay::node
