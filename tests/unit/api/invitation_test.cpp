// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/invitation.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <iterator>
#include <string>

namespace mainstay::api {
namespace {

constexpr TimePoint kNow{Duration{1'000'000}};
const std::string kKey(64, 'a');

class Invitations : public ::testing::Test {
 protected:
  void SetUp() override {
    std::string pattern = (std::filesystem::temp_directory_path() / "invite-XXXXXX").string();
    root_ = ::mkdtemp(pattern.data());
  }
  void TearDown() override { std::filesystem::remove_all(root_); }

  std::string secret(TimePoint when = kNow) {
    const auto made = invite(directory(), kKey, when);
    EXPECT_TRUE(made) << made.error().context;
    return made ? made->secret : "";
  }
  std::string directory() const { return root_ + "/invitations"; }

  std::string root_;
};

TEST_F(Invitations, CanBeUsedOnce) {
  const std::string one = secret();
  const std::string other = secret();
  EXPECT_TRUE(use_invitation(directory(), one, kNow));
  const Status again = use_invitation(directory(), one, kNow);
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().code, make_error_code(Errc::permission_denied));
  EXPECT_TRUE(use_invitation(directory(), other, kNow));
}

TEST_F(Invitations, EndAfterAQuarterOfAnHour) {
  const std::string one = secret();
  const std::string other = secret();
  EXPECT_TRUE(use_invitation(directory(), one, kNow + kInvitationLife - Duration{1}));
  EXPECT_FALSE(use_invitation(directory(), other, kNow + kInvitationLife));
}

TEST_F(Invitations, LeaveNothingBehindAndNoSecretOnDisk) {
  secret();
  const std::string last = secret(kNow + kInvitationLife);
  ASSERT_EQ(std::distance(std::filesystem::directory_iterator(directory()), {}), 1);
  const auto file = *std::filesystem::directory_iterator(directory());
  EXPECT_EQ(file.path().string().find(last), std::string::npos);
}

TEST_F(Invitations, AWrongSecretFindsNone) {
  secret();
  for (const char* const wrong : {"", "..", "0123456789abcdef"}) {
    EXPECT_FALSE(use_invitation(directory(), wrong, kNow)) << wrong;
  }
}

TEST(InvitationCodes, AreReadHoweverTheyAreTyped) {
  const Invitation invitation{"0123456789abcdef", std::string(24, 'a')};
  const std::string code = invitation_code(invitation);
  EXPECT_EQ(code, "0123-4567-89AB-CDEF-AAAA-AAAA-AAAA-AAAA-AAAA-AAAA");
  for (const std::string& typed :
       {code, std::string("0123456789abcdefaaaaaaaaaaaaaaaaaaaaaaaa"), " " + code + " "}) {
    const auto read = parse_invitation(typed);
    ASSERT_TRUE(read) << typed;
    EXPECT_EQ(read->secret, invitation.secret);
    EXPECT_EQ(read->key, invitation.key);
  }
  for (const std::string& wrong : {std::string(), code + "0", code.substr(1), "x" + code}) {
    EXPECT_FALSE(parse_invitation(wrong)) << wrong;
  }
}

}  // namespace
}  // namespace mainstay::api
