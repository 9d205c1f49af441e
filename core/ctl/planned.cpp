// SPDX-License-Identifier: Apache-2.0
#include "core/ctl/planned.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "core/cib/unchanged_since.h"
#include "core/command/show/change_plan.h"

namespace mainstay::ctl {
namespace {

constexpr auto kPlanned =
    std::to_array<std::string_view>({"resource create", "resource delete", "resource master",
                                     "resource move", "resource promotable", "resource update",
                                     "stonith create", "stonith delete", "stonith update"});

constexpr const char* kPlanFlag = "plan";
constexpr const char* kIfVersion = "if-version";
constexpr const char* kIfPlan = "if-plan";
constexpr const char* kOnce = "once";

}  // namespace

void add_conditions(Grammar grammar, Invocation& invocation) {
  const auto keep = [&invocation](const char* key) {
    return [&invocation, key](const std::string& value) { invocation.switches[key] = value; };
  };
  grammar.add_flag(
      "--plan{text}", invocation.switches[kPlanFlag],
      "Show what the command would lead to (--plan=json: for programs), and do nothing");
  grammar.add_option(
      "--if-version", keep(kIfVersion),
      "Change the configuration only if it has this version (0.42); else exit with 3");
  grammar.add_option("--if-plan", keep(kIfPlan),
                     "Do it only if --plan=json has this plan still; else show the new one, and "
                     "exit with 4");
  grammar.add_option(
      "--once", keep(kOnce),
      "Do nothing if you have made a change with this key lately, on whichever host");
}

bool can_be_planned(std::string_view path) {
  return std::find(kPlanned.begin(), kPlanned.end(), path) != kPlanned.end();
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
    tell("This was done before; it is not done again");
    return kDone;
  }
  return done ? std::nullopt : std::optional(complain(done.error()));
}

Status apply_as_agreed(const Invocation& invocation, cib::Change edits) {
  const std::string seen = invocation.value_of(kIfVersion);
  if (const std::size_t dot = seen.find('.'); dot != std::string::npos && !edits.empty()) {
    cib::Version version;
    std::from_chars(seen.data(), seen.data() + dot, version.admin_epoch);
    std::from_chars(seen.data() + dot + 1, seen.data() + seen.size(), version.epoch);
    edits.insert(edits.begin(), cib::unchanged_since(version));
  }
  return invocation.cib().apply(edits, invocation.value_of(kOnce));
}

int code_of_failure(const Invocation& invocation, const Error& error) {
  return invocation.has(kIfVersion) && error.code == make_error_code(Errc::conflict) ? kOtherVersion
                                                                                     : kFailed;
}

Invocation without_conditions(Invocation invocation) {
  for (const char* key : {kPlanFlag, kIfVersion, kIfPlan}) {
    invocation.switches.erase(key);
  }
  return invocation;
}

std::optional<int> look_before(const Invocation& invocation, const CibChange& change) {
  const std::string version = invocation.value_of(kIfVersion);
  const std::string digest = invocation.value_of(kIfPlan);
  if (!is_only_planned(invocation) && version.empty() && digest.empty()) {
    return std::nullopt;
  }
  const auto now = invocation.cib().load();
  if (!now) {
    return complain(now.error());
  }
  if (!version.empty() && version != command::configuration_version(now->cib)) {
    complain(fail(Errc::conflict, command::what_changed(now->cib)));
    return kOtherVersion;
  }
  if (!is_only_planned(invocation) && digest.empty()) {
    return std::nullopt;
  }
  const auto plan = command::plan_change(now->cib, change, now->now);
  if (!plan) {
    return complain(plan.error());
  }
  if (is_only_planned(invocation)) {
    print(invocation.value_of(kPlanFlag) == "json" ? plan->json : plan->text);
    return kDone;
  }
  if (plan->digest == digest) {
    return std::nullopt;
  }
  print(plan->json);
  complain(fail(Errc::conflict, "the cluster would now do something else"));
  return kOtherPlan;
}

}  // namespace mainstay::ctl
