// SPDX-License-Identifier: Apache-2.0
#include "core/base/secrets.h"

#include <gtest/gtest.h>
#include <sys/prctl.h>

#include <string>
#include <vector>

namespace mainstay {
namespace {

std::string hidden(std::string argument) {
  std::vector<char*> arguments = {argument.data()};
  hide_secrets(arguments);
  return argument;
}

TEST(Secrets, AreKnownByTheirParametersNames) {
  for (const char* name :
       {"password", "passwd", "snmp_priv_passwd", "Secret_Key", "community", "apikey", "api_key",
        "private_key", "webhook_header", "test_pass", "access-key"}) {
    EXPECT_TRUE(names_secret(name)) << name;
  }
  for (const char* name : {"ip", "key", "login", "pcmk_host_list", "bypass"}) {
    EXPECT_FALSE(names_secret(name)) << name;
  }
}

TEST(Secrets, LeaveTheArguments) {
  EXPECT_EQ(hidden("password=a=b"), "password=***");
  EXPECT_EQ(hidden("--option=passwd=abc"), "--option=passwd=***");
  EXPECT_EQ(hidden("<nvpair name=\"passwd\" value=\"x\"/>"), "<nvpair name=\"passwd\" value=*****");
  EXPECT_EQ(hidden("ip=10.0.0.1"), "ip=10.0.0.1");
  EXPECT_EQ(hidden("password"), "password");
}

TEST(Secrets, AreInNoCore) {
  ASSERT_EQ(::prctl(PR_GET_DUMPABLE), 1);
  leave_no_core();
  EXPECT_EQ(::prctl(PR_GET_DUMPABLE), 0);
  ::prctl(PR_SET_DUMPABLE, 1);
}

TEST(Secrets, AreFoundInsideOfValues) {
  EXPECT_TRUE(holds_secret("primary_conninfo_opt", "keepalives=1 password=x"));
  EXPECT_TRUE(holds_secret("url", "https://alice:x@example.org/"));
  EXPECT_FALSE(holds_secret("url", "qemu+ssh://alice@example.org:22/system"));
  EXPECT_FALSE(holds_secret("options", "rw,vers=4"));
}

TEST(Secrets, LeaveOnlyTheServerOfARecipient) {
  EXPECT_EQ(without_url_secrets("https://a:b@chat:8/hooks/T0?k=1"), "https://chat:8/******");
  EXPECT_EQ(without_url_secrets("ops@example.org"), "ops@example.org");
}

}  // namespace
}  // namespace mainstay
