// SPDX-License-Identifier: Apache-2.0
#include "core/cib/tickets.h"

#include <gmock/gmock.h>

namespace mainstay::cib {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

TEST(Tickets, AreRestoredUnlessTheirLeaseHasExpired) {
  Document document;
  EXPECT_THAT(tickets_text(document), IsEmpty());
  const std::string saved =
      "<tickets><ticket_state id='manual' granted='true'/>"
      "<ticket_state id='valid' granted='true' expires='101'/>"
      "<ticket_state id='expired' granted='true' expires='100'/></tickets>";
  ASSERT_TRUE(document.apply(restore_tickets(saved, WallTime{std::chrono::seconds(100)}), {}, {}));
  EXPECT_THAT(tickets_text(document),
              AllOf(HasSubstr("manual"), HasSubstr("valid"), Not(HasSubstr("expired"))));
  EXPECT_THAT(restore_tickets("<tickets", {}), IsEmpty());
}

}  // namespace
}  // namespace mainstay::cib
