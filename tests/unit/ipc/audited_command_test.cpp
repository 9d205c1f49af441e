// SPDX-License-Identifier: Apache-2.0
#include "core/ipc/audited_command.h"

#include <gmock/gmock.h>

namespace mainstay::ipc {
namespace {

TEST(AuditedCommand, ShowsTheArgumentsAsTyped) {
  EXPECT_EQ(audited_command(
                {"/usr/bin/pcs", "resource", "update", "A", "label=a b", "other=c", "passwd=x"}),
            "pcs resource update A 'label=a b' other=****** passwd=******");
  EXPECT_EQ(audited_command({"mainstay", "--once=1", "--if-plan=2", "node", "standby"}),
            "mainstay node standby");
}

TEST(AuditedCommand, HasNoSecret) {
  for (const Strings& argv :
       std::vector<Strings>{{"mainstay", "apply", "resources:\n  password: hunter"},
                            {"mainstay", "apply", "--text={password: hunter}"},
                            {"mainstay", "options=user=a,password=hunter"},
                            {"mainstay", "value=https://example.org/hook/hunter"},
                            {"mainstay", "https://example.org/hunter?a=b"},
                            {"pcs", "host", "auth", "-p", "hunter"},
                            {"crm_resource", "-vhunter", "--set-parameter=passwd"},
                            {"cibsecret", "set", "A", "pin", "hunter"},
                            {"cibadmin", "-X", "<nvpair value='hunter' name='passwd'/>"}}) {
    EXPECT_THAT(audited_command(argv), testing::Not(testing::HasSubstr("hunter")));
  }
}

TEST(AuditedCommand, IsBoundedByClientAndDaemon) {
  EXPECT_LT(audited_command(Strings(5000, "word")).size(), kMaxAuditedCommand + 4);
  EXPECT_EQ(decode_audited_request(encode(AwaitIdle{}, std::string(5000, 'x')))->command,
            std::string(kMaxAuditedCommand, 'x') + "…");
}

}  // namespace
}  // namespace mainstay::ipc
