// SPDX-License-Identifier: Apache-2.0
// Collects the errors and warnings about a configuration file, each with its line.
#pragma once

#include <string>
#include <utility>

#include "core/base/words.h"

namespace mainstay::config_yaml {

/// A `line` of 0 means that the problem has no place in the file.
class Problems {
 public:
  /// `source` names the file. With `force`, the overridable errors are warnings.
  explicit Problems(std::string source, bool force = false)
      : source_(std::move(source)), force_(force) {}

  void error(int line, const std::string& message);
  void overridable(int line, const std::string& message);
  void warning(int line, const std::string& message);
  /// ". Did you mean 'NAME'?", or `otherwise` if no name is similar.
  std::string suggestion(const std::string& typed, const Strings& known,
                         const std::string& otherwise = {});

  bool has_errors() const { return !errors_.empty(); }
  /// Errc::invalid_input, with one "FILE:LINE: message" for each of the first errors.
  Error failure() const;
  /// The first warnings, in the same form.
  Strings warnings() const;

 private:
  std::string located(int line, const std::string& message) const;

  std::string source_;
  bool force_;
  Strings errors_;
  Strings warnings_;
  std::size_t suggestions_ = 0;
};

}  // namespace mainstay::config_yaml
