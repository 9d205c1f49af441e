// SPDX-License-Identifier: Apache-2.0
#include "core/agent_kit/stop_audit.h"

#include <ifaddrs.h>
#include <netdb.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>
#include <set>

#include "core/agent/mainstay_agent_readiness.h"
#include "core/base/format.h"
#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/model/operation_codes.h"

namespace mainstay::cli {
namespace {

namespace fs = std::filesystem;
using Objects = std::set<std::string>;

constexpr std::size_t kMaxProcFile = std::size_t{16} << 20U;
constexpr Duration kExitLimit{500};

void add_mounts(Objects& objects) {
  const std::string table = read_file("/proc/self/mounts", kMaxProcFile).value_or("");
  for (std::string_view rest = table; !rest.empty();) {
    std::string_view line = take_until(rest, '\n');
    const std::string_view source = take_until(line, ' ');
    objects.insert(formatted("the mount of {} on {}", source, take_until(line, ' ')));
  }
}

void add_addresses(Objects& objects) {
  ifaddrs* all = nullptr;
  ::getifaddrs(&all);
  for (const ifaddrs* each = all; each != nullptr; each = each->ifa_next) {
    std::array<char, NI_MAXHOST> text{};
    if (each->ifa_addr != nullptr &&
        ::getnameinfo(each->ifa_addr, sizeof(sockaddr_in6), text.data(), text.size(), nullptr, 0,
                      NI_NUMERICHOST) == 0) {
      objects.insert(formatted("the address {} on {}", text.data(), each->ifa_name));
    }
  }
  ::freeifaddrs(all);
}

void add_processes(Objects& objects, const std::string& variable) {
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator("/proc", error)) {
    const std::string environment = read_file(entry.path() / "environ", kMaxProcFile).value_or("");
    if (!environment.contains(variable + '\0')) {
      continue;
    }
    const std::string name = last_line(read_file(entry.path() / "comm", kMaxProcFile).value_or(""));
    if (!name.starts_with("mainstay-agent")) {
      objects.insert(formatted("process {} ({})", entry.path().filename().string(), name));
    }
  }
}

class StopAudit {
 public:
  StopAudit(TestHost& host, const std::string& directory) : host_(host), directory_(directory) {}

  /// Empty if nothing is left.
  std::string left_by_stop(const conformance::Subject& subject) {
    const Objects before = objects();
    const bool has_started = code_of(subject, "start") == model::kOcfOk;
    if (code_of(subject, "stop") != model::kOcfOk || !has_started) {
      return {};
    }
    Strings left;
    agent::wait_until(kExitLimit, [&] {
      left.clear();
      std::ranges::set_difference(objects(), before, std::back_inserter(left));
      return left.empty();
    });
    return join(left, ", ");
  }

  /// Whether the stop succeeds without effect while the parameter's directory is another one.
  bool is_misled_by(conformance::Subject subject, const std::string& parameter) {
    const fs::path path = subject.parameters.at(parameter);
    const fs::path link = directory_ / ("link-" + parameter);
    const fs::path empty = directory_ / "empty";
    std::error_code error;
    const auto point_at = [&](const fs::path& target) {
      fs::remove(link, error);
      fs::create_directory_symlink(target, link, error);
    };
    fs::create_directory(empty, error);
    point_at(path.parent_path());
    subject.parameters[parameter] = link / path.filename();
    bool is_misled = false;
    if (code_of(subject, "start") == model::kOcfOk) {
      point_at(empty);
      const bool has_stopped = code_of(subject, "stop") == model::kOcfOk;
      point_at(path.parent_path());
      is_misled = has_stopped && code_of(subject, "monitor") == model::kOcfOk;
    }
    code_of(subject, "stop");
    fs::remove(link, error);
    return is_misled;
  }

 private:
  int code_of(const conformance::Subject& subject, const std::string& action) {
    const conformance::Answer answer = host_.run({conformance::step_of(subject, action)}).front();
    return answer.timed_out || !answer.fault.empty() ? model::kOcfErrGeneric : answer.exit_code;
  }

  Objects objects() const {
    Objects found;
    add_mounts(found);
    add_addresses(found);
    add_processes(found, audit_variable(directory_));
    return found;
  }

  TestHost& host_;
  fs::path directory_;
};

/// The first few, because each costs a start and two stops.
Strings path_parameters(const conformance::Subject& subject) {
  constexpr std::size_t kMaxPaths = 4;
  Strings names;
  for (const auto& [name, value] : subject.parameters) {
    std::error_code error;
    if (names.size() < kMaxPaths && value.starts_with('/') && !value.ends_with('/') &&
        !value.contains(' ') && fs::is_directory(fs::path(value).parent_path(), error)) {
      names.push_back(name);
    }
  }
  return names;
}

}  // namespace

std::string audit_variable(const std::string& directory) {
  return "MAINSTAY_AGENT_TEST=" + directory;
}

Strings audit_stop(TestHost& host, const conformance::Subject& subject,
                   const std::string& directory) {
  StopAudit audit(host, directory);
  Strings warnings;
  if (const std::string left = audit.left_by_stop(subject); !left.empty()) {
    warnings.push_back("stop succeeded, but left " + left);
  }
  for (const std::string& parameter : path_parameters(subject)) {
    if (audit.is_misled_by(subject, parameter)) {
      warnings.push_back(
          formatted("stop succeeded without stopping the resource after a link in the path of '{}' "
                    "had changed. Record the resolved path at the start",
                    parameter));
    }
  }
  return warnings;
}

}  // namespace mainstay::cli
