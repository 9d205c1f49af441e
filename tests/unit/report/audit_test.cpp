// SPDX-License-Identifier: Apache-2.0
#include "core/history/audit.h"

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

std::vector<AuditedAction> actions_in(const std::map<std::string, std::string>& journals) {
  return audited_actions(read_journals(journals));
}

TEST(AuditList, HasOneEntryWithTheNetChangesOfACommand) {
  const std::string line = "9.0 a mainstayd[5]: audit user=u did=x result=done pid=7 command=move ";
  const auto actions =
      actions_in({{"a", line + "object=ban name=score new=1 object=A name=n old=1 new=2\n" + line +
                            "object=ban name=score old=1 object=A name=n old=2 new=3\n"}});
  ASSERT_EQ(actions.size(), 1U);
  EXPECT_THAT(audit_text(actions), testing::EndsWith("u: move: done\n    A: n: 1 -> 3\n"));
}

TEST(AuditList, MasksTheValuesOfSecrets) {
  const auto with = [](const std::string& value, const std::string& pin) {
    return cib::Change{{cib::Edit::Kind::merge, "/cib/configuration/resources",
                        "<primitive id='A' class='systemd' type='a'><instance_attributes "
                        "id='i'><nvpair id='n' name='ip' value='" +
                            value + "'/><nvpair id='p' name='passwd' value='" + value +
                            "'/><nvpair id='q' name='pin' value='" + pin +
                            "'/></instance_attributes></primitive>"}};
  };
  cib::Document document;
  ASSERT_TRUE(document.apply(with("1", "1234"), {}, {}));
  const cib::Change change = with("2", "lrm://");
  const cib::AffectedValues before(document, change);
  ASSERT_TRUE(document.apply(change, {}, {}));
  EXPECT_THAT(before.changes_to({document, change}),
              ElementsAre(cib::ValueChange{"primitive A", "ip", "1", "2"},
                          cib::ValueChange{"primitive A", "passwd", "******", "******"},
                          cib::ValueChange{"primitive A", "pin", "******", "******"}));
}

TEST(AuditList, HasWhatAllHostsTellInTheOrderOfTimeAndOnce) {
  EXPECT_THAT(lines_of(audit_text(actions_in(kAuditJournals))),
              ElementsAre("node2         bob from 192.0.2.9: log in: denied: user or password is "
                          "wrong",
                          "node1         alice from 192.0.2.7: set standby=on of node2: done "
                          "(kernel update)",
                          "node1         host node2: stop-manager: done"));
}

TEST(AuditList, TakesATimeBeyondAllDatesAsTheLastOne) {
  EXPECT_THAT(audit_json(actions_in(
                  {{"node1", "17665848176658402.100000 node1 s[9]: audit user=a did=b\n"}})),
              HasSubstr("\"user\": \"a\""));
}

TEST(AuditList, IsThereForPrograms) {
  const std::string json = audit_json(actions_in(kAuditJournals));
  EXPECT_THAT(json, HasSubstr("\"from\": \"192.0.2.7\""));
  EXPECT_THAT(json, HasSubstr("\"purpose\": \"kernel update\""));
  EXPECT_THAT(json, HasSubstr("\"cib\": \"0.43\""));
}

}  // namespace
}  // namespace mainstay::report
