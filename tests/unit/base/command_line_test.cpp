// SPDX-License-Identifier: Apache-2.0
#include "core/base/command_line.h"

#include <gtest/gtest.h>

#include <fstream>

namespace mainstay {
namespace {

enum class Kind { first = 3, second = 7 };

class ACommandLine : public testing::Test {
 protected:
  ACommandLine() {
    const Grammar grammar = line.grammar();
    grammar.add_choice("--kind", kind, {{"first", Kind::first}, {"second", Kind::second}}, "")
        .last_counts();
    grammar.add_option("--place", place, "").last_counts();
    grammar.add_option("--fd", fd, "");
    line.set_configuration("--config", "/nonexistent", "",
                           [](const std::string&, const std::string& content) { return content; });
  }

  CommandLine line{"program", "does nothing"};
  Kind kind = Kind::first;
  std::string place = "/usual";
  int fd = -1;
};

TEST_F(ACommandLine, WritesWhatWasGiven) {
  EXPECT_FALSE(line.read({"--kind", "Second", "--fd=4"}));
  EXPECT_EQ(kind, Kind::second);
  EXPECT_EQ(fd, 4);
  EXPECT_EQ(place, "/usual");
}

TEST_F(ACommandLine, TakesTheLastOfSeveral) {
  EXPECT_FALSE(line.read({"--place", "/a", "--kind=second", "--place", "/b", "--kind=first"}));
  EXPECT_EQ(kind, Kind::first);
  EXPECT_EQ(place, "/b");
}

TEST_F(ACommandLine, ReadsAFileThatItOverrules) {
  const std::string file = testing::TempDir() + "/command_line_test.conf";
  std::ofstream(file) << "kind = second\nplace = /file\n";
  EXPECT_FALSE(line.read({"--config", file, "--place", "/words"}));
  EXPECT_EQ(kind, Kind::second);
  EXPECT_EQ(place, "/words");
}

TEST_F(ACommandLine, SaysWhatIsWrong) {
  const auto stop = line.read({"--kind", "third"});
  ASSERT_TRUE(stop);
  EXPECT_FALSE(stop->served);
  EXPECT_NE(stop->fault.find("third"), std::string::npos);
  EXPECT_NE(stop->code, 0);
}

TEST_F(ACommandLine, PassesTheChosenCommandToItsOwnHelp) {
  std::vector<std::string> shown;
  line.set_help([&](const std::vector<std::string>& path) { shown = path; });
  line.grammar().add_command("delete,remove", "", [] {});
  const auto stop = line.read({"remove", "--help"});
  ASSERT_TRUE(stop);
  EXPECT_TRUE(stop->served);
  EXPECT_EQ(shown, std::vector<std::string>{"delete"});
}

}  // namespace
}  // namespace mainstay
