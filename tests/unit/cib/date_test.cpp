// SPDX-License-Identifier: Apache-2.0
#include "core/cib/date.h"

#include <gtest/gtest.h>

namespace mainstay::cib {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::seconds;

/// 2023-11-14 22:13:20 UTC, a Tuesday.
constexpr seconds kSince{1'700'000'000};
const LocalTime kGreenwich{WallTime{kSince}};
const LocalTime kNewYork{WallTime{kSince}, -hours(5)};

/// What `text` means in seconds since the epoch; -1 if it is no date.
std::int64_t read(const std::string& text, const LocalTime& now = kGreenwich) {
  const auto date = parse_date(text, now);
  return date ? std::chrono::floor<seconds>(date->utc).time_since_epoch().count() : -1;
}

std::int64_t at(std::chrono::sys_days day, seconds time = seconds(0)) {
  return (std::chrono::sys_seconds(day) + time).time_since_epoch().count();
}

constexpr std::chrono::sys_days kDay = std::chrono::year(2023) / 11 / 14;

TEST(Date, IsReadInEveryFormOfADay) {
  for (const char* text : {"2023-11-14", "20231114", "2023-318", "2023-W46-2"}) {
    EXPECT_EQ(read(text), at(kDay)) << text;
  }
  EXPECT_EQ(read("2020-W53-7"), at(std::chrono::year(2021) / 1 / 3));
  EXPECT_EQ(read("2023-W01-1"), at(std::chrono::year(2023) / 1 / 2));
  EXPECT_EQ(read("2023-11"), at(std::chrono::year(2023) / 1 / 11));  // a day of the year
  EXPECT_EQ(read("epoch"), 0);
}

TEST(Date, IsReadWithATimeInEveryForm) {
  const seconds time = hours(22) + minutes(13) + seconds(20);
  for (const char* text :
       {"2023-11-14 22:13:20", "2023-11-14T22:13:20Z", "20231114T221320", "2023-11-14 22:13:20.7Z",
        "2023-11-14T23:13:20+01:00", "2023-11-14 16:43:20 -05:30", "T22:13:20", "22:13:20"}) {
    EXPECT_EQ(read(text), at(kDay, time)) << text;
  }
  EXPECT_EQ(read("2023-11-14 22"), at(kDay, hours(22)));
  EXPECT_EQ(read("2023-11-14T2213"), at(kDay, hours(22) + minutes(13)));
  EXPECT_EQ(read("2023-11-14T24:00:00"), at(kDay + std::chrono::days(1)));
}

TEST(Date, IsMeantInTheZoneOfTheMomentThatIsJudged) {
  EXPECT_EQ(read("2023-11-14 17:13:20", kNewYork), kSince.count());
  EXPECT_EQ(read("17:13:20", kNewYork), kSince.count());
  EXPECT_EQ(read("2023-11-14 00", kNewYork), at(kDay, hours(5)));
  EXPECT_EQ(read("2023-11-14 22:13:20Z", kNewYork), kSince.count());
}

TEST(Date, BeginsAtMidnightUtcWithoutATime) {
  EXPECT_EQ(read("2023-11-14", kNewYork), at(kDay));
}

TEST(Date, IsNothingElse) {
  for (const char* text :
       {"", "now", "2023", "2023-13-01", "2023-02-29", "2023-11-31", "2023-366", "2023-W53-1",
        "2023-W46-8", "2023-W46", "0000-01-01", " 2023-11-14", "2023-11-14x", "2023-11-14 25:00",
        "2023-11-14 22:60", "2023-11-14 x", "2023-11-14 22:00 CET", "2023-11-14 24:00:01"}) {
    EXPECT_EQ(read(text), -1) << text;
  }
}

bool matches(const char* fields, const LocalTime& moment = kGreenwich) {
  pugi::xml_document document;
  EXPECT_TRUE(document.load_string(("<date_spec " + std::string(fields) + "/>").c_str()));
  return matches_date_spec(document.document_element(), moment);
}

TEST(DateSpec, HoldsIfEveryFieldIsInItsRange) {
  for (const char* fields :
       {"", "years='2023' months='11' monthdays='14'", "hours='22' minutes='13' seconds='20'",
        "weekdays='2'", "yeardays='318'", "weeks='46' weekyears='2023'", "years='-2024'",
        "hours='22-22'", "hours='-22'", "hours='9-'", "weekdays='1-5' hours='20-23'"}) {
    EXPECT_TRUE(matches(fields)) << fields;
  }
  for (const char* fields : {"years='2024-'", "weekyears='2024-'", "hours='9-17'", "hours='-21'",
                             "hours='22' minutes='14'", "weekdays='7'", "hours='23-20'"}) {
    EXPECT_FALSE(matches(fields)) << fields;
  }
}

TEST(DateSpec, DoesNotCountWhatIsNoRange) {
  EXPECT_TRUE(matches("hours='x'"));
  EXPECT_TRUE(matches("hours='20,21'"));
  EXPECT_FALSE(matches("hours='x' minutes='14'"));
}

TEST(DateSpec, LooksAtTheClocksOfThePlace) {
  EXPECT_TRUE(matches("hours='17'", kNewYork));
  EXPECT_FALSE(matches("hours='22'", kNewYork));
  const LocalTime tokyo{WallTime{kSince}, hours(9)};
  EXPECT_TRUE(matches("weekdays='3' monthdays='15' hours='7'", tokyo));
}

std::int64_t later(const char* start, const char* duration) {
  pugi::xml_document document;
  EXPECT_TRUE(document.load_string(("<duration " + std::string(duration) + "/>").c_str()));
  const auto from = parse_date(start, kGreenwich);
  const LocalTime to = add_duration(*from, document.document_element());
  return std::chrono::floor<seconds>(to.utc).time_since_epoch().count();
}

TEST(AddDuration, AddsEachField) {
  EXPECT_EQ(later("2023-11-14", "weeks='1' days='2' hours='3' minutes='4' seconds='5'"),
            at(std::chrono::year(2023) / 11 / 23, hours(3) + minutes(4) + seconds(5)));
  EXPECT_EQ(later("2023-11-14", "months='14'"), at(std::chrono::year(2025) / 1 / 14));
}

TEST(AddDuration, KeepsToTheDaysThatAMonthHas) {
  EXPECT_EQ(later("2023-01-31", "months='1'"), at(std::chrono::year(2023) / 2 / 28));
}

TEST(AddDuration, KeepsTheDayOfTheYear) {
  EXPECT_EQ(later("2023-11-14", "years='1'"), at(std::chrono::year(2024) / 11 / 13));
}

}  // namespace
}  // namespace mainstay::cib
