// SPDX-License-Identifier: Apache-2.0
#include "core/base/log_outlet.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <string>

#include "core/base/child_process.h"

namespace mainstay {
namespace {

std::string line(int number) {
  return "<6>line " + std::to_string(number) + " " + std::string(1000, '.') + "\n";
}

/// What can be read without waiting.
std::string read_now(int fd) {
  ::fcntl(fd, F_SETFL, O_NONBLOCK);
  std::string text;
  std::array<char, 65536> buffer{};
  for (ssize_t n = 0; (n = ::read(fd, buffer.data(), buffer.size())) > 0;) {
    text.append(buffer.data(), static_cast<std::size_t>(n));
  }
  return text;
}

/// Far more lines than the reader's side and the outlet take; all that arrives, once it is read.
std::string flood(int written, int read) {
  constexpr int kLines = 3000;
  LogOutlet outlet(written);
  for (int number = 0; number < kLines; ++number) {
    outlet.write(line(number));
  }
  std::string arrived;
  for (std::string more = read_now(read); !more.empty(); more = read_now(read)) {
    arrived += more;
    outlet.flush();
  }
  outlet.write("<6>after it\n");
  return arrived + read_now(read);
}

void expect_whole_lines_and_a_count(std::string text) {
  int arrived = 0;
  for (; text.starts_with(line(arrived)); ++arrived) {
    text.erase(0, line(arrived).size());
  }
  EXPECT_GT(arrived, 200);
  EXPECT_EQ(text, "<4>the log reader did not keep up: " + std::to_string(3000 - arrived) +
                      " lines were dropped here\n<6>after it\n");
}

TEST(LogOutlet, KeepsAndCountsWhatAPipeDoesNotTake) {
  const auto pipe = make_pipe();
  ASSERT_TRUE(pipe);
  expect_whole_lines_and_a_count(flood(pipe->write.get(), pipe->read.get()));
  EXPECT_EQ(::fcntl(pipe->write.get(), F_GETFL) & O_NONBLOCK, 0) << "others write there too";
}

TEST(LogOutlet, KeepsAndCountsWhatTheJournalDoesNotTake) {
  std::array<int, 2> ends{};
  ASSERT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), 0);
  const UniqueFd journal(ends[0]);
  const UniqueFd ours(ends[1]);
  expect_whole_lines_and_a_count(flood(ours.get(), journal.get()));
}

TEST(LogOutlet, OutlivesAJournalThatIsGone) {
  std::array<int, 2> ends{};
  ASSERT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), 0);
  const UniqueFd ours(ends[1]);
  ::close(ends[0]);
  LogOutlet outlet(ours.get());
  outlet.write("<6>nobody hears this\n");  // SIGPIPE would end the test
  outlet.flush();
}

TEST(LogOutlet, ReconnectsToAJournalThatWasStoppedAndStarted) {
  std::array<int, 2> ends{};
  ASSERT_EQ(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
  const UniqueFd stream(ends[0]);
  ::close(ends[1]);
  const std::string path = testing::TempDir() + "journal-" + std::to_string(::getpid());
  LogOutlet outlet(stream.get(), path);
  outlet.write("<5>while it was stopped\n");

  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  const UniqueFd journal(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0));
  ASSERT_EQ(::bind(journal.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
  ASSERT_EQ(::listen(journal.get(), 1), 0);
  outlet.write("<5>afterwards\n");
  const UniqueFd accepted(::accept(journal.get(), nullptr, nullptr));
  ::unlink(path.c_str());
  EXPECT_EQ(read_now(accepted.get()),
            "unit_base\n\n6\n1\n0\n0\n0\n<5>while it was stopped\n<5>afterwards\n");
}

}  // namespace
}  // namespace mainstay
