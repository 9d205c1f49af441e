// SPDX-License-Identifier: Apache-2.0
#include "core/node/audit.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/manual_system.h"

namespace mainstay::node {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;

class Auditing : public ::testing::Test, protected test::ManualSystem {
 protected:
  void request(const ipc::Request& request, bool is_root = false) {
    audit_.record_request(1, request,
                          {.user = {.name = "ann", .privileged = is_root}, .login = "1000"}, {});
  }

  Audit audit_;
};

TEST_F(Auditing, AChangeHasOneLineWithItsUserValuesAndVersion) {
  request(ipc::ReplaceCib{});
  audit_.record_values(1, std::vector<cib::ValueChange>(41, {"A", "size", "1", std::nullopt}));
  audit_.answered(1, {.detail = "0.5.0"});
  audit_.abandoned(1);
  const std::vector<std::string> lines = take_log();
  ASSERT_THAT(lines, SizeIs(1));
  for (const char* part :
       {"=ann ", "=done ", "login-uid=1000", "object=A name=size old=1 omitted=1", "cib=0.5.0"}) {
    EXPECT_THAT(lines[0], HasSubstr(part));
  }
}

TEST_F(Auditing, TheLineOfAFailureHasItsKind) {
  for (const auto& [code, kind] :
       {std::pair(Errc::permission_denied, "=denied "), {Errc::conflict, "=refused "}}) {
    request(ipc::ForgetFencings{"node2"});
    audit_.answered(1, {.error = fail(code, "why")});
    EXPECT_THAT(take_log(), ElementsAre(AllOf(HasSubstr(kind), HasSubstr("history of node2"),
                                              Not(HasSubstr("cib=")))));
  }
  request(ipc::ConfirmFenced{"node2", ""});
  audit_.abandoned(1);
  EXPECT_THAT(take_log(), ElementsAre(HasSubstr("unknown")));
}

TEST_F(Auditing, QueriesAndTheAttributesOfRootHaveNoLine) {
  for (const ipc::Request& each :
       {ipc::Request(ipc::QueryStatus{}), ipc::Request(ipc::ChangeAttribute{})}) {
    request(each, true);
    audit_.answered(1, {});
  }
  EXPECT_THAT(take_log(), IsEmpty());
}

}  // namespace
}  // namespace mainstay::node
