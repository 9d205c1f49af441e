// SPDX-License-Identifier: Apache-2.0
#include "core/report/journal/audit.h"

#include <gmock/gmock.h>

#include "tests/unit/report/dated_lines.h"

namespace mainstay::report {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

const std::map<std::string, std::string> kAuditJournals = {
    {"node1",
     "1766584802.000000 node1 mainstayd[5]: audit user=alice did=\"set standby=on of node2\" "
     "result=done client=mainstay pid=77 cib=0.43\n"
     "1766584802.100000 node1 mainstay-session[9]: audit user=alice from=192.0.2.7 did=\"node "
     "standby node2\" result=done purpose=\"kernel update\" pid=77\n"
     "1766584803.000000 node1 mainstayd[5]: planned action=Recover resource=VIP\n"
     "1766584804.000000 node1 mainstay-session[9]: audit from=node2 did=stop-manager "
     "result=done\n"},
    {"node2",
     "1766584801.000000 node2 mainstay-session[3]: audit user=bob from=192.0.2.9 did=\"log in\" "
     "result=denied reason=\"user or password is wrong\"\n"}};

TEST(AuditList, HasWhatAllHostsTellInTheOrderOfTimeAndOnce) {
  EXPECT_THAT(lines_of(audit_text(kAuditJournals)),
              ElementsAre("node2         bob from 192.0.2.9: log in: denied: user or password is "
                          "wrong",
                          "node1         alice from 192.0.2.7: set standby=on of node2: done "
                          "(kernel update)",
                          "node1         host node2: stop-manager: done"));
}

TEST(AuditList, TakesATimeBeyondAllDatesAsTheLastOne) {
  EXPECT_THAT(audit_json({{"node1", "17665848176658402.100000 node1 s[9]: audit user=a did=b\n"}}),
              HasSubstr("\"user\": \"a\""));
}

TEST(AuditList, IsThereForPrograms) {
  const std::string json = audit_json(kAuditJournals);
  EXPECT_THAT(json, HasSubstr("\"from\": \"192.0.2.7\""));
  EXPECT_THAT(json, HasSubstr("\"purpose\": \"kernel update\""));
  EXPECT_THAT(json, HasSubstr("\"cib\": \"0.43\""));
}

}  // namespace
}  // namespace mainstay::report
