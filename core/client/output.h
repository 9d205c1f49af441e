// SPDX-License-Identifier: Apache-2.0
// The output of commands. It goes to the terminal unless an OutputCapture exists.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/ipc/command_report.h"

namespace mainstay::cli {

inline constexpr int kDone = 0;
inline constexpr int kFailed = 1;
inline constexpr int kBadUsage = 2;
inline constexpr int kNotDurable = 6;
inline constexpr int kConfigInvalid = 78;  ///< crm_verify's

/// The command's result, on stdout.
void print(const std::string& text);
/// One line on stderr.
void print_notice(const std::string& line);
void print_warning(const std::string& text);
/// Returns kFailed.
int print_error(const Error& error);
int print_error(const std::string& text);
/// Empty if no error has been printed.
const Error& last_printed_error();
/// For arguments that make no sense together. Returns kBadUsage.
int print_usage_error(const std::string& message);
/// The configuration's version after a change, for the REST API.
void report_version(const std::string& version);

/// Collects the output of the functions above while it exists. Threading: one thread.
class OutputCapture {
 public:
  /// Without `takes_text`, print() still writes to stdout.
  explicit OutputCapture(bool takes_text);
  OutputCapture(const OutputCapture&) = delete;
  OutputCapture& operator=(const OutputCapture&) = delete;
  ~OutputCapture();

  const bool captures_text;
  std::string text;
  ipc::CommandReport report;

 private:
  OutputCapture* outer_;
};

}  // namespace mainstay::cli
