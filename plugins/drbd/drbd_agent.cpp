// SPDX-License-Identifier: Apache-2.0
// Assists ocf:linbit:drbd: watches the resource, and reads its state without drbdsetup.
#include <glob.h>

#include <array>
#include <span>

#include "core/agent/mainstay_agent_partial.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/text.h"
#include "core/base/words.h"
#include "plugins/drbd/kernel.h"
#include "plugins/shared/partial/cluster_value.h"
#include "plugins/shared/partial/observation.h"

namespace mainstay::drbd {
namespace {

using agent::ActionContext;

constexpr std::size_t kMaxConfigBytes = 1 << 20;
constexpr std::size_t kMaxConfigFiles = 4096;

Strings files_matching(const std::string& pattern) {
  glob_t found{};
  // NOLINTNEXTLINE(concurrency-mt-unsafe): only the expansion of a tilde is unsafe
  ::glob(pattern.c_str(), 0, nullptr, &found);
  const std::span<char*> paths(found.gl_pathv, found.gl_pathc);
  Strings files(paths.begin(), paths.end());
  ::globfree(&found);
  return files;
}

/// The patterns of the `include` statements. A relative pattern begins at the file's directory.
Strings includes_in(std::string_view config, std::string_view directory) {
  constexpr std::string_view kKeyword = "include";
  Strings patterns;
  while (!config.empty()) {
    std::string_view line = take_until(config, '\n');
    line = take_until(line, '#');
    if (const std::size_t keyword = line.find(kKeyword); keyword != std::string_view::npos) {
      line = trimmed_start(line.substr(keyword + kKeyword.size()), " \t\"");
      const std::string_view pattern = line.substr(0, line.find_first_of("\";"));
      patterns.push_back(formatted("{}{}", pattern.starts_with('/') ? "" : directory, pattern));
    }
  }
  return patterns;
}

/// The script fails if drbdadm cannot parse the configuration or does not find the resource in it.
void add_configuration(std::string_view main_file, partial::Observation& seen) {
  Strings files = {std::string(main_file)};
  for (std::size_t next = 0; next < files.size(); ++next) {
    const std::string path = files[next];
    const auto config = read_file(path, kMaxConfigBytes);
    if (!config || files.size() > kMaxConfigFiles) {
      seen.add(std::nullopt);
      return;
    }
    seen.add(*config);
    for (const std::string& pattern : includes_in(*config, path.substr(0, path.rfind('/') + 1))) {
      const Strings included = files_matching(pattern);
      files.insert(files.end(), included.begin(), included.end());
    }
  }
}

/// Whether each monitor of the script calls a handler or compares DRBD's roles with the cluster's.
bool has_periodic_work(const ActionContext& context) {
  return context.is_true("unfence_if_all_uptodate") ||
         context.parameter("remove_master_score_if_peer_primary") == "unexpected";
}

class DrbdAgent final : public agent::PartialAgent {
 public:
  agent::WatchStart watch(const ActionContext& context, const agent::Watcher& watcher) override {
    return watch_resource(context, std::string(context.parameter("drbd_resource")), watcher);
  }

  std::optional<std::string> observe(const ActionContext& context) override {
    const auto objects = read_objects(context, std::string(context.parameter("drbd_resource")));
    if (objects.empty() || has_periodic_work(context)) {
      return std::nullopt;
    }
    partial::Observation seen;
    for (const ObjectState& each : objects) {
      seen.add(each.object);
      seen.add(each.state.empty() ? std::nullopt : std::optional(each.state));
      if (each.minor) {
        seen.add_file(formatted("/dev/drbd{}", *each.minor));
      }
    }
    add_configuration(context.parameter("drbdconf"), seen);
    seen.add_program("drbdadm");
    seen.add_program("drbdsetup");
    seen.add(score_.promotion_score(context));
    return seen.text();
  }

 private:
  partial::ClusterValue score_;
};

constexpr auto kParameters = std::to_array<agent::Parameter>({
    {.name = "drbdconf", .default_value = "/etc/drbd.conf"},
    {.name = "drbd_resource"},
    {.name = "adjust_master_score"},
    {.name = "stop_outdates_secondary"},
    {.name = "ignore_missing_notifications"},
    {.name = "wfc_timeout"},
    {.name = "remove_master_score_if_peer_primary"},
    {.name = "fail_promote_early_if_peer_primary"},
    {.name = "unfence_if_all_uptodate"},
    {.name = "unfence_extra_args"},
    {.name = "require_drbd_module_version_ge"},
    {.name = "require_drbd_module_version_lt"},
    {.name = "connect_only_after_promote"},
});

constexpr agent::Description kDescription{
    .provider = "linbit",
    .type = "drbd",
    .parameters = kParameters,
    .tested_scripts = "9.22=800738230067",
};

}  // namespace
}  // namespace mainstay::drbd

MAINSTAY_AGENT_PLUGIN(mainstay::drbd::DrbdAgent, mainstay::drbd::kDescription)
