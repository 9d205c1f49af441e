// SPDX-License-Identifier: Apache-2.0
#include "core/hosts/recorded_procedure.h"

#include <algorithm>
#include <utility>

#include "core/base/read_file.h"
#include "core/base/saved_state.h"
#include "core/cib_edit/procedure_marks.h"

namespace mainstay::cli {
namespace {

/// Without --force, because the files that it would destroy may be in use by the next run.
Strings repetition_of(const Invocation& invocation, Strings words, const Strings& more) {
  words.insert(words.end(), more.begin(), more.end());
  for (const auto& [name, value] : invocation.options) {
    const std::string option = value == "true" ? "--" + name : formatted("--{}={}", name, value);
    if (!value.empty() && std::ranges::count(words, option) == 0) {
      words.push_back(option);
    }
  }
  if (!invocation.wait.empty()) {
    words.push_back("--wait=" + invocation.wait);
  }
  return words;
}

HostStep step_of_record(const Strings& hosts, NodeCommand command, std::string failure) {
  return {
      .announced = {}, .hosts = hosts, .action = std::move(command), .failure = std::move(failure)};
}

}  // namespace

std::optional<report::ProcedureRecord> unfinished_procedure_here() {
  const auto text = read_file(RebootState::kProcedureRecord, kMaxRemoteOutput);
  auto record = text ? report::parse_procedure_record(*text) : text.error();
  return record ? std::optional(std::move(*record)) : std::nullopt;
}

HostStep end_of_procedure(const Strings& hosts) {
  return step_of_record(hosts, {"end-procedure"},
                        formatted("unable to remove {}", RebootState::kProcedureRecord));
}

RecordedProcedure::RecordedProcedure(const Invocation& invocation, const Strings& subject,
                                     const Strings& more)
    : record_{join(subject, " "), repetition_of(invocation, subject, more), host_name()},
      earlier_(unfinished_procedure_here()),
      running_(invocation, cib_edit::procedure::kHostChange) {
  if (earlier_ && earlier_->subject != record_.subject) {
    earlier_.reset();
  }
}

bool RecordedProcedure::has_unused_files(const std::string& host, Way way) const {
  const RemoteOutcome unused = do_everywhere({host}, NodeCommand{"check-unused"}, {}, way).front();
  const auto record = report::parse_procedure_record(unused.output);
  return !unused.error && (earlier_ || (record && record->subject == record_.subject));
}

bool RecordedProcedure::begin(const Strings& hosts, Procedure checks, Way way,
                              const std::string& saved) {
  if (!lock_.acquire(hosts, std::move(checks), way)) {
    return false;
  }
  record_.saved = saved;
  return execute({step_of_record(hosts, {"begin-procedure", {report::record_text(record_)}},
                                 formatted("unable to write {}", RebootState::kProcedureRecord))},
                 way) == kDone;
}

}  // namespace mainstay::cli
