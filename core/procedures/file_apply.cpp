// SPDX-License-Identifier: Apache-2.0
#include "core/procedures/file_apply.h"

#include <poll.h>

#include <algorithm>
#include <chrono>
#include <set>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/cib_edit/procedure_marks.h"
#include "core/client/held_signals.h"
#include "core/client/holds.h"
#include "core/client/outcome.h"
#include "core/client/planned.h"
#include "core/config_yaml/target_roles.h"
#include "core/report/name_list.h"
#include "core/scheduler/read/reader.h"

namespace mainstay::cli {
namespace {

constexpr Duration kDeletionStopTimeout = std::chrono::minutes(5);

Error outdated_plan() {
  return fail(Errc::conflict,
              "the file was not applied: the cluster changed after the plan was made. Run the "
              "command again");
}

/// Continues when mainstayd restarts. No event announces its return.
Result<Snapshot> load_when_idle(const CibAccess& access, Duration limit, int interrupt) {
  constexpr int kRetryMilliseconds = 200;
  constexpr int kMaxRetries = 300;
  const auto deadline = std::chrono::steady_clock::now() + limit;
  for (int retries = 0;; ++retries) {
    const auto left =
        std::chrono::duration_cast<Duration>(deadline - std::chrono::steady_clock::now());
    const auto idle = access.await_idle(std::max(left, Duration(1)), interrupt);
    auto at = idle ? access.load() : idle.error();
    pollfd signal{.fd = interrupt, .events = POLLIN, .revents = 0};
    if (at || at.error().code != Errc::unavailable || left <= Duration(0) ||
        retries == kMaxRetries || ::poll(&signal, 1, kRetryMilliseconds) != 0) {
      return at;
    }
  }
}

bool has_same_differences(const FilePlan& a, const FilePlan& b) {
  return config_yaml::difference_text(a.proposal.differences) ==
         config_yaml::difference_text(b.proposal.differences);
}

class FileApplier {
 public:
  FileApplier(const Invocation& invocation, FilePlanner& planner, const Snapshot& read,
              const FilePlan& plan, bool is_agreed)
      : invocation_(invocation),
        planner_(planner),
        read_(read),
        plan_(plan),
        is_agreed_(is_agreed) {}

  int run() {
    const int code = plan_.stopped_first.empty()
                         ? send(read_, [this](const Snapshot& at) { return first_change(at); })
                         : stop_and_send();
    return is_outdated_ ? kOtherPlan : code;
  }

 private:
  int send(const Snapshot& at, const ChangeBuilder& build) const {
    return apply_as_agreed(without_conditions(invocation_), at, build).exit_code.value_or(kDone);
  }

  Result<CibChange> first_change(const Snapshot& at) {
    if (&at == &read_) {
      return plan_.proposal.change;
    }
    auto again = planner_.plan(at);
    if (!again) {
      return again.error();
    }
    is_outdated_ = is_agreed_ || !has_same_differences(*again, plan_) ||
                   again->stopped_first != plan_.stopped_first ||
                   again->actions.interrupted != plan_.actions.interrupted;
    return is_outdated_ ? outdated_plan() : Result<CibChange>(std::move(again->proposal.change));
  }

  /// Agents may change their attributes while they stop, so only the differences are compared.
  Result<CibChange> change_after_stops(const Snapshot& at) {
    auto again = planner_.plan(at);
    if (!again) {
      return again.error();
    }
    if (!again->stopped_first.empty()) {
      return fail(
          Errc::conflict,
          formatted(
              "the file was not applied: {} did not stop. Check 'mainstay status' for the cause",
              report::listed_names(again->stopped_first)));
    }
    is_outdated_ = !has_same_differences(*again, plan_);
    return is_outdated_ ? outdated_plan() : Result<CibChange>(std::move(again->proposal.change));
  }

  int stop_and_send() {
    const HeldSignals signals;
    const CibAccess access = invocation_.cib();
    const bool is_partial = planner_.may_be_restricted();
    const RunningProcedure running(invocation_, cib_edit::procedure::kApply);
    config_yaml::RoleChange disabling;
    const auto disabled = access.change(read_, [&](const Snapshot& at) -> Result<CibChange> {
      if (const auto change = first_change(at); !change) {
        return change.error();
      }
      disabling = config_yaml::pause_primitives(at.cib, plan_.stopped_first,
                                                running.mark_in(at.cib), is_partial);
      return CibChange{disabling.edits, {}, {}};
    });
    if (!disabled) {
      return print_error(disabled.error());
    }
    const std::string names = report::listed_names(plan_.stopped_first);
    print_notice("Stopping " + names + " before the deletion...");
    const auto idle = load_when_idle(
        access, wait_timeout(invocation_).value_or(kDeletionStopTimeout), signals.fd());
    const int code =
        idle ? send(*idle, [this](const Snapshot& at) { return change_after_stops(at); })
             : print_error(Error{idle.error().code,
                                 formatted("the file was not applied: {}. Run the command again",
                                           idle.error().context)});
    if (code != kDone) {
      const auto restored = access.change([&](const Snapshot& at) {
        return CibChange{
            config_yaml::resume_primitives(at.cib, disabling.previous, is_partial), {}, {}};
      });
      print_notice(restored ? "Restored the target role of " + names +
                                  ", unless another command has set it"
                            : "The resources are still disabled. Repeat the command, or run: "
                              "mainstay resource enable " +
                                  join(plan_.stopped_first, " "));
    }
    return code;
  }

  const Invocation& invocation_;
  FilePlanner& planner_;
  const Snapshot& read_;
  const FilePlan& plan_;
  bool is_agreed_;
  bool is_outdated_ = false;
};

}  // namespace

int apply_file_plan(const Invocation& invocation, FilePlanner& planner, const Snapshot& read,
                    const FilePlan& plan, bool is_agreed) {
  return FileApplier(invocation, planner, read, plan, is_agreed).run();
}

int await_file_plan(const Invocation& invocation, const FilePlan& plan) {
  const auto limit = wait_timeout(invocation);
  if (!limit) {
    return kDone;
  }
  std::set<std::string> started(plan.proposal.created.begin(), plan.proposal.created.end());
  for (const std::string& id : plan.actions.started) {
    started.insert(id.substr(0, id.find(':')));
  }
  const auto judge = [&](const Snapshot& /*at*/, const model::ClusterState& state) {
    return check_started(state, started);
  };
  const auto load = [&](Duration left) { return load_when_idle(invocation.cib(), left, -1); };
  const Status reached = await_lasting_outcome(invocation, *limit, {started, load, judge});
  return reached ? kDone : print_error(reached.error());
}

int print_outdated_plan() {
  print_error(outdated_plan());
  return kOtherPlan;
}

}  // namespace mainstay::cli
