// SPDX-License-Identifier: Apache-2.0
#include "core/client/invocation.h"

#include <algorithm>
#include <iterator>

#include "core/base/format.h"
#include "core/cib/duration.h"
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

int execute(const Invocation& invocation, const Snapshot& read, const ChangeBuilder& build,
            const std::function<Strings()>& slow_warnings) {
  const auto add_slow_warnings = [&](CibChange& to) {
    std::ranges::copy(slow_warnings ? slow_warnings() : Strings(), std::back_inserter(to.warnings));
  };
  auto [end, change] = apply_as_agreed(invocation, read, [&](const Snapshot& at) {
    auto built = build(at);
    if (built) {
      const Status accepted = forecast::accept_if_forced(
          *built, at.cib, forecast::promoted_by(built->edits, at), invocation.force);
      built = accepted ? std::move(built) : within("nothing was changed", accepted.error());
    }
    if (built && is_only_planned(invocation)) {
      add_slow_warnings(*built);
    }
    return built;
  });
  if (end) {
    return *end;
  }
  add_slow_warnings(change);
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

int await_outcome(const Invocation& invocation,
                  const std::vector<cib_edit::Expectation>& expected) {
  const auto limit = wait_timeout(invocation);
  if (!limit) {
    return kDone;
  }
  const auto idle = invocation.cib().await_idle(limit);
  if (idle && !idle->empty()) {
    print_notice(*idle);
  }
  const auto after = idle ? invocation.cib().load() : idle.error();
  const auto sentences =
      after ? forecast::outcomes(after->cib, after->now, expected) : after.error();
  if (!sentences) {
    return print_error(sentences.error());
  }
  std::ranges::for_each(*sentences, print_notice);
  return kDone;
}

}  // namespace mainstay::cli
