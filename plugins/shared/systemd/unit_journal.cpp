// SPDX-License-Identifier: Apache-2.0
// Reads the journal by libsystemd.
#include "plugins/shared/systemd/unit_journal.h"

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-journal.h>

#include <algorithm>
#include <array>
#include <memory>
#include <ranges>
#include <string_view>

#include "core/base/number.h"
#include "core/base/unique_fd.h"

namespace mainstay::systemd {
namespace {

using std::chrono::microseconds;
using std::chrono::milliseconds;

constexpr std::size_t kMaxLines = 20;
constexpr std::size_t kMaxCause = 500;
constexpr int kError = 3;
constexpr std::string_view kJournald = "/run/systemd/journal/io.systemd.journal";

/// journald replies when it has processed everything that was written before the request.
void await_journald(std::chrono::steady_clock::time_point deadline) {
  constexpr std::string_view kCall = R"({"method":"io.systemd.Journal.Synchronize"})";
  const UniqueFd fd(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  kJournald.copy(static_cast<char*>(address.sun_path), kJournald.size());
  if (::connect(fd.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      ::send(fd.get(), kCall.data(), kCall.size() + 1, MSG_NOSIGNAL) <
          0) {  // the 0 ends the message
    return;
  }
  const auto left =
      std::chrono::duration_cast<milliseconds>(deadline - std::chrono::steady_clock::now());
  pollfd answer{fd.get(), POLLIN, 0};
  ::poll(&answer, 1, static_cast<int>(std::max(left, milliseconds(0)).count()));
}

std::string field(sd_journal* journal, std::string_view name) {
  const void* data = nullptr;
  std::size_t size = 0;
  if (::sd_journal_get_data(journal, std::string(name).c_str(), &data, &size) < 0) {
    return {};
  }
  const std::string_view text(static_cast<const char*>(data), size);
  return std::string(text.substr(std::min(text.size(), name.size() + 1)));
}

std::vector<JournalLine> read_back(sd_journal* journal, microseconds since) {
  std::vector<JournalLine> lines;
  ::sd_journal_seek_tail(journal);
  while (lines.size() < kMaxLines && ::sd_journal_previous(journal) > 0) {
    std::uint64_t time = 0;
    if (::sd_journal_get_realtime_usec(journal, &time) < 0 ||
        time < static_cast<std::uint64_t>(since.count())) {
      break;
    }
    JournalLine line;
    line.priority = leading_number<int>(field(journal, "PRIORITY")).value_or(line.priority);
    line.text = field(journal, "MESSAGE");
    lines.push_back(std::move(line));
  }
  std::reverse(lines.begin(), lines.end());
  return lines;
}

bool may_hold_secret(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(),
                 [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
  constexpr std::array<std::string_view, 11> kWords{
      "passw",  "passphrase", "pwd",    "secret",     "_token",     "token=",
      "bearer", "credential", "apikey", "access_key", "private key"};
  const std::size_t address = text.find("://");
  return std::any_of(kWords.begin(), kWords.end(),
                     [&](std::string_view word) { return text.contains(word); }) ||
         (address != std::string::npos && text.find('@', address) != std::string::npos);
}

}  // namespace

std::vector<JournalLine> newest_lines(const std::string& unit, microseconds since,
                                      std::chrono::steady_clock::time_point deadline) {
  if (std::chrono::steady_clock::now() < deadline) {
    await_journald(deadline);
  }
  sd_journal* opened = nullptr;
  if (::sd_journal_open(&opened, SD_JOURNAL_LOCAL_ONLY | SD_JOURNAL_SYSTEM) < 0) {
    return {};
  }
  const std::unique_ptr<sd_journal, void (*)(sd_journal*)> journal(opened, ::sd_journal_close);
  if (::sd_journal_add_match(journal.get(), ("_SYSTEMD_UNIT=" + unit).c_str(), 0) < 0) {
    return {};
  }
  return read_back(journal.get(), since);
}

std::string cause_in(const std::vector<JournalLine>& lines) {
  const bool marked = std::any_of(lines.begin(), lines.end(),
                                  [](const JournalLine& line) { return line.priority <= kError; });
  std::string cause;
  for (const JournalLine& line : lines | std::views::reverse) {
    if ((marked && line.priority > kError) || line.text.empty() || may_hold_secret(line.text)) {
      continue;
    }
    if (!cause.empty() && cause.size() + line.text.size() >= kMaxCause) {
      break;
    }
    cause.insert(0, line.text.substr(0, kMaxCause) + (cause.empty() ? "" : " "));
  }
  std::replace_if(
      cause.begin(), cause.end(), [](char c) { return c >= 0 && c < ' '; }, ' ');
  return cause;
}

}  // namespace mainstay::systemd
