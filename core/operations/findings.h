// SPDX-License-Identifier: Apache-2.0
// The result of `mainstay check`, and its text and JSON.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/words.h"

namespace mainstay::operations {

/// In the order of the output.
enum class Check : std::uint8_t {
  access,
  versions,
  names,
  clocks,
  ports,
  corosync,
  configuration,
  agents,
  units,
  fencing,
  failover,
};

/// A notice changes neither the result of a check nor the exit code.
enum class Severity : std::uint8_t { notice, warning, error };

struct Finding {
  Check check = Check::access;
  Severity severity = Severity::error;
  std::string node;  ///< empty: the finding is about the whole cluster
  std::string problem;
  std::string remedy;
};

/// For a message that may have its remedy as the last sentence. Otherwise `remedy` is used.
Finding finding_from(Check check, Severity severity, const std::string& message,
                     const std::string& remedy);

using Findings = std::vector<Finding>;

struct CheckReport {
  Strings nodes = {};
  Findings findings = {};
  /// The checks that did not run, each with the reason.
  std::map<Check, std::string> skipped = {};

  void add(const Findings& more) { findings.insert(findings.end(), more.begin(), more.end()); }
  std::size_t count(Severity severity) const;
};

/// "PROBLEM. REMEDY", safe for a terminal.
std::string finding_text(const Finding& finding);

std::string check_text(const CheckReport& report);
std::string check_json(const CheckReport& report);

}  // namespace mainstay::operations
