// SPDX-License-Identifier: Apache-2.0
#include "core/node/role_answers.h"

#include <algorithm>

#include "core/cib/settings.h"
#include "core/cib/unfencing.h"
#include "core/cib/value_kind.h"
#include "core/metrics/role_checks.h"

namespace mainstay::node {
namespace {

using cib::Serving;

/// A node that is powered off before a takeover gives no answers. Any other could still give them.
Duration validity(const RoleAnswers::Moment& at) {
  constexpr Duration kLongest{10'000};
  if (!at.until_missed) {
    return kLongest;
  }
  const cib::Settings settings(at.cib);
  const bool is_powered_off = settings.cluster().fencing_enabled && !cib::uses_unfencing(settings);
  return std::min({kLongest, settings.cluster().lost_daemon_timeout / 2,
                   is_powered_off ? kLongest : *at.until_missed / 2});
}

std::optional<Serving> present_state(const std::string& id, const RoleAnswers::Moment& at) {
  if (at.controller == nullptr) {
    return Serving::unknown;
  }
  const controller::LocalActivity local = at.controller->local_activity();
  const std::optional<Serving> state =
      cib::serving_on(at.cib, local.node, id, local.running, local.broken);
  if (!state) {
    return std::nullopt;
  }
  // The stops that follow may take long to reach this resource.
  const bool must_stop =
      !local.has_quorum && cib::Settings(at.cib).cluster().stops_without_quorum();
  if (local.is_cut_off || (must_stop && state == Serving::promoted)) {
    return Serving::stopped;
  }
  return local.is_synced ? *state : Serving::unknown;
}

}  // namespace

RoleAnswers::RoleAnswers(Files& files, const std::string& run_dir)
    : file_(files, run_dir + "/" + metrics::LastAnswers::kFileName,
            metrics::LastAnswers::kMaxSize) {}

void RoleAnswers::take_over(TimePoint now) {
  if (const Result<std::string> text = file_.read()) {
    const metrics::LastAnswers left = metrics::parse_last_answers(*text, now);
    for (const auto& [id, state] : left.states) {
      last_[id] = {state, left.until};
    }
    file_.remove();
  }
}

std::optional<Serving> RoleAnswers::answer(const std::string& id, const Moment& at) {
  const std::optional<Serving> state = present_state(id, at);
  if (!state) {
    last_.erase(id);
    return std::nullopt;
  }
  if (state != Serving::unknown) {
    last_[id] = {*state, at.now + validity(at)};
    return state;
  }
  const auto last = last_.find(id);
  return last != last_.end() && at.now < last->second.until ? last->second.state : Serving::stopped;
}

void RoleAnswers::observe(const std::vector<controller::Effect>& effects) {
  const auto withdraws = [](const controller::Effect& effect) {
    const auto* const run = std::get_if<controller::RunAction>(&effect);
    return run != nullptr && is_withdrawal(model::Task(run->request.action));
  };
  if (!last_.empty() && std::ranges::any_of(effects, withdraws)) {
    for (auto& [id, last] : last_) {
      last.until = {};
    }
  }
}

void RoleAnswers::hand_over(const Moment& at) {
  if (last_.empty()) {
    return;
  }
  metrics::LastAnswers left{.until = at.now + validity(at)};
  for (const auto& [id, last] : std::map(last_)) {
    if (const std::optional<Serving> state = answer(id, at); state > Serving::stopped) {
      left.states[id] = *state;
      left.until = std::min(left.until, last_[id].until);  // A second restart prolongs no answer.
    }
  }
  // Without the file, the checks fail until the next daemon has probed.
  static_cast<void>(file_.save_or_remove(metrics::last_answers_text(left)));
}

}  // namespace mainstay::node
