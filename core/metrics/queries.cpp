// SPDX-License-Identifier: Apache-2.0
#include "core/metrics/queries.h"

#include <chrono>
#include <cstdlib>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/ipc/daemon_client.h"
#include "core/metrics/families.h"
#include "core/metrics/role_checks.h"
#include "core/report/status/mon_view.h"
#include "core/report/status/status_view.h"

namespace mainstay::metrics {
namespace {

using Clock = std::chrono::steady_clock;

constexpr Duration kDaemonTimeout{5'000};
constexpr Duration kRoleTimeout{1'000};
constexpr std::chrono::seconds kCorosyncTimeout{3};

std::string socket_path() {
  const char* given = std::getenv("MAINSTAY_SOCKET");  // NOLINT(concurrency-mt-unsafe)
  return given == nullptr ? ipc::kDefaultSocket : given;
}

Status add_cluster(metrics::Exposition& to) {
  auto daemon = ipc::DaemonClient::connect(socket_path());
  if (!daemon) {
    return daemon.error();
  }
  const auto status = daemon->call(ipc::QueryStatus{}, kDaemonTimeout);
  const auto times = status ? daemon->call(ipc::QueryTimes{}, kDaemonTimeout) : status;
  const auto counters = times ? daemon->call(ipc::QueryCounters{}, kDaemonTimeout) : times;
  if (!counters) {
    return counters.error();
  }
  auto cib = cib::Document::parse(status->cib, "the cluster's CIB");
  if (!cib || !status->status) {
    return cib ? fail(Errc::corrupt,
                      "mainstayd returned no cluster status. Check 'mainstay status'")
               : cib.error();
  }
  const cib_edit::Snapshot at{.cib = std::move(*cib), .now = local_now()};
  auto view = report::make_status_view(at.cib, *status->status, at.now);
  if (!view) {
    return view.error();
  }
  metrics::add_mainstay(to, view->cluster, times->times);
  to.append(counters->detail);
  const std::string xml =
      report::mon_legacy_xml(*view, {.sections = report::Sections::usual(true)});
  constexpr std::size_t kMaxRecordSize = 256UL * 1024;
  const auto record = read_file(RebootState::kProcedureRecord, kMaxRecordSize);
  if (const auto unfinished = report::parse_procedure_record(record.value_or(""))) {
    view->unfinished = *unfinished;
  }
  report::assess_health(*view, at);
  metrics::add_health(to, *view);
  return metrics::add_pacemaker(to, xml, at.cib);
}

Status add_corosync(metrics::Exposition& to) {
  const auto query = [](const char* program) {
    return Process::start(
        {.arguments = {program, "-s"}, .search_path = true, .timeout = kCorosyncTimeout});
  };
  auto quorum = query("corosync-quorumtool");
  auto links = query("corosync-cfgtool");
  const ProcessResult of_quorum = quorum ? quorum->wait() : ProcessResult{};
  const ProcessResult of_links = links ? links->wait() : ProcessResult{};
  return metrics::add_corosync(to, of_quorum.output, of_links.output);
}

std::string read_last_answers() {
  const std::string socket = socket_path();
  return read_file(socket.substr(0, socket.rfind('/') + 1) + LastAnswers::kFileName,
                   LastAnswers::kMaxSize)
      .value_or("");
}

}  // namespace

std::string gather() {
  metrics::Exposition out;
  const auto collect = [&out](const char* name, Status (*add)(metrics::Exposition&)) {
    const Clock::time_point begin = Clock::now();
    const Status done = add(out);
    if (!done && done.error().code != make_error_code(Errc::unavailable)) {
      print_to(stderr, "mainstay-metrics: {}: {}\n", name, done.error().context);
    }
    return metrics::Collector{name, done.has_value(),
                              std::chrono::duration<double>(Clock::now() - begin).count()};
  };
  // The last two are there as the exporter has them on a host without SBD and DRBD.
  metrics::add_collectors(
      out,
      {collect("pacemaker", add_cluster), collect("corosync", add_corosync), {"drbd"}, {"sbd"}});
  return out.text();
}

std::optional<cib::Serving> query_role(const std::string& resource) {
  // The file is written before the old socket closes, and removed after the new one has opened.
  const std::string before = read_last_answers();
  auto daemon = ipc::DaemonClient::connect(socket_path());
  const auto reply = daemon ? daemon->call(ipc::QueryRole{resource}, kRoleTimeout) : daemon.error();
  if (reply) {
    return parse_serving(reply->detail);
  }
  if (daemon && reply.error().code == make_error_code(Errc::not_found)) {
    return std::nullopt;
  }
  const std::string after = read_last_answers();
  const TimePoint now(std::chrono::duration_cast<Duration>(Clock::now().time_since_epoch()));
  const LastAnswers last = parse_last_answers(after.empty() ? before : after, now);
  const auto found = last.states.find(resource);
  return found == last.states.end() ? cib::Serving::stopped : found->second;
}

}  // namespace mainstay::metrics
