// SPDX-License-Identifier: Apache-2.0
#include "core/cib/patch.h"

#include <gmock/gmock.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace mainstay::cib {
namespace {

using testing::HasSubstr;

Document with_resources(const std::string& resources, const std::string& attributes = "") {
  auto parsed =
      Document::parse("<cib crm_feature_set='3.16.1' epoch='3' num_updates='1' admin_epoch='0'" +
                          attributes + "><configuration><crm_config/><nodes/><resources>" +
                          resources + "</resources><constraints/></configuration><status/></cib>",
                      "test");
  EXPECT_TRUE(parsed) << (parsed ? "" : parsed.error().context);
  return parsed ? *parsed : Document();
}

std::string group(const std::string& members) {
  std::string text = "<group id='G'>";
  for (const char member : members) {
    if (member == '!') {
      text += "<!--here-->";
    } else {
      text += "<primitive id='";
      text += member;
      text += "' type='Dummy'/>";
    }
  }
  return text + "</group>";
}

/// Every way in which one configuration becomes another.
const std::vector<std::pair<Document, Document>>& pairs() {
  static const std::vector<std::pair<Document, Document>> pairs = {
      {with_resources(""), with_resources(group("ABC"))},
      {with_resources(group("ABC")), with_resources("")},
      {with_resources(group("ABCD")), with_resources(group("DABC"))},
      {with_resources(group("ABCD")), with_resources(group("BCDA"))},
      {with_resources(group("ABCDE")), with_resources(group("EXCAYB"))},
      {with_resources(group("AB!C")), with_resources(group("!ABC"))},
      {with_resources(group("A!B!C")), with_resources(group("CB!"))},
      {with_resources("<primitive id='A' type='x' description='&lt;old&gt;'/>"),
       with_resources("<primitive id='A' type='y' class='ocf'><operations/></primitive>")},
      {with_resources(group("AB"), " validate-with='pacemaker-3.7'"),
       with_resources(group("BA"), " validate-with='pacemaker-3.9' have-quorum='1'")}};
  return pairs;
}

TEST(Patch, LeadsFromOneConfigurationToTheOther) {
  for (const auto& [before, after] : pairs()) {
    const std::string patch = patch_between(before, after);
    const auto result = patched(before, patch);
    ASSERT_TRUE(result) << result.error().context << "\n" << patch;
    EXPECT_EQ(result->configuration_text(), after.configuration_text()) << patch;
  }
}

TEST(Patch, SaysWhatPacemakersSays) {
  EXPECT_EQ(patch_between(with_resources(group("AB")), with_resources(group("CA"))),
            "<diff format=\"2\">\n"
            "  <change operation=\"delete\" path=\"/cib/configuration/resources/group[@id='G']/"
            "primitive[@id='B']\"/>\n"
            "  <change operation=\"create\" path=\"/cib/configuration/resources/group[@id='G']\" "
            "position=\"0\">\n"
            "    <primitive id=\"C\" type=\"Dummy\"/>\n"
            "  </change>\n"
            "</diff>\n");
  EXPECT_EQ(patch_between(with_resources("<primitive id='A' type='x' class='ocf'/>"),
                          with_resources("<primitive id='A' type='y'/>")),
            "<diff format=\"2\">\n"
            "  <change operation=\"modify\" path=\"/cib/configuration/resources/"
            "primitive[@id='A']\">\n"
            "    <change-list>\n"
            "      <change-attr name=\"class\" operation=\"unset\"/>\n"
            "      <change-attr name=\"type\" operation=\"set\" value=\"y\"/>\n"
            "    </change-list>\n"
            "    <change-result>\n"
            "      <primitive id=\"A\" type=\"y\"/>\n"
            "    </change-result>\n"
            "  </change>\n"
            "</diff>\n");
  EXPECT_EQ(patch_between(with_resources("<group id='G'/>"), with_resources("<group id='G'/>")),
            "");
}

/// The root's attributes are changed as a whole, its counters among them.
TEST(Patch, LeavesTheVersionWhereItNamesNone) {
  const Document before = with_resources("");
  const std::string patch = patch_between(before, with_resources("", " cib-last-written='later'"));
  Document newer = before;
  newer.set_version({0, 7, 0});
  const auto result = patched(newer, patch);
  ASSERT_TRUE(result) << result.error().context;
  EXPECT_EQ(result->version(), newer.version());
  EXPECT_EQ(result->attribute("cib-last-written"), "later");
}

TEST(Patch, NamesWhatDoesNotFit) {
  Document newer = with_resources(group("AB"));
  newer.set_version({0, 4, 0});
  const Document before = with_resources(group("A"));
  const auto outdated = patched(newer, patch_between(before, newer));
  ASSERT_FALSE(outdated);
  EXPECT_EQ(outdated.error().code, make_error_code(Errc::conflict));
  EXPECT_THAT(outdated.error().context, HasSubstr("for configuration version 0.3"));

  const auto elsewhere =
      patched(with_resources(""), patch_between(before, with_resources(group("AB"))));
  ASSERT_FALSE(elsewhere);
  EXPECT_THAT(elsewhere.error().context,
              testing::AllOf(HasSubstr("patch: /cib/configuration/resources/group"),
                             HasSubstr("does not exist")));
}

TEST(Patch, RefusesWhatIsNoPatch) {
  const Document document = with_resources(group("A"));
  const std::string in_group = "path=\"/cib/configuration/resources/group[@id='G']\"";
  for (const std::string& wrong :
       {std::string("no XML"), std::string("<cib/>"), std::string("<diff format='1'/>"),
        "<diff format='2'><change operation='turn' " + in_group + "/></diff>",
        "<diff format='2'><change operation='create' " + in_group + "/></diff>",
        "<diff format='2'><change operation='modify' " + in_group + "/></diff>",
        std::string("<diff format='2'><change operation='delete' path='/cib'/></diff>"),
        std::string("<diff format='2'><change operation='move' path='/cib'/></diff>"),
        std::string("<diff format='2'><change operation='delete' path='cib'/></diff>")}) {
    const auto result = patched(document, wrong);
    ASSERT_FALSE(result) << wrong;
    EXPECT_EQ(result.error().code, make_error_code(Errc::invalid_input)) << wrong;
  }
}

TEST(Patch, OutlivesAPlaceThatTheSamePatchRemoves) {
  const std::string in_group = "path=\"/cib/configuration/resources/group[@id='G']\"";
  EXPECT_FALSE(patched(with_resources(group("A")),
                       "<diff format='2'><change operation='create' position='0' " + in_group +
                           "><primitive id='B'/></change><change operation='delete' " + in_group +
                           "/></diff>"));
}

/// crm_diff, where it is installed, must read our patches and write what we read.
class PacemakersCrmDiff : public testing::Test {
 protected:
  void SetUp() override {
    if (std::system("command -v /usr/sbin/crm_diff >/dev/null") != 0) {
      GTEST_SKIP() << "crm_diff is not installed";
    }
    std::filesystem::create_directory(directory_);
  }
  void TearDown() override { std::filesystem::remove_all(directory_); }

  std::string file(const std::string& name, const std::string& text) const {
    std::ofstream(directory_ / name) << text;
    return (directory_ / name).string();
  }
  std::string output_of(const std::string& arguments) const {
    const std::string out = (directory_ / "out").string();
    const int ignored = std::system(("/usr/sbin/crm_diff " + arguments + " >" + out).c_str());
    std::stringstream text;
    text << std::ifstream(out).rdbuf();
    return ignored == -1 ? "" : text.str();
  }

 private:
  std::filesystem::path directory_ =
      std::filesystem::temp_directory_path() / ("mainstay_patch_" + std::to_string(::getpid()));
};

TEST_F(PacemakersCrmDiff, MakesOfOurPatchesWhatWeMake) {
  for (const auto& [before, after] : pairs()) {
    const std::string patch = patch_between(before, after);
    const auto theirs = Document::parse(
        output_of("--original " + file("old", before.text()) + " --patch " + file("patch", patch)),
        "crm_diff");
    ASSERT_TRUE(theirs) << patch;
    EXPECT_EQ(theirs->configuration_text(), after.configuration_text()) << patch;
  }
}

TEST_F(PacemakersCrmDiff, WritesPatchesThatWeRead) {
  for (const auto& [before, after] : pairs()) {
    const std::string patch = output_of("--no-version --original " + file("old", before.text()) +
                                        " --new " + file("new", after.text()));
    const auto ours = patched(before, patch);
    ASSERT_TRUE(ours) << ours.error().context << "\n" << patch;
    EXPECT_EQ(ours->configuration_text(), after.configuration_text()) << patch;
  }
}

}  // namespace
}  // namespace mainstay::cib
