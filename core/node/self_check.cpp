// SPDX-License-Identifier: Apache-2.0
#include "core/node/self_check.h"

#include "core/base/log.h"

namespace mainstay::node {

std::string text_of(const Invariants::Violation& violation) {
  return violation.statement + (violation.subject.empty() ? "" : " (" + violation.subject + ")");
}

void SelfCheck::report(const Invariants& invariants) {
  violated_ = invariants.violations().empty() ? "" : text_of(invariants.violations().front());
  for (const Invariants::Violation& violation : invariants.violations()) {
    if (logged_.insert(violation.statement).second) {
      log(LogLevel::error, "invariant_violated",
          "an internal consistency check has failed; the daemon continues. Report this bug with "
          "the output of 'mainstay report'",
          {{"expected", text_of(violation)}});
    }
  }
}

std::vector<std::string> SelfCheck::notices() const {
  if (violated_.empty()) {
    return {};
  }
  return {
      "an internal consistency check of mainstayd fails, so its decisions may be wrong. Report "
      "this bug with the output of 'mainstay report'. Expected: " +
      violated_};
}

}  // namespace mainstay::node
