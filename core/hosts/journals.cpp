// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/journals.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <optional>
#include <sstream>
#include <string_view>

#include "core/base/format.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/client/held_signals.h"
#include "core/client/remote_session.h"
#include "core/history/events.h"
#include "core/history/journal.h"
#include "core/hosts/cluster_hosts.h"
#include "core/hosts/root_service.h"

namespace mainstay::cli {

namespace {

constexpr std::string_view kJournalSocket = "/run/mainstay-gate/journals.sock";
constexpr std::chrono::seconds kJournalTimeout{20};
constexpr std::size_t kMaxPeriod = 4096;
constexpr std::size_t kMaxJournals = 64UL << 20U;

/// A user waits for the output, so a host that is off must not delay that of the others.
std::vector<RemoteOutcome> query_hosts_directly(const Strings& hosts, const NodeCommand& order) {
  return do_everywhere(hosts, order,
                       {.connect_timeout = std::chrono::seconds(2),
                        .timeout = std::chrono::seconds(15),
                        .max_output = kMaxProcessOutput});
}

/// Nothing: there is no such service, or not for this user.
std::optional<std::string> query_journal_service(const std::string& order) {
  auto answer = query_root_service(kJournalSocket, order, kJournalTimeout, kMaxJournals);
  if (answer && answer->size() >= kMaxJournals) {
    print_warning(
        "the combined journals exceed the size limit, so some nodes are omitted. Choose a shorter "
        "period with --since and --until");
  }
  return answer;
}

/// Lines of serve_journals().
std::vector<RemoteOutcome> outcomes_in(const std::string& answer) {
  std::vector<RemoteOutcome> outcomes;
  std::istringstream lines(answer);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t space = std::min(line.find(' '), line.size());
    const auto outcome = decode_host_outcome(std::string_view(line).substr(space));
    if (outcome) {
      outcomes.push_back(
          {.host = line.substr(0, space),
           .error = outcome->complaints.empty()
                        ? std::nullopt
                        : std::optional(fail(Errc::unavailable, outcome->complaints)),
           .output = outcome->output,
           .complaints = {}});
    }
  }
  return outcomes;
}

std::vector<RemoteOutcome> outcomes_of(const NodeCommand& order) {
  const bool is_root = ::geteuid() == 0;
  const auto answer = is_root ? std::nullopt : query_journal_service(encode(order).value_or(""));
  if (answer) {
    return outcomes_in(*answer);
  }
  // At a terminal, a user's own ssh may lead to the others.
  return query_hosts_directly(
      is_root || !is_remote_session() ? hosts_of_cluster() : Strings{host_name()}, order);
}

/// The same moment on all nodes, whatever their time zones.
std::string journal_argument(WallTime time) {
  const auto count = std::max<Duration::rep>(time.time_since_epoch().count(), 1);
  return formatted("@{}.{:03}", count / 1000, count % 1000);
}

/// Returns false if the input has ended first.
bool relay_lines(int input, const HeldSignals& signals,
                 const std::function<void(const std::string&)>& on_lines) {
  std::array<pollfd, 3> watched{
      {{input, POLLIN, 0}, {signals.fd(), POLLIN, 0}, {STDOUT_FILENO, 0, 0}}};
  std::array<char, 65536> piece{};
  std::string pending;
  while (pending.size() < report::kMaxJournalBytes) {
    if (::poll(watched.data(), watched.size(), -1) < 0) {
      continue;
    }
    if (signals.take() || watched[2].revents != 0) {
      return true;
    }
    const ssize_t got = ::read(input, piece.data(), piece.size());
    if (got <= 0) {
      break;
    }
    pending.append(piece.data(), static_cast<std::size_t>(got));
    const std::size_t whole = pending.rfind('\n') + 1;
    on_lines(pending.substr(0, whole));
    pending.erase(0, whole);
  }
  return false;
}

}  // namespace

ClusterJournals journals_of_cluster(const std::string& verb, WallTime since,
                                    std::optional<WallTime> until) {
  ClusterJournals journals;
  for (RemoteOutcome& outcome :
       outcomes_of({verb, {journal_argument(since), until ? journal_argument(*until) : ""}})) {
    if (outcome.error) {
      journals.warnings.push_back(outcome.error->context);
    }
    if (std::string cut = report::note_truncation(outcome.host, outcome.output); !cut.empty()) {
      journals.warnings.push_back(std::move(cut));
    }
    if (!outcome.error || !outcome.output.empty()) {
      journals.by_node[outcome.host] = std::move(outcome.output);
    }
  }
  return journals;
}

Result<WallTime> journal_time(const std::string& text) {
  const auto parsed = run_captured(
      {"systemd-analyze", "timestamp", "--", report::journal_moment(text, local_now())});
  if (!parsed) {
    return parsed.error();
  }
  const std::size_t mark = parsed->output.rfind('@');  // "UNIX seconds: @1766584800.123456"
  if (parsed->exit_status != 0 || mark == std::string::npos) {
    return fail(Errc::invalid_input, "'" + text +
                                         "' is not a valid time. Use a time such as 'yesterday "
                                         "22:00', '2026-01-31 14:05' or '7 days ago'");
  }
  std::string_view rest = std::string_view(parsed->output).substr(mark + 1);
  std::string_view number = take_until(rest, '\n');
  const std::uint64_t seconds = report::logged_number(take_until(number, '.'));
  return WallTime(Duration(seconds * 1000 + report::logged_number(number.substr(0, 3))));
}

Status follow_journal(WallTime since, const std::function<void(const std::string&)>& on_lines) {
  auto pipe = make_pipe();
  if (!pipe) {
    return pipe.error();
  }
  const HeldSignals signals;
  const auto child =
      start_child({.arguments = {"journalctl", "--follow", "--lines=all", "--all",
                                 "--priority=notice", "--output=short-unix", "--unit=mainstayd",
                                 "--since=" + journal_argument(since)},
                   .search_path = true,
                   .fds = {{pipe->write.get(), STDOUT_FILENO}}});
  if (!child) {
    return child.error();
  }
  pipe->write = {};
  const bool was_ended = relay_lines(pipe->read.get(), signals, on_lines);
  ::kill(*child, SIGKILL);
  wait_for_child(*child);
  if (!was_ended) {
    return fail(Errc::unavailable,
                "cannot follow the journal: journalctl has exited. Run the command as root or as a "
                "member of systemd-journal");
  }
  return Done{};
}

int serve_journals(const Invocation& /*invocation*/) {
  const auto text = read_file("-", kMaxPeriod);
  const auto action = text ? decode_host_action(*text) : Result<HostAction>(text.error());
  const auto* const order = action ? std::get_if<NodeCommand>(&*action) : nullptr;
  if (order == nullptr || (order->verb != "journal" && order->verb != "audit")) {
    return print_error(
        action ? fail(Errc::permission_denied,
                      "request denied: this service accepts only 'journal' and 'audit' requests")
               : action.error());
  }
  for (const RemoteOutcome& outcome : query_hosts_directly(hosts_of_cluster(), *order)) {
    print(outcome.host + " " +
          encode(HostOutcome{0, outcome.output, outcome.error ? outcome.error->context : ""}) +
          "\n");
  }
  return kDone;
}

}  // namespace mainstay::cli
