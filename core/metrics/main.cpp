// SPDX-License-Identifier: Apache-2.0
// mainstay-metrics: standard input and output are one HTTP connection. It gathers the cluster's
// data first, as root, and reads from the network only after it has dropped its privileges.
#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>

#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/ipc/daemon_client.h"
#include "core/metrics/families.h"
#include "core/report/status/mon_view.h"
#include "core/report/status/status_view.h"

namespace mainstay::metrics {
namespace {

namespace http = boost::beast::http;
using Clock = std::chrono::steady_clock;

constexpr Duration kDaemonTimeout{5'000};
constexpr std::chrono::seconds kCorosyncTimeout{3};
constexpr std::chrono::seconds kRequestTimeout{10};
constexpr std::uint32_t kMaxHeader = 8192;
constexpr unsigned kUnread = 65534;

Status add_cluster(metrics::Exposition& to) {
  const char* given = std::getenv("MAINSTAY_SOCKET");  // NOLINT(concurrency-mt-unsafe)
  auto daemon = ipc::DaemonClient::connect(given == nullptr ? ipc::kDefaultSocket : given);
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

/// For good.
bool drop_privileges() {
  return ::geteuid() != 0 ||
         (::setgroups(0, nullptr) == 0 && ::setgid(kUnread) == 0 && ::setuid(kUnread) == 0);
}

struct Response {
  const char* status;
  std::string body;
  const char* type = "text/plain; charset=utf-8";
};

/// Nothing: the other end is gone, or too slow.
std::optional<Response> refusal_of_request() {
  http::request_parser<http::empty_body> parser;
  parser.header_limit(kMaxHeader);
  const Clock::time_point end = Clock::now() + kRequestTimeout;
  std::string text;
  while (!parser.is_header_done()) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - Clock::now());
    pollfd input{STDIN_FILENO, POLLIN, 0};
    if (left.count() <= 0 || ::poll(&input, 1, static_cast<int>(left.count())) <= 0) {
      return Response{"408 Request Timeout", "no request was received within 10 seconds\n"};
    }
    std::array<char, 4096> block{};
    const ssize_t size = ::read(STDIN_FILENO, block.data(), block.size());
    if (size <= 0) {
      return Response{"400 Bad Request", "the request is incomplete\n"};
    }
    text.append(block.data(), static_cast<std::size_t>(size));
    boost::system::error_code error;
    const std::size_t used = parser.put(boost::asio::buffer(text), error);
    if (error && error != http::error::need_more) {
      return error == http::error::header_limit
                 ? Response{"431 Request Header Fields Too Large",
                            "the request header exceeds 8192 bytes\n"}
                 : Response{"400 Bad Request", "the request is not valid HTTP\n"};
    }
    text.erase(0, used);
  }
  if (parser.get().method() != http::verb::get) {
    return Response{"405 Method Not Allowed", "only the GET method is supported\n"};
  }
  const std::string_view target(parser.get().target().data(), parser.get().target().size());
  if (target.substr(0, target.find('?')) != "/metrics") {
    return Response{"404 Not Found", "metrics are at /metrics\n"};
  }
  return std::nullopt;
}

void send(const Response& answer) {
  const std::string text = formatted(
      "HTTP/1.1 {}\r\nContent-Type: {}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{}",
      answer.status, answer.type, answer.body.size(), answer.body);
  for (std::size_t sent = 0; sent < text.size();) {
    const ssize_t size = ::write(STDOUT_FILENO, text.data() + sent, text.size() - sent);
    if (size <= 0) {
      return;
    }
    sent += static_cast<std::size_t>(size);
  }
}

}  // namespace
}  // namespace mainstay::metrics

int main() {
  using namespace mainstay::metrics;
  std::string text = gather();
  if (!drop_privileges()) {
    mainstay::print_to(stderr, "mainstay-metrics: cannot drop root privileges\n");
    return 1;
  }
  const auto refusal = refusal_of_request();
  const Response metrics{"200 OK", std::move(text), mainstay::metrics::kContentType};
  send(refusal ? *refusal : metrics);
  // Without privileges, the process may not inspect itself, which sanitizers do at a normal exit.
  std::_Exit(0);
}
