// SPDX-License-Identifier: Apache-2.0
// Which data is the database, and what may be done with all other data.
#include <gtest/gtest.h>

#include "plugins/postgresql/data_policy.h"

namespace mainstay::postgresql {
namespace {

Report original(Position position) {
  return {.contents = Contents::used,
          .system = 7,
          .timeline = 1,
          .position = position,
          .was_primary = true};
}

Report copy_at(Position position) {
  Report report = original(position);
  report.was_primary = false;
  return report;
}

TEST(FirstPrimary, WaitsForEveryNode) {
  const FirstPrimary first = first_primary({{"a", original(9)}, {"b", {}}});
  EXPECT_EQ(first.node, "");
  EXPECT_FALSE(first.needs_person);
}

TEST(FirstPrimary, PrefersTheUsedDatabaseToTheFirstUnusedOne) {
  const Report unused{.contents = Contents::unused};
  EXPECT_EQ(first_primary({{"a", unused}, {"b", original(9)}}).node, "b");
  EXPECT_EQ(first_primary({{"a", {.contents = Contents::none}}, {"b", unused}, {"c", unused}}).node,
            "b");
}

TEST(FirstPrimary, RequiresAnAdministratorIfOtherDataMayBeNewer) {
  EXPECT_EQ(first_primary({{"a", copy_at(9)}, {"b", original(9)}}).node, "b");
  Report foreign = copy_at(1);
  foreign.system = 8;
  Report later_timeline = copy_at(1);
  later_timeline.timeline = 2;
  for (const Report& other : {copy_at(10), original(1), foreign, later_timeline}) {
    EXPECT_TRUE(first_primary({{"a", other}, {"b", original(9)}}).needs_person) << encode(other);
  }
  EXPECT_TRUE(first_primary({{"a", copy_at(9)}}).needs_person);
}

TEST(Resumption, RequiresTheRecordedPrimaryWithTheDataThatItHasShutDown) {
  struct Case {
    Database database{.system = 7, .epoch = "e", .promotions = {"p1", "p2"}, .set = {"a", {"a"}}};
    Data data{.is_closed = true, .timeline = 2, .end_of_wal = 60, .newest = 2};
    Note note{
        .epoch = "e", .promotion = "p2", .previous = "p2", .was_primary = true, .position = 60};
  };
  const auto resumes = [](void (*change)(Case&)) {
    Case it;
    change(it);
    return may_resume(it.data, it.note, it.database, "a");
  };
  EXPECT_TRUE(resumes([](Case&) {}));
  EXPECT_FALSE(resumes([](Case& it) { it.database.set.primary = "b"; }));
  EXPECT_FALSE(resumes([](Case& it) { it.data.is_closed = false; }));
  EXPECT_FALSE(resumes([](Case& it) { it.data.end_of_wal = 59; }));
  EXPECT_FALSE(resumes([](Case& it) { it.data.newest = 3; }));
  EXPECT_FALSE(resumes([](Case& it) { it.note.was_primary = false; }));
  EXPECT_FALSE(resumes([](Case& it) { it.database.promotions.emplace_back("interrupted"); }));
  EXPECT_FALSE(resumes([](Case& it) {
    it.database.promotions = {"p2"};
    it.database.is_adopted = true;
  }));
}

/// The replica b of the primary a.
struct JudgedData : testing::Test {
  Database database{.system = 7, .epoch = "e", .promotions = {"p1", "p2"}, .set = {"a", {"a"}}};
  Data data{.contents = Contents::used,
            .exists = true,
            .system = 7,
            .is_standby = true,
            .checkpoint = 50,
            .newest = 2};
  Note note{.epoch = "e", .promotion = "p2", .previous = "p2", .checkpoint = 50};

  Verdict verdict() const { return judge_data(data, note, database, "b"); }
};

TEST_F(JudgedData, RunsOrIsRepairedAsNoted) {
  EXPECT_EQ(verdict(), Verdict::run);
  note.repair = Repair::rewind_due;
  EXPECT_EQ(verdict(), Verdict::rewind);
  for (const Repair repair :
       {Repair::copy_due, Repair::rewinding, Repair::moving, Repair::copying}) {
    note.repair = repair;
    note.keeps_data = false;
    EXPECT_EQ(verdict(), Verdict::copy);
    note.keeps_data = true;
    EXPECT_EQ(verdict(), Verdict::copy_and_keep);
  }
}

TEST_F(JudgedData, IsRestoredAfterEachSign) {
  const Data before = data;
  for (const auto change :
       {+[](Data& each) { each.checkpoint = 49; }, +[](Data& each) { each.has_label = true; },
        +[](Data& each) { each.is_in_recovery = true; }}) {
    data = before;
    change(data);
    EXPECT_EQ(verdict(), Verdict::restored);
  }
}

TEST_F(JudgedData, OfAnotherDatabaseIsReplacedOnlyIfUnused) {
  data.system = 8;
  EXPECT_EQ(verdict(), Verdict::foreign);
  data.contents = Contents::unused;
  EXPECT_EQ(verdict(), Verdict::copy);
}

TEST_F(JudgedData, ThatHasDisappearedIsNotCopiedIntoItsMountPoint) {
  data = {};
  EXPECT_EQ(verdict(), Verdict::missing);
  note = {};
  EXPECT_EQ(verdict(), Verdict::copy);
}

TEST_F(JudgedData, WithoutANoteIsNotTrusted) {
  note = {};
  EXPECT_EQ(verdict(), Verdict::run);
  data.is_standby = false;
  EXPECT_EQ(verdict(), Verdict::used_elsewhere);
  data.is_standby = true;
  database.set.members.insert("b");
  EXPECT_EQ(verdict(), Verdict::restored);
  database.is_adopted = true;
  EXPECT_EQ(verdict(), Verdict::copy_and_keep);
}

TEST_F(JudgedData, ThatWasPromotedByHandIsNotRewound) {
  data.is_standby = false;
  EXPECT_EQ(verdict(), Verdict::unrecorded);
  note.is_writable = true;
  EXPECT_EQ(verdict(), Verdict::run);
}

// Both promotions choose timeline 3, so only the record can tell them apart.
TEST_F(JudgedData, IsCopiedAfterAPromotionThatThePrimaryNeverEntered) {
  database = with_promotion(database, database.set, "p2", "of-b");
  note.may_enter("of-b", data.newest);
  database = with_promotion(database, database.set, "p2", "of-a");
  EXPECT_EQ(database.promotions, (std::vector<std::string>{"p1", "p2", "of-a"}));
  EXPECT_EQ(verdict(), Verdict::run);
  data.newest = 3;
  EXPECT_EQ(verdict(), Verdict::copy_and_keep);
}

TEST(Timelines, ForkAtTheFirstDifference) {
  const History third = parse_history(3, "1\t0/100\tno recovery target\n\n2\t1/0\treason\n");
  EXPECT_EQ(fork_point(parse_history(1, ""), third), 0x100U);
  EXPECT_EQ(fork_point(parse_history(2, "1\t0/100\tx\n"), third), 1ULL << 32U);
  EXPECT_EQ(fork_point(parse_history(2, "1\t0/80\tx\n"), third), 0x80U);
  EXPECT_EQ(fork_point(parse_history(4, "1\t0/100\tx\n"), third), 0x100U);
}

TEST(Timelines, FileNamesGivePositions) {
  EXPECT_EQ(segment_start("0000000300000016000000B3", 16U << 20U), parse_position("16/B3000000"));
  EXPECT_EQ(segment_start("00000003.history", 16U << 20U), std::nullopt);
}

}  // namespace
}  // namespace mainstay::postgresql
