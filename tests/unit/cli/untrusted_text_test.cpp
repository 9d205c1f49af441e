// SPDX-License-Identifier: Apache-2.0
// Text from users, agents and other hosts must stay text, and secrets must stay out of reports.
#include <gmock/gmock.h>

#include "core/history/audit.h"
#include "core/history/events.h"
#include "core/history/journal.h"
#include "core/hosts/backup.h"
#include "core/hosts/quorum_device.h"
#include "tests/unit/cib_edit/small_cluster.h"

namespace mainstay::cli {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(UntrustedText, MakesNoSecondLineInAuditOrEvents) {
  const std::string journal =
      "1766584800.000000 node1 mainstayd[1]: audit user=\"a\\nb\" did=x purpose=\"c\\nd\xE4\"\n";
  const history::Chronicle chronicle({{"node1", journal}}, {});
  for (const std::string& text :
       {report::audit_text(chronicle.audit), report::events_text(chronicle)}) {
    EXPECT_EQ(std::ranges::count(text, '\n'), 1) << text;
    EXPECT_THAT(text, HasSubstr("c\\nd?"));
  }
}

TEST(UntrustedText, IsAcceptedAsACertificateOnlyIfItIsBase64) {
  EXPECT_EQ(base64_output("node1", "QUI=\n").value_or(""), "QUI=");
  EXPECT_FALSE(base64_output("node1", "Welcome\nQUI="));
}

TEST(Report, HasNoCredentialsOfAWebhook) {
  cib::Document cib = cib_edit::two_nodes();
  ASSERT_TRUE(cib.apply(
      {{.path = "/cib/configuration",
        .xml = "<alerts><alert id='a' path='/p'><instance_attributes id='i'><nvpair id='n' "
               "name='webhook_header' value='Authorization: Bearer XYZ'/></instance_attributes>"
               "<recipient id='r' value='https://chat/hooks/XYZ'/></alert></alerts>"}},
      {}, {}));
  std::vector<cib::MaskedValue> masked;
  EXPECT_THAT(without_secrets(cib, masked),
              AllOf(Not(HasSubstr("XYZ")), HasSubstr("https://chat/")));
}

TEST(Journal, ThatWasCutSaysSo) {
  std::string whole = "1.0 n d[1]: a\n";
  EXPECT_EQ(report::note_truncation("node1", whole), "");
  std::string cut = "800.0 n d[1]: partial\n";
  cut.resize(report::kMaxJournalBytes, '\n');
  EXPECT_THAT(report::note_truncation("node1", cut), HasSubstr("its oldest entries are omitted"));
  EXPECT_EQ(cut.front(), '\n');
}

}  // namespace
}  // namespace mainstay::cli
