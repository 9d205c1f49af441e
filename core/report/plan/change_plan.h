// SPDX-License-Identifier: Apache-2.0
// The dry run of a configuration change, and the check that it is still the one that was approved.
#pragma once

#include <string>

#include "core/cib_edit/cib_change.h"
#include "core/forecast/assumptions.h"

namespace mainstay::report {

struct ChangePlan {
  std::string digest;  ///< equal for equal decisions, whatever their scores
  std::string text;    ///< for people
  /// {"version","plan","sentences","actions","warnings","summary","steps"}; `plan` is the digest.
  std::string json;
  Strings interrupted = {};  ///< the resources that stop, even briefly, and the nodes that go down
  Strings started = {};      ///< the resources that start, restart or move
};

/// The warnings include the findings of `verify` that the change adds.
/// `events` are the effects of the command that are not changes of the configuration.
Result<ChangePlan> plan_change(const cib::Document& cib, const cib_edit::CibChange& change,
                               LocalTime now, const forecast::Assumptions& events = {});
/// The same for a caller that has already applied the change to a copy, `changed`.
Result<ChangePlan> plan_applied_change(const cib::Document& cib, const cib::Document& changed,
                                       const cib_edit::CibChange& change, LocalTime now,
                                       const forecast::Assumptions& events);

/// "0.42" of 0.42.7: the status does not count.
std::string configuration_version(const cib::Document& cib);
/// The author and the version of the last change to the configuration.
std::string what_changed(const cib::Document& cib);

}  // namespace mainstay::report
