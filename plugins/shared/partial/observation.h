// SPDX-License-Identifier: Apache-2.0
// The text that a partial plugin returns from observe().
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/agent/mainstay_agent_process.h"

namespace mainstay::partial {

/// A list of facts. The script judges them, so a missing file is a fact like any other: only a
/// change matters.
class Observation {
 public:
  /// An unknown fact makes the whole observation unknown.
  void add(std::optional<std::string_view> fact);
  void add_process(const agent::Process& process);
  /// The identity, owner and mode of a file. For a regular file, also its size and time of change.
  void add_file(std::string_view path);
  /// The file of a program. A name without a slash is searched in PATH.
  void add_program(std::string_view name);
  void add_user(std::string_view name);
  void add_group(std::string_view name);

  /// Nothing if a fact is unknown.
  const std::optional<std::string>& text() const { return text_; }

 private:
  std::optional<std::string> text_ = "";
};

}  // namespace mainstay::partial
