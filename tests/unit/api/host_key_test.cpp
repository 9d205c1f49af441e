// SPDX-License-Identifier: Apache-2.0
#include "core/api/transport/host_key.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "core/api/transport/tokens.h"

namespace mainstay::api {
namespace {

class HostKeys : public ::testing::Test {
 protected:
  void SetUp() override {
    std::string pattern = (std::filesystem::temp_directory_path() / "keys-XXXXXX").string();
    directory_ = ::mkdtemp(pattern.data());
  }
  void TearDown() override { std::filesystem::remove_all(directory_); }

  std::string directory_;
};

TEST_F(HostKeys, IsMadeOnceAndThenKept) {
  const auto first = open_host_key(directory_);
  ASSERT_TRUE(first) << first.error().context;
  EXPECT_EQ(first->digest.size(), 64U);
  EXPECT_NE(first->pem.find("PRIVATE KEY"), std::string::npos);
  const auto again = open_host_key(directory_);
  ASSERT_TRUE(again);
  EXPECT_EQ(again->digest, first->digest);
  struct stat file {};
  ASSERT_EQ(::stat((directory_ + "/host.pem").c_str(), &file), 0);
  EXPECT_EQ(file.st_mode & 0777U, 0600U);
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(directory_), {}), 1);
}

TEST_F(HostKeys, IsAnotherOneOnAnotherHost) {
  const auto here = open_host_key(directory_);
  std::filesystem::remove(directory_ + "/host.pem");
  const auto there = open_host_key(directory_);
  ASSERT_TRUE(here && there);
  EXPECT_NE(here->digest, there->digest);
}

TEST_F(HostKeys, ADamagedFileIsNamedAndKept) {
  std::ofstream(directory_ + "/host.pem") << "nothing\n";
  const auto key = open_host_key(directory_);
  ASSERT_FALSE(key);
  EXPECT_EQ(key.error().code, make_error_code(Errc::corrupt));
  EXPECT_NE(key.error().context.find("host.pem"), std::string::npos);
  EXPECT_TRUE(std::filesystem::exists(directory_ + "/host.pem"));
}

TEST_F(HostKeys, ACertificateNeedsItsOwnKey) {
  const std::string one = open_host_key(directory_)->pem;
  const std::string other = open_host_key(directory_, "other.pem")->pem;
  const auto middle = [](const std::string& pem) { return pem.find("-----BEGIN CERTIFICATE"); };
  EXPECT_TRUE(check_certificate(one.substr(middle(one)) + one.substr(0, middle(one))));
  EXPECT_FALSE(check_certificate(one.substr(middle(one))));
  EXPECT_FALSE(check_certificate(one.substr(0, middle(one)) + other.substr(middle(other))));
}

TEST(Digests, AreSha256) {
  EXPECT_EQ(digest_of("abc"), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  EXPECT_EQ(key_text(digest_of("abc")), "BA78-16BF-8F01-CFEA-4141-40DE-5DAE-2223");
}

TEST(Tokens, AreLongAndDiffer) {
  EXPECT_EQ(random_token().size(), 64U);
  EXPECT_NE(random_token(), random_token());
}

}  // namespace
}  // namespace mainstay::api
