// SPDX-License-Identifier: Apache-2.0
// What a command that changes whole nodes leaves on each of them until it has finished. Such a
// command cannot leave its marks in the CIB, because the cluster may not be running.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/words.h"

namespace mainstay::report {

struct ProcedureRecord {
  /// The command without its options, such as "cluster node add node3". A command with the same
  /// subject continues the procedure.
  std::string subject;
  Strings command;         ///< the arguments that repeat it
  std::string node;        ///< where it was started
  std::string saved = {};  ///< a value that it has replaced and must restore

  bool operator==(const ProcedureRecord&) const = default;
};

/// One line of JSON.
std::string record_text(const ProcedureRecord& record);
/// Errors: Errc::corrupt or Errc::invalid_input if the text is not a record.
Result<ProcedureRecord> parse_procedure_record(std::string_view text);

}  // namespace mainstay::report
