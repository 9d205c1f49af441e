// SPDX-License-Identifier: Apache-2.0
#include "plugins/apache/installation.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>

#include "core/base/read_file.h"

namespace mainstay::apache {
namespace {

constexpr std::size_t kLongestEntry = 64 * 1024;

bool is_program(const std::string& path) {
  struct stat status {};
  return ::stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
         ::access(path.c_str(), X_OK) == 0;
}

int pid_in(const std::string& file) {
  const auto text = read_file(file, kLongestEntry);
  int pid = 0;
  if (text) {
    std::from_chars(text->data(), text->data() + text->size(), pid);
  }
  return pid;
}

/// A pid file may be older than the process that has its number now.
bool is_web_server(int pid) {
  const auto name = read_file("/proc/" + std::to_string(pid) + "/comm", kLongestEntry);
  return name && (name->starts_with("httpd") || name->starts_with("apache"));
}

bool is_of_unit(int pid, const std::string& unit) {
  const auto groups = read_file("/proc/" + std::to_string(pid) + "/cgroup", kLongestEntry);
  const std::string part = "/" + unit;
  return groups && (groups->find(part + "\n") != std::string::npos ||
                    groups->find(part + "/") != std::string::npos);
}

}  // namespace

const Distribution* find_distribution() {
  const auto* const found = std::ranges::find_if(
      distributions::kWebServers,
      [](const Distribution& one) { return ::access(one.config_file, R_OK) == 0; });
  return found == distributions::kWebServers.end() ? nullptr : found;
}

std::optional<std::string> find_program(const std::string& configured) {
  if (is_program(configured)) {
    return configured;
  }
  for (const char* path : distributions::kWebServerPrograms) {
    if (is_program(path)) {
      return path;
    }
  }
  return std::nullopt;
}

int find_outside(const std::string& unit, const std::vector<std::string>& pid_files) {
  for (const std::string& file : pid_files) {
    const int pid = file.starts_with('/') ? pid_in(file) : 0;
    if (pid > 0 && is_web_server(pid) && !is_of_unit(pid, unit)) {
      return pid;
    }
  }
  return 0;
}

void remove_stale(const std::vector<std::string>& pid_files) {
  for (const std::string& file : pid_files) {
    const int pid = file.starts_with('/') ? pid_in(file) : 0;
    if (pid > 0 && !is_web_server(pid)) {
      ::unlink(file.c_str());
    }
  }
}

bool shows_error_pages(const std::string& client, bool prefers_curl) {
  if (!client.empty()) {
    return client == "curl";
  }
  const auto has = [](const std::string& name) {
    return is_program("/usr/bin/" + name) || is_program("/usr/local/bin/" + name);
  };
  return (prefers_curl && has("curl")) || !has("wget");
}

}  // namespace mainstay::apache
