// SPDX-License-Identifier: Apache-2.0
#include "core/client/output.h"

#include <cstdio>
#include <utility>

#include "core/base/format.h"
#include "core/base/words.h"
#include "core/client/remote_session.h"

namespace mainstay::cli {
namespace {

OutputCapture* g_capture = nullptr;  // NOLINT(*-non-const-global-variables): as stdout itself
Error g_last_error;                  // NOLINT(*-non-const-global-variables): as stderr itself

}  // namespace

OutputCapture::OutputCapture(bool takes_text)
    : captures_text(takes_text), outer_(std::exchange(g_capture, this)) {}

OutputCapture::~OutputCapture() {
  g_capture = outer_;
}

void print(const std::string& text) {
  if (g_capture != nullptr && g_capture->captures_text) {
    g_capture->text += text;
  } else {
    print_to(stdout, "{}", text);
  }
}

void print_notice(const std::string& line) {
  if (g_capture == nullptr) {
    std::fflush(stdout);  // keeps the order of both streams
    print_to(stderr, "{}\n", line);
  } else if (g_capture->report.error) {
    g_capture->report.error->context += "\n" + line;
  } else {
    for (std::string_view rest = line; !rest.empty();) {
      if (const std::string_view part = take_until(rest, '\n'); !part.empty()) {
        g_capture->report.messages.emplace_back(part);
      }
    }
  }
}

void print_warning(const std::string& text) {
  if (g_capture != nullptr) {
    g_capture->report.warnings.push_back(text);
  } else {
    print_notice("Warning: " + text);
  }
}

const Error& last_printed_error() {
  return g_last_error;
}

int print_error(const Error& error) {
  g_last_error = error;
  if (g_capture != nullptr && !g_capture->report.error) {
    g_capture->report.error = error;
    return kFailed;
  }
  print_notice("Error: " + error.context);
  return kFailed;
}

int print_error(const std::string& text) {
  return print_error(Error{.code = {}, .context = text});
}

int print_usage_error(const std::string& message) {
  print_error(message + "; see --help");
  return kBadUsage;
}

void report_version(const std::string& version) {
  if (g_capture != nullptr) {
    g_capture->report.version = version;
  }
}

}  // namespace mainstay::cli
