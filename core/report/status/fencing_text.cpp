// SPDX-License-Identifier: Apache-2.0
#include "core/report/status/fencing_text.h"

#include <algorithm>
#include <set>

#include "core/base/format.h"
#include "core/cib_edit/words.h"

namespace mainstay::report {
namespace {

std::string args_for(const std::string& action) {
  return action == "off" ? "turning off" : action == "on" ? "unfencing" : action;
}

std::string attempt_text(const fencing::Attempt& attempt) {
  const std::string who =
      formatted("{} by {} from {}", args_for(attempt.action), attempt.device, attempt.executor);
  switch (attempt.outcome) {
    case fencing::Outcome::running:
      return who + " is in progress";
    case fencing::Outcome::succeeded:
      return who + " succeeded";
    default:
      return who + " failed" + (attempt.reason.empty() ? "" : " (" + attempt.reason + ")");
  }
}

}  // namespace

std::string fencing_text(const fencing::PastFencing& past) {
  return formatted("{} of {}{} for {}@{} {} at {}", args_for(past.action), past.target,
                   past.delegate.empty() ? "" : " by " + past.delegate, past.client, past.origin,
                   past.succeeded        ? "successful"
                   : past.reason.empty() ? "failed"
                                         : "failed (" + past.reason + ")",
                   cib_edit::local_time(past.ended));
}

std::string fencing_text(const fencing::Fencing& fencing) {
  Strings steps;
  steps.reserve(fencing.attempts.size());
  for (const fencing::Attempt& attempt : fencing.attempts) {
    steps.push_back(attempt_text(attempt));
  }
  return formatted("{} of {} pending: client={}, origin={}{}", args_for(fencing.action),
                   fencing.target, fencing.client, fencing.origin,
                   steps.empty() ? "" : "; " + join(steps, ", "));
}

std::vector<std::string> failed_fencings(const std::vector<fencing::PastFencing>& past) {
  std::vector<std::string> lines;
  std::set<std::string> seen;
  std::for_each(past.rbegin(), past.rend(), [&](const fencing::PastFencing& entry) {
    if (seen.insert(entry.target).second && !entry.succeeded) {
      lines.push_back(fencing_text(entry));
    }
  });
  return lines;
}

std::vector<std::string> pending_fencings(const std::vector<fencing::Fencing>& fencings) {
  std::vector<std::string> lines;
  lines.reserve(fencings.size());
  for (const fencing::Fencing& fencing : fencings) {
    lines.push_back(fencing_text(fencing));
  }
  return lines;
}

std::vector<std::string> fencing_history(const std::vector<fencing::PastFencing>& past,
                                         const std::string& node) {
  std::vector<std::string> lines;
  std::for_each(past.rbegin(), past.rend(), [&](const fencing::PastFencing& entry) {
    if (node.empty() || entry.target == node) {
      lines.push_back(fencing_text(entry));
    }
  });
  return lines;
}

}  // namespace mainstay::report
