// SPDX-License-Identifier: Apache-2.0
// mainstay-guard [LINE]...: replaces the list of the guarded units, and has
// systemd read it. Without arguments, it releases all units.
#include <chrono>
#include <filesystem>
#include <iostream>
#include <ranges>
#include <span>
#include <string>

#include "core/base/process.h"
#include "core/base/read_file.h"
#include "core/base/text.h"
#include "core/base/unit_names.h"
#include "core/base/words.h"
#include "core/base/write_file.h"
#include "core/daemon/guarded_units.h"

namespace mainstay::daemon {
namespace {

constexpr const char* kList = RebootState::kGuardedUnits;

Result<std::string> systemctl(Strings arguments) {
  arguments.insert(arguments.begin(), "systemctl");
  const auto run = run_process(
      {.arguments = arguments, .search_path = true, .timeout = std::chrono::seconds(90)});
  if (!run) {
    return run.error();
  }
  if (run->exit_status != 0) {
    return fail(Errc::unavailable, "systemctl " + arguments[1] +
                                       " failed: " + std::string(trimmed(run->errors)) +
                                       ". Check the journal of systemd");
  }
  return run->output;
}

GuardedUnits units_in(const std::string& file) {
  return parse_guarded_units(read_file(file, kMaxGuardedUnits).value_or(""));
}

Status save(const GuardedUnits& units) {
  std::error_code error;
  if (!units.empty()) {
    std::filesystem::create_directories(std::filesystem::path(kList).parent_path(), error);
    return write_file(kList, text_of(units), 0644);
  }
  std::filesystem::remove(kList, error);
  return error ? Status(fail(Errc::unavailable,
                             std::string("cannot remove ") + kList + ": " + error.message()))
               : Done{};
}

/// A deleted resource may leave its unit running, which systemd must then restart after a crash.
/// The monitor of a resource that only gives up its guard writes the drop-in again.
void remove_agent_drop_ins(const GuardedUnits& before, const GuardedUnits& after) {
  for (const std::string& unit : before | std::views::keys) {
    if (std::error_code ignored; !after.contains(unit)) {
      std::filesystem::remove(
          std::filesystem::path("/run/systemd/system") / (unit + ".d") / systemd::kAgentDropIn,
          ignored);
    }
  }
}

Status guard(const GuardedUnits& wanted) {
  Strings query = {"show", kGuardProperties, "--"};
  query.append_range(wanted | std::views::keys);
  const Result<std::string> shown = wanted.empty() ? std::string() : systemctl(query);
  if (!shown) {
    return shown.error();
  }
  const GuardedUnits units = complete(wanted, *shown);
  const GuardedUnits listed = units_in(kList);
  remove_agent_drop_ins(listed, units);
  if (Status saved = units == listed ? Done{} : save(units); !saved) {
    return saved;
  }
  const Result<std::string> reloaded =
      units == units_in(std::string("/run/systemd/generator.early/") + kLoadedGuards)
          ? std::string()
          : systemctl({"daemon-reload"});
  return reloaded ? Status(Done{}) : reloaded.error();
}

}  // namespace
}  // namespace mainstay::daemon

int main(int argc, char** argv) {
  std::string lines;
  for (const char* argument : std::span(argv, static_cast<std::size_t>(argc)).subspan(1)) {
    lines += std::string(argument) + "\n";
  }
  const mainstay::Status done =
      mainstay::daemon::guard(mainstay::daemon::parse_guarded_units(lines));
  if (!done) {
    std::cerr << "mainstay-guard: " << done.error().context << '\n';
  }
  return done ? 0 : 1;
}
