// SPDX-License-Identifier: Apache-2.0
// The life of a unit in the hands of the cluster.
#include "plugins/shared/systemd/unit_control.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <sstream>

#include "core/agent/mainstay_agent_start_record.h"
#include "core/base/format.h"
#include "core/base/read_file.h"
#include "core/base/unique_fd.h"
#include "netlink/stranded_connections.h"
#include "plugins/shared/systemd/unit_members.h"
#include "plugins/shared/systemd/unit_watch.h"

namespace mainstay::systemd {
namespace {

using agent::ActionContext;
using agent::ActionResult;
using agent::OcfExitCode;
using std::chrono::milliseconds;

constexpr milliseconds kFirstPause{50};
constexpr milliseconds kLongestPause{1000};
constexpr std::size_t kMaxDropIn = 64 * 1024;  // ours have a few lines

ActionResult failed(const Error& error) {
  if (error.code == make_error_code(Errc::not_found)) {
    return ActionResult::not_installed(error.context);
  }
  if (error.code == make_error_code(Errc::permission_denied)) {
    return {OcfExitCode::err_perm, error.context};
  }
  return ActionResult::failed(error.context);
}

/// journald answers within milliseconds, unless the host has too much to do.
constexpr milliseconds kForLastWords{2000};
/// What a service wrote after that is its work, which is nobody's business here.
constexpr std::chrono::seconds kLongestFailingStart{10};

/// Why a service cannot start, in its own words; "" where there are none.
std::string own_words(Bus& bus, const std::string& unit, const UnitState& state,
                      milliseconds patience, Deadline deadline) {
  const bool could_not_start = state.result == "exit-code" && state.was_up < kLongestFailingStart;
  const std::string words = could_not_start ? bus.last_words(unit, patience, deadline) : "";
  return words.empty() ? words : unit + ": " + words;
}

/// Whether systemd has the drop-in if it shall, and has not if it shall not.
bool is_up_to_date(const LoadedFiles& files, const std::string& drop_in, bool wanted) {
  const bool there =
      std::find(files.drop_ins.begin(), files.drop_ins.end(), drop_in) != files.drop_ins.end();
  return there == wanted && !files.outdated;
}

/// The cluster counts failures itself.
void forget_failure(const ActionContext& context, Bus& bus, const std::string& unit,
                    Deadline deadline) {
  if (auto reset = bus.reset_failed(unit, deadline); !reset) {
    context.log(agent::LogSeverity::warning, reset.error().context);
  }
}

/// A graceful stop would wait for these connections until they time out, and the address may not
/// return before the stop has ended. A failure here only costs that time.
void abort_stranded_connections(const ActionContext& context, Bus& bus, const std::string& unit,
                                Deadline deadline) {
  const std::string group = bus.control_group(unit, deadline).value_or("");
  struct stat directory {};
  if (group.empty() || ::stat(("/sys/fs/cgroup" + group).c_str(), &directory) != 0) {
    return;
  }
  const auto count = netlink::abort_stranded_connections(directory.st_ino);
  if (!count) {
    context.log(agent::LogSeverity::debug, count.error().context);
  } else if (*count > 0) {
    context.log(agent::LogSeverity::info,
                formatted("aborted {} TCP connections of {}, because their local address is gone",
                          *count, unit));
  }
}

/// The monitor's result for a unit that systemd calls stopped.
Result<ActionResult> stopped_result(const ActionContext& context, Bus& bus, const std::string& unit,
                                    const UnitState& state, Deadline deadline) {
  if (!context.is_probe()) {
    const std::string words = own_words(bus, unit, state, milliseconds(0), deadline);
    return ActionResult::not_running(words.empty() ? describe_stopped(unit, state) : words);
  }
  // No stop follows a probe that reports "not running".
  const auto count = state.active_state == "failed"
                         ? lingering_processes(bus, unit, state, deadline)
                         : Result<std::size_t>(0);
  if (!count) {
    return count.error();
  }
  return *count == 0
             ? ActionResult::not_running(describe_stopped(unit, state))
             : ActionResult::failed(formatted("{}, but {} of its processes are still running",
                                              describe_stopped(unit, state), *count));
}

/// Holds the unit that an alias named at the start. Other names have no record.
agent::StartRecord record_of(const ActionContext& context, const std::string& unit) {
  return {context, {"systemd", unit}};
}

/// Lists the sockets, timers and paths that the unit's last stop has stopped.
agent::StartRecord triggers_of(const ActionContext& context, const std::string& unit) {
  return {context, {"systemd", unit, "triggers"}};
}

void record_trigger(const ActionContext& context, const std::string& unit,
                    const std::string& trigger) {
  const std::string known = triggers_of(context, unit).read().value_or(" ");
  if (!known.contains(" " + trigger + " ")) {
    triggers_of(context, unit).write(known + trigger + " ");
  }
}

/// A socket cannot start while its service runs, so this precedes the start of the unit.
Status restore_triggers(const ActionContext& context, Bus& bus, const std::string& unit,
                        Deadline deadline) {
  std::istringstream names(triggers_of(context, unit).read().value_or(""));
  for (std::string trigger; names >> trigger;) {
    if (const auto job = bus.start(trigger, deadline); !job) {
      if (job.error().code == Errc::unavailable) {
        return job.error();
      }
      context.log(agent::LogSeverity::warning, job.error().context);
    }
  }
  triggers_of(context, unit).remove();
  return Done{};
}

bool is_alias(const std::string& unit, const UnitState& state) {
  return !state.id.empty() && state.id != unit;
}

void record_alias(const ActionContext& context, const std::string& unit, const UnitState& state) {
  if (is_alias(unit, state)) {
    record_of(context, unit).write(state.id);
  }
}

/// The result of a monitor for a stopped `unit`, if it is an alias that named another unit at the
/// start and that unit has not stopped.
Result<std::optional<ActionResult>> check_former_unit(const ActionContext& context, Bus& bus,
                                                      const std::string& unit, Deadline deadline) {
  const auto former = record_of(context, unit).read();
  const auto state = former ? bus.unit_state(*former, deadline) : UnitState{};
  if (!state) {
    return state.error();
  }
  if (!former || activity(*state) == Activity::stopped) {
    return std::optional<ActionResult>();
  }
  return std::optional(ActionResult::failed(
      formatted("{} is no longer an alias of {}, which is still active", unit, *former)));
}

/// Removes the file; false if there is none.
Result<bool> remove_file(const std::string& file) {
  if (::unlink(file.c_str()) == 0) {
    return true;
  }
  return errno == ENOENT ? Result<bool>(false) : Result<bool>(fail_errno("cannot remove " + file));
}

/// Keeps a unit loaded. systemd counts references, so every path must release this one.
class UnitReference {
 public:
  UnitReference(Bus& bus, std::string unit, Deadline deadline)
      : bus_(&bus), unit_(std::move(unit)), deadline_(deadline) {
    bus_->keep_loaded(unit_, true, deadline_);
  }
  ~UnitReference() { release(); }
  UnitReference(const UnitReference&) = delete;
  UnitReference& operator=(const UnitReference&) = delete;

  void release() {
    if (bus_ != nullptr) {
      std::exchange(bus_, nullptr)->keep_loaded(unit_, false, deadline_);
    }
  }

 private:
  Bus* bus_;
  std::string unit_;
  Deadline deadline_;
};

/// Returns the result of the job. A job that another client has replaced is repeated.
Result<std::string> run_start_job(Bus& bus, const std::string& unit, Deadline deadline) {
  auto job = bus.start(unit, deadline);
  while (job && *job == "canceled") {
    job = bus.start(unit, deadline);
  }
  return job;
}

ActionResult start_result(Bus& bus, const std::string& unit, const std::string& job,
                          const UnitState& after, Deadline deadline) {
  if (activity(after) == Activity::running) {
    return ActionResult::ok();
  }
  if (after.load_state == "not-found") {
    return ActionResult::not_installed(describe_stopped(unit, after));
  }
  const std::string words = own_words(bus, unit, after, kForLastWords, deadline);
  return ActionResult::failed(!words.empty()
                                  ? words
                                  : "the systemd start job for " + unit + " finished with " +
                                        (job.empty() ? "no result" : "\"" + job + "\"") + ": " +
                                        describe_stopped(unit, after));
}

/// A monitor that falls between a stop and a start by hand could cause a failover, and that start
/// would then make a second copy. A shorter interval than the pause asks for an earlier result.
/// Returns whether it has waited.
bool wait_for_pause_after_job(const ActionContext& context, const std::string& unit) {
  const Deadline end =
      std::min(Clock::now() + kPauseAfterJob, context.deadline() - context.timeout() / 2);
  bool has_waited = false;
  while (context.interval() >= kPauseAfterJob && Clock::now() < end && !context.is_cancelled() &&
         is_in_pause_after_job(unit)) {
    ::poll(nullptr, 0, static_cast<int>(kFirstPause.count()));
    has_waited = true;
  }
  return has_waited;
}

}  // namespace

Deadline own_deadline(const ActionContext& context) {
  const auto margin = std::clamp(context.timeout() / 10, milliseconds(20), milliseconds(1000));
  return context.deadline() - margin;
}

template <class Value>
Result<Value> UnitControl::with_bus(Deadline deadline,
                                    const std::function<Result<Value>(Bus&)>& work) const {
  for (milliseconds pause = kFirstPause;; pause = std::min(pause * 2, kLongestPause)) {
    auto bus = connect_();
    Result<Value> answer = bus ? work(**bus) : Result<Value>(bus.error());
    if (answer || answer.error().code != make_error_code(Errc::unavailable)) {
      return answer;
    }
    if (Clock::now() + pause >= deadline) {
      return within("systemd was unreachable until the action timed out", answer.error());
    }
    // There is nothing to wait for: the bus does not tell those who are not connected that it is
    // back.
    ::poll(nullptr, 0, static_cast<int>(pause.count()));
  }
}

Result<bool> UnitControl::write_drop_in(const std::string& unit) const {
  const std::string file = drop_in_file(drop_in_root_, unit);
  const std::string text = drop_in_text(unit);

  if (const auto present = read_file(file, kMaxDropIn); present && *present == text) {
    return false;
  }
  const std::string directory = drop_in_directory(drop_in_root_, unit);
  if (::mkdir(directory.c_str(), 0755) != 0 && errno != EEXIST) {
    return fail_errno("cannot create directory " + directory);
  }
  const std::string draft = file + ".new";
  UniqueFd out(::open(draft.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644));
  // systemd warns about files that not everybody can read; the umask shall not decide.
  if (!out || ::fchmod(out.get(), 0644) != 0 ||
      ::write(out.get(), text.data(), text.size()) != static_cast<ssize_t>(text.size()) ||
      ::rename(draft.c_str(), file.c_str()) != 0) {
    return fail_errno("cannot write " + file);
  }
  return true;
}

Result<bool> UnitControl::remove_drop_in(const std::string& unit) const {
  bool any = false;
  // Pacemaker's file is kept while the unit runs, because Pacemaker needs it after a rollback.
  for (const auto file : {drop_in_file, pacemaker_drop_in_file}) {
    const auto removed = remove_file(file(drop_in_root_, unit));
    if (!removed) {
      return removed.error();
    }
    any = any || *removed;
  }
  return any;
}

/// After a drop-in directory has been created or removed, systemd reads all unit directories before
/// it loads the next unit. The probe causes that delay, so that a failover does not, and a stop
/// keeps the empty directory. A failure here only costs time at the start.
void UnitControl::prepare_directory(Bus& bus, const std::string& unit, Deadline deadline) const {
  if (::mkdir(drop_in_directory(drop_in_root_, unit).c_str(), 0755) == 0) {
    static_cast<void>(bus.unit_state(unit, deadline));
  }
}

/// A reload keeps systemd busy for a tenth of a second and more, so it is spared where it would
/// change nothing: systemd drops an inactive unit that nothing refers to, and reads its files when
/// it is asked for. Drop-ins matter from the moment when the unit fails or the host goes down, so
/// reading them may end after the action; systemd handles what is asked in order, so nobody sees
/// the state between.
void UnitControl::make_effective(const ActionContext& context, Bus& bus, const std::string& unit,
                                 bool drop_in_wanted) const {
  const Deadline deadline = own_deadline(context);
  const auto files = bus.loaded_files(unit, deadline);
  if (files ? is_up_to_date(*files, drop_in_file(drop_in_root_, unit), drop_in_wanted)
            : files.error().code == Errc::not_found) {
    return;
  }
  if (auto begun = bus.begin_reload(deadline); !begun) {
    context.log(agent::LogSeverity::warning, begun.error().context);
  }
}

/// A unit that ran when it was configured, or that somebody else has started, is the cluster's,
/// too.
void UnitControl::adopt(const ActionContext& context, const std::string& unit) const {
  const auto written = write_drop_in(unit);
  if (written && !*written) {
    return;
  }
  const Status read =
      !written ? Status(written.error()) : with_bus<Done>(own_deadline(context), [&](Bus& bus) {
        make_effective(context, bus, unit, true);
        return Done{};
      });
  if (!read) {
    context.log(agent::LogSeverity::warning, read.error().context);
  }
}

ActionResult UnitControl::start(const ActionContext& context, const std::string& unit) const {
  const Deadline deadline = own_deadline(context);
  // A full /run must not keep the service down. Each monitor tries to write the file again.
  const auto written = write_drop_in(unit);
  if (!written) {
    context.log(agent::LogSeverity::warning, written.error().context);
  }
  const bool must_reload = written.value_or(false);
  const auto end = with_bus<ActionResult>(deadline, [&](Bus& bus) -> Result<ActionResult> {
    UnitReference reference(bus, unit, deadline);  // only now, so that the drop-in is loaded too
    auto before = bus.unit_state(unit, deadline);
    if (!before) {
      return before.error();
    }
    record_alias(context, unit, *before);
    if (before->active_state == "failed") {
      // A failed unit was loaded without the drop-in. The reset unloads it unless it is referenced.
      reference.release();
      forget_failure(context, bus, unit, deadline);  // or systemd's start limit refuses a recovery
    }
    if (const Status restored = restore_triggers(context, bus, unit, deadline); !restored) {
      return restored.error();
    }
    const auto job = run_start_job(bus, unit, deadline);
    if (!job) {
      return job.error();
    }
    auto after = bus.settled_state(unit, deadline);
    if (!after) {
      return after.error();
    }
    reference.release();
    if (must_reload) {
      make_effective(context, bus, unit, true);
    }
    return start_result(bus, unit, *job, *after, deadline);
  });
  ActionResult result = end ? *end : failed(end.error());
  if (!end && end.error().code == Errc::unavailable) {
    result.kind = agent::FailureKind::outage;
  }
  if (result.code == OcfExitCode::err_installed) {
    // A unit that does not exist leaves nothing behind.
    if (auto removed = remove_drop_in(unit); !removed) {
      context.log(agent::LogSeverity::warning, removed.error().context);
    }
    ::rmdir(drop_in_directory(drop_in_root_, unit).c_str());  // Fails if it has other files.
  }
  return result;
}

ActionResult UnitControl::stop(const ActionContext& context, const std::string& unit) const {
  ActionResult result = stop_unit(context, unit);
  const agent::StartRecord record = record_of(context, unit);
  if (const auto former = record.read(); former && result.code == OcfExitCode::success) {
    result = stop_unit(context, *former);
    if (result.code == OcfExitCode::success) {
      record.remove();
    }
  }
  return result;
}

ActionResult UnitControl::stop_unit(const ActionContext& context, const std::string& unit) const {
  const Deadline deadline = own_deadline(context);
  const auto removed = remove_drop_in(unit);
  if (!removed) {
    context.log(agent::LogSeverity::warning, removed.error().context);
  }
  const auto end = with_bus<Done>(deadline, [&](Bus& bus) -> Status {
    UnitReference reference(bus, unit, deadline);
    abort_stranded_connections(context, bus, unit, deadline);
    const StopRules rules{
        .escalation = escalation_,
        .is_resource = [this](const std::string& other) { return is_resource(other); },
        .on_trigger_stop = [&](const std::string& one) { record_trigger(context, unit, one); }};
    const auto after = stop_completely(context, bus, unit, rules, deadline);
    if (!after) {
      return after.error().code == Errc::not_found ? Status(Done{}) : after.error();
    }
    reference.release();  // Unloading makes systemd forget the drop-in.
    if (removed.value_or(false)) {
      if (after->active_state == "failed") {
        forget_failure(context, bus, unit, deadline);  // or systemd keeps what it has read
      }
      make_effective(context, bus, unit, false);
    }
    return Done{};
  });
  context.delete_notice();
  return end ? ActionResult::ok() : failed(end.error());
}

bool UnitControl::is_resource(const std::string& unit) const {
  return ::access(drop_in_file(drop_in_root_, unit).c_str(), F_OK) == 0;
}

Result<std::vector<std::string>> UnitControl::members(Bus& bus, const std::string& unit,
                                                      Deadline deadline) const {
  auto found = members_of(bus, unit, deadline);
  if (found) {
    std::erase_if(*found, [this](const std::string& member) { return is_resource(member); });
  }
  return found;
}

Result<ActionResult> UnitControl::check_members(const ActionContext& context, Bus& bus,
                                                const std::string& unit) const {
  const Deadline deadline = own_deadline(context);
  const auto all = members(bus, unit, deadline);
  if (!all || all->empty()) {
    return all ? Result<ActionResult>(ActionResult::ok()) : all.error();
  }
  const auto failure = failure_among(bus, unit, *all, deadline);
  if (!failure) {
    return failure.error();
  }
  if (failure->requires_restart) {
    return ActionResult::failed(failure->text);
  }
  if (failure->text.empty()) {
    context.delete_notice();
  } else {
    context.set_notice(failure->text + ". Repair it, and start it with systemctl");
  }
  return ActionResult::ok();
}

Result<ActionResult> UnitControl::check_stopped(const ActionContext& context, Bus& bus,
                                                const std::string& unit,
                                                const UnitState& state) const {
  const Deadline deadline = own_deadline(context);
  if (const auto former = check_former_unit(context, bus, unit, deadline); !former || *former) {
    return former ? Result<ActionResult>(**former) : former.error();
  }
  if (context.is_probe() && state.load_state == "loaded") {
    prepare_directory(bus, unit, deadline);
  }
  return stopped_result(context, bus, unit, state, deadline);
}

ActionResult UnitControl::check_node(const ActionContext& context, const std::string& unit) const {
  const Deadline deadline = own_deadline(context);
  auto bus = connect_();
  const auto state = bus ? (*bus)->unit_state(unit, deadline) : bus.error();
  if (!state) {
    return failed(state.error());
  }
  if (state->load_state != "loaded") {
    return ActionResult::not_installed("systemd unit " + unit + " is " + state->load_state);
  }
  const auto device = missing_device(**bus, unit, deadline);
  if (!device) {
    return failed(device.error());
  }
  return device->empty() ? ActionResult::ok()
                         : ActionResult::not_installed(unit + " requires the missing " + *device);
}

agent::WatchStart UnitControl::watch(const ActionContext& context, const std::string& unit,
                                     const agent::Watcher& watcher) const {
  auto bus = connect_();
  auto units = bus ? members(**bus, unit, own_deadline(context)) : bus.error();
  if (!units) {
    return {.watch = nullptr, .failure = units.error().context};
  }
  units->push_back(unit);
  return watch_units(*units, watcher);
}

ActionResult UnitControl::monitor(const ActionContext& context, const std::string& unit) const {
  ActionResult result = check_unit(context, unit);
  const bool looks_again =
      result.code == OcfExitCode::not_running && wait_for_pause_after_job(context, unit);
  return looks_again ? check_unit(context, unit) : result;
}

ActionResult UnitControl::check_unit(const ActionContext& context, const std::string& unit) const {
  const Deadline deadline = own_deadline(context);
  const auto end = with_bus<ActionResult>(deadline, [&](Bus& bus) -> Result<ActionResult> {
    const auto state = bus.settled_state(unit, deadline);
    if (!state) {
      return state.error();
    }
    switch (activity(*state)) {
      case Activity::running:
        if (is_alias(unit, *state) && !record_of(context, unit).read()) {
          record_of(context, unit).write(state->id);
        }
        return context.is_probe() ? ActionResult::ok() : check_members(context, bus, unit);
      case Activity::stopped:
        return check_stopped(context, bus, unit, *state);
      case Activity::changing:
        break;
    }
    return ActionResult::failed(
        unit + " was still " + state->active_state + " (" + state->sub_state +
        (state->has_job ? ", with a pending systemd job" : "") + ") when the monitor timed out");
  });
  if (!end) {
    return failed(end.error());
  }
  const bool is_managed = agent::is_true(context.meta("is-managed").value_or("true"));
  if (end->code == OcfExitCode::success && context.interval().count() > 0 && is_managed) {
    adopt(context, unit);
  }
  return *end;
}

Result<bool> UnitControl::exists(const std::string& unit, Deadline deadline) const {
  const auto state =
      with_bus<UnitState>(deadline, [&](Bus& bus) { return bus.unit_state(unit, deadline); });
  if (!state) {
    return state.error();
  }
  return activity(*state) == Activity::running || state->load_state != "not-found";
}

Result<int> UnitControl::main_process(const std::string& unit, Deadline deadline) const {
  return with_bus<int>(deadline, [&](Bus& bus) { return bus.main_process(unit, deadline); });
}

}  // namespace mainstay::systemd
