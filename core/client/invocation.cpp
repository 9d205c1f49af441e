// SPDX-License-Identifier: Apache-2.0
#include "core/client/invocation.h"

#include <algorithm>
#include <iterator>

#include "core/base/format.h"
#include "core/cib/duration.h"
#include "core/client/outcome.h"
#include "core/client/planned.h"
#include "core/client/remote_session.h"
#include "core/forecast/places.h"
#include "core/forecast/replicas.h"
#include "core/report/plan/change_plan.h"

namespace mainstay::cli {

int run_program(const Strings& args) {
  std::fflush(stdout);
  const auto status = run_attached(args);
  return status ? (*status == 0 ? kDone : kFailed) : print_error(status.error());
}

std::optional<Duration> wait_timeout(const Invocation& invocation) {
  if (invocation.wait.empty()) {
    return std::nullopt;
  }
  return std::clamp<Duration>(cib::parse_duration(invocation.wait).value_or(Duration(0)),
                              std::chrono::seconds(1), std::chrono::hours(24));
}

int execute(const Invocation& invocation, const Snapshot& read, const ChangeBuilder& build) {
  auto [end, change] = apply_as_agreed(invocation, read, [&](const Snapshot& at) {
    auto built = build(at);
    if (built) {
      built->warnings.append_range(forecast::switchover_losses(built->edits, at));
      const Status accepted = forecast::accept_if_forced(
          *built, at.cib, forecast::promoted_by(built->edits, at), invocation.force);
      built = accepted ? std::move(built) : within("nothing was changed", accepted.error());
    }

    return built;
  });
  if (end) {
    return *end;
  }
  for (const std::string& warning : change.warnings) {
    print_warning(warning);
  }
  for (const std::string& message : change.messages) {
    print_notice(message);
  }
  const CibAccess cib = invocation.cib();
  if (const auto now = is_remote_session() ? cib.load_now() : Result<Snapshot>(Error{}); now) {
    report_version(report::configuration_version(now->cib));
  }
  return await_outcome(invocation, change.expected);
}

int await_outcome(const Invocation& invocation, const std::vector<cib_edit::Expectation>& expected,
                  const std::set<std::string>& started) {
  const auto limit = wait_timeout(invocation);
  if (!limit) {
    return kDone;
  }
  std::string blocked;
  Strings sentences;
  Awaited awaited{.started = started,
                  .load_when_idle = [&](Duration left) -> Result<Snapshot> {
                    const auto idle = invocation.cib().await_idle(left);
                    blocked = idle.value_or("");
                    return idle ? invocation.cib().load() : idle.error();
                  },
                  .judge =
                      [&](const Snapshot& at, const model::ClusterState& state) {
                        auto result = forecast::outcomes(at.cib, state, expected);
                        sentences = result.value_or({});
                        return result ? check_started(state, started) : result.error();
                      }};
  for (const cib_edit::Expectation& each : expected) {
    if (each.kind == cib_edit::Expectation::Kind::runs) {
      awaited.started.insert(each.resource);
    }
  }
  const Status reached = await_lasting_outcome(invocation, *limit, awaited);
  if (!blocked.empty()) {
    print_notice(blocked);
  }
  if (!reached) {
    return print_error(reached.error());
  }
  std::ranges::for_each(sentences, print_notice);
  return kDone;
}

}  // namespace mainstay::cli
