// SPDX-License-Identifier: Apache-2.0
#include "core/cli/nodes/journals.h"

#include <unistd.h>

#include <algorithm>
#include <optional>
#include <sstream>
#include <string_view>

#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/cli/context/remote_session.h"
#include "core/cli/nodes/cluster_hosts.h"
#include "core/cli/nodes/root_service.h"
#include "core/report/journal/journal.h"

namespace mainstay::cli {

namespace {

constexpr std::string_view kJournalSocket = "/run/mainstay-gate/journals.sock";
constexpr std::chrono::seconds kJournalTimeout{20};
constexpr std::size_t kMaxPeriod = 4096;
constexpr std::size_t kMaxJournals = 64UL << 20U;

/// People wait for it: a host that is off must not hold up what the others tell.
std::vector<RemoteOutcome> ask_hosts_directly(const Strings& hosts, const NodeCommand& order) {
  return do_everywhere(hosts, order,
                       {.connect_timeout = std::chrono::seconds(2),
                        .timeout = std::chrono::seconds(15),
                        .max_output = kMaxProcessOutput});
}

/// Nothing: there is no such service, or not for this user.
std::optional<std::string> ask_journal_service(const std::string& order) {
  auto answer = ask_root_service(kJournalSocket, order, kJournalTimeout, kMaxJournals);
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
  const auto answer = is_root ? std::nullopt : ask_journal_service(encode(order).value_or(""));
  if (answer) {
    return outcomes_in(*answer);
  }
  // At a terminal, a user's own ssh may lead to the others.
  return ask_hosts_directly(
      is_root || !is_remote_session() ? hosts_of_cluster() : Strings{host_name()}, order);
}

}  // namespace

std::map<std::string, std::string> journals_of_cluster(const NodeCommand& order) {
  std::map<std::string, std::string> journals;
  for (RemoteOutcome& outcome : outcomes_of(order)) {
    if (outcome.error) {
      print_warning(outcome.error->context);
    }
    if (const std::string cut = report::note_truncation(outcome.host, outcome.output);
        !cut.empty()) {
      print_warning(cut);
    }
    if (!outcome.error || !outcome.output.empty()) {
      journals[outcome.host] = std::move(outcome.output);
    }
  }
  return journals;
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
  for (const RemoteOutcome& outcome : ask_hosts_directly(hosts_of_cluster(), *order)) {
    print(outcome.host + " " +
          encode(HostOutcome{0, outcome.output, outcome.error ? outcome.error->context : ""}) +
          "\n");
  }
  return kDone;
}

}  // namespace mainstay::cli
