// SPDX-License-Identifier: Apache-2.0
// The meanings of the exit codes of Pacemaker's tools, and of the return codes of its library.
#pragma once

#include <optional>
#include <span>

namespace mainstay::report {

struct CodeMeaning {
  int number;
  const char* name;
  const char* text;
};

enum class CodeKind {
  exit_status,  ///< of a tool
  returned,     ///< by a function: an error number of the system, or below -1000
  older,        ///< the same of older functions: above 200
};

std::optional<CodeMeaning> meaning_of(CodeKind kind, int number);
/// "No such object".
const char* exit_text(int status);
/// Both limits are included.
struct CodeRange {
  int first;
  int last;
};
CodeRange range_of(CodeKind kind);

}  // namespace mainstay::report
