// SPDX-License-Identifier: Apache-2.0
#include "core/config_yaml/yaml_parser.h"

#include <gmock/gmock.h>

#include "core/base/format.h"

namespace mainstay::config_yaml {
namespace {

std::string parsed(const std::string& text) {
  const auto value = parse_yaml(text, "f");
  return value ? flow_text(*value) : value.error().context;
}

TEST(YamlParser, ReadsFilesAsEditorsSaveThem) {
  for (const char* text : {"x: no\nz: 010", "\xef\xbb\xbfx: no\r\nz: 010\r\n", "x: no\rz: 010\r",
                           "---\nx:\tno \t\n\t\n\t# c\nz: 010\n...\n", "x: no\nz: 010\n---\n",
                           "{\n\t\"x\": \"no\",\n\t\"z\": \"010\"\n}"}) {
    EXPECT_EQ(parsed(text), R"({x: "no", z: "010"})") << text;
  }
}

TEST(YamlParser, ExpandsAliasesAndMergeKeys) {
  EXPECT_EQ(parsed("a: &a {p: 1, q: 2}\nb: {<<: *a, q: 3}"), "{a: {p: 1, q: 2}, b: {q: 3, p: 1}}");
}

TEST(YamlParser, NamesTheCauseWithoutQuotingValues) {
  for (const auto& [text, message] : std::vector<std::pair<std::string, std::string>>{
           {"# nothing\n", "f: the file is empty"},
           {"a: 1\nb: 2\na: 3", "f:3: the key 'a' is already used in line 1"},
           {"a:\n\tb: 1", "f:2: the line is indented with a tab"},
           {"a:\nb: 1", "f:1: a value is missing"},
           {"a: {password: x,hunter}", "a value is missing"},
           {"a: !hunter x", "tags are not supported"},
           {"a: *hunter", "f:1: invalid YAML"},
           {"a: \"hunter\nb: 1\n", "invalid YAML"},
           {"a: 1\n---\nb: 2", "f:3: a second YAML document"},
           {"{a: 1},", "outside its YAML document"},
           {"a: \xe4", "not UTF-8"},
           {std::string("\xff\xfex\0", 4), "UTF-16"},
           {"a: node1\u00a0node2", "no-break space"},
           {"```yaml\na: 1", "Markdown"},
           {"a: &a [*a]", "contains it"},
           {std::string(70, '[') + std::string(70, ']'), "deeper than 64"},
           {std::string(1'000'000, '['), "deeper than 64"},
           {std::string(kMaxFileBytes + 1, ' '), "larger than 16 MiB"}}) {
    EXPECT_THAT(parsed(text), testing::AllOf(testing::HasSubstr(message),
                                             testing::Not(testing::HasSubstr("hunter"))));
  }
}

TEST(YamlParser, LimitsTheExpansionOfAliases) {
  std::string text = "a0: &a0 [x, x]\n";
  for (int i = 1; i < 40; ++i) {
    text += formatted("a{0}: &a{0} [*a{1}, *a{1}]\n", i, i - 1);
  }
  EXPECT_THAT(parsed(text), testing::HasSubstr("with its aliases expanded"));
}

TEST(YamlParser, ReadsEveryTextThatIsPrinted) {
  for (const char* text : {"", "-", "---", "~", "null", "a: b", "a,b", "#uname", " x ", "a\nb\tc\r",
                           "\"'\\", "::1", "a:", "*", "<<", "\u00e4\u2028\u0085\u00a0"}) {
    Value map;
    map.add(text, Value::scalar(text));
    for (const std::string& printed : {block_text(map), flow_text(map)}) {
      const auto value = parse_yaml(printed, "f");
      ASSERT_TRUE(value) << printed;
      EXPECT_EQ(value->items.at(0).key, text);
      EXPECT_EQ(value->items.at(0).text, text);
    }
  }
}

}  // namespace
}  // namespace mainstay::config_yaml
