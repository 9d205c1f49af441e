// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/world/world.h"

#include "core/base/log_outlet.h"
#include "core/cib/query.h"
#include "core/cib_store/cib_store.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/world/cib_command.h"

namespace mainstay::simulation {
namespace {

/// A normal run needs less than a tenth of this.
constexpr std::uint64_t kMaxCallbacks = 1'000'000;

World* logging_world = nullptr;  // NOLINT(*-avoid-non-const-global-variables): log() is global

void take_log_line(std::string_view message, const LogFields& fields) {
  if (logging_world == nullptr || logging_world->running_node == nullptr) {
    return;
  }
  const std::string& node = logging_world->running_node->name;
  if (message == "history") {
    logging_world->counters.add("history-line:" + node);
  } else if (logging_world->options.trace) {
    logging_world->trace("{}: {} {}", node, message, render_fields(fields));
  }
}

}  // namespace

World::World(const Scenario& to_run, const RunOptions& run_options)
    : scenario(to_run),
      so_far{.seed = to_run.seed, .settings = to_run.settings, .setup = to_run.setup},
      options(run_options),
      random(to_run.seed),
      corosync(*this),
      administrator(*this),
      oracle(*this) {
  logging_world = this;
  redirect_log(take_log_line);
  const Result<std::string> cib = after_commands(initial_cib(scenario), scenario.setup);
  if (!cib) {
    oracle.report("simulation", cib.error().context);
  }
  for (NodeId id = 1; id <= node_count(scenario) + 1; ++id) {
    Node& added = nodes.emplace_back(*this, id);
    if (id <= node_count(scenario) && cib && !scenario.has("unconfigured")) {
      added.disk.install(formatted("{}/cib.xml", kStoreDirectory), cib_store::with_digest(*cib));
    }
    machines.push_back(&added);
  }
  for (const NodeId id : remote_ids(scenario)) {
    machines.push_back(&remotes.try_emplace(id, *this, id).first->second);
  }
  review_causes();
}

/// A daemon's end affects the other parts.
World::~World() {
  logging_world = nullptr;
  for (Node* machine : machines) {
    machine->daemon.reset();
  }
}

void World::review_causes() {
  causes.forget_if_settled();
  loop.after(std::chrono::seconds(1), [this] { review_causes(); });
}

NodeSet World::with_remotes(NodeSet members) const {
  const auto& daemon = nodes.at(*members.begin() - 1).daemon;
  const controller::Controller* member = daemon ? daemon->controller() : nullptr;
  for (const auto& [id, remote] : remotes) {
    const bool is_removed = id == kFirstRemoteNode && member != nullptr &&
                            !cib::has_resource(member->cib(), remote.name);
    const bool has_host = remote.host() == nullptr || remote.host()->is_remote() ||
                          members.contains(remote.host()->id);
    if (remote.daemon && !remote.cut_off_since_boot && !is_removed && has_host) {
      members.insert(id);
    }
  }
  return members;
}

NodeSet World::nodes_with(const std::string& resource, const std::string& role) const {
  NodeSet found;
  for (const Node* machine : machines) {
    for (const auto& [instance, service] : machine->services) {
      if (instance.starts_with(resource) && primitive_of(instance) == resource &&
          (role.empty() || service.promoted == (role == "Promoted"))) {
        found.insert(machine->id);
      }
    }
  }
  return found;
}

void World::update_guests() {
  for (const NodeId id : {kGuestNode, kReplicaNode}) {
    if (remotes.contains(id)) {
      remotes.at(id).update_power();
    }
  }
}

bool World::run_one(TimePoint limit) {
  if (loop.callbacks_run() > kMaxCallbacks * (1 + remotes.size() / 20)) {
    oracle.record({"recovery", kAnyResource, "the cluster is busy without end"});
  }
  return !oracle.violation() && loop.run_one(limit);
}

void World::run_for(Duration duration) {
  const TimePoint limit = loop.now() + duration;
  while (run_one(limit)) {
  }
}

void World::run_until(const std::function<bool()>& condition, Duration limit) {
  const TimePoint end = loop.now() + limit;
  for (bool may_continue = limit > Duration{0}; !condition() && may_continue;) {
    may_continue = run_one(end);
  }
}

NodeId World::run_until_event(const std::string& event, Duration limit) {
  awaited_event_ = event;
  event_node_ = 0;
  run_until([this] { return event_node_ != 0; }, limit);
  return event_node_;
}

void World::announce(std::string_view event, NodeId where, std::string_view resource) {
  std::string_view awaited_resource = awaited_event_;
  if (event_node_ == 0 && event == take_until(awaited_resource, ':') &&
      (awaited_resource.empty() || awaited_resource == resource)) {
    event_node_ = where;
  }
}

}  // namespace mainstay::simulation
