// SPDX-License-Identifier: Apache-2.0
// See simulated_corosync.h.
#include "tests/simulation/simulated_corosync.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace mainstay::simulation {

using membership::CpgEvent;
using membership::GroupChanged;
using membership::Link;
using membership::Process;
using membership::QuorumChanged;
using membership::RingChanged;

/// One process's link. It outlives its corosync, and then only fails.
class SimulatedCorosync::Client final : public Link {
 public:
  Client(SimulatedCorosync& corosync, Process process, std::function<void()> ready)
      : corosync_(&corosync), process_(process), ready_(std::move(ready)) {}
  ~Client() override { close(); }

  Process self() const override { return process_; }

  Result<Sent> join() override {
    if (!corosync_) {
      return gone();
    }
    // A leave of the same pid that is not yet everywhere stands in the way, too.
    if (waits() || engine().processes.contains({process_.host, process_.pid})) {
      return Sent::try_again;
    }
    state_ = State::joining;
    corosync_->enqueue(process_.host, {Ordered::Kind::join, process_, {}});
    return Sent::sent;
  }
  Result<Sent> leave() override {
    if (!corosync_) {
      return gone();
    }
    if (waits()) {
      return Sent::try_again;
    }
    state_ = State::out;
    corosync_->enqueue(process_.host, {Ordered::Kind::leave, process_, {}});
    return Sent::sent;
  }
  Result<Sent> send(std::string_view payload) override {
    if (!corosync_) {
      return gone();
    }
    if (waits()) {
      return Sent::try_again;
    }
    corosync_->enqueue(process_.host, {Ordered::Kind::message, process_, std::string(payload)});
    return Sent::sent;
  }

  Result<std::optional<CpgEvent>> take_cpg() override {
    if (cpg_.empty() && !corosync_) {
      return gone();
    }
    if (cpg_.empty()) {
      return std::optional<CpgEvent>();
    }
    std::optional<CpgEvent> event(std::move(cpg_.front()));
    cpg_.pop_front();
    return event;
  }
  Result<std::vector<QuorumChanged>> take_quorum() override {
    if (quorum_.empty() && !corosync_) {
      return gone();
    }
    return std::exchange(quorum_, {});
  }
  Result<bool> take_configuration_changed() override { return false; }
  Result<Configuration> configuration() override {
    if (!corosync_) {
      return gone();
    }
    Configuration configuration{.nodes = {},
                                .votes = {{1, corosync_->settings_.votes_of_first}},
                                .timeout = Duration{60'000}};
    for (const auto& [id, engine] : corosync_->engines_) {
      configuration.nodes.push_back({id, "node" + std::to_string(id)});
    }
    return configuration;
  }

  void hear(CpgEvent event) {
    cpg_.push_back(std::move(event));
    ready_();
  }
  void hear(const QuorumChanged& change) {
    quorum_.push_back(change);
    ready_();
  }
  /// Everybody who is in hears of a change; who is joining, of his own arrival first.
  void hear_group(const GroupChanged& change, const RingChanged& ring) {
    if (state_ == State::joining &&
        std::find(change.joined.begin(), change.joined.end(), process_) != change.joined.end()) {
      state_ = State::in;
    }
    if (state_ == State::in) {
      hear(CpgEvent(change));
      if (!std::exchange(knows_ring_, true)) {
        hear(CpgEvent(ring));
      }
    }
  }
  bool is_in() const { return state_ == State::in; }
  bool idle() const { return cpg_.empty() && quorum_.empty(); }
  void lose() {
    corosync_ = nullptr;
    ready_();
  }

 private:
  enum class State { out, joining, in };

  static Error gone() { return fail(Errc::unavailable, "corosync is gone"); }
  Engine& engine() const { return corosync_->engines_.at(process_.host); }
  /// Nothing is answered while a ring synchronises, and nothing at all by who stands still.
  bool waits() const { return engine().paused || engine().ring->synchronising; }

  void close() {
    if (!corosync_) {
      return;
    }
    std::erase(engine().clients, this);
    if (state_ != State::out) {
      corosync_->enqueue(process_.host, {Ordered::Kind::leave, process_, {}});
    }
    corosync_ = nullptr;
  }

  SimulatedCorosync* corosync_;
  Process process_;
  std::function<void()> ready_;
  State state_ = State::out;
  bool knows_ring_ = false;
  std::deque<CpgEvent> cpg_;
  std::vector<QuorumChanged> quorum_;
};

std::vector<std::uint32_t> SimulatedCorosync::Ring::hosts() const {
  std::vector<std::uint32_t> ids;
  for (const auto& [host, run] : runs) {
    ids.push_back(host);
  }
  return ids;
}

SimulatedCorosync::SimulatedCorosync(Settings settings, World world)
    : settings_(settings), world_(std::move(world)), alive_(std::make_shared<bool>(true)) {
  for (std::uint32_t host = 1; host <= settings_.hosts; ++host) {
    engines_[host];
  }
}

SimulatedCorosync::~SimulatedCorosync() {
  for (auto& [host, engine] : engines_) {
    kill(host);
  }
}

// --- what happens to it ---

void SimulatedCorosync::start(std::uint32_t host) {
  Engine& engine = engines_.at(host);
  if (engine.up) {
    return;
  }
  const int network = engine.network;
  const TimePoint silent_since = engine.silent_since;  // who cannot hear it waits on
  const std::uint64_t last_ring = engine.last_ring;    // it is kept on disk
  const std::uint64_t run = engine.run + 1;
  engine = {};
  engine.up = true;
  engine.network = network;
  engine.silent_since = silent_since;
  engine.last_ring = last_ring;
  engine.run = run;
  engine.since = world_.now();
  engine.awaits_all = settings_.wait_for_all;
  form({host});  // it begins alone and meets the others later
  disturbed(true);
}

void SimulatedCorosync::kill(std::uint32_t host) {
  Engine& engine = engines_.at(host);
  if (!engine.up) {
    return;
  }
  engine.up = engine.paused = false;
  engine.silent_since = world_.now();
  engine.queue.clear();
  for (Client* client : std::exchange(engine.clients, {})) {
    client->lose();
  }
  disturbed(false);
}

void SimulatedCorosync::pause(std::uint32_t host) {
  engines_.at(host).paused = engines_.at(host).up;
  engines_.at(host).silent_since = world_.now();
  disturbed(false);
}

void SimulatedCorosync::resume(std::uint32_t host) {
  engines_.at(host).paused = false;
  engines_.at(host).resumed = world_.now();
  carry_on();
  disturbed(true);
}

void SimulatedCorosync::connect(std::uint32_t host, int network) {
  if (engines_.at(host).network != network) {
    engines_.at(host).network = network;
    engines_.at(host).silent_since = world_.now();
    carry_on();
    disturbed(true);
  }
}

/// A ring that is whole again before its token ran out goes on as if nothing had been.
void SimulatedCorosync::carry_on() {
  for (const auto& [host, engine] : engines_) {
    if (engine.up && works(*engine.ring)) {
      if (const auto halted = std::exchange(engine.ring->halted, nullptr)) {
        halted();
      }
      deliver(host, engine.ring->log.size());
      order_soon(host);
    }
  }
}

Result<std::unique_ptr<Link>> SimulatedCorosync::open(Process process,
                                                      std::function<void()> ready) {
  Engine& engine = engines_.at(process.host);
  if (!engine.up || engine.paused || engine.ring->synchronising) {
    return fail(Errc::unavailable, "corosync does not answer");
  }
  auto client = std::make_unique<Client>(*this, process, std::move(ready));
  engine.clients.push_back(client.get());
  client->hear(engine.quorum);
  return std::unique_ptr<Link>(std::move(client));
}

// --- rings ---

/// Whoever comes is heard at once; whoever is silent is given up when the token runs out.
void SimulatedCorosync::disturbed(bool somebody_came) {
  const auto look = [this, alive = std::weak_ptr(alive_)] {
    if (!alive.expired()) {
      reform();
    }
  };
  if (somebody_came) {
    world_.after(Duration{20} + jitter(2'000), look);
  }
  world_.after(settings_.token + jitter(500), look);
}

void SimulatedCorosync::reform() {
  std::map<int, std::vector<std::uint32_t>> reachable;
  for (const auto& [host, engine] : engines_) {
    if (engine.up && !engine.paused) {
      reachable[engine.network].push_back(host);
    }
  }
  for (const auto& [network, hosts] : reachable) {
    const Ring& ring = *engines_.at(hosts.front()).ring;
    const bool one_ring = std::all_of(hosts.begin(), hosts.end(), [&](std::uint32_t host) {
      return engines_.at(host).ring.get() == &ring;
    });
    const auto is_awaited = [this, &ring = hosts](const auto& member) {
      return std::find(ring.begin(), ring.end(), member.first) == ring.end() &&
             world_.now() - engines_.at(member.first).silent_since < settings_.token;
    };
    const bool any_awaited = std::any_of(hosts.begin(), hosts.end(), [&](std::uint32_t host) {
      const auto& runs = engines_.at(host).ring->runs;
      return std::any_of(runs.begin(), runs.end(), is_awaited);
    });
    if (!any_awaited && (!one_ring || ring.runs.size() != hosts.size())) {
      form(hosts);
    }
  }
}

void SimulatedCorosync::form(const std::vector<std::uint32_t>& hosts) {
  auto ring = std::make_shared<Ring>();
  std::uint64_t last = 0;  // that any of them has seen
  for (const std::uint32_t host : hosts) {
    last = std::max(last, engines_.at(host).last_ring);
  }
  ring->id = {hosts.front(), last + 4};
  std::map<std::shared_ptr<Ring>, std::vector<std::uint32_t>> from;
  for (const std::uint32_t host : hosts) {
    ring->runs[host] = engines_.at(host).run;
    if (engines_.at(host).ring) {
      from[engines_.at(host).ring].push_back(host);
    }
  }
  for (const auto& [old, survivors] : from) {
    end_ring(old, survivors);
  }
  std::string names;
  for (const std::uint32_t host : hosts) {
    Engine& engine = engines_.at(host);
    engine.ring = ring;
    engine.last_ring = ring->id.seq;
    engine.delivered = 0;
    names += " " + std::to_string(host);
  }
  world_.tell("ring " + std::to_string(ring->id.seq) + ":" + names);
  // Milliseconds, mostly; now and then so long that the next ring comes before.
  later(Duration{1} + jitter(world_.random(4) == 0 ? 1'500 : 30), ring,
        &SimulatedCorosync::synchronise);
}

/// A step of the synchronisation, which every host of the ring takes part in. If one is gone by
/// then, the next ring begins anew, and nobody ever hears of this one.
void SimulatedCorosync::later(Duration delay, const std::shared_ptr<Ring>& ring, Step step) {
  world_.after(delay, [this, ring, step, alive = std::weak_ptr(alive_)] {
    if (alive.expired()) {
      return;
    }
    if (works(*ring)) {
      (this->*step)(ring);
    } else {
      ring->halted = [this, step, halted = std::weak_ptr(ring)] {
        later(Duration{0}, halted.lock(), step);
      };
    }
  });
}

/// Who goes on together has the same messages of the old ring: all that one of them had, and of the
/// rest a part, but all of their own.
void SimulatedCorosync::end_ring(const std::shared_ptr<Ring>& ring,
                                 const std::vector<std::uint32_t>& survivors) {
  std::size_t known = 0;
  for (const std::uint32_t host : survivors) {
    known = std::max(known, engines_.at(host).delivered);
  }
  known += world_.random(ring->log.size() - known + 1);
  for (const std::uint32_t host : survivors) {
    Engine& engine = engines_.at(host);
    engine.survivors = {survivors.begin(), survivors.end()};
    deliver(host, known);
    for (std::size_t index = known; index < ring->log.size(); ++index) {
      if (engine.survivors.contains(ring->log[index].from.host)) {
        deliver_one(host, ring->log[index]);
      }
    }
  }
}

bool SimulatedCorosync::works(const Ring& ring) const {
  const int network = engines_.at(ring.id.representative).network;
  return std::all_of(ring.runs.begin(), ring.runs.end(), [&](const auto& member) {
    const Engine& engine = engines_.at(member.first);
    return engine.up && !engine.paused && engine.run == member.second &&
           engine.network == network && engine.ring.get() == &ring;
  });
}

void SimulatedCorosync::synchronise(const std::shared_ptr<Ring>& ring) {
  // All lists were sent before anybody applies them.
  Processes there;
  std::map<std::uint32_t, std::vector<std::uint32_t>> down;
  for (const std::uint32_t host : ring->hosts()) {
    const Processes& known = engines_.at(host).processes;
    std::copy_if(known.begin(), known.end(), std::inserter(there, there.end()),
                 [host](const auto& process) { return process.first == host; });
    down[host] = down_list(host, *ring);
  }
  for (const std::uint32_t host : ring->hosts()) {
    apply_lists(host, down[host], there);
    activate(host, *ring);
  }
  // A device is asked only by who had a ring with it before.
  const bool requested =
      settings_.device > Duration{0} &&
      std::any_of(ring->runs.begin(), ring->runs.end(), [this](const auto& member) {
        return !engines_.at(member.first).survivors.empty();
      });
  later(requested ? jitter(static_cast<std::uint64_t>(settings_.device.count())) : jitter(10), ring,
        &SimulatedCorosync::decide_quorum);
}

void SimulatedCorosync::apply_lists(std::uint32_t host, const std::vector<std::uint32_t>& down,
                                    const Processes& there) {
  const Processes before = engines_.at(host).processes;
  std::vector<Process> gone;
  for (const auto& [of, pid] : before) {
    if (std::find(down.begin(), down.end(), of) != down.end()) {
      gone.push_back({of, pid});
    }
  }
  if (!gone.empty()) {
    processes_left(host, gone, true);
  }
  for (const auto& [of, pid] : there) {
    process_joined(host, {of, pid}, true);
  }
  // Processes that ended while nobody could tell.
  const Processes known = engines_.at(host).processes;
  for (const auto& process : known) {
    if (!there.contains(process)) {
      processes_left(host, {{process.first, process.second}}, false);
    }
  }
}

/// Every host sends whom it lost; each takes the list of the largest part that does not count it
/// among the lost.
std::vector<std::uint32_t> SimulatedCorosync::down_list(std::uint32_t host,
                                                        const Ring& ring) const {
  std::vector<std::uint32_t> best;
  std::tuple<std::size_t, std::size_t, std::int64_t> best_rank{0, 0, 0};
  for (const std::uint32_t sender : ring.hosts()) {
    const Engine& engine = engines_.at(sender);
    std::vector<std::uint32_t> lost;
    for (const std::uint32_t old : engine.activated_hosts) {
      if (!engine.survivors.contains(old) || !ring.runs.contains(old)) {
        lost.push_back(old);
      }
    }
    if (std::find(lost.begin(), lost.end(), host) != lost.end()) {
      continue;
    }
    const std::tuple rank{engine.activated_hosts.size() - lost.size() + 1,
                          engine.activated_hosts.size(), -static_cast<std::int64_t>(sender)};
    if (rank > best_rank) {
      best_rank = rank;
      best = lost;
    }
  }
  return best;
}

void SimulatedCorosync::activate(std::uint32_t host, const Ring& ring) {
  Engine& engine = engines_.at(host);
  engine.activated = ring.id;
  engine.activated_hosts = ring.hosts();
  engine.met = engine.met || ring.runs.size() > 1;
  for (Client* client : std::vector(engine.clients)) {
    client->hear(CpgEvent(RingChanged{ring.id, engine.activated_hosts}));
  }
}

bool SimulatedCorosync::has_most_votes(const Ring& ring) const {
  const std::size_t more_of_first = settings_.votes_of_first - 1;
  const std::size_t votes = ring.runs.size() + (ring.runs.contains(1) ? more_of_first : 0);
  return 2 * votes > engines_.size() + more_of_first;
}

void SimulatedCorosync::decide_quorum(const std::shared_ptr<Ring>& ring) {
  ring->synchronising = false;
  ring->since = world_.now();
  bool quorate = settings_.two_node || has_most_votes(*ring);
  for (const auto& [host, run] : ring->runs) {
    Engine& engine = engines_.at(host);
    engine.awaits_all = engine.awaits_all && ring->runs.size() < engines_.size();
    quorate = quorate && !engine.awaits_all;
  }
  for (const std::uint32_t host : ring->hosts()) {
    Engine& engine = engines_.at(host);
    engine.quorum = {ring->id, quorate};
    if (quorate) {
      quorate_.emplace(host, ring->id.seq);
    }
    for (Client* client : std::vector(engine.clients)) {
      client->hear(engine.quorum);
    }
    order_soon(host);
  }
}

bool SimulatedCorosync::together(std::uint32_t one, std::uint32_t other,
                                 Duration for_at_least) const {
  const Engine& engine = engines_.at(one);
  return engine.up && engine.ring == engines_.at(other).ring && works(*engine.ring) &&
         !engine.ring->synchronising && world_.now() - engine.ring->since >= for_at_least;
}

bool SimulatedCorosync::is_to_meet(std::uint32_t host, std::uint32_t other) const {
  const Engine& one = engines_.at(host);
  const Engine& two = engines_.at(other);
  return one.up && !one.paused && !one.met && two.up && !two.paused && one.network == two.network &&
         std::max({one.silent_since, two.silent_since, two.since, two.resumed}) <= one.since;
}

std::uint64_t SimulatedCorosync::take_ring(std::string_view& payload) {
  std::uint64_t ring = 0;
  payload.copy(reinterpret_cast<char*>(&ring), sizeof ring,  // NOLINT: as deliver_one() has put it
               payload.size() - sizeof ring);
  payload.remove_suffix(sizeof ring);
  return ring;
}

bool SimulatedCorosync::delivered_all(std::uint32_t host) const {
  const Engine& engine = engines_.at(host);
  return engine.up && engine.delivered == engine.ring->log.size() &&
         std::all_of(engine.clients.begin(), engine.clients.end(),
                     [](const Client* client) { return client->idle(); });
}

// --- the order ---

void SimulatedCorosync::enqueue(std::uint32_t host, Ordered what) {
  engines_.at(host).queue.push_back(std::move(what));
  order_soon(host);
}

void SimulatedCorosync::order_soon(std::uint32_t host) {
  Engine& engine = engines_.at(host);
  if (!engine.ordering && !engine.queue.empty()) {
    engine.ordering = true;
    world_.after(jitter(2), [this, host, run = engine.run, alive = std::weak_ptr(alive_)] {
      if (!alive.expired() && engines_.at(host).run == run) {
        order_next(host);
      }
    });
  }
}

/// What cannot be ordered now waits for the next ring.
void SimulatedCorosync::order_next(std::uint32_t host) {
  Engine& engine = engines_.at(host);
  engine.ordering = false;
  if (engine.queue.empty() || engine.ring->synchronising || !works(*engine.ring)) {
    return;
  }
  const std::shared_ptr<Ring> ring = engine.ring;
  ring->log.push_back(std::move(engine.queue.front()));
  engine.queue.pop_front();
  for (const std::uint32_t member : ring->hosts()) {
    world_.after(jitter(2),
                 [this, member, ring, until = ring->log.size(), alive = std::weak_ptr(alive_)] {
                   if (!alive.expired() && engines_.at(member).ring == ring &&
                       !engines_.at(member).paused && engines_.at(member).up) {
                     deliver(member, until);
                   }
                 });
  }
  order_soon(host);
}

void SimulatedCorosync::deliver(std::uint32_t host, std::size_t until) {
  Engine& engine = engines_.at(host);
  const std::shared_ptr<Ring> ring = engine.ring;
  while (engine.delivered < until) {
    deliver_one(host, ring->log[engine.delivered++]);
  }
}

void SimulatedCorosync::deliver_one(std::uint32_t host, const Ordered& what) {
  Engine& engine = engines_.at(host);
  if (what.kind == Ordered::Kind::join) {
    process_joined(host, what.from, false);
    return;
  }
  if (what.kind == Ordered::Kind::leave) {
    processes_left(host, {what.from}, false);
    return;
  }
  const bool known = std::any_of(
      engine.processes.begin(), engine.processes.end(),
      [&](const auto& process) { return process.first == what.from.host; });  // a pid is not asked
  if (!known) {
    return;
  }
  const std::uint64_t ring = engine.ring->id.seq;
  std::string payload = what.payload;
  payload.append(reinterpret_cast<const char*>(&ring), sizeof ring);  // NOLINT: see take_ring()
  for (Client* client : std::vector(engine.clients)) {
    if (client->is_in()) {
      client->hear(CpgEvent(membership::Message{what.from.host, payload}));
    }
  }
}

// --- the process group ---

void SimulatedCorosync::process_joined(std::uint32_t host, Process process, bool with_its_host) {
  Engine& engine = engines_.at(host);
  if (!engine.processes.emplace(process.host, process.pid).second) {
    return;  // known by its pid: nobody is told
  }
  GroupChanged change{.members = {}, .joined = {process}, .ring_follows = with_its_host};
  for (const auto& [of, pid] : engine.processes) {
    change.members.push_back({of, pid});
  }
  for (Client* client : std::vector(engine.clients)) {
    client->hear_group(change, {engine.activated, engine.activated_hosts});
  }
}

void SimulatedCorosync::processes_left(std::uint32_t host, const std::vector<Process>& gone,
                                       bool with_their_hosts) {
  Engine& engine = engines_.at(host);
  for (const Process& process : gone) {
    engine.processes.erase({process.host, process.pid});
  }
  GroupChanged change{.members = {}, .joined = {}, .ring_follows = with_their_hosts};
  for (const auto& [of, pid] : engine.processes) {
    change.members.push_back({of, pid});
  }
  for (Client* client : std::vector(engine.clients)) {
    client->hear_group(change, {engine.activated, engine.activated_hosts});
  }
}

}  // namespace mainstay::simulation
