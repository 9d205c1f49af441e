// SPDX-License-Identifier: Apache-2.0
#include "core/executor/catalog_reader.h"

#include <utility>

#include "core/executor/spawn.h"

namespace mainstay::executor {
namespace {

constexpr std::size_t kMaxCatalog = 16 * 1024 * 1024;
constexpr Duration kLimit{30'000};

}  // namespace

CatalogReader::CatalogReader(boost::asio::io_context& reactor, TimerService& timers,
                             const std::vector<std::string>& arguments, Callback done)
    : timers_(timers),
      done_(std::move(done)),
      process_(reactor),
      timer_(timers.arm(steady_now() + kLimit, [this] {
        finish(fail(Errc::timed_out,
                    "timed out listing the agent plugins. Check for a plugin that hangs when it is "
                    "loaded"));
      })) {
  process_.run({.arguments = arguments,
                .environment = environment_for_child(),
                .own_group = true,
                .errors = Stream::inherited,
                .max_output = kMaxCatalog + 1},
               [this](const Result<ProcessResult>& result) {
                 if (result && result->output.size() > kMaxCatalog) {
                   finish(fail(Errc::limit_exceeded,
                               "the metadata of the installed agent plugins exceeds the size "
                               "limit. Remove unused plugins from the agent directory"));
                 } else {
                   finish(result ? parse_catalog(result->output) : result.error());
                 }
               });
}

CatalogReader::~CatalogReader() {
  timers_.cancel(timer_);
  process_.kill();
}

/// The callback may destroy this object.
void CatalogReader::finish(Result<Catalog> catalog) {
  timers_.cancel(timer_);
  process_.kill();
  std::exchange(done_, nullptr)(std::move(catalog));
}

}  // namespace mainstay::executor
