// SPDX-License-Identifier: Apache-2.0
// Configurations put on disk by the real mainstay-cib-writer.
#include "core/node/cib_writer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <vector>

#include <boost/asio/io_context.hpp>

#include "core/cib_store/cib_store.h"
#include "core/os/linux/linux_system.h"

namespace mainstay::node {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class Writer : public testing::Test {
 public:
  Writer() {
    std::string pattern = (std::filesystem::temp_directory_path() / "mainstay-cib-XXXXXX").string();
    directory_ = ::mkdtemp(pattern.data());
    lock_ = *cib_store::lock_directory(directory_);
    writer_.emplace(linux_.parts(),
                    CibWriter::Place{MAINSTAY_PROGRAM_DIRECTORY "/mainstay-cib-writer", directory_,
                                     lock_.get()},
                    [this](const cib::Version& version, const std::optional<Error>& error) {
                      done_.push_back(error ? error->context : version.text());
                    });
  }
  ~Writer() override { std::filesystem::remove_all(directory_); }

  void store(std::uint64_t epoch) {
    cib::Document document;
    document.set_version({0, epoch, 0});
    writer_->store({document.version(), document.configuration_text()});
  }
  void keep_aside() {
    writer_->keep_aside(cib::Document().configuration_text(), [this](const auto& path) {
      done_.push_back(path ? *path : path.error().context);
    });
  }

  boost::asio::io_context io_;
  os::LinuxSystem linux_{io_};
  UniqueFd lock_;
  std::string directory_;
  std::optional<CibWriter> writer_;
  std::vector<std::string> done_;
};

TEST_F(Writer, KeepsAsideBeforeItReplacesWhatWasThere) {
  store(1);
  store(2);
  store(3);
  keep_aside();
  EXPECT_THAT(done_, ElementsAre()) << "the caller does not wait for the disk";
  io_.run();
  EXPECT_THAT(done_, ElementsAre("0.1.0", directory_ + "/cib-aside-1.xml", "0.3.0"));
  EXPECT_TRUE(std::filesystem::exists(directory_ + "/cib-aside-1.xml"));
  const auto loaded = cib_store::load_newest(system_files(), directory_);
  ASSERT_TRUE(loaded);
  EXPECT_EQ(loaded->document.version().epoch, 3U);
}

TEST_F(Writer, ReplacesAHungProcessAndAllowsASlowOneMoreTime) {
  const std::string program = directory_ + "/writer";
  std::ofstream(program) << "#!/bin/sh\nmkdir \"$0.hung\" 2>/dev/null && kill -STOP $$\nsleep 0.3\n"
                            "exec " MAINSTAY_PROGRAM_DIRECTORY "/mainstay-cib-writer \"$@\"\n";
  std::filesystem::permissions(program, std::filesystem::perms::owner_all);
  writer_.reset();
  writer_.emplace(linux_.parts(), CibWriter::Place{program, directory_, lock_.get(), Duration{100}},
                  [this](const cib::Version& version, const std::optional<Error>& error) {
                    done_.push_back(error ? error->context : version.text());
                  });
  store(1);
  io_.run_for(std::chrono::seconds(60));
  EXPECT_THAT(done_, ElementsAre("0.1.0"));
  EXPECT_EQ(cib_store::load_newest(system_files(), directory_)->document.version().epoch, 1U);
}

TEST_F(Writer, SaysWhatCouldNotBeKept) {
  std::filesystem::remove_all(directory_);
  for (std::size_t count = 0; count < CibWriter::kMaxAsides + 2; ++count) {
    keep_aside();
  }
  ASSERT_EQ(done_.size(), 1U) << "one runs, and so many wait";
  EXPECT_THAT(done_[0], HasSubstr("has not finished writing 10 earlier"));
  store(1);
  io_.run();
  ASSERT_EQ(done_.size(), CibWriter::kMaxAsides + 3);
  EXPECT_THAT(done_[1], HasSubstr("No such file or directory"));
  EXPECT_THAT(done_.back(), HasSubstr("No such file or directory"));
}

}  // namespace
}  // namespace mainstay::node
