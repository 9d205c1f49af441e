// SPDX-License-Identifier: Apache-2.0
// The actions of the native Filesystem.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/agent/mainstay_agent.h"
#include "core/base/result.h"
#include "plugins/filesystem/known_mount.h"
#include "plugins/filesystem/mounts.h"
#include "plugins/filesystem/settings.h"
#include "plugins/filesystem/users.h"

namespace mainstay::filesystem {

class FilesystemAgent final : public agent::ResourceAgent {
 public:
  agent::ActionResult start(const agent::ActionContext& context) override;
  agent::ActionResult stop(const agent::ActionContext& context) override;
  agent::ActionResult monitor(const agent::ActionContext& context) override;
  agent::ActionResult validate_all(const agent::ActionContext& context) override;
  agent::ActionResult check_node(const agent::ActionContext& context) override;
  agent::WatchStart watch(const agent::ActionContext& context,
                          const agent::Watcher& watcher) override;

 private:
  struct Target {
    Settings settings;
    std::string device;        ///< its tag resolved; the tag where there is no such device
    bool on_device = false;    ///< a block device, whether or not it is there
    std::string mount_point;   ///< the directory's true path; empty: not configured
    std::string hidden_point;  ///< where a stop moves the mount first; empty: it does not
    std::optional<KnownMount> known;
    /// The cluster considers the resource active, so an unknown mount is more likely its own.
    bool is_expected = false;
  };
  using Clock = agent::ActionContext::Clock;
  /// How to unmount what is in use.
  struct Patience {
    const std::vector<int>& signals;
    Clock::time_point end;
    bool force = false;
  };

  static std::variant<Target, agent::ActionResult> prepare(const agent::ActionContext& context);
  static agent::ActionResult find_device(const agent::ActionContext& context, Target& target);
  static agent::ActionResult mount_device(const agent::ActionContext& context, Target& target);
  static agent::ActionResult check_filesystem(const agent::ActionContext& context,
                                              const Target& target);
  static agent::ActionResult look_deeper(const agent::ActionContext& context, const Target& target,
                                         dev_t mounted);
  static bool is_named(const Target& target, const std::vector<Mount>& mounts, const Mount& mount);
  static bool is_own(const Target& target, const std::vector<Mount>& mounts, const Mount& mount);
  static const Mount* find_own(const Target& target, const std::vector<Mount>& mounts);
  static void remember_other(const agent::ActionContext& context, const Target& target,
                             const std::vector<Mount>& mounts);
  static void hide(const agent::ActionContext& context, const Target& target,
                   const std::vector<Mount>& mounts, const Mount& own);
  static Status release_all(const agent::ActionContext& context, const Settings& settings,
                            const std::vector<Mount>& mounts, const Mount& own);
  static bool is_detached(const Target& target);
  static Status release_detached(const agent::ActionContext& context, const Target& target);
  static Status release(const agent::ActionContext& context, const Settings& settings,
                        const Mount& mount, Clock::time_point until);
  static Status release_until(const agent::ActionContext& context, const Settings& settings,
                              const Mount& mount, const Patience& patience);
  static void signal_users(const agent::ActionContext& context, const Settings& settings,
                           const Mount& mount, Reach reach, const Patience& patience);
};

}  // namespace mainstay::filesystem
