// SPDX-License-Identifier: Apache-2.0
// Every crash point of the CIB store, with every state that a power cut can leave there.
#include <gtest/gtest.h>

#include <cerrno>
#include <set>

#include "core/base/format.h"
#include "core/base/log_outlet.h"
#include "core/cib_store/record_files.h"
#include "core/node/stored_cib.h"
#include "tests/simulation/world/disk.h"

namespace mainstay::simulation {
namespace {

using Steps = std::vector<Disk::Step>;
using Epochs = std::set<std::uint64_t>;

const std::string kStore = "/cib";
constexpr std::uint64_t kUnreadable = 999;

std::string configuration(std::uint64_t epoch) {
  cib::Document document;
  document.set_version({0, epoch, 0});
  const cib::Change mark = {{.path = "/cib/configuration/nodes",
                             .xml = formatted(R"(<node id="{0}" uname="n{0}"/>)", epoch)}};
  MAINSTAY_CHECK(document.apply(mark, {}, {}));
  document.set_version({0, epoch, 0});
  return document.configuration_text();
}

/// The epoch with which mainstayd starts.
std::uint64_t open(Disk& disk) {
  const Result<node::StoredCib> stored = node::open_store(disk, kStore, false);
  return stored ? stored->loaded.document.version().epoch : kUnreadable;
}

void for_each_power_cut(const Disk& disk, const std::function<void(Disk&)>& check) {
  std::vector<std::pair<std::size_t, std::size_t>> choices;  // each with the number of its options
  do {
    Disk copy(disk);
    std::size_t depth = 0;
    copy.lose_power([&](std::size_t count) {
      if (depth == choices.size()) {
        choices.emplace_back(0, count);
      }
      return choices[depth++].first;
    });
    check(copy);
    while (!choices.empty() && ++choices.back().first == choices.back().second) {
      choices.pop_back();
    }
  } while (!choices.empty());
}

struct Outcomes {
  Epochs during;              ///< after a power cut at any step
  Epochs after;               ///< after a power cut that follows the last step
  bool ends_damaged = false;  ///< that power cut can cause a warning
};

Outcomes outcomes_of(const Disk& initial, const Steps& steps) {
  Outcomes outcomes;
  Disk disk(initial);
  for (const Disk::Step& step : steps) {
    disk.apply(step);
    for_each_power_cut(disk, [&](Disk& rebooted) { outcomes.during.insert(open(rebooted)); });
  }
  for_each_power_cut(disk, [&](Disk& rebooted) {
    Disk copy(rebooted);
    const Result<node::StoredCib> stored = node::open_store(copy, kStore, false);
    outcomes.ends_damaged = outcomes.ends_damaged || !stored || !stored->loaded.notices.empty();
    outcomes.after.insert(open(rebooted));
  });
  return outcomes;
}

class StoreCrash : public testing::Test {
 protected:
  StoreCrash() {
    redirect_log([](std::string_view, const LogFields&) {});
    MAINSTAY_CHECK(disk_.make_durable_directory(kStore));
  }

  Status store(std::uint64_t epoch) {
    return cib_store::write_generation(disk_, kStore, configuration(epoch), 2);
  }
  void store_up_to(std::uint64_t epoch) {
    for (std::uint64_t each = 1; each <= epoch; ++each) {
      ASSERT_TRUE(store(each));
    }
  }
  Steps steps_of_store(std::uint64_t epoch) {
    return disk_.record([&] { EXPECT_TRUE(store(epoch)); });
  }
  Steps steps_of_start() {
    return disk_.record([&] { open(disk_); });
  }

  /// Runs `program` on copies of the disk, once for each of its reads, which then fails.
  void for_each_failed_read(const std::function<void(Disk&)>& program) const {
    for (int failing = 0, calls = 0; failing <= calls; ++failing) {
      SCOPED_TRACE(failing);
      calls = 0;
      Disk disk(disk_);
      disk.read_error = [&] { return calls++ == failing ? EIO : 0; };
      program(disk);
    }
  }

  Disk disk_;
};

TEST_F(StoreCrash, TheFirstWriteLeavesNothingOrAll) {
  const Outcomes outcomes = outcomes_of(disk_, steps_of_store(5));
  EXPECT_EQ(outcomes.during, (Epochs{cib::Document().version().epoch, 5}));
  EXPECT_EQ(outcomes.after, Epochs{5});
}

TEST_F(StoreCrash, ALaterWriteLeavesTheOldOrTheNewConfiguration) {
  store_up_to(4);
  const Outcomes outcomes = outcomes_of(disk_, steps_of_store(5));
  EXPECT_EQ(outcomes.during, (Epochs{4, 5}));
  EXPECT_EQ(outcomes.after, Epochs{5});
  EXPECT_FALSE(outcomes.ends_damaged);
}

/// The second sync is that of the copy, which only an edit by another program needs.
TEST_F(StoreCrash, TheSyncsOfTheFileAndOfTheDirectoryAreNeeded) {
  store_up_to(4);
  const Steps steps = steps_of_store(5);
  std::vector<bool> is_needed;
  for (std::size_t index = 0; index < steps.size(); ++index) {
    if (steps[index].is_sync) {
      Steps without = steps;
      without.erase(without.begin() + static_cast<std::ptrdiff_t>(index));
      const Outcomes outcomes = outcomes_of(disk_, without);
      is_needed.push_back(outcomes.after != Epochs{5} || outcomes.ends_damaged);
    }
  }
  EXPECT_EQ(is_needed, (std::vector{true, false, true}));
}

TEST_F(StoreCrash, AWriteWithAFailedCallIsAcknowledgedOnlyIfItIsDurable) {
  store_up_to(4);
  for (int failing = 0, calls = 0; failing <= calls; ++failing) {
    SCOPED_TRACE(failing);
    calls = 0;
    disk_.write_error = [&] { return calls++ == failing ? EIO : 0; };
    bool is_acknowledged = false;
    const Steps steps = disk_.record([&] { is_acknowledged = store(5).has_value(); });
    Outcomes outcomes = outcomes_of(disk_, steps);
    EXPECT_TRUE(!is_acknowledged || outcomes.after == Epochs{5});
    outcomes.during.insert({4, 5});
    EXPECT_EQ(outcomes.during, (Epochs{4, 5}));
  }
}

TEST_F(StoreCrash, AWriteWithAFailedReadIsAcknowledgedOnlyIfItIsDurable) {
  store_up_to(4);
  for_each_failed_read([](Disk& disk) {
    if (cib_store::write_generation(disk, kStore, configuration(5), 2)) {
      for_each_power_cut(disk, [](Disk& rebooted) { ASSERT_EQ(open(rebooted), 5U); });
    }
  });
}

TEST_F(StoreCrash, AStartWithAFailedReadLoadsTheNewestConfiguration) {
  for (const std::uint64_t epoch : {1U, 2U}) {
    ASSERT_TRUE(store(epoch));
    for_each_failed_read([epoch](Disk& disk) { EXPECT_EQ(open(disk), epoch); });
  }
}

TEST_F(StoreCrash, AFailedReadDoesNotReleaseADamagedFile) {
  store_up_to(4);
  disk_.install(kStore + "/cib.xml", configuration(7) + "<!-- digest: 0 -->\n");
  for_each_failed_read([](Disk& disk) { EXPECT_EQ(open(disk), 4U); });
}

TEST_F(StoreCrash, AFailedReadDoesNotReplaceAFileThatWasSetAside) {
  const Result<std::string> first = cib_store::keep_aside(disk_, kStore, "first");
  ASSERT_TRUE(first);
  for_each_failed_read([&](Disk& disk) {
    EXPECT_NE(cib_store::keep_aside(disk, kStore, "second").value_or(""), *first);
  });
}

TEST_F(StoreCrash, ADamagedFileOnAFullDiskIsReplacedByItsCopy) {
  store_up_to(4);
  disk_.install(kStore + "/cib.xml", "<cib");
  disk_.write_error = [] { return ENOSPC; };
  EXPECT_EQ(open(disk_), 4U);
}

/// The daemon then has the new configuration, and reports that as stored.
TEST_F(StoreCrash, WhatAStartLoadsAfterAKilledWriterIsDurable) {
  store_up_to(4);
  for (const Disk::Step& step : steps_of_store(5)) {
    disk_.apply(step);
    Disk restarted(disk_);
    const std::uint64_t loaded = open(restarted);
    for_each_power_cut(restarted, [&](Disk& rebooted) { ASSERT_GE(open(rebooted), loaded); });
  }
}

TEST_F(StoreCrash, AnEditByAnotherProgramIsAdoptedDespiteAPowerCut) {
  store_up_to(4);
  disk_.install(kStore + "/cib.xml", configuration(7));
  EXPECT_EQ(outcomes_of(disk_, steps_of_start()).during, Epochs{7});
}

TEST_F(StoreCrash, AnOutdatedEditIsRejectedDespiteAPowerCut) {
  store_up_to(4);
  disk_.install(kStore + "/cib.xml", configuration(2));
  EXPECT_EQ(outcomes_of(disk_, steps_of_start()).during, Epochs{4});
}

TEST_F(StoreCrash, ADamagedFileIsReplacedByItsCopyDespiteAPowerCut) {
  store_up_to(4);
  disk_.install(kStore + "/cib.xml", "<cib");
  EXPECT_EQ(outcomes_of(disk_, steps_of_start()).during, Epochs{4});
}

class RecordFiles : public StoreCrash {
 protected:
  using Values = std::set<std::string>;

  static std::string load(Disk& disk) {
    return cib_store::read_records(disk, kStore).value_or("damaged");
  }
  static Steps steps_of_write(Disk& disk, const std::string& bytes) {
    return disk.record([&] { EXPECT_TRUE(cib_store::write_records(disk, kStore, bytes)); });
  }
  static Values after_power_cut(const Disk& disk) {
    Values values;
    for_each_power_cut(disk, [&](Disk& rebooted) { values.insert(load(rebooted)); });
    return values;
  }
  /// Cuts the power at each step of a write. The last step must make it durable.
  static Values during_write(Disk disk, const std::string& bytes) {
    Values values;
    for (const Disk::Step& step : steps_of_write(disk, bytes)) {
      disk.apply(step);
      values.merge(after_power_cut(disk));
    }
    EXPECT_EQ(after_power_cut(disk), Values{bytes});
    return values;
  }
};

TEST_F(RecordFiles, AreEmptyUntilTheFirstWrite) {
  EXPECT_EQ(load(disk_), "");
  EXPECT_TRUE(during_write(disk_, "one").contains("one"));
}

TEST_F(RecordFiles, AWriteLeavesTheOldOrTheNewBytes) {
  ASSERT_TRUE(cib_store::write_records(disk_, kStore, "one"));
  EXPECT_EQ(during_write(disk_, "two"), (Values{"one", "two"}));
}

TEST_F(RecordFiles, AWriteNeverRisksTheOnlyIntactFile) {
  ASSERT_TRUE(cib_store::write_records(disk_, kStore, "one"));
  for (const char* name : {"/records", "/records.copy"}) {
    Disk disk(disk_);
    std::string text = *disk.read(kStore + name, 1UL << 20U);
    text[text.find("one")] = 'x';
    disk.install(kStore + name, text);
    EXPECT_EQ(load(disk), "one") << name;
    EXPECT_EQ(during_write(disk, "two"), (Values{"one", "two"})) << name;
  }
}

TEST_F(RecordFiles, AWriteAfterAKilledWriterLosesNothing) {
  ASSERT_TRUE(cib_store::write_records(disk_, kStore, "one"));
  for (const Disk::Step& step : steps_of_write(disk_, "two")) {
    disk_.apply(step);
    EXPECT_FALSE(during_write(disk_, "three").contains("damaged"));
  }
}

TEST_F(RecordFiles, AWriteWithAFailedCallIsAcknowledgedOnlyIfItIsDurable) {
  ASSERT_TRUE(cib_store::write_records(disk_, kStore, "one"));
  for (int failing = 0, calls = 0; failing <= calls; ++failing) {
    SCOPED_TRACE(failing);
    calls = 0;
    Disk disk(disk_);
    disk.write_error = [&] { return calls++ == failing ? ENOSPC : 0; };
    const bool is_acknowledged = cib_store::write_records(disk, kStore, "two").has_value();
    Values values = after_power_cut(disk);
    values.erase("two");
    EXPECT_TRUE(values.empty() || (!is_acknowledged && values == Values{"one"}));
  }
}

/// A full disk then has room for the next write.
TEST_F(RecordFiles, KeepTheirSizeWhenARecordGrows) {
  ASSERT_TRUE(cib_store::write_records(disk_, kStore, "one"));
  const std::size_t size = disk_.synced_content(kStore + "/records").size();
  ASSERT_TRUE(cib_store::write_records(disk_, kStore, std::string(8192, 'x')));
  EXPECT_EQ(disk_.synced_content(kStore + "/records").size(), size);
}

TEST_F(RecordFiles, TwoDamagedFilesDoNotPreventTheStart) {
  store_up_to(1);
  disk_.install(kStore + "/records", "mainstay-records 1 3 0\none");
  disk_.install(kStore + "/records.copy", "");
  EXPECT_EQ(load(disk_), "damaged");
  const Result<node::StoredCib> stored = node::open_store(disk_, kStore, true);
  ASSERT_TRUE(stored);
  EXPECT_EQ(stored->records, "");
}

}  // namespace
}  // namespace mainstay::simulation
