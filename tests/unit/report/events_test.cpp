// SPDX-License-Identifier: Apache-2.0
#include "core/history/events.h"

#include <gmock/gmock.h>

#include "tests/unit/report/dated_lines.h"

namespace mainstay::report {
namespace {

using testing::HasSubstr;
using testing::Not;

const std::map<std::string, std::string> kJournals = {
    {"node1",
     "1766584800.100000 node1 mainstayd[5]: the membership changed members=node1 quorum=no\n"
     "1766584801.000000 node1 mainstayd[5]: an action failed resource=VIP action=monitor rc=7 "
     "took_ms=3 reason=\"no \\\"eth1\\\"\"\n"
     "1766584801.200000 node1 mainstayd[5]: planned action=Recover resource=VIP details=node1 "
     "reason=\"\" blocked=no\n"},
    {"node2",
     "-- Boot 0123 --\n"
     "1766584800.200000 node2 mainstayd[6]: the membership changed members=node1 quorum=no\n"
     "1766584802.000000 node2 mainstayd[6]: this daemon stood still\n"}};

TEST(Events, AreToldOnceInTheOrderOfTime) {
  EXPECT_THAT(lines_of(events_text({kJournals, {.about = {}}})),
              testing::ElementsAre("node1 node2   the membership changed: members node1, quorum no",
                                   "node1         VIP: monitor failed, exit code 7: no \"eth1\"",
                                   "node1         VIP: Recover (node1); the action was scheduled",
                                   "node2         this daemon stood still"));
}

TEST(Events, BeginWhenPeopleSay) {
  const LocalTime now{WallTime(std::chrono::seconds(1767229200)), std::chrono::hours(1)};
  EXPECT_EQ(journal_moment("yesterday 22:00", now), "2025-12-31 22:00");  // it is 2 in the morning
  EXPECT_EQ(journal_moment("22:00 yesterday", now), "2025-12-31 22:00");
  EXPECT_EQ(journal_moment("today at 1:30", now), "2026-01-01 1:30");
  for (const char* const known : {"", "yesterday", "-1day", "2026-01-01 10:00", "2 hours ago"}) {
    EXPECT_EQ(journal_moment(known, now), known);
  }
}

TEST(Events, AreThereForPrograms) {
  const std::string json = events_json({kJournals, {.about = {"VIP"}}});
  EXPECT_THAT(json, HasSubstr("\"at\": 1766584801.0"));
  EXPECT_THAT(json, HasSubstr("\"kind\": \"failure\""));
  EXPECT_THAT(json, HasSubstr("\"kind\": \"plan\""));
  EXPECT_THAT(json, Not(HasSubstr("membership")));
}

TEST(Events, CanBeAboutSomething) {
  const std::string text = events_text({kJournals, {.about = {"VIP"}}});
  EXPECT_THAT(text, HasSubstr("monitor failed"));
  EXPECT_THAT(text, Not(HasSubstr("membership")));
  EXPECT_EQ(lines_of(events_text({kJournals, {.about = {"node2"}}})).size(), 2U);
}

TEST(Events, NameWhoHasChangedWhat) {
  EXPECT_THAT(
      lines_of(events_text({{{"node1",
                              "1766584800.100000 node1 mainstayd[5]: audit user=bob did=\"reboot "
                              "node2\" result=denied reason=\"the cluster's ACLs\" pid=7\n"}},
                            {}})),
      testing::ElementsAre("node1         bob: reboot node2: denied: the cluster's ACLs"));
}

}  // namespace
}  // namespace mainstay::report
