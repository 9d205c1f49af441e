// SPDX-License-Identifier: Apache-2.0
#include "plugins/filesystem/filesystem_agent.h"

#include <sys/mount.h>
#include <sys/utsname.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <optional>
#include <sstream>
#include <utility>

#include "plugins/filesystem/device_check.h"
#include "plugins/filesystem/mount_watch.h"
#include "plugins/filesystem/mounted_device.h"
#include "plugins/shared/process/program.h"

namespace mainstay::filesystem {
namespace {

namespace fs = std::filesystem;
using agent::ActionContext;
using agent::ActionResult;
using agent::LogSeverity;
using agent::OcfExitCode;
using std::chrono::milliseconds;

/// For the answer to arrive before the host is killed.
constexpr milliseconds kReserve{1000};
constexpr std::chrono::seconds kFastStop{6};
/// For an unmount at the end of the time.
constexpr std::chrono::steady_clock::duration kTry = milliseconds(200);

constexpr const char* kDetached =
    "the filesystem is still in use after a lazy unmount or in another mount namespace";

std::string node_name() {
  utsname host{};
  return ::uname(&host) == 0 ? host.nodename : "";
}

bool is_known_to_kernel(const std::string& fstype) {
  std::ifstream in("/proc/filesystems");
  for (std::string line; std::getline(in, line);) {
    if (line.substr(line.rfind('\t') + 1) == fstype) {
      return true;
    }
  }
  return false;
}

/// NFS of a cloud: nothing but a program of the cloud's can mount it.
bool needs_own_helper(const std::string& fstype) {
  return fstype == "efs" || fstype == "aznfs";
}

/// Under which name the kernel knows a type.
std::string kernel_name(const std::string& fstype) {
  if (fstype.starts_with("fuse.") || fstype == "glusterfs" || fstype == "rozofs") {
    return "fuse";
  }
  return needs_own_helper(fstype) ? "nfs4" : fstype;
}

bool is_there(const std::vector<Mount>& mounts, const Mount& wanted) {
  return std::any_of(mounts.begin(), mounts.end(), [&](const Mount& one) {
    return one.id == wanted.id && one.target == wanted.target;
  });
}

/// Everybody on the filesystem only where nobody can have come to it by another mount.
Reach reach_of(const std::vector<Mount>& mounts, const Mount& mount, bool is_bind) {
  const auto others = std::count_if(mounts.begin(), mounts.end(), [&](const Mount& one) {
    return one.device == mount.device && one.id != mount.id;
  });
  return is_bind || others != 0 ? Reach::mount : Reach::filesystem;
}

std::string describe(const Mount& mount) {
  return mount.source + " (" + mount.fstype + ")";
}

ActionResult half_stopped(const Mount& mount) {
  return ActionResult::failed("an unfinished stop has moved the filesystem to " + mount.target);
}

ActionResult without_device(const Settings& settings) {
  return ActionResult::not_installed("Couldn't find device [" + settings.device +
                                     "]. Expected a block device")
      .as(agent::FailureKind::outage);
}

}  // namespace

std::variant<FilesystemAgent::Target, ActionResult> FilesystemAgent::prepare(
    const ActionContext& context) {
  auto read = read_settings(context, node_name());
  if (auto* complaint = std::get_if<ActionResult>(&read)) {
    return *complaint;
  }
  Target target;
  target.settings = std::get<Settings>(std::move(read));
  const Settings& settings = target.settings;
  target.device = resolve(settings.device).value_or(settings.device);
  std::error_code none;
  target.on_device = settings.may_be_block_device && !fs::is_directory(target.device, none);
  if (settings.is_bind) {
    const fs::path canonical = fs::canonical(target.device, none);
    target.device = none ? fs::path(target.device).lexically_normal() : canonical;
  }
  target.mount_point = settings.directory;
  if (!settings.directory.empty()) {
    // Reads links and nothing else: a server that is gone would not answer.
    const fs::path canonical = fs::canonical(settings.directory, none);
    if (!none) {
      target.mount_point = canonical;
    }
  }
  if (target.mount_point == "/" &&
      context.action() != "validate-all") {  // A stop would end every process.
    // A link may lead there on this node only.
    return context.refuse(
        {settings.directory == "/" ? OcfExitCode::err_configured : OcfExitCode::err_args,
         "the cluster cannot manage the root filesystem"});
  }
  if (settings.moves_before_unmount && !target.mount_point.empty()) {
    target.hidden_point = target.mount_point;
    target.hidden_point.insert(target.hidden_point.rfind('/') + 1, ".");
  }
  target.known = MountRecord(context, settings).read();
  target.is_expected = context.action() != "start" && !context.is_probe();
  return target;
}

/// Whether the configured device leads to the mount now.
bool FilesystemAgent::is_named(const Target& target, const std::vector<Mount>& mounts,
                               const Mount& mount) {
  const Settings& settings = target.settings;
  if (settings.is_bind) {
    return is_bind_of(mounts, mount, target.device);
  }
  if (target.on_device) {
    return may_be_on_device(mount, target.device);
  }
  if (settings.has_option("loop")) {
    return may_be_on_file(mount, target.device);
  }
  return may_be_of_type(mount, settings.fstype);
}

/// The names of the device and of the directory can lead elsewhere since the start, so a mount that
/// they do not name may still be the resource's.
bool FilesystemAgent::is_own(const Target& target, const std::vector<Mount>& mounts,
                             const Mount& mount) {
  const std::optional<KnownMount>& known = target.known;
  const bool was_started = known && known->is_own;
  if (was_started && known->is(mount)) {
    return true;
  }
  if (mount.target == target.hidden_point) {
    return (was_started && known->has_numbers_of(mount)) || is_named(target, mounts, mount);
  }
  if (mount.target != target.mount_point) {  // A parent directory may have been renamed.
    return was_started && known->has_numbers_of(mount) && target.on_device &&
           is_numbered_by_device(mount) && is_named(target, mounts, mount);
  }
  if (is_named(target, mounts, mount)) {
    return true;
  }
  if (was_started || (known && known->is(mount))) {
    return false;
  }
  // The script or an earlier release has mounted it, and left no record.
  const Settings& settings = target.settings;
  const bool has_device = target.on_device || settings.has_option("loop");
  if (!has_device || settings.is_bind) {
    return settings.is_bind && target.is_expected;
  }
  return is_numbered_by_device(mount) &&
         (target.is_expected || share_uuid_or_label(mount.source, target.device));
}

/// The first mount that is the resource's: there may be more on top of it.
const Mount* FilesystemAgent::find_own(const Target& target, const std::vector<Mount>& mounts) {
  const auto found = std::find_if(mounts.begin(), mounts.end(),
                                  [&](const Mount& one) { return is_own(target, mounts, one); });
  return found == mounts.end() ? nullptr : &*found;
}

/// Keeps a later stop from unmounting the filesystem of another resource.
void FilesystemAgent::remember_other(const ActionContext& context, const Target& target,
                                     const std::vector<Mount>& mounts) {
  if (const Mount* there = find_at(mounts, target.mount_point)) {
    MountRecord(context, target.settings).write(KnownMount::of(*there, false));
  } else if (target.known) {
    MountRecord(context, target.settings).remove();
  }
}

/// A device that another node has just made may not be known here yet.
ActionResult FilesystemAgent::find_device(const ActionContext& context, Target& target) {
  if (!target.on_device || target.device == "/dev/null" || is_block_device(target.device)) {
    return ActionResult::ok();
  }
  const auto left =
      std::chrono::duration_cast<std::chrono::seconds>(context.deadline() - Clock::now());
  (void)process::run_program(
      {"udevadm", "settle", "-t", std::to_string(std::max<std::int64_t>(left.count() - 1, 0)),
       "--exit-if-exists=" + target.device},
      context.deadline() - kReserve);
  target.device = resolve(target.settings.device).value_or(target.settings.device);
  if (is_block_device(target.device)) {
    return ActionResult::ok();
  }
  return without_device(target.settings);
}

ActionResult FilesystemAgent::check_filesystem(const ActionContext& context, const Target& target) {
  const Settings& settings = target.settings;
  if (!target.on_device || !settings.needs_fsck) {
    return ActionResult::ok();
  }
  std::vector<std::string> words = {"fsck"};
  if (!settings.fstype.empty()) {
    words.insert(words.end(), {"-t", settings.fstype});
  }
  words.insert(words.end(), {"-p", target.device});
  context.log(LogSeverity::info, "Starting filesystem check on " + target.device);
  const auto checked = process::run_program(words, context.deadline() - kReserve);
  if (!checked) {
    return checked.error().code == std::errc::no_such_file_or_directory
               ? ActionResult::not_installed("fsck is not installed")
               : ActionResult::failed(checked.error().context);
  }
  constexpr int kFirstUncorrected = 4;  // fsck(8)
  return checked->code < kFirstUncorrected
             ? ActionResult::ok()
             : ActionResult::failed("Couldn't successfully fsck filesystem for " + target.device);
}

ActionResult FilesystemAgent::start(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  auto& target = std::get<Target>(prepared);
  const Settings& settings = target.settings;
  const auto mounts = list_mounts();
  if (!mounts) {
    return ActionResult::failed(mounts.error().context);
  }
  const Mount* own = find_own(target, *mounts);
  if (own == nullptr && is_detached(target)) {
    return ActionResult::failed(kDetached);
  }
  if (own == nullptr) {
    remember_other(context, target, *mounts);
  } else {
    MountRecord(context, settings).write(KnownMount::of(*own, true));
  }
  if (own != nullptr && own->target == target.hidden_point) {
    return half_stopped(*own);
  }
  const CloneVerdict verdict = judge_clone(context, settings);
  if (verdict.refused) {
    return ActionResult::misconfigured("DANGER! " + settings.fstype + " on " + settings.device +
                                       " is NOT cluster-aware and cannot be mounted by a clone");
  }
  if (!verdict.warning.empty()) {
    context.log(LogSeverity::warning, verdict.warning);
  }
  if (!below(*mounts, target.mount_point).empty()) {
    return {OcfExitCode::err_args,
            "There is one or more mounts mounted under " + settings.directory + "."};
  }
  if (const Mount* there = find_at(*mounts, own != nullptr ? own->target : target.mount_point)) {
    // The same UUID or label is enough for a stop to unmount it, but it may be a snapshot.
    const bool was_started = target.known && target.known->is_own;
    return (was_started ? is_own(target, *mounts, *there) : is_named(target, *mounts, *there))
               ? ActionResult::ok()
               : ActionResult::failed(describe(*there) + " is already mounted at " +
                                      settings.directory + " instead of " + settings.device);
  }
  return mount_device(context, target);
}

ActionResult FilesystemAgent::mount_device(const ActionContext& context, Target& target) {
  const Settings& settings = target.settings;
  const std::string type = kernel_name(settings.fstype);
  if (!type.empty() && type != "none" && !is_known_to_kernel(type)) {
    (void)process::run_program({"modprobe", type}, context.deadline() - kReserve);
    if (!is_known_to_kernel(type)) {
      return ActionResult::not_installed("the kernel does not support filesystem type " + type +
                                         ", and no module for it could be loaded");
    }
  }
  if (needs_own_helper(settings.fstype) && !has_helper(settings.fstype)) {
    return ActionResult::not_installed("mount." + settings.fstype + " is not installed");
  }
  if (auto found = find_device(context, target); found.code != OcfExitCode::success) {
    return found;
  }
  if (auto checked = check_filesystem(context, target); checked.code != OcfExitCode::success) {
    return checked;
  }
  std::error_code error;
  fs::create_directories(settings.directory, error);
  if (!fs::is_directory(settings.directory, error)) {
    return ActionResult::not_installed("Couldn't find directory [" + settings.directory +
                                       "] to use as a mount point");
  }
  if (target.on_device) {
    flush_buffers(target.device);
  }
  const std::string fstype = settings.fstype == "none" ? "" : settings.fstype;
  const auto mounted = mount(settings.device, settings.directory, fstype, settings.options,
                             context.deadline() - kReserve);
  // A helper that fails may still have mounted the filesystem.
  const std::vector<Mount> now = list_mounts().value_or({});
  if (const Mount* there = find_at(now, fs::canonical(settings.directory, error))) {
    MountRecord(context, settings).write(KnownMount::of(*there, true));
  }
  return mounted ? ActionResult::ok() : ActionResult::failed(mounted.error().context);
}

void FilesystemAgent::signal_users(const ActionContext& context, const Settings& settings,
                                   const Mount& mount, Reach reach, const Patience& patience) {
  std::vector<pid_t> users;
  if (settings.force_unmount != ForceUnmount::no) {
    users = users_of(mount, settings.force_unmount == ForceUnmount::all ? reach : Reach::mount);
  }
  if (users.empty()) {
    context.log(LogSeverity::info, "No processes on " + mount.target +
                                       " were signalled. force_unmount "
                                       "is set to '" +
                                       std::string(context.parameter("force_unmount")) + "'");
  }
  const milliseconds left = std::chrono::duration_cast<milliseconds>(patience.end - Clock::now());
  const milliseconds delay = std::clamp<milliseconds>(settings.signal_delay, milliseconds(0),
                                                      std::max(left, milliseconds(0)));
  for (const int signal : patience.signals) {
    for (const pid_t user : users) {
      context.log(LogSeverity::info,
                  "sending signal " + std::to_string(signal) + " to " + describe_process(user));
    }
    signal_and_wait(users, signal, delay);
  }
}

/// What is mounted on top goes first. The error is that of the last attempt.
Status FilesystemAgent::release_until(const ActionContext& context, const Settings& settings,
                                      const Mount& mount, const Patience& patience) {
  Status last = Done{};
  for (;;) {
    const auto mounts = list_mounts();
    if (!mounts) {
      return mounts.error();
    }
    if (!is_there(*mounts, mount)) {
      return Done{};
    }
    const Mount top = *find_at(*mounts, mount.target);
    if (!last) {
      if (is_covered(top)) {  // by its path others would be found, and ended
        return fail(Errc::unavailable,
                    "another filesystem is mounted over the mount point or a parent directory: " +
                        mount.target);
      }
      if (Clock::now() >= patience.end) {
        return last;
      }
      context.log(LogSeverity::warning, last.error().context);
      signal_users(context, settings, top, reach_of(*mounts, top, settings.is_bind), patience);
    }
    // Half of what is left: who may have to be signalled must not wait for the server, too.
    const auto now = Clock::now();
    last = unmount(top, patience.force, now + std::max((patience.end - now) / 2, kTry));
  }
}

/// Half of the time politely, the other half not. Only then is a server given up: it may be slow to
/// take what is still to be written.
Status FilesystemAgent::release(const ActionContext& context, const Settings& settings,
                                const Mount& mount, Clock::time_point until) {
  const auto half = Clock::now() + (until - Clock::now()) / 2;
  if (release_until(context, settings, mount, {settings.term_signals, half, false})) {
    return Done{};
  }
  const Status released =
      release_until(context, settings, mount, {settings.kill_signals, until, settings.is_remote()});
  return released ? released
                  : within("Couldn't unmount " + mount.target + ", giving up!", released.error());
}

/// The kernel refuses the move below a shared mount. The stop then continues at the mount point.
void FilesystemAgent::hide(const ActionContext& context, const Target& target,
                           const std::vector<Mount>& mounts, const Mount& own) {
  if (&own != find_at(mounts, target.mount_point) || is_covered(own)) {
    return;
  }
  std::error_code ignored;
  fs::create_directory(target.hidden_point, ignored);
  if (::mount(own.target.c_str(), target.hidden_point.c_str(), nullptr, MS_MOVE, nullptr) != 0) {
    context.log(LogSeverity::warning,
                fail_errno("cannot move the mount to " + target.hidden_point).context);
  }
}

/// The mounts below it and the other mounts of its device go first.
Status FilesystemAgent::release_all(const ActionContext& context, const Settings& settings,
                                    const std::vector<Mount>& mounts, const Mount& own) {
  std::vector<Mount> all = below(mounts, own.target);
  if (!settings.is_bind) {
    const auto others = elsewhere(mounts, own);
    all.insert(all.end(), others.begin(), others.end());
  }
  all.push_back(own);
  const auto latest = context.deadline() - kReserve;
  for (const Mount& one : all) {
    const auto until = settings.fast_stop ? std::min(latest, Clock::now() + kFastStop) : latest;
    Status released = release(context, settings, one, until);
    // Any mount of the device keeps another node from mounting it safely.
    const bool has_device =
        !settings.is_bind && block_device_of(own) != 0 && one.device == own.device;
    if (!released && (one.id == own.id || has_device)) {
      return released;
    }
  }
  return Done{};
}

/// After `umount -l`, or in another mount namespace, a filesystem is active without a mount here.
bool FilesystemAgent::is_detached(const Target& target) {
  const std::optional<KnownMount>& known = target.known;
  return known && known->is_own && !target.settings.is_bind && known->block_device != 0 &&
         std::ranges::count(list_mounts().value_or({}), known->block_device, block_device_of) ==
             0 &&
         is_claimed(known->block_device);
}

Status FilesystemAgent::release_detached(const ActionContext& context, const Target& target) {
  const Settings& settings = target.settings;
  const auto until = context.deadline() - kReserve;
  const auto half = Clock::now() + (until - Clock::now()) / 2;
  while (is_detached(target)) {
    if (Clock::now() >= until) {
      return fail(Errc::timed_out, kDetached);
    }
    const std::vector<int>& signals =
        Clock::now() < half ? settings.term_signals : settings.kill_signals;
    const std::vector<pid_t> users =
        settings.force_unmount == ForceUnmount::no
            ? std::vector<pid_t>()
            : users_of_detached(target.known->id, target.known->device);
    for (const int signal : signals.empty() ? std::vector{0} : signals) {
      signal_and_wait(users, signal, std::chrono::duration_cast<milliseconds>(kTry));
    }
  }
  return Done{};
}

ActionResult FilesystemAgent::stop(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  auto& target = std::get<Target>(prepared);
  auto mounts = list_mounts();
  const Mount* own = mounts ? find_own(target, *mounts) : nullptr;
  constexpr int kWritingMonitor = 20;
  if (own != nullptr && context.check_level() == kWritingMonitor) {
    std::error_code ignored;  // it may be mounted read-only
    fs::remove(target.settings.status_file, ignored);
  }
  if (own != nullptr && !target.hidden_point.empty()) {
    hide(context, target, *mounts, *own);
    mounts = list_mounts();
    own = mounts ? find_own(target, *mounts) : nullptr;
  }
  if (!mounts) {
    return ActionResult::failed(mounts.error().context);
  }
  if (own != nullptr) {
    target.known = KnownMount::of(*own, true);
    MountRecord(context, target.settings).write(*target.known);
    if (const Status released = release_all(context, target.settings, *mounts, *own); !released) {
      return ActionResult::failed(released.error().context)
          .as(target.settings.fast_stop ? agent::FailureKind::final : agent::FailureKind::ordinary);
    }
  }
  if (const Status released = release_detached(context, target); !released) {
    return ActionResult::failed(released.error().context);
  }
  if (own == nullptr) {
    remember_other(context, target, *mounts);
    return ActionResult::ok();
  }
  if (target.on_device) {
    flush_buffers(is_block_device(own->source) ? own->source : target.device);
  }
  MountRecord(context, target.settings).remove();
  return ActionResult::ok();
}

ActionResult FilesystemAgent::look_deeper(const ActionContext& context, const Target& target,
                                          dev_t mounted) {
  const bool on_device = target.on_device;
  switch (context.check_level()) {
    case 0:
      return ActionResult::ok();
    case 10: {
      const auto read =
          on_device ? read_device(node_of(mounted).value_or(target.device)) : Status(Done{});
      return read ? ActionResult::ok() : ActionResult::failed(read.error().context);
    }
    case 20: {
      const auto written = write_status_file(target.settings.status_file,
                                             std::string(context.resource_id()) + "\n", on_device);
      return written ? ActionResult::ok() : ActionResult::failed(written.error().context);
    }
    default:
      return ActionResult::misconfigured("unsupported monitor level " +
                                         std::to_string(context.check_level()));
  }
}

ActionResult FilesystemAgent::monitor(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  const auto& target = std::get<Target>(prepared);
  if (const auto& known = target.known; context.action() == "monitor" && known && known->is_own &&
                                        known->target == target.mount_point &&
                                        !target.settings.is_remote() && known->is_on_top()) {
    return look_deeper(context, target, known->device);
  }
  const auto mounts = list_mounts();
  if (!mounts) {
    return ActionResult::failed(mounts.error().context);
  }
  const Mount* own = find_own(target, *mounts);
  const Mount* top = find_at(*mounts, own != nullptr ? own->target : target.mount_point);
  if (own == nullptr) {
    if (is_detached(target)) {
      return ActionResult::failed(kDetached);
    }
    remember_other(context, target, *mounts);
    return ActionResult::not_running(
        top == nullptr ? ""
                       : describe(*top) + " is mounted at the mount point instead of " +
                             target.settings.device);
  }
  if (const KnownMount found = KnownMount::of(*own, true); target.known != found) {
    MountRecord(context, target.settings).write(found);
  }
  if (own->target == target.hidden_point) {
    return half_stopped(*own);
  }
  if (top != own && !is_named(target, *mounts, *top)) {
    return ActionResult::failed(describe(*top) + " is mounted on top of the resource's filesystem");
  }
  return context.action() == "status" ? ActionResult::ok()
                                      : look_deeper(context, target, own->device);
}

ActionResult FilesystemAgent::validate_all(const ActionContext& context) {
  auto prepared = prepare(context);
  const auto* result = std::get_if<ActionResult>(&prepared);
  return result != nullptr ? *result : ActionResult::ok();
}

ActionResult FilesystemAgent::check_node(const ActionContext& context) {
  auto prepared = prepare(context);
  if (auto* result = std::get_if<ActionResult>(&prepared)) {
    return *result;
  }
  const auto& target = std::get<Target>(prepared);
  return target.on_device && target.device != "/dev/null" && !is_block_device(target.device)
             ? without_device(target.settings)
             : ActionResult::ok();
}

agent::WatchStart FilesystemAgent::watch(const ActionContext& context,
                                         const agent::Watcher& watcher) {
  static MountWatches watches;
  auto prepared = prepare(context);
  if (const auto* result = std::get_if<ActionResult>(&prepared)) {
    return {.watch = nullptr, .failure = result->reason};
  }
  const auto& target = std::get<Target>(prepared);
  return target.mount_point.empty() ? agent::WatchStart{}
                                    : watches.begin(target.mount_point, watcher);
}

}  // namespace mainstay::filesystem
