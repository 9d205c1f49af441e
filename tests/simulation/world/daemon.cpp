// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/daemon.h"

#include <utility>

#include "core/base/variants.h"
#include "core/membership/corosync.h"
#include "core/remote/remote_role.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/world.h"

namespace mainstay::simulation {
namespace {

constexpr Duration kWatchdogSec{30'000};  ///< From mainstayd.service.

node::Settings settings_of(const World& world, const Node& node) {
  const bool has_device =
      has_watchdog(world.scenario) && (!node.is_remote() || node.id >= kFirstRemoteNode);
  node::Settings settings;
  settings.version = std::to_string(node.level);
  settings.membership = node::MembershipKind::corosync;
  settings.node_name = world.scenario.setting("host-name", node.name);
  settings.state_dir = kStateDirectory;
  settings.run_dir = kRunDirectory;
  settings.watchdog = has_device ? "/dev/watchdog" : "";
  settings.watchdog_timeout = kWatchdogTimeout.count();
  return settings;
}

/// The other effects count by their type alone.
std::string content_of(const controller::Effect& effect) {
  using namespace controller;
  return std::visit(
      Overloaded{
          [](const Broadcast& sent) { return sent.payload; },
          [](const SendOnLink& sent) { return sent.frame; },
          [](const SaveRestartRecord& saved) { return saved.record; },
          [](const StoreCib& stored) { return stored.text; },
          [](const SetServiceStatus& condition) { return condition.text; },
          [](const Reply& reply) { return reply.error ? reply.error->context : reply.detail; },
          [](const Log& note) { return note.message; },
          [](const ArmTimer& armed) {
            return formatted("{} {}", armed.timer, armed.due.time_since_epoch().count());
          },
          [](const auto& /*other*/) { return std::string(); }},
      effect);
}

}  // namespace

Daemon::Daemon(World& world, Node& node)
    : world_(world),
      machine_(node),
      level_(node.level),
      last_sign_of_life_(world.loop.now()),
      loop_(world, node),
      programs_(world, node, loop_),
      links_(world.links, node) {}

Daemon::~Daemon() = default;

void Daemon::start() {
  world_.running_node = &machine_;
  node_.emplace(node::Host{.system = {loop_, machine_.disk, programs_},
                           .watchdog = machine_.watchdog,
                           .manager = *this,
                           .clients = *this,
                           .exit = [this](int status) { exit(status); },
                           .observe = [this](const controller::Effect& effect) { observe(effect); },
                           .on_violation =
                               [this](const std::string& violation) {
                                 world_.oracle.report(
                                     "invariant",
                                     formatted("{} expects: {}", machine_.name, violation));
                               }},
                settings_of(world_, machine_),
                machine_.is_remote() ? remote::RemoteRole::kService : node::ClusterRole::kService);
  Status started = Done{};
  if (machine_.is_remote()) {
    role_ = std::make_unique<remote::RemoteRole>(*node_, links_,
                                                 std::to_string(world_.loop.callbacks_run()));
  } else {
    started = start_cluster_role();
  }
  started = started ? node_->start(*role_) : started;
  if (!started) {
    world_.trace("{}: mainstayd cannot run: {}", machine_.name, started.error().context);
    exit(1);
  }
  supervise();
}

Status Daemon::start_cluster_role() {
  Result<node::StoredCib> stored =
      node::open_store(machine_.disk, node_->settings().cib_dir(), true);
  if (!stored) {
    return stored.error();
  }
  membership_ =
      std::make_unique<membership::CorosyncMembership>(node_->host().system, "/mainstay-corosync");
  role_ = std::make_unique<node::ClusterRole>(
      *node_,
      node::ClusterRole::Parts{.membership = *membership_,
                               .links = links_,
                               .process_id = std::to_string(machine_.next_pid())},
      std::move(*stored),
      node::Tuning{.level = level_,
                   .scheduler = world_.plans.scheduler(),
                   .large_cib = world_.scenario.has("plan-time") ? 0 : cib::kLargeCib,
                   .does_housekeeping = world_.scenario.has("compact")});
  return Done{};
}

const controller::Controller* Daemon::controller() const {
  return role_ && membership_ ? static_cast<const node::ClusterRole&>(*role_).controller()
                              : nullptr;
}

void Daemon::observe(const controller::Effect& effect) {
  world_.counters.on_effect(machine_.name, effect);
  if (std::uint64_t* sum = world_.options.fingerprint) {
    *sum = controller::fingerprint(formatted("{} {}", effect.index(), content_of(effect)), *sum);
  }
  const auto* note = std::get_if<controller::Log>(&effect);
  const std::string_view event = note != nullptr ? note->event : "";
  if (const auto* action = std::get_if<controller::RunAction>(&effect)) {
    world_.oracle.on_request(machine_, action->request);
  } else if (event == "action_lost") {
    const Args words = split(note->fields.front().second);  // TASK RESOURCE on NODE
    world_.failures.on_unanswered(words.at(0), words.at(1), node_id(words.back()));
  } else if (event == "outage_failover") {
    world_.causes.on_outage(note->fields.front().second);
  } else if (event == "fencing_requested") {
    world_.causes.on_fencing_request(node_id(note->fields.front().second));
  } else if (event == "corosync_lost") {
    world_.actions.on_results_lost(machine_.id, world_.loop.now());
  } else if (event == "shutdown_incomplete") {
    has_escalated_ = world_.scenario.sets("shutdown-escalation=");
    if (has_escalated_) {
      world_.oracle.on_fault(Duration{0});
      world_.causes.on_fault(machine_, {}, Reach::node);
    }
  } else if (const auto* observed = std::get_if<controller::Observed>(&effect)) {
    if (const auto* ended = std::get_if<model::observed::ActionEnded>(&observed->what)) {
      world_.oracle.on_recorded(ended->result);
    }
  }
}

// Clients and links

void Daemon::after(Duration delay, std::function<void()> callback) {
  loop_.after(delay, [this, callback = std::move(callback)] {
    if (role_) {
      callback();
    }
  });
}

void Daemon::handle(const controller::Event& event) {
  node_->handle(event);
}

void Daemon::request(ipc::Request request, ReplyHandler handler, const cib::User& user) {
  requests_[++last_request_] = std::move(handler);
  after(Duration{0}, [this, id = last_request_, request = std::move(request), user]() mutable {
    role_->on_request(id, std::move(request), {.user = user});
  });
}

void Daemon::answer(std::uint64_t id, ipc::Reply reply) {
  if (const auto request = requests_.extract(id)) {
    request.mapped()(reply);
  } else if (id <= last_request_) {
    world_.oracle.report("recovery", machine_.name + " answers a request twice");
  }
}

// systemd

void Daemon::notify(const std::string& assignments) {
  world_.counters.add("systemd:" + machine_.name + ":" + assignments);
  if (assignments == "WATCHDOG=1") {
    last_sign_of_life_ = world_.loop.now();
  } else if (assignments == "STOPPING=1") {
    world_.announce("shutdown", machine_.id);
  }
}

std::optional<std::chrono::microseconds> Daemon::timeout() const {
  return kWatchdogSec;
}

/// systemd cannot kill a process that waits in the kernel.
void Daemon::supervise() {
  const TimePoint seen = last_sign_of_life_;
  world_.loop.at(seen + kWatchdogSec, while_alive_([this, seen] {
                   if (seen != last_sign_of_life_) {
                     supervise();
                   } else if (!world_.scenario.has("unkillable")) {
                     machine_.crash_daemon();
                   }
                 }));
}

void Daemon::terminate() {
  after(Duration{0}, [this] { node_->terminate(); });
}

void Daemon::exit(int status) {
  if (status == 0 && machine_.is_restarting()) {
    // Its agent hosts still run.
    world_.oracle.on_hand_over(machine_, has_escalated_ ? "shutdown-escalation" : "");
  }
  world_.links.close_all(machine_, true);
  role_.reset();
  node_.reset();
  requests_.clear();
  await_farewell(status, world_.loop.now() + membership::kFarewell);
}

void Daemon::await_farewell(int status, TimePoint deadline) {
  loop_.after(Duration{2}, [this, status, deadline] {
    if (machine_.corosync_helper != nullptr && world_.loop.now() < deadline) {
      await_farewell(status, deadline);
    } else {
      status == 0 ? machine_.daemon_exited() : machine_.crash_daemon();
    }
  });
}

}  // namespace mainstay::simulation
