// SPDX-License-Identifier: Apache-2.0
#include "core/base/log.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <memory>
#include <mutex>

#include "core/base/log_outlet.h"
#include "core/base/printable.h"

namespace mainstay {
namespace {

std::atomic<LogLevel> g_level{LogLevel::info};
std::unique_ptr<LogOutlet> g_outlet;  // NOLINT: set once, before there are threads
std::mutex g_outlet_use;
LogSink g_sink = nullptr;  // NOLINT: likewise

bool is_plain(unsigned char c) {
  return c > ' ' && c < 0x7f && c != '"' && c != '\\' && c != '=';
}

void append_value(std::string& out, const std::string& value) {
  const bool plain = !value.empty() && std::all_of(value.begin(), value.end(), is_plain);
  if (plain) {
    out += value;
    return;
  }
  out += '"';
  for (const char c : value) {
    if (c == '"' || c == '\\') {
      out += '\\';
    }
    out += c;
  }
  out += '"';
}

}  // namespace

std::string render_fields(const LogFields& fields) {
  std::string out;
  for (const auto& [name, value] : fields) {
    if (!out.empty()) {
      out += ' ';
    }
    out += name;
    out += '=';
    append_value(out, value);
  }
  return printable(out);
}

void set_log_level(LogLevel level) noexcept {
  g_level = level;
}
LogLevel log_level() noexcept {
  return g_level;
}

void log(LogLevel level, std::string_view event, std::string_view message,
         const LogFields& fields) noexcept {
  if (level > g_level) {
    return;
  }
  try {
    if (g_sink != nullptr) {
      g_sink(message, fields);
      return;
    }
    std::string line = "<" + std::to_string(static_cast<int>(level)) + ">";
    line += printable(message);
    if (!fields.empty()) {
      line += ' ';
      line += render_fields(fields);
    }
    line.append(" event=").append(event) += '\n';
    if (g_outlet != nullptr) {
      const std::lock_guard lock(g_outlet_use);
      g_outlet->write(line);
      return;
    }
    [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, line.data(), line.size());
  } catch (...) {  // NOLINT(bugprone-empty-catch): a line lost for want of memory must not end the
                   // daemon
  }
}

void log_without_waiting() {
  const bool is_journal =
      std::getenv("JOURNAL_STREAM") != nullptr;  // NOLINT(concurrency-mt-unsafe)
  g_outlet =
      std::make_unique<LogOutlet>(STDERR_FILENO, is_journal ? "/run/systemd/journal/stdout" : "");
}

void redirect_log(LogSink sink) {
  g_sink = sink;
}

void flush_log() noexcept {
  if (g_outlet == nullptr) {
    return;
  }
  try {
    const std::lock_guard lock(g_outlet_use);
    g_outlet->flush();
  } catch (...) {  // NOLINT(bugprone-empty-catch): as in log()
  }
}

}  // namespace mainstay
