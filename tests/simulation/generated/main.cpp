// SPDX-License-Identifier: Apache-2.0
// simulation_generated: runs the scenarios of a range of seeds, or replays scenario files.
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>

#include "core/base/read_file.h"
#include "tests/simulation/generated/generator.h"
#include "tests/simulation/generated/run.h"
#include "tests/simulation/generated/shrink.h"

namespace mainstay::generated {
namespace {

constexpr const char* kUsage =
    "usage: simulation_generated [--first=SEED] [--count=N] [--max-failures=N] [--promise=NAME]\n"
    "                            [--with=TEXT] [--no-shrink] [--trace] [--save-inputs=DIR] "
    "[FILE]...\n";
constexpr std::size_t kMaxFileSize = 65'536;

/// The scenario that is running, for the report of a crash.
std::string& current_scenario() {
  static std::string text;
  return text;
}

void report_crash(int signal) {
  const std::string& text = current_scenario();
  if (::write(STDERR_FILENO, text.data(), text.size()) >= 0) {
    std::signal(signal, SIG_DFL);
  }
}

/// Leaves out node numbers and resource names, which may change while a scenario shrinks.
std::string kind_of(const Violation& violation) {
  std::string kind = violation.promise + violation.text;
  std::erase_if(kind, [](char c) { return c < 'a' || c > 'z'; });
  return kind;
}

class Search {
 public:
  explicit Search(Options options) : options_(std::move(options)) {
    // The executor synchronizes its records to disk, which is slow anywhere but in memory.
    const std::filesystem::path parent = ::access("/dev/shm", W_OK) == 0
                                             ? std::filesystem::path("/dev/shm")
                                             : std::filesystem::temp_directory_path();
    directory_ = parent / "mainstay-simulation-XXXXXX";
    MAINSTAY_CHECK(::mkdtemp(directory_.data()) != nullptr);
  }
  Search(const Search&) = delete;
  Search& operator=(const Search&) = delete;
  ~Search() {
    std::error_code ignored;
    std::filesystem::remove_all(directory_, ignored);
  }

  void run_seeds() {
    const std::uint64_t first = number("first", 1);
    for (std::uint64_t seed = first;
         seed < first + number("count", 1) && failures_ < number("max-failures", 1); ++seed) {
      if (const Scenario scenario = generate(seed);
          !options_.contains("with") || scenario.sets(options_.at("with"))) {
        check(scenario, formatted("seed {}", seed));
      }
    }
  }

  void replay(const std::string& path) {
    const Result<std::string> text = read_file(path, kMaxFileSize);
    const Result<Scenario> scenario = text ? parse_scenario(*text) : text.error();
    if (scenario) {
      check(*scenario, path);
    } else {
      print_to(stdout, "{}: {}\n", path, scenario.error().context);
      ++failures_;
    }
  }

  int finish() const {
    print_to(stdout, "{} scenarios, {} failed\n", scenarios_, failures_);
    return failures_ == 0 ? 0 : 1;
  }

 private:
  std::uint64_t number(const std::string& name, std::uint64_t fallback) const {
    return options_.contains(name) ? std::stoull(options_.at(name)) : fallback;
  }

  std::optional<Violation> run(const Scenario& scenario, bool trace) const {
    current_scenario() = "# CRASH\n" + to_text(scenario);
    const bool saves = trace && options_.contains("save-inputs");
    return run_scenario(scenario, {.run_directory = directory_,
                                   .trace = trace,
                                   .input_directory = saves ? options_.at("save-inputs") : ""});
  }

  void check(Scenario scenario, const std::string& source) {
    ++scenarios_;
    const bool traces = options_.contains("trace");
    Violation violation = run(scenario, traces).value_or(Violation{});
    if (violation.promise.empty() ||
        (options_.contains("promise") && options_.at("promise") != violation.promise)) {
      return;
    }
    ++failures_;
    if (!traces && !options_.contains("no-shrink")) {
      scenario = shrink(scenario, [&](const Scenario& candidate) {
        const Violation found = run(candidate, false).value_or(Violation{});
        const bool is_same = kind_of(found) == kind_of(violation);
        violation = is_same ? found : violation;
        return is_same;
      });
    }
    if (!violation.input.empty()) {
      print_to(stdout, "# DECIDED {} {}\n",
               violation.may_be_falsified ? "AFTER FAULTS FROM" : "FROM", violation.input);
    }
    print_to(stdout, "# VIOLATION of {} in {}: {}\n{}\n", violation.promise, source, violation.text,
             to_text(scenario));
    std::fflush(stdout);
  }

  Options options_;
  std::string directory_;
  std::uint64_t scenarios_ = 0;
  std::uint64_t failures_ = 0;
};

int run_program(const Args& args) {
  const std::set<std::string> known = {"first",     "count", "max-failures", "promise",
                                       "no-shrink", "trace", "with",         "save-inputs"};
  Options options;
  Args files;
  for (const std::string& arg : args) {
    std::string_view rest = arg;
    if (!rest.starts_with("--")) {
      files.push_back(arg);
      continue;
    }
    const std::string name(take_until(rest, '=').substr(2));
    if (!known.contains(name)) {
      print_to(stderr, "{}", kUsage);
      return 2;
    }
    options[name] = rest;
  }
  std::signal(SIGABRT, report_crash);
  Search search(options);
  for (const std::string& file : files) {
    search.replay(file);
  }
  if (files.empty()) {
    search.run_seeds();
  }
  return search.finish();
}

}  // namespace
}  // namespace mainstay::generated

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape): it reports the scenario.
  return mainstay::generated::run_program({argv + 1, argv + argc});
}
