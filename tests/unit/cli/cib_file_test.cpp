// SPDX-License-Identifier: Apache-2.0
// CIBs are read from files as they are, and as Pacemaker keeps them: compressed.
#include "core/client/cib_file.h"

#include <bzlib.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "core/base/write_file.h"

namespace mainstay::cli {
namespace {

std::string compressed(std::string text) {
  std::string packed(text.size() + 600, '\0');
  auto size = static_cast<unsigned>(packed.size());
  EXPECT_EQ(BZ2_bzBuffToBuffCompress(packed.data(), &size, text.data(),
                                     static_cast<unsigned>(text.size()), 9, 0, 0),
            BZ_OK);
  packed.resize(size);
  return packed;
}

Result<std::string> read(const std::string& content) {
  const std::string path = testing::TempDir() + "cib_file_test";
  EXPECT_TRUE(write_file(path, content));
  auto text = read_cib_text(path);
  std::filesystem::remove(path);
  return text;
}

TEST(CibFile, IsReadAsItIsOrDecompressed) {
  const std::string text = "<cib>" + std::string(200'000, ' ') + "</cib>";
  EXPECT_EQ(*read(text), text);
  EXPECT_EQ(*read(compressed(text)), text);
  EXPECT_EQ(*read(compressed("<cib>") + compressed("</cib>")), "<cib></cib>");
}

TEST(CibFile, MayBeWhatAnEditorCallsUnicode) {
  using std::string_literals::operator""s;
  EXPECT_EQ(*read("\xFF\xFE<\0?\0x\0m\0l\0?\0>\0<\0a\0\xFC\0\xAC\x20\x3D\xD8\x00\xDE>\0"s),
            "<a\u00FC\u20AC\U0001F600>");
  EXPECT_EQ(*read("\xFE\xFF\0<\0b"s), "<b");
  EXPECT_EQ(*read("\xFE\xFF\0<\0b\n"s), "<b");
  EXPECT_TRUE(read("\xFF\xFE\n\0\x3D\xD8>\0"s)
                  .error()
                  .context.contains(":2: the text is not valid UTF-16"));
}

TEST(CibFile, ThatIsDamagedIsAnError) {
  const std::string packed = compressed("<cib></cib>");
  const auto half = read(packed.substr(0, packed.size() / 2));
  ASSERT_FALSE(half);
  EXPECT_NE(half.error().context.find(
                "cib_file_test cannot be decompressed: the bzip2 data is truncated"),
            std::string::npos);
  const auto trailed = read(packed + "more");
  ASSERT_FALSE(trailed);
  EXPECT_NE(trailed.error().context.find("is corrupt"), std::string::npos);
}

}  // namespace
}  // namespace mainstay::cli
