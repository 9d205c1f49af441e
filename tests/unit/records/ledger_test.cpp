// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <random>
#include <set>

#include "tests/unit/records/cluster.h"

namespace mainstay::records {
namespace {

Cluster with_value(std::uint32_t size, const std::string& value) {
  Cluster cluster(size);
  cluster.settle();
  EXPECT_TRUE(cluster.write(1, value));
  EXPECT_EQ(cluster.read(1), value);
  return cluster;
}

/// Node 2 has written "new" as the survivor, and is now off. Node 1 has booted and fenced it.
Cluster with_stale_node() {
  Cluster cluster = with_value(2, "old");
  cluster.fence(2, 1);
  cluster.settle();
  EXPECT_TRUE(cluster.write(2, "new"));
  EXPECT_EQ(cluster.read(2), "new");
  cluster.power_off(2);
  cluster.start(1);
  cluster.fence(1, 2);
  return cluster;
}

TEST(Ledger, OfTwoWritesOfOneVersionOnlyTheFirstTakesEffect) {
  Cluster cluster = with_value(3, "old");
  ASSERT_TRUE(cluster.write(1, "first"));
  ASSERT_TRUE(cluster.write(2, "second"));
  cluster.deliver(1);
  EXPECT_FALSE(cluster.ledger(1).is_durable("db"));
  EXPECT_EQ(cluster.read(2), "first");
}

TEST(Ledger, OfTwoMembersBothMustHaveStoredAWrite) {
  Cluster cluster = with_value(2, "old");
  ASSERT_TRUE(cluster.write(1, "new"));
  cluster.deliver(1);
  for (const std::uint32_t id : {1U, 2U}) {
    cluster.store(id);
    cluster.store(id, id == 1);
    cluster.deliver(id);
  }
  EXPECT_FALSE(cluster.ledger(1).is_durable("db"));
  EXPECT_EQ(cluster.read(1), "new");
}

TEST(Ledger, TheSurvivorOfTwoContinuesAfterTheFencingAndAfterARestart) {
  Cluster cluster = with_value(2, "old");
  cluster.power_off(2);
  cluster.crash(1);
  cluster.start(1);
  EXPECT_EQ(cluster.read(1), std::nullopt);
  EXPECT_EQ(cluster.write(1, "new").error().code, Errc::unavailable);
  cluster.fence(1, 2);
  EXPECT_EQ(cluster.read(1), "old");
}

TEST(Ledger, ANodeThatBootsAloneWaitsForItsPeer) {
  Cluster cluster = with_stale_node();
  EXPECT_EQ(cluster.read(1), std::nullopt);
  cluster.start(2);
  EXPECT_EQ(cluster.read(1), "new");
}

TEST(Ledger, ATakeoverOutlastsARestartAndWinsAgainstThePeer) {
  Cluster cluster = with_stale_node();
  cluster.settle();
  ASSERT_TRUE(cluster.write(1, "adopted", 7));
  EXPECT_EQ(cluster.read(1), "adopted");
  EXPECT_FALSE(cluster.ledger(1).is_durable("other"));
  cluster.crash(1);
  cluster.start(1);
  cluster.settle();
  ASSERT_TRUE(cluster.write(1, "later"));
  EXPECT_EQ(cluster.read(1), "later");
  cluster.start(2);
  EXPECT_EQ(cluster.read(2), "later");
}

TEST(Ledger, ATakeoverEndsWhenThePeerJoins) {
  Cluster cluster = with_stale_node();
  cluster.settle();
  ASSERT_TRUE(cluster.write(1, "adopted", 7));
  cluster.settle();
  cluster.start(2);
  cluster.deliver(1);
  cluster.deliver(2);
  cluster.power_off(2);
  EXPECT_EQ(cluster.read(1), std::nullopt);
}

TEST(Ledger, ATakeoverThatWasNotStoredPermitsNothing) {
  Cluster cluster = with_stale_node();
  cluster.settle();
  ASSERT_TRUE(cluster.write(1, "adopted", 7));
  cluster.deliver(1);
  cluster.crash(1);
  cluster.start(1);
  EXPECT_EQ(cluster.read(1), std::nullopt);
  EXPECT_FALSE(cluster.write(1, "again", 8)) << "this daemon has not fenced the peer";
}

TEST(Ledger, TwoTakeoversEraseTheValue) {
  Cluster cluster = with_stale_node();
  cluster.settle();
  ASSERT_TRUE(cluster.write(1, "one", 7));
  cluster.settle();
  cluster.power_off(1);
  cluster.start(2);
  cluster.fence(2, 1);
  cluster.settle();
  ASSERT_TRUE(cluster.write(2, "two", 8));
  EXPECT_EQ(cluster.read(2), "two");
  cluster.start(1);
  EXPECT_EQ(cluster.read(1), "");
}

TEST(Ledger, ALostFileErasesTheValueOnlyIfItMayHaveBeenNewer) {
  Cluster stale = with_stale_node();
  stale.nodes.at(2).disk = {};
  stale.start(2);
  EXPECT_EQ(stale.read(1), "");

  Cluster running = with_value(2, "old");
  running.power_off(2);
  running.nodes.at(2).disk = {};
  running.start(2);
  EXPECT_EQ(running.read(2), "old");
}

TEST(Ledger, KeepsItsLimits) {
  Cluster cluster = with_value(1, std::string(kMaxValueSize, 'x'));
  EXPECT_EQ(cluster.write(1, std::string(kMaxValueSize + 1, 'x')).error().code,
            Errc::limit_exceeded);
  Ledger& ledger = cluster.ledger(1);
  for (std::size_t count = 1; count <= kMaxRecords; ++count) {
    const std::string name = std::to_string(count);
    const Result<Message> write = ledger.prepare({name, ledger.record_of(name).version, "x"});
    ASSERT_EQ(ledger.apply(1, *write).has_value(), count < kMaxRecords);
  }
}

/// Each write appends a unique word, so a value is its own history.
class RandomRun {
 public:
  RandomRun(unsigned seed, std::uint32_t size) : random_(seed), size_(size), cluster_(size) {
    cluster_.settle();
  }

  void run_any_event() {
    const std::uint32_t id = 1 + pick(size_);
    const bool is_running = cluster_.nodes.at(id).daemon.has_value();
    const std::uint32_t kind = pick(100);
    if (kind < 45) {
      cluster_.deliver(id, kind == 0);
    } else if (kind < 80) {
      cluster_.store(id, kind != 45);
    } else if (kind < 90 && is_running) {
      std::string value =
          cluster_.ledger(id).record_of("db").value + std::to_string(++words_) + ";";
      if (cluster_.write(id, value)) {
        unseen_.insert(std::move(value));
      }
    } else if (kind >= 90) {
      disturb(id, is_running);
    }
  }

  /// A durable value must continue the last one. A write that an earlier one lacked stays void.
  bool is_consistent() {
    for (const auto& [id, node] : cluster_.nodes) {
      if (!node.daemon || !node.daemon->is_durable("db")) {
        continue;
      }
      const Record record = node.daemon->record_of("db");
      const auto is_included = [&](const std::string& value) {
        return record.value.starts_with(value);
      };
      if (!is_included(durable_.value) || std::ranges::any_of(void_, is_included)) {
        return false;
      }
      std::erase_if(unseen_, is_included);
      if (record.version.term != durable_.version.term) {
        // Only the writes that a member still has to send can belong to this term.
        std::erase_if(unseen_, [&](const std::string& value) { return is_queued(value); });
        void_.merge(unseen_);
      }
      durable_ = record;
    }
    return true;
  }

  bool heals() {
    for (std::uint32_t id = 1; id <= size_; ++id) {
      cluster_.set_isolated(id, false);
      cluster_.start(id);
    }
    return cluster_.read(1).has_value() && is_consistent();
  }
  auto durable_writes() const { return std::ranges::count(durable_.value, ';'); }

 private:
  std::uint32_t pick(std::uint32_t count) { return static_cast<std::uint32_t>(random_() % count); }

  bool is_queued(const std::string& value) const {
    return std::ranges::any_of(cluster_.nodes, [&](const auto& node) {
      return std::ranges::any_of(node.second.outbox, [&](const Message& message) {
        const auto* write = std::get_if<Write>(&message.body);
        return write != nullptr && write->value == value;
      });
    });
  }

  void disturb(std::uint32_t id, bool is_running) {
    const std::uint32_t other = 1 + pick(size_);
    const std::uint32_t kind = pick(10);
    if (!is_running) {
      cluster_.start(id);
    } else if (kind == 0) {
      cluster_.crash(id);
    } else if (kind == 1) {
      cluster_.power_off(id);
    } else if (kind < 6) {
      cluster_.set_isolated(id, kind == 2);
    } else if (!cluster_.nodes.at(id).membership.members.contains(other)) {
      cluster_.fence(id, other);
    }
  }

  std::mt19937 random_;
  std::uint32_t size_;
  Cluster cluster_;
  Record durable_;
  std::set<std::string> unseen_;
  std::set<std::string> void_;
  int words_ = 0;
};

TEST(Ledger, NoFaultLosesADurableWriteOrRevivesAnother) {
  constexpr unsigned kSeeds = 400;
  std::ptrdiff_t writes = 0;
  for (unsigned seed = 0; seed < kSeeds; ++seed) {
    RandomRun run(seed, 2 + seed % 4);
    for (int event = 0; event < 1500; ++event) {
      run.run_any_event();
      ASSERT_TRUE(run.is_consistent()) << "seed " << seed << ", event " << event;
    }
    ASSERT_TRUE(run.heals()) << "seed " << seed;
    writes += run.durable_writes();
  }
  EXPECT_GT(writes, 5 * kSeeds);
}

}  // namespace
}  // namespace mainstay::records
