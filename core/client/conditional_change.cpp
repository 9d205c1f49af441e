// SPDX-License-Identifier: Apache-2.0
#include "core/client/conditional_change.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "core/cib/unchanged_since.h"

namespace mainstay::cli {

ChangeBuilder builder_for(const Command& command, const CommandArgs& request, const Snapshot& read,
                          CibChange first) {
  return [&command, &request, &read,
          first = std::move(first)](const Snapshot& at) -> Result<CibChange> {
    if (&at == &read) {
      return first;
    }
    auto again = command.run.pure(at, request);
    if (!again) {
      return again.error();
    }
    if (auto* const change = std::get_if<CibChange>(&*again)) {
      return std::move(*change);
    }
    return CibChange{.edits = {}, .warnings = {}, .messages = {std::get<std::string>(*again)}};
  };
}

cib::Change conditional_on(const cib::Document& read, cib::Change edits) {
  if (!edits.empty() && !read.attribute("epoch").empty()) {
    edits.insert(edits.begin(), cib::unchanged_since(read.version()));
  }
  return edits;
}

bool may_be_overtaken(const Error& error) {
  // The version is compared last, so a stale edit can fail for a taken or missing id first.
  return error.code == Errc::conflict || error.code == Errc::already_exists ||
         error.code == Errc::not_found || error.code == Errc::invalid_input;
}

bool is_overtaken(const cib::Document& read, const cib::Document& current) {
  const cib::Version before = read.version();
  const cib::Version now = current.version();
  return before.admin_epoch != now.admin_epoch || before.epoch != now.epoch;
}

Duration max_retry_delay(int attempt) {
  constexpr int kMaxDoublings = 7;
  return Duration(4) * (1 << std::clamp(attempt, 0, kMaxDoublings));
}

}  // namespace mainstay::cli
