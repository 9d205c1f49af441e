// SPDX-License-Identifier: Apache-2.0
#include "core/cib_store/cib_store.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "core/base/child_process.h"
#include "core/cib/accepted.h"
#include "core/cib_store/external_edit.h"

namespace {
std::vector<ino_t> synced_inodes;  // NOLINT(*-avoid-non-const-global-variables): fsync() fills it
}  // namespace

/// Records each call, because only a power failure would show that one is missing.
extern "C" int fsync(int fd) {
  struct stat file {};
  ::fstat(fd, &file);
  synced_inodes.push_back(file.st_ino);
  return static_cast<int>(::syscall(SYS_fsync, fd));
}

namespace mainstay::cib_store {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

class CibStore : public testing::Test {
 protected:
  CibStore() {
    std::string pattern = (fs::temp_directory_path() / "mainstay-store-XXXXXX").string();
    directory_ = ::mkdtemp(pattern.data());
  }
  ~CibStore() override { fs::remove_all(directory_); }

  /// Writes a generation whose epoch is `epoch`.
  void write(std::uint64_t epoch, int keep = 10) {
    cib::Document document;
    document.set_version({0, epoch, 0});
    const auto written =
        write_generation(system_files(), directory_, document.configuration_text(), keep);
    ASSERT_TRUE(written) << written.error().context;
  }
  std::string path(const std::string& name) const { return directory_ + "/" + name; }
  std::string content(const std::string& name) const {
    std::ifstream file(path(name));
    return {std::istreambuf_iterator<char>(file), {}};
  }
  void overwrite(const std::string& name, const std::string& text) const {
    std::ofstream(path(name), std::ios::trunc) << text;
  }
  void damage_with_copy(const std::string& text) const {
    overwrite("cib.xml", text);
    overwrite("cib-last.xml", text);
  }

  std::string directory_;
};

TEST_F(CibStore, StartsEmptyWithoutAnyFile) {
  const auto loaded = load_newest(system_files(), directory_);
  ASSERT_TRUE(loaded);
  EXPECT_EQ(loaded->document.version().epoch, 0U);
  EXPECT_THAT(loaded->notices, IsEmpty());
}

TEST_F(CibStore, RemovesAValueFromTheCheckpointsWhenItBecomesASecret) {
  for (const std::string value : {"hunter1", "hunter2", "lrm://"}) {
    const auto document = cib::Document::parse(
        R"(<cib epoch="1"><configuration><resources><primitive id="A" class="lsb" type="a">)"
        R"(<instance_attributes id="set"><nvpair id="user" name="user" value="admin"/>)"
        R"(<nvpair id="pw" name="password" value=")" +
            value + R"("/></instance_attributes></primitive></resources></configuration></cib>)",
        "test");
    ASSERT_TRUE(write_generation(system_files(), directory_,
                                 document->configuration_text() + "<!-- a note -->\n", 10));
  }
  for (const auto& file : fs::directory_iterator(directory_)) {
    EXPECT_THAT(content(file.path().filename()), testing::Not(HasSubstr("hunter")));
  }
  EXPECT_THAT(content("cib-1.xml"), HasSubstr("</cib>\n<!-- a note -->\n"));
  const auto first = load_generation(system_files(), path("cib-1.xml"));
  ASSERT_TRUE(first) << first.error().context;
  EXPECT_THAT(first->document.text(), HasSubstr("admin"));
}

TEST_F(CibStore, GivesBackTheNewestGeneration) {
  write(1);
  write(2);
  const auto loaded = load_newest(system_files(), directory_);
  ASSERT_TRUE(loaded) << loaded.error().context;
  EXPECT_EQ(loaded->document.version().epoch, 2U);
  EXPECT_THAT(loaded->notices, IsEmpty());
  EXPECT_EQ(fs::status(path("cib.xml")).permissions(),
            fs::perms::owner_read | fs::perms::owner_write);
}

TEST_F(CibStore, KeepsWhichConfigurationAQuorumHad) {
  cib::Document document;
  document.set_version({2, 12, 5});
  ASSERT_TRUE(write_generation(system_files(), directory_,
                               cib::with_accepted(document.configuration_text(), {44, {2, 10, 0}}),
                               3));
  const auto loaded = load_newest(system_files(), directory_);
  ASSERT_TRUE(loaded) << loaded.error().context;
  EXPECT_EQ(loaded->document.version().epoch, 12U);
  EXPECT_EQ(loaded->accepted, (cib::Accepted{44, {2, 10, 0}}));
}

TEST_F(CibStore, KeepsSoManyOldGenerations) {
  for (std::uint64_t epoch = 1; epoch <= 8; ++epoch) {
    write(epoch, 3);
  }
  std::size_t files = 0;
  for ([[maybe_unused]] const auto& entry : fs::directory_iterator(directory_)) {
    ++files;
  }
  EXPECT_EQ(files, 6U);  // with cib-last.xml and cib.xml.sig
}

TEST_F(CibStore, FindsEveryTruncationAndSaysSo) {
  write(1);
  write(2);
  const std::string whole = content("cib.xml");
  for (std::size_t size = 0; size < whole.size(); ++size) {
    damage_with_copy(whole.substr(0, size));
    const auto loaded = load_newest(system_files(), directory_);
    ASSERT_TRUE(loaded) << size;
    ASSERT_EQ(loaded->document.version().epoch, 1U) << size;
    ASSERT_THAT(loaded->notices, SizeIs(1)) << size;
    ASSERT_THAT(loaded->notices.front(), HasSubstr("damaged")) << size;
  }
}

TEST_F(CibStore, FindsEveryChangedByte) {
  write(1);
  write(2);
  const std::string whole = content("cib.xml");
  for (std::size_t at = 0; at < whole.size(); ++at) {
    std::string damaged = whole;
    damaged[at] = static_cast<char>(damaged[at] ^ 0x20);
    damage_with_copy(damaged);
    const auto loaded = load_newest(system_files(), directory_);
    ASSERT_TRUE(loaded) << at;
    ASSERT_EQ(loaded->document.version().epoch, 1U) << at;
  }
}

TEST_F(CibStore, RefusesWhenNothingIsGood) {
  write(1);
  damage_with_copy("<cib");
  const auto loaded = load_newest(system_files(), directory_);
  ASSERT_FALSE(loaded);
  EXPECT_EQ(loaded.error().code, Errc::corrupt);
  EXPECT_THAT(loaded.error().context, HasSubstr("cib.xml"));
  EXPECT_THAT(loaded.error().context, HasSubstr("Restore a file"));
}

TEST_F(CibStore, SurvivesACrashBeforeTheRename) {
  write(1);
  overwrite("cib.xml.new", "<cib half");  // what a crash in the middle of a write leaves
  fs::create_hard_link(path("cib.xml"), path("cib-1.xml"));
  const auto loaded = load_newest(system_files(), directory_);
  ASSERT_TRUE(loaded);
  EXPECT_EQ(loaded->document.version().epoch, 1U);
  EXPECT_THAT(loaded->notices, IsEmpty());
  write(2);
  EXPECT_EQ(load_newest(system_files(), directory_)->document.version().epoch, 2U);
}

TEST_F(CibStore, SaysWhyItCannotWrite) {
  const auto written = write_generation(system_files(), directory_ + "/nowhere", "<cib/>", 1);
  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().code, std::errc::no_such_file_or_directory);
}

TEST_F(CibStore, DoesNotTakeAnUnreadableDirectoryForAnEmptyOne) {
  overwrite("file", "x");
  const auto loaded = load_newest(system_files(), path("file"));
  ASSERT_FALSE(loaded);
  EXPECT_EQ(loaded.error().code, std::errc::not_a_directory);
}

// Steps of a write in their order, ended after each: what was there before must still load.
TEST_F(CibStore, SurvivesAnEndAfterEveryStep) {
  write(1);
  write(2);
  const std::string newer = content("cib.xml");
  write(1);
  const auto epoch = [&] {
    const auto loaded = load_newest(system_files(), directory_);
    EXPECT_TRUE(loaded && loaded->notices.empty());
    return loaded ? loaded->document.version().epoch : 0;
  };
  for (const std::size_t written : {std::size_t{0}, newer.size() / 2, newer.size()}) {
    overwrite("cib.xml.new", newer.substr(0, written));
    EXPECT_EQ(epoch(), 1U) << written;
  }
  fs::create_hard_link(path("cib.xml"), path("cib-7.xml"));
  EXPECT_EQ(epoch(), 1U);
  fs::rename(path("cib.xml.new"), path("cib.xml"));
  EXPECT_EQ(epoch(), 2U);
}

TEST_F(CibStore, NeverLoadsWhatWasPutAside) {
  const auto aside = keep_aside(system_files(), directory_, cib::Document().configuration_text());
  ASSERT_TRUE(aside);
  EXPECT_TRUE(fs::exists(*aside));
  write(5);
  damage_with_copy("");
  EXPECT_FALSE(load_newest(system_files(), directory_));
}

// A daemon was killed while its writer still worked: the next one waits for the writer's end.
TEST_F(CibStore, IsLockedAsLongAsAWriterLives) {
  auto lock = lock_directory(directory_);
  ASSERT_TRUE(lock);
  const auto pipe = make_pipe();
  ASSERT_TRUE(pipe);
  // It ends when its standard input does.
  const auto writer = start_child(
      {.arguments = {"/bin/cat"}, .fds = {{pipe->read.get(), STDIN_FILENO}, {lock->get(), 3}}});
  ASSERT_TRUE(writer);
  lock->reset();
  const UniqueFd other(::open(directory_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  EXPECT_NE(::flock(other.get(), LOCK_EX | LOCK_NB), 0);
  ::kill(*writer, SIGTERM);
  const auto next = lock_directory(directory_);
  EXPECT_TRUE(next);
  wait_for_child(*writer);
}

TEST_F(CibStore, KeepsACopyOfDamagedFiles) {
  write(1);
  damage_with_copy("<cib");
  ASSERT_FALSE(load_newest(system_files(), directory_));
  EXPECT_EQ(copy_damaged(system_files(), directory_).value_or(""), path("damaged"));
  write(2);
  EXPECT_EQ(content("damaged/cib.xml"), "<cib");
}

class ExternalEdit : public CibStore {
 protected:
  using Outcome = Reconciled::Outcome;

  static std::string edited(int epoch) {
    return "<cib admin_epoch='0' epoch='" + std::to_string(epoch) +
           "' num_updates='3'><configuration><crm_config/><nodes><node id='1' uname='edited'/>"
           "</nodes><resources/><constraints/></configuration>"
           "<status><node_state id='1' uname='stale'/></status></cib>";
  }
  void store_accepted() const {
    cib::Document document;
    document.set_version(kAccepted.version);
    ASSERT_TRUE(write_generation(system_files(), directory_,
                                 cib::with_accepted(document.configuration_text(), kAccepted), 10));
  }
  Loaded start(Outcome expected) {
    const auto reconciled = reconcile_external_edit(system_files(), directory_);
    EXPECT_TRUE(reconciled && reconciled->outcome == expected);
    result_ = reconciled.value_or(Reconciled{});
    const auto loaded = load_newest(system_files(), directory_);
    EXPECT_TRUE(loaded && loaded->notices.empty());
    return loaded.value_or(Loaded{});
  }

  static constexpr cib::Accepted kAccepted{44, {0, 7, 0}};
  Reconciled result_;
};

TEST_F(ExternalEdit, IsTheConfigurationOfANewNode) {
  overwrite("cib.xml", "\xEF\xBB\xBF" + edited(1) + "\r\n");
  const Loaded loaded = start(Outcome::adopted);
  EXPECT_THAT(loaded.document.text(), HasSubstr("edited"));
  EXPECT_THAT(loaded.document.text(), testing::Not(HasSubstr("stale")));
  EXPECT_EQ(loaded.accepted, cib::Accepted{});
  start(Outcome::unchanged);
}

TEST_F(ExternalEdit, IsNewerThanTheStoredOneWhichBecomesACheckpoint) {
  for (const int epoch : {7, 8}) {
    store_accepted();
    overwrite("cib.xml", edited(epoch));
    const Loaded loaded = start(Outcome::adopted);
    EXPECT_EQ(loaded.document.version().epoch, 8U);
    EXPECT_EQ(loaded.accepted, kAccepted);
    EXPECT_EQ(
        load_generation(system_files(), past_generations(system_files(), directory_)->front().path)
            ->document.version()
            .epoch,
        7U);
    fs::remove_all(directory_);
    fs::create_directory(directory_);
  }
}

TEST_F(ExternalEdit, DescendsFromTheStoredOne) {
  const cib::Lineage stored{{7, 2}};
  ASSERT_TRUE(write_generation(system_files(), directory_,
                               cib::with_lineage(cib::Document().configuration_text(), stored),
                               10));
  overwrite("cib.xml", edited(8));
  EXPECT_TRUE(cib::is_ancestor(stored, start(Outcome::adopted).lineage));
}

TEST_F(ExternalEdit, NeverReplacesTheLastChangeWithAnOlderOrInvalidFile) {
  store_accepted();
  for (const std::string& text :
       {edited(6), std::string("<cib"), std::string(), std::string("<a/>")}) {
    overwrite("cib.xml", text);
    const Loaded loaded = start(Outcome::rejected);
    EXPECT_EQ(loaded.document.version().epoch, 7U);
    EXPECT_EQ(loaded.accepted, kAccepted);
    EXPECT_THAT(content(fs::path(result_.saved).filename()), testing::StartsWith(text));
  }
}

TEST_F(ExternalEdit, WithTheOldDigestRequiresTheRemovalOfTheSignature) {
  store_accepted();
  std::string text = content("cib.xml");
  text.replace(text.find("epoch=\"7\""), 9, "epoch=\"9\"");
  overwrite("cib.xml", text);
  EXPECT_EQ(start(Outcome::rejected).document.version().epoch, 7U);
  overwrite("cib.xml", text);
  fs::remove(path("cib.xml.sig"));
  EXPECT_EQ(start(Outcome::adopted).document.version().epoch, 9U);
}

TEST_F(ExternalEdit, NoTruncationChangesTheConfiguration) {
  store_accepted();
  const std::string whole = content("cib.xml");
  for (std::size_t size = 0; size < whole.size(); size += size + 150 < whole.size() ? 50 : 3) {
    overwrite("cib.xml", whole.substr(0, size));
    ASSERT_TRUE(reconcile_external_edit(system_files(), directory_));
    ASSERT_EQ(content("cib.xml"), whole) << size;
  }
}

TEST_F(ExternalEdit, AStoreOfAnEarlierReleaseGetsItsCopyAndTrustsNoWrongDigest) {
  write(1);
  store_accepted();
  const auto as_earlier_release = [&] {
    fs::remove(path("cib-last.xml"));
    fs::remove(path("cib.xml.sig"));
  };
  as_earlier_release();
  start(Outcome::unchanged);
  EXPECT_EQ(content("cib-last.xml"), content("cib.xml"));
  as_earlier_release();
  overwrite("cib.xml", " " + content("cib.xml"));
  EXPECT_EQ(reconcile_external_edit(system_files(), directory_)->outcome, Outcome::unchanged);
  EXPECT_THAT(load_newest(system_files(), directory_)->notices, SizeIs(1));
}

TEST_F(ExternalEdit, IsComparedWithTheCheckpointsIfTheStoreHasNoCopy) {
  write(6);
  store_accepted();
  fs::remove(path("cib-last.xml"));
  overwrite("cib.xml", edited(5));
  EXPECT_EQ(reconcile_external_edit(system_files(), directory_)->outcome, Outcome::unchanged);
  EXPECT_EQ(load_newest(system_files(), directory_)->document.version().epoch, 6U);
  EXPECT_THAT(load_newest(system_files(), directory_)->notices, SizeIs(1));
  overwrite("cib.xml", edited(6));
  start(Outcome::adopted_in_doubt);
  fs::remove(path("cib-last.xml"));
  overwrite("cib.xml", edited(7));
  start(Outcome::adopted);
}

TEST_F(ExternalEdit, FindsTheCopyOnDiskAfterAPowerFailure) {
  const auto inode = [this](const char* name) {
    struct stat file {};
    EXPECT_EQ(::stat(path(name).c_str(), &file), 0);
    return file.st_ino;
  };
  synced_inodes.clear();
  store_accepted();
  EXPECT_THAT(synced_inodes,
              testing::ElementsAre(inode("cib.xml"), inode("cib-last.xml"), inode(".")));
  const ino_t copy = inode("cib-last.xml");
  synced_inodes.clear();
  start(Outcome::unchanged);
  EXPECT_EQ(inode("cib-last.xml"), copy);
  EXPECT_THAT(synced_inodes, IsEmpty());
}

TEST(Store, BelongsToAClusterUnlessAStandaloneNodeAcceptedIt) {
  auto document = cib::Document::parse(
      "<cib epoch='7' admin_epoch='0' num_updates='0'><configuration><crm_config/><nodes>"
      "<node id='1' uname='a'/><node id='2' uname='b'/></nodes><resources/><constraints/>"
      "</configuration><status/></cib>",
      "test");
  ASSERT_TRUE(document);
  const auto belongs = [&](const cib::Accepted& accepted) {
    return belongs_to_cluster({.document = *document, .accepted = accepted, .notices = {}});
  };
  EXPECT_TRUE(belongs({.ring = 12, .version = {0, 7, 0}}));
  EXPECT_TRUE(belongs({})) << "a store of 0.1.0";
  EXPECT_FALSE(belongs({.ring = 0, .version = {0, 7, 0}}));
  EXPECT_FALSE(belongs_to_cluster({}));
}

}  // namespace
}  // namespace mainstay::cib_store
