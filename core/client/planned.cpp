// SPDX-License-Identifier: Apache-2.0
#include "core/client/planned.h"

#include <utility>

#include "core/cib/settings.h"
#include "core/cib_edit/instance_limits.h"
#include "core/cib_edit/overrides.h"
#include "core/forecast/assumptions.h"

namespace mainstay::cli {
namespace {

constexpr const char* kPlanFlag = "plan";
constexpr const char* kIfVersion = "if-version";
constexpr const char* kIfPlan = "if-plan";
constexpr const char* kOnce = "once";

/// The plan reports edits that cannot be applied.
Status check_as_if_applied(const Snapshot& at, const CibChange& change) {
  cib::Document after = at.cib;
  if (!after.apply(change.edits, {}, WallTime{})) {
    return Done{};
  }
  const auto effective = cib_edit::check_assignments(at, after, change.assigned);
  return effective ? cib_edit::check_instance_limits(at.cib, after) : effective.error();
}

bool may_lose_changes(const Invocation& invocation, const Snapshot& at) {
  return !invocation.force && at.cluster && at.cluster->synced && at.cluster->has_had_quorum &&
         !at.cluster->view.quorate;
}

Status require_ignored_quorum(const cib::Document& after) {
  if (cib::Settings(after).cluster().ignores_quorum()) {
    return Done{};
  }
  return fail(Errc::unavailable,
              "this partition has no quorum, so the change could be lost. Nothing was changed. Run "
              "the command on a node with quorum, or use --force");
}

/// A cleanup or a ticket changes only the status.
Status check_quorum_for(const Invocation& invocation, const Snapshot& at, const CibChange& change) {
  if (!may_lose_changes(invocation, at)) {
    return Done{};
  }
  cib::Document after = at.cib;
  return after.apply(change.edits, {}, WallTime{}) &&
                 after.version().epoch != at.cib.version().epoch
             ? require_ignored_quorum(after)
             : Done{};
}

}  // namespace

Status check_quorum(const Invocation& invocation, const cib::Document& after) {
  const CibAccess access = invocation.cib();
  const auto at = access.is_file() ? Error{} : access.load({ipc::QueryStatus::Scope::membership});
  return at && may_lose_changes(invocation, *at) ? require_ignored_quorum(after) : Done{};
}

void add_conditions(Grammar grammar, Invocation& invocation) {
  const auto keep = [&invocation](const char* key) {
    return [&invocation, key](const std::string& value) { invocation.options[key] = value; };
  };
  grammar.add_flag("--plan{text}", invocation.options[kPlanFlag], kPlanOption.text);
  grammar.add_option(kIfVersionOption.names, keep(kIfVersion), kIfVersionOption.text);
  grammar.add_option(kIfPlanOption.names, keep(kIfPlan), kIfPlanOption.text);
  grammar.add_option(kIdempotencyOption.names, keep(kOnce), kIdempotencyOption.text);
}

bool is_only_planned(const Invocation& invocation) {
  return !invocation.value_of(kPlanFlag).empty();
}

std::optional<int> look_for_repetition(const Invocation& invocation) {
  if (invocation.value_of(kOnce).empty()) {
    return std::nullopt;
  }
  const auto done = invocation.cib().has_done(invocation.value_of(kOnce));
  if (done && *done) {
    print_notice("A change with this idempotency key was already applied; skipping it");
    return kDone;
  }
  return done ? std::nullopt : std::optional(print_error(done.error()));
}

AgreedChange apply_as_agreed(const Invocation& invocation, const Snapshot& read,
                             const ChangeBuilder& build) {
  std::optional<int> end;
  const auto checked = [&](const Snapshot& at) -> Result<CibChange> {
    auto change = build(at);
    end = change ? look_before(invocation, at, *change) : std::nullopt;
    if (end) {
      return fail(Errc::conflict, "the change was not applied");
    }
    const Status kept = change ? check_quorum_for(invocation, at, *change) : Done{};
    return kept ? std::move(change) : kept.error();
  };
  auto applied = invocation.cib().change(read, checked, invocation.value_of(kOnce));
  if (!applied) {
    return {.exit_code = end ? *end : print_error(applied.error())};
  }
  return {.exit_code = std::nullopt, .change = std::move(*applied)};
}

void record_once(const Invocation& invocation) {
  if (const Status done = invocation.cib().record_done(invocation.value_of(kOnce)); !done) {
    print_warning("cannot record the idempotency key: " + done.error().context);
  }
}

Invocation without_conditions(Invocation invocation) {
  for (const char* key : {kPlanFlag, kIfVersion, kIfPlan}) {
    invocation.options.erase(key);
  }
  return invocation;
}

std::optional<int> look_before(const Invocation& invocation, const forecast::Assumptions& events) {
  if (!is_only_planned(invocation) && invocation.value_of(kIfVersion).empty() &&
      invocation.value_of(kIfPlan).empty()) {
    return std::nullopt;
  }
  const auto snapshot = invocation.cib().load();
  return snapshot ? look_before(invocation, *snapshot, {}, events) : print_error(snapshot.error());
}

std::optional<int> look_before(const Invocation& invocation, const Snapshot& at,
                               const CibChange& change, const forecast::Assumptions& events) {
  return check_conditions(invocation, at, [&] {
    const Status acceptable = check_as_if_applied(at, change);
    return acceptable ? report::plan_change(at.cib, change, at.now, events) : acceptable.error();
  });
}

std::optional<int> check_conditions(const Invocation& invocation, const Snapshot& at,
                                    const std::function<Result<report::ChangePlan>()>& make_plan) {
  const std::string version = invocation.value_of(kIfVersion);
  const std::string digest = invocation.value_of(kIfPlan);
  if (!version.empty() && version != report::configuration_version(at.cib)) {
    print_error(fail(Errc::conflict, report::what_changed(at.cib)));
    return kOtherVersion;
  }
  if (!is_only_planned(invocation) && digest.empty()) {
    return std::nullopt;
  }
  const auto plan = make_plan();
  if (!plan) {
    return print_error(plan.error());
  }
  if (is_only_planned(invocation)) {
    warn_if_partial(at);
    print(invocation.value_of(kPlanFlag) == "json" ? plan->json : plan->text);
    return kDone;
  }
  if (plan->digest == digest) {
    return std::nullopt;
  }
  print(plan->json);
  print_error(fail(Errc::conflict,
                   "the change was not applied: the resulting actions differ from the plan given "
                   "with --if-plan. Review the new plan and retry"));
  return kOtherPlan;
}

}  // namespace mainstay::cli
