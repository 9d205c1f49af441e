// SPDX-License-Identifier: Apache-2.0
// `mainstay events`, `mainstay availability` and `mainstay audit`.
#include "core/history/events.h"

#include <algorithm>
#include <cstdio>

#include "core/base/clock.h"
#include "core/client/acting_user.h"
#include "core/client/invocation.h"
#include "core/client/remote_session.h"
#include "core/commands/groups.h"
#include "core/history/availability.h"
#include "core/history/incident_report.h"
#include "core/hosts/journals.h"
#include "core/ipc/audited_command.h"
#include "core/ipc/daemon_client.h"

namespace mainstay::cli {
namespace {

/// The history matters most when mainstayd does not respond.
constexpr std::chrono::seconds kHistoryStatusTimeout{5};

/// Adds the nodes that are recording, and the restrictions of the user.
Status add_cluster_state(const Invocation& invocation, history::Query& query) {
  auto client = ipc::DaemonClient::connect(invocation.socket);
  auto reply = client ? client->call(ipc::QueryStatus{}, kHistoryStatusTimeout) : client.error();
  if (reply && reply->status && reply->status->synced && !reply->status->stale) {
    query.live = {host_name()};
    for (const model::Member& member : reply->status->view.members) {
      query.live.push_back(member.name);
    }
  }
  // ACLs apply to members of haclient. For other users, the journal's permissions decide.
  const cib::User user = acting_user(user_name());
  if (user.privileged || (reply && reply->detail == ipc::kNothingHidden) ||
      (!reply && !is_remote_session() && std::ranges::count(user.groups, "haclient") == 0)) {
    return Done{};
  }
  if (!reply) {
    return reply.error();
  }
  query.visibility.emplace(
      cib::Document::parse(std::move(reply->cib), "the cluster's CIB").value_or(cib::Document()));
  return Done{};
}

Result<history::Query> history_query(const Invocation& invocation) {
  history::Query query{.since = wall_now() - std::chrono::hours(24),
                       .about = invocation.args,
                       .resource = invocation.value_of("resource"),
                       .node = invocation.value_of("node")};
  if (invocation.has("severity")) {
    const auto severity = history::severity_named(invocation.value_of("severity"));
    if (!severity) {
      return fail(Errc::invalid_input,
                  "'" + invocation.value_of("severity") +
                      "' is not a valid severity. Use info, warning or critical");
    }
    query.severity = *severity;
  }
  if (invocation.has("since")) {
    const auto since = invocation.value_of("since").empty()
                           ? WallTime()
                           : journal_time(invocation.value_of("since"));
    if (!since) {
      return since.error();
    }
    query.since = *since;
  }
  if (!invocation.value_of("until").empty()) {
    const auto until = journal_time(invocation.value_of("until"));
    if (!until) {
      return until.error();
    }
    query.until = *until;
  }
  if (query.until && *query.until < query.since) {
    return fail(Errc::invalid_input,
                "the period ends before it begins. Specify a --since that is earlier than --until");
  }
  const Status added = add_cluster_state(invocation, query);
  return added ? Result<history::Query>(std::move(query)) : added.error();
}

ClusterJournals journals_for(const history::Query& query, const char* verb, Duration before,
                             Duration after) {
  ClusterJournals found = journals_of_cluster(
      verb, query.since - before, query.until ? std::optional(*query.until + after) : std::nullopt);
  for (const std::string& warning : found.warnings) {
    print_warning(warning);
  }
  return found;
}

int print_chronicle(const Invocation& invocation,
                    std::string (*render)(const history::Chronicle&)) {
  auto query = history_query(invocation);
  if (!query) {
    return print_error(query.error());
  }
  // The last checkpoint has the state at the start, and the next heartbeat confirms the end.
  const auto [journals, warnings] =
      journals_for(*query, "journal", history::kCheckpointInterval + history::kHeartbeatInterval,
                   2 * history::kHeartbeatInterval);
  query->warnings = warnings;
  query->now = wall_now();
  print(render(history::Chronicle(journals, std::move(*query))));
  return journals.empty() ? kFailed : kDone;
}

int follow_events(const Invocation& invocation) {
  if (is_remote_session()) {
    return print_error(fail(Errc::permission_denied,
                            "'events --follow' is not available through the REST API or the web "
                            "UI. Use GET /events to wait for changes"));
  }
  if (invocation.has("until") || invocation.has("incidents") || invocation.has("severity")) {
    return print_usage_error("--follow cannot be used with --until, --incidents or --severity");
  }
  const WallTime begin = wall_now();
  const auto query = history_query(invocation);
  if (!query) {
    return print_error(query.error());
  }
  const Status ended =
      follow_journal(invocation.has("since") ? query->since : begin, [&](const std::string& lines) {
        print(report::followed_events(host_name(), lines, *query, invocation.has("json")));
        std::fflush(stdout);
      });
  return ended ? kDone : print_error(ended.error());
}

int show_events(const Invocation& invocation) {
  if (invocation.has("follow")) {
    return follow_events(invocation);
  }
  const bool is_json = invocation.has("json");
  if (invocation.has("incidents")) {
    return print_chronicle(invocation, is_json ? history::incidents_json : report::incidents_text);
  }
  if (invocation.has("severity")) {
    return print_usage_error("--severity requires --incidents");
  }
  return print_chronicle(invocation, is_json ? report::events_json : report::events_text);
}

int show_availability(const Invocation& invocation) {
  return print_chronicle(
      invocation, invocation.has("json") ? history::availability_json : history::availability_text);
}

int show_audit(const Invocation& invocation) {
  const auto query = history_query(invocation);
  if (!query) {
    return print_error(query.error());
  }
  auto actions =
      report::audited_actions(report::read_journals(journals_for(*query, "audit", {}, {}).by_node));
  if (query->visibility) {
    report::keep_own_commands(actions, user_name());
  }
  print(invocation.has("json") ? report::audit_json(actions) : report::audit_text(actions));
  return kDone;
}

/// `audit` has the first three, and `availability` the first five.
constexpr auto kHistoryOptions = std::to_array<OptionSpec>({
    {"--since",
     "Start time, such as 'yesterday 22:00' or '2026-01-31 14:05' (default: 24 hours ago)"},
    {"--until", "End time, in the same format as --since (default: now)"},
    {"--json", "Output JSON", OptionSpec::Kind::flag},
    {"--resource", "Show only this resource, group or clone"},
    {"--node", "Show only entries that involve this node"},
    {"--incidents", "Show only incidents", OptionSpec::Kind::flag},
    {"--severity", "With --incidents: the lowest severity to show (info, warning or critical)"},
    {"--follow", "Print new events as they happen; with --json, one object on each line",
     OptionSpec::Kind::flag},
});

}  // namespace

Command events_command() {
  return {.names = "events",
          .text =
              "Show incidents and other cluster events\n"
              "Each incident has its cause, actions, result and downtime. If resources or nodes "
              "are specified, only their events are shown.",
          .args = "[RESOURCE|NODE]…",
          .example =
              "mainstay events\n"
              "mainstay events Web --since 'yesterday 22:00'\n"
              "mainstay events --incidents --severity critical --json",
          .run = remote(show_events),
          .options = kHistoryOptions};
}

Command availability_command() {
  return {.names = "availability",
          .text =
              "Show the availability and downtime of each resource\n"
              "Unplanned, planned, disabled and unknown time are listed separately.",
          .args = "[RESOURCE]…",
          .example = "mainstay availability --since '30 days ago'",
          .run = remote(show_availability),
          .options = std::span(kHistoryOptions).first(5)};
}

Command audit_command() {
  return {.names = "audit",
          .text =
              "Show the audit log of all nodes\n"
              "Each entry shows the user, the origin of the request, the command, its result, and "
              "the old and new values. Secrets are masked.",
          .example = "mainstay audit --since '2026-01-31 14:05'",
          .run = remote(show_audit),
          .options = std::span(kHistoryOptions).first(3)};
}

}  // namespace mainstay::cli
