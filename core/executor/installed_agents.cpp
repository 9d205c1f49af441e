// SPDX-License-Identifier: Apache-2.0
#include "core/executor/installed_agents.h"

#include <algorithm>
#include <csignal>
#include <utility>

#include "core/base/format.h"
#include "core/base/log.h"

namespace mainstay::executor {
namespace {

/// A package installs many files.
constexpr Duration kTogether{300};
constexpr std::size_t kMaxCatalog = 16UL << 20U;
constexpr Duration kCatalogTimeout{30'000};
constexpr Duration kFirstPause{5'000};
constexpr Duration kMaxPause = std::chrono::hours(1);

Result<Catalog> catalog_of(const Result<ProcessResult>& result) {
  if (!result) {
    return result.error();
  }
  if (result->timed_out) {
    return fail(Errc::timed_out,
                "timed out listing the agent plugins. Check for a plugin that hangs when it is "
                "loaded");
  }
  if (result->output.size() > kMaxCatalog) {
    return fail(Errc::limit_exceeded,
                "the metadata of the installed agent plugins exceeds the size limit. Remove unused "
                "plugins from the agent directory");
  }
  return parse_catalog(result->output);
}

/// Whether the same files may give a better result when the node is less busy.
bool is_inconclusive(const Result<ProcessResult>& result, const Result<Catalog>& catalog) {
  return catalog ? std::ranges::any_of(catalog->bad, &BadPlugin::transient)
                 : !result || result->timed_out || result->signal == SIGKILL;
}

}  // namespace

InstalledAgents::InstalledAgents(os::System system, Places places, Listener listener)
    : files_(system.files),
      places_(std::move(places)),
      listener_(std::move(listener)),
      reader_(system.processes.make_runner()),
      delay_(system.loop) {
  auto watch = system.loop.watch_directories([this] {
    if (!std::exchange(has_changed_, true)) {
      read_soon();
    }
  });
  if (watch) {
    watch_ = std::move(*watch);
  } else {
    log(LogLevel::warning, "agent_watch_failed",
        "cannot watch the agent directories; newly installed agents will not be detected "
        "automatically",
        {{"reason", watch.error().context}});
  }
  read_catalog(true);
}

void InstalledAgents::read_soon() {
  delay_.after(kTogether, [this] { reader_->running() ? read_soon() : read_catalog(true); });
}

void InstalledAgents::read_catalog(bool may_retry) {
  has_changed_ = false;
  watch_directories();
  reader_->run(
      {.arguments = {places_.host_program, "--catalog", places_.plugins},
       .own_group = true,
       .errors = Stream::inherited,
       .max_output = kMaxCatalog + 1,
       .timeout = kCatalogTimeout},
      [this, may_retry](const Result<ProcessResult>& result) { on_listing(result, may_retry); });
}

/// A busy moment must not make the native agents unusable, which fails their resources.
void InstalledAgents::on_listing(const Result<ProcessResult>& result, bool may_retry) {
  Result<Catalog> catalog = catalog_of(result);
  if (!is_inconclusive(result, catalog)) {
    pause_ = Duration{0};
  } else if (may_retry) {
    read_catalog(false);
    return;
  } else if (!has_changed_) {
    pause_ = std::clamp(2 * pause_, kFirstPause, kMaxPause);
    delay_.after(pause_, [this] { read_catalog(false); });
  }
  listener_(std::move(catalog));
}

/// Each call adds the directories of new providers.
void InstalledAgents::watch_directories() {
  if (!watch_) {
    return;
  }
  const std::string providers = places_.scripts.ocf_root + "/resource.d";
  watch_->add(places_.plugins);
  watch_->add(places_.scripts.init_directory());
  for (const std::string& directory : places_.scripts.unit_directories()) {
    watch_->add(directory);
  }
  watch_->add(providers);
  for (const std::string& provider : files_.list(providers).value_or({})) {
    watch_->add(formatted("{}/{}", providers, provider));
  }
}

}  // namespace mainstay::executor
