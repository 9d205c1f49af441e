// SPDX-License-Identifier: Apache-2.0
// simulation_generated: runs the scenarios of a range of seeds, or replays scenario files.
#include <unistd.h>

#include <csignal>
#include <string>

#include "core/base/read_file.h"
#include "tests/simulation/generator/generator.h"
#include "tests/simulation/generator/scenario_file.h"
#include "tests/simulation/generator/shrink.h"
#include "tests/simulation/run.h"

namespace mainstay::simulation {
namespace {

constexpr const char* kUsage =
    "usage: simulation_generated [--first=SEED] [--count=N] [--max-failures=N] [--promise=NAME]\n"
    "                            [--with=TEXT] [--no-shrink] [--trace] [--save-inputs=DIR]\n"
    "                            [--seeds=N] [--line=N] [--fingerprint] [--level=N] [--tally]\n"
    "                            [FILE]...\n";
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
  explicit Search(Options options) : options_(std::move(options)) {}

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
    if (!text) {
      reject(path, text.error());
      return;
    }
    for (const ScenarioText& each : scenarios_in(*text)) {
      if (number("line", each.line) == each.line &&
          failures_ < number("max-failures", UINT64_MAX)) {
        replay_text(each.text, each.line == 1 ? path : formatted("{}:{}", path, each.line));
      }
    }
  }

  int finish() const {
    print_to(stdout, "{} scenarios, {} failed\n", scenarios_, failures_);
    print_to(stdout, "{}", options_.contains("tally") ? tally_.text() : "");
    return failures_ == 0 ? 0 : 1;
  }

 private:
  std::uint64_t number(const std::string& name, std::uint64_t fallback) const {
    return options_.contains(name) ? std::stoull(options_.at(name)) : fallback;
  }

  void reject(const std::string& source, const Error& error) {
    print_to(stdout, "{}: {}\n", source, error.context);
    ++failures_;
  }

  void replay_text(const std::string& text, const std::string& source) {
    Result<Scenario> scenario = parse_scenario(text);
    if (!scenario) {
      reject(source, scenario.error());
      return;
    }
    for (std::uint64_t done = 0; done < number("seeds", 1); ++done, ++scenario->seed) {
      check(*scenario, source);
    }
  }

  Outcome run(const Scenario& scenario, bool trace, std::uint64_t* fingerprint = nullptr) const {
    current_scenario() = "# CRASH\n" + to_text(scenario);
    const bool saves = trace && options_.contains("save-inputs");
    return run_scenario(scenario,
                        {.trace = trace,
                         .input_directory = saves ? options_.at("save-inputs") : "",
                         .fingerprint = fingerprint,
                         .promise = options_.contains("promise") ? options_.at("promise") : "",
                         .level = static_cast<int>(number("level", controller::kLevel))});
  }

  void check(Scenario scenario, const std::string& source) {
    ++scenarios_;
    const bool traces = options_.contains("trace");
    std::uint64_t fingerprint = 0;
    const bool sums = options_.contains("fingerprint");
    const Outcome outcome = run(scenario, traces, sums ? &fingerprint : nullptr);
    tally_.add(outcome.coverage);
    Violation violation = outcome.violation.value_or(Violation{});
    if (sums) {
      print_to(stdout, "{:016x} {}\n", fingerprint, source);
    }
    if (violation.promise.empty()) {
      return;
    }
    ++failures_;
    if (!traces && !options_.contains("no-shrink") && !scenario.has_expectations()) {
      scenario = shrink(scenario, [&](const Scenario& candidate) {
        const Violation found = run(candidate, false).violation.value_or(Violation{});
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
  Tally tally_;
  std::uint64_t scenarios_ = 0;
  std::uint64_t failures_ = 0;
};

int run_program(const Args& args) {
  const std::set<std::string> known = {
      "first",       "count", "max-failures", "promise",     "no-shrink", "trace", "with",
      "save-inputs", "seeds", "line",         "fingerprint", "tally",     "level"};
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
}  // namespace mainstay::simulation

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape): it reports the scenario.
  return mainstay::simulation::run_program({argv + 1, argv + argc});
}
