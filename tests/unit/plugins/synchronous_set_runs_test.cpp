// SPDX-License-Identifier: Apache-2.0
// Seeded runs of the synchronous set on simulated servers. Any event can occur between two steps.
// A write of the record may take effect late, and no primary is ever demoted or fenced.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <random>
#include <vector>

#include "plugins/postgresql/synchronous_set.h"

namespace mainstay::postgresql {
namespace {

/// The IDs of the commits, in their order. Its size is the position.
using Log = std::vector<int>;

bool is_prefix(const Log& part, const Log& whole) {
  return part.size() <= whole.size() && std::equal(part.begin(), part.end(), whole.begin());
}

struct Server {
  enum class State { stopped, replacing, standby, recorded, primary };
  State state = State::standby;
  Log log;
  std::string source;
  Primary agent;  ///< The replicas are observed at each step.
  WaitList effective;
  std::vector<Log> waiting;  ///< for each client, the log up to its commit
};

class Database {
 public:
  using State = Server::State;

  Database(unsigned seed, std::size_t nodes, Mode mode) : random_(seed), mode_(mode) {
    for (std::size_t index = 0; index < nodes; ++index) {
      servers_[std::string(1, static_cast<char>('a' + index))] = {};
    }
    servers_.at("a").state = State::primary;
    servers_.at("a").effective = servers_.at("a").agent.configured =
        commits_wait_for(record_, mode);
  }

  void run_any_event() {
    using Event = void (Database::*)(const std::string&, Server&);
    // The frequent ones let replicas join between two faults.
    constexpr auto kEvents = std::to_array<Event>(
        {&Database::commit, &Database::acknowledge, &Database::replicate, &Database::replicate,
         &Database::monitor, &Database::monitor, &Database::monitor, &Database::apply_write,
         &Database::reload, &Database::repair, &Database::finish_promotion, &Database::disturb});
    auto& [name, server] = *std::next(servers_.begin(), static_cast<int>(pick(servers_.size())));
    (this->*kEvents.at(pick(kEvents.size())))(name, server);
  }

  /// Without further faults, and with one primary.
  void heal() {
    for (auto& [name, server] : servers_) {
      crash(server);
      server.state = State::standby;
    }
    begin_promotion(std::string(record_.primary), servers_.at(record_.primary));
    for (int round = 0; round < 20; ++round) {
      for (auto& [name, server] : servers_) {
        for (const auto event :
             {&Database::finish_promotion, &Database::repair, &Database::replicate,
              &Database::monitor, &Database::apply_write, &Database::reload}) {
          (this->*event)(name, server);
        }
      }
    }
  }

  bool members_have_all_commits() const {
    return std::ranges::all_of(record_.members, [&](const std::string& member) {
      return is_prefix(acknowledged_, servers_.at(member).log);
    });
  }
  bool has_two_histories() const { return has_two_histories_; }
  std::size_t members() const { return record_.members.size(); }
  std::size_t acknowledged() const { return acknowledged_.size(); }
  int failovers() const { return failovers_; }

 private:
  std::size_t pick(std::size_t count) { return random_() % count; }

  void commit(const std::string& /*name*/, Server& server) {
    if (server.state == State::primary) {
      server.log.push_back(++commits_);
      server.waiting.push_back(server.log);
    }
  }

  void acknowledge(const std::string& /*name*/, Server& server) {
    std::erase_if(server.waiting, [&](const Log& log) {
      const auto has_it = [&](const std::string& node) {
        return is_prefix(log, servers_.at(node).log);
      };
      if (server.effective.is_blocked || !std::ranges::all_of(server.effective.replicas, has_it)) {
        return false;
      }
      has_two_histories_ |= !is_prefix(log, acknowledged_) && !is_prefix(acknowledged_, log);
      acknowledged_ = log.size() > acknowledged_.size() ? log : acknowledged_;
      return true;
    });
  }

  bool streams(const Server& replica) const {
    return !replica.source.empty() && servers_.at(replica.source).state == State::primary &&
           is_prefix(replica.log, servers_.at(replica.source).log);
  }

  void replicate(const std::string& name, Server& server) {
    if (streams(server)) {
      server.log = servers_.at(server.source).log;
    }
    if (server.state == State::standby && record_.primary != name) {
      server.source = record_.primary;
    }
  }

  void reload(const std::string& /*name*/, Server& server) {  // NOLINT(*-static): an event
    server.effective = server.agent.configured;
  }

  void monitor(const std::string& name, Server& server) {
    if (server.state != State::primary) {
      return;
    }
    server.agent.replicas.clear();
    for (const auto& [node, replica] : servers_) {
      if (replica.source == name && streams(replica)) {
        server.agent.replicas[node] = {.flushed = replica.log.size(), .is_close = true};
      }
    }
    const Step next = next_step(record_, mode_, name, server.agent);
    if (const auto* write = std::get_if<step::Write>(&next)) {
      sent_.push_back(write->set);
    } else if (const auto* configure = std::get_if<step::Configure>(&next)) {
      server.agent.configured = configure->list;
      server.agent.barrier.reset();
    } else if (std::holds_alternative<step::Confirm>(next)) {
      reload(name, server);
      server.agent.barrier = {.version = record_.version, .position = server.log.size()};
    }
  }

  void store(SynchronousSet set) {
    record_ = {std::move(set), record_.version + 1};
    sent_.clear();
  }

  void apply_write(const std::string& /*name*/, Server& /*server*/) {
    if (!sent_.empty()) {
      store(sent_.at(pick(sent_.size())));
    }
  }

  void begin_promotion(const std::string& name, Server& server) {
    Nodes responding;
    for (const auto& [node, other] : servers_) {
      if (pick(2) == 0) {
        responding.insert(node);
      }
    }
    const auto set = after_promotion(record_, mode_, name, responding);
    if (set && server.state == State::standby) {
      failovers_ += name == record_.primary ? 0 : 1;
      store(*set);
      server.agent.configured = commits_wait_for(*set, mode_);
      server.state = State::recorded;
    }
  }

  void finish_promotion(const std::string& name, Server& server) {
    if (server.state == State::recorded) {
      reload(name, server);
      server.source.clear();
      server.state = State::primary;
    }
  }

  /// The data is lost at first, as after an interrupted copy.
  void repair(const std::string& name, Server& server) {
    const bool has_diverged =
        server.state == State::standby && !is_prefix(server.log, servers_.at(record_.primary).log);
    if (server.state == State::replacing) {
      server.log.clear();
      server.state = State::standby;
    } else if (server.state == State::stopped) {
      server.state = may_replace_data(record_, name) ? State::replacing : State::standby;
    } else if (has_diverged) {
      crash(server);
    }
  }

  static void crash(Server& server) {
    server.state = State::stopped;
    server.source.clear();
    server.waiting.clear();
    server.agent.barrier.reset();
  }

  void disturb(const std::string& name, Server& server) {
    switch (pick(6)) {
      case 0:
        crash(server);
        break;
      case 1:
        begin_promotion(name, server);
        break;
      case 2:  // Only the agent is interrupted.
        server.agent.barrier.reset();
        server.state = server.state == State::recorded ? State::standby : server.state;
        break;
      case 3:  // The replication breaks.
        server.source.clear();
        break;
      default:
        break;
    }
  }

  std::mt19937 random_;
  Mode mode_;
  std::map<std::string, Server> servers_;
  RecordedSet record_{{"a", {"a"}}, 1};
  std::vector<SynchronousSet> sent_;  ///< against the current version
  Log acknowledged_;
  bool has_two_histories_ = false;
  int commits_ = 0;
  int failovers_ = 0;
};

TEST(SynchronousSetRuns, NoAcknowledgedCommitIsLostAndAllReplicasReturn) {
  constexpr unsigned kSeeds = 1000;
  std::size_t acknowledged = 0;
  int failovers = 0;
  for (unsigned seed = 0; seed < kSeeds; ++seed) {
    const std::size_t nodes = 2 + seed % 2;
    Database database(seed, nodes, seed % 4 < 2 ? Mode::sync : Mode::strict);
    for (int event = 0; event < 1000; ++event) {
      database.run_any_event();
      ASSERT_TRUE(database.members_have_all_commits()) << "seed " << seed << ", event " << event;
    }
    ASSERT_FALSE(database.has_two_histories()) << "seed " << seed;
    database.heal();
    ASSERT_EQ(database.members(), nodes) << "seed " << seed;
    acknowledged += database.acknowledged();
    failovers += database.failovers();
  }
  EXPECT_GT(acknowledged, 5 * kSeeds);
  EXPECT_GT(failovers, kSeeds / 2);
}

}  // namespace
}  // namespace mainstay::postgresql
