// SPDX-License-Identifier: Apache-2.0
// Whole clusters in one process: real controllers, a simulated total order with views, simulated
// agents and disks, one clock, one seeded generator. Equal seeds give equal runs.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <queue>
#include <random>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/controller/controller.h"

namespace mainstay::simulation {

struct Options {
  std::uint32_t nodes = 3;
  std::uint64_t seed = 1;
  bool two_node = false;  ///< votequorum's two_node: one of two is enough
  controller::Planner planner;
  std::string cib;                    ///< what is on every disk at first; empty: nothing
  std::set<std::string> clones = {};  ///< resources that may be active on several hosts
  Duration gathering{0};              ///< what views say of it
  /// After that time a host is reset that has lost quorum, or whose daemon stands still.
  Duration watchdog{0};
  std::string host_name = {};        ///< of all hosts, which corosync.conf then gives no names
  model::QuorumOptions quorum = {};  ///< what views report; `two_node` above decides on quorum
};

/// How the simulated agents behave; per resource, "" for all others.
struct Behaviour {
  int fail_percent = 0;  ///< of everything but probes and stops
  int hang_percent = 0;
  int stop_fail_percent = 0;
  Duration shortest{5};
  Duration longest{80};
  /// Has the last word on how an action ended.
  std::function<void(const model::ActionRequest&, model::ActionOutcome&)> judge = {};
  bool lies = false;     ///< a fencing device that says "done" and switches nothing
  bool is_mute = false;  ///< one that switches and never says so
  Duration late{0};      ///< one that fails, and switches so long after that
};

class SimulatedCluster {
 public:
  explicit SimulatedCluster(Options options);
  virtual ~SimulatedCluster() = default;
  SimulatedCluster(const SimulatedCluster&) = delete;
  SimulatedCluster& operator=(const SimulatedCluster&) = delete;

  void boot(std::uint32_t id);
  void boot_all();
  /// Its corosync needs `time` to find the others: until then it is in a ring of its own.
  void boot_unmet(std::uint32_t id, Duration time);
  void crash(std::uint32_t id);
  /// The daemon dies and is back before anybody was told: one view, in which it has another life.
  /// Its resources stay.
  void restart_daemon(std::uint32_t id);
  /// The same, and corosync tells nobody but the new one.
  void restart_unnoticed(std::uint32_t id);
  /// Only the daemon dies: corosync and the resources stay. Back after that time or with boot().
  void kill_daemon(std::uint32_t id, std::optional<Duration> back_after = {});
  /// What its daemon understands from the next boot on; 0: the first release.
  void install(std::uint32_t id, int level) { hosts_.at(id).level = level; }
  void shut_down(std::uint32_t id);
  /// Its daemon leaves in order, its host goes on.
  void stop_daemon(std::uint32_t id);
  /// Hosts of each group see each other only; hosts not named stay alone.
  void partition(const std::vector<std::set<std::uint32_t>>& groups);
  void heal();
  /// corosync restarts on one host: its daemon loses the connection and finds it again.
  void restart_engine(std::uint32_t id);
  /// corosync dies on one host, which the others notice after `until_missed`.
  void lose_engine(std::uint32_t id, Duration until_missed, Duration back_after);
  /// The daemon of a host stands still: its host stays in the ring, what is for it waits.
  void freeze(std::uint32_t id);
  void thaw(std::uint32_t id);
  enum class Disk { healthy, full, stalled };
  void set_disk(std::uint32_t id, Disk disk) { hosts_.at(id).disk_state = disk; }
  /// The next daemon of that host finds no readable configuration.
  void damage_store(std::uint32_t id);
  void skew_clock(std::uint32_t id, Duration ahead) { hosts_.at(id).clock_ahead = ahead; }
  /// While it lasts, corosync delivers no messages and reports nothing.
  void stall_order(bool stalled);
  /// The running daemons compute each plan outside their event loops, which takes this long.
  void delay_plans(Duration time);
  std::size_t delayed_plans() const { return delayed_plans_; }
  /// Every daemon gets a Tick.
  void tick();
  /// One more host enters the nodelist, with an empty disk. It is not booted.
  void add_host();
  void set_behaviour(const std::string& resource, Behaviour behaviour);
  /// A resource dies or appears behind everybody's back.
  void break_resource(const std::string& resource);
  /// Every host is told that the resource may have changed, rightly or not.
  void hint(const std::string& resource);
  /// An agent on that host sets an attribute of its node.
  void set_attribute(std::uint32_t id, const model::AttributeUpdate& update);
  void plant_resource(std::uint32_t id, const std::string& resource);

  /// Asks one host's controller; the reply comes with time.
  std::uint64_t change(std::uint32_t id, const cib::Change& change);
  /// A change like any other: once its client has a good answer it is on that host's disk, and in
  /// the configuration of every quorate cluster from then on.
  void change_marked(std::uint32_t id);
  std::uint64_t change_attribute(std::uint32_t id, const std::string& node,
                                 const model::AttributeUpdate& update);
  std::uint64_t await_idle(std::uint32_t id);
  std::uint64_t fence(std::uint32_t id, const std::string& node, const std::string& action);
  std::uint64_t confirm_fenced(std::uint32_t id, const std::string& node);
  std::uint64_t forget_fencings(std::uint32_t id, const std::string& node, const cib::User& user);
  const controller::Reply* reply(std::uint64_t request) const;

  void run_for(Duration time);
  /// Every change_marked() whose host has the same daemon still.
  bool all_answered() const;
  /// The rules, for every host: else they are looked at where something has changed.
  void check_all();
  /// Until `done` or the time is over; false if it never was.
  bool run_until(const std::function<bool()>& done, Duration at_most);
  /// All up and connected hosts synced, idle, of one DC.
  bool settled() const;

  bool is_up(std::uint32_t id) const { return hosts_.at(id).controller.has_value(); }
  const controller::Controller& controller(std::uint32_t id) const {
    return *hosts_.at(id).controller;
  }
  std::vector<std::uint32_t> active_on(const std::string& resource) const;
  std::vector<std::uint32_t> promoted_on(const std::string& resource) const;
  std::size_t runs(const std::string& resource, const std::string& action) const;
  std::set<std::uint32_t> up_hosts() const;
  std::size_t kept_aside() const { return kept_aside_; }
  std::size_t broadcasts() const { return broadcasts_; }
  Now now() const { return now_; }
  std::uint64_t random(std::uint64_t below) { return generator_() % below; }
  std::string node_name(std::uint32_t id) const { return "node" + std::to_string(id); }

  /// What broke a rule, with the time; empty while all is well.
  const std::vector<std::string>& violations() const { return violations_; }
  /// The last events, for a failure's report.
  std::string trace() const;

 protected:
  struct Item {
    std::uint32_t from = 0;
    std::string payload;
    std::optional<model::View> view;
  };
  struct Host {
    std::optional<controller::Controller> controller;
    std::uint64_t incarnation = 0;
    std::uint64_t life = 0;  ///< of its daemon as a member
    int level = controller::kLevel;
    int group = 0;
    bool engine = true;      ///< corosync runs
    bool no_daemon = false;  ///< only its daemon is dead
    bool had_quorum = false;
    bool stays = false;          ///< when its daemon has left
    std::uint64_t switched = 0;  ///< how often its power was
    /// Who saw its daemon die, with their incarnations: as long as one of them lives and no ring
    /// was without this host, what runs here is known.
    std::map<std::uint32_t, std::uint64_t> witnesses;
    bool frozen = false;
    TimePoint frozen_since;
    WallTime noticed_pause;               ///< the end of the last one
    std::optional<WallTime> order_given;  ///< while the host hears one after such a pause
    /// Whom its dead corosync leaves to start what runs here, unless it is stopped in time.
    std::set<std::uint32_t> missed_by;
    std::deque<controller::Event> missed;  ///< while it was
    TimePoint grouped_since;
    std::optional<TimePoint> without_quorum_since;
    cib::Version checked;  ///< it changes with all that the rules are about
    std::string disk;
    Disk disk_state = Disk::healthy;
    bool store_lost = false;
    std::string restart_record;
    Duration clock_ahead{0};
    std::set<std::string> active;
    std::set<std::string> promoted;
    std::deque<Item> inbox;
    bool inbox_scheduled = false;
    std::deque<std::string> outbox;
    bool outbox_scheduled = false;
    std::map<std::uint64_t, TimePoint> timers;
    std::map<std::string, std::deque<model::ActionRequest>> queues;
  };

  /// What hosts hear of each other follows from what they are: here in one order of messages and
  /// views that has no faults of its own.
  virtual void regroup();
  /// The first message of a host's outbox goes where messages go.
  virtual void order_next(std::uint32_t id);
  /// Both have heard of each other for long enough: what one runs, the other must not start.
  virtual bool together(std::uint32_t id, std::uint32_t other) const;
  /// A host that started has not seen that one yet, which was there before.
  virtual bool is_to_meet(std::uint32_t /*id*/, std::uint32_t /*other*/) const { return false; }
  /// The host has heard all that was ordered.
  virtual bool hears_all(std::uint32_t id) const { return hosts_.at(id).inbox.empty(); }

  Host& host_of(std::uint32_t id) { return hosts_.at(id); }
  void at(Duration delay, std::function<void()> run);
  void on_host(Duration delay, std::uint32_t id, std::function<void(Host&)> run);
  void give(std::uint32_t id, const controller::Event& event);
  void push(std::uint32_t id, Item item);
  void tell(const std::string& what);
  void violate(const std::string& what);
  Duration jitter(std::uint64_t below_ms) { return Duration{static_cast<long>(random(below_ms))}; }

 private:
  struct Scheduled {
    TimePoint due;
    std::uint64_t sequence = 0;
    std::function<void()> run;
    bool operator>(const Scheduled& other) const {
      return std::tie(due, sequence) > std::tie(other.due, other.sequence);
    }
  };

  std::string name_in_views(std::uint32_t id) const {
    return options_.host_name.empty() ? node_name(id) : std::string();
  }
  void perform(std::uint32_t id, const controller::Effect& effect);
  void drop_waiting(std::uint32_t id, std::uint64_t call_id);
  void write_disk(std::uint32_t id, const controller::StoreCib& store);
  void let_go(std::uint32_t id);
  void compute_plan(std::uint32_t id, const controller::ComputePlan& plan);
  void arm_timer(std::uint32_t id, const controller::ArmTimer& arm);
  void end_controller(Host& host);
  void forget_witnesses();
  void pump(std::uint32_t id);
  void begin_action(std::uint32_t id, const std::string& resource);
  void take_effect(Host& host, const model::ActionRequest& request);
  void starve(std::uint32_t id);
  void switch_power(const std::string& node, const std::string& action);
  const Behaviour& behaviour_of(const std::string& resource);
  model::ActionOutcome outcome_of(Host& host, const model::ActionRequest& request);
  void check(std::uint32_t id);
  void check_answer(const Host& host, const controller::Reply& answer);
  void check_accepted(std::uint32_t id, const std::string& cib);
  void check_order(std::uint32_t id, const model::ActionRequest& request);
  void check_start(std::uint32_t id, const std::string& resource);
  bool has_witness(const Host& host) const;
  void note_order(Host& host, const std::string& payload) const;
  bool step(TimePoint until);

  Options options_;
  std::mt19937_64 generator_;
  Now now_{};
  std::uint64_t sequence_ = 0;
  std::uint64_t ring_ = 0;
  bool order_stalled_ = false;
  std::uint64_t next_request_ = 1;
  std::priority_queue<Scheduled, std::vector<Scheduled>, std::greater<>> queue_;
  std::map<std::uint32_t, Host> hosts_;
  std::map<std::uint64_t, controller::Reply> replies_;
  struct MarkedChange {
    std::string name;  ///< what it writes
    std::uint32_t host = 0;
    std::uint64_t incarnation = 0;
  };
  std::map<std::uint64_t, MarkedChange> marked_;  ///< by request of change_marked()
  std::set<std::string> accepted_;                ///< what they write, if it is to last
  std::map<std::string, Behaviour> behaviours_;
  std::map<std::string, std::size_t> runs_;
  std::vector<std::string> violations_;
  std::deque<std::string> trace_;
  Duration plan_time_{0};
  std::size_t delayed_plans_ = 0;
  std::size_t kept_aside_ = 0;
  std::size_t broadcasts_ = 0;
};

}  // namespace mainstay::simulation
