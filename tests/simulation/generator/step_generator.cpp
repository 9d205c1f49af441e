// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/generator/step_generator.h"

#include <algorithm>
#include <span>
#include <utility>

#include "core/base/format.h"
#include "tests/simulation/generator/initial_cib.h"
#include "tests/simulation/generator/step_kinds.h"

namespace mainstay::simulation {
namespace {

using Pool = std::vector<std::string_view>;

/// The oracle has forgotten the earlier causes by then, unless the cluster is still busy.
constexpr Duration kPause{25'000};

bool is_fault(std::string_view name) {
  return std::ranges::any_of(kFaults, [&](const StepKind& kind) { return kind.pattern == name; }) ||
         name.starts_with("service-crash");
}

class StepGenerator {
 public:
  StepGenerator(Random& random, CommandGenerator& commands, Scenario& scenario)
      : random_(random),
        command_generator_(commands),
        scenario_(scenario),
        steps_(scenario.steps),
        faults_(choose_pool(kFaults, kRemoteFaults)),
        commands_(choose_pool(kCommands, kRemoteCommands)),
        routines_(choose_pool(kRoutines, kRemoteRoutines)) {
    if (scenario.has("old-level")) {
      commands_.insert(commands_.end(), commands_.size(), "upgrade");
      routines_.insert(routines_.end(), routines_.size(), "upgrade");
    }
    if (has_watchdog(scenario)) {
      faults_.insert(faults_.end(), faults_.size() / 4 + 1, "partition; daemon-crash-loop");
    }
  }

  void add_overlapping_faults() {
    std::uint32_t faults = random_.between(2, 5);
    std::uint32_t commands = random_.between(2, 6);
    while (faults + commands > 0) {
      choose_subject();
      if (random_.between(1, faults + commands) <= faults) {
        --faults;
        add_fault();
      } else {
        --commands;
        add_command();
      }
    }
  }

  void add_aimed_steps() {
    for (std::uint32_t count = random_.between(1, 3); count > 0; --count) {
      choose_subject();
      const Provocation* provocation = nullptr;
      do {
        provocation = &random_.one_of(kProvocations);
      } while (!provocation->setting.empty() && !scenario_.has(std::string(provocation->setting)));
      add(provocation->pattern, is_fault(split(provocation->pattern).front())).delay +=
          random_.percent(50) ? kPause : Duration{0};
      std::string trigger(provocation->trigger);
      if (const std::size_t colon = trigger.find(':'); colon != std::string::npos) {
        trigger = trigger.substr(0, colon + 1) + subject_;
      }
      add_hit(trigger);
      if (random_.percent(30)) {
        add_hit(any_trigger());
      }
    }
  }

  void add_routine_work() {
    for (std::uint32_t count = random_.between(2, 5); count > 0; --count) {
      choose_subject();
      const bool is_first = steps_.empty();
      const std::uint32_t kind = random_.between(1, 10);
      Step& step = kind == 1   ? add(random_.one_of(commands_), false)
                   : kind == 2 ? add(random_.one_of({"daemon-crash", "disk-hang"}), true)
                               : add(random_.one_of(routines_), false);
      step.delay += is_first || random_.percent(50) ? kPause : Duration{0};
    }
  }

 private:
  NodeId any_node() { return random_.between(1, node_count(scenario_)); }
  void choose_subject() { subject_ = command_generator_.any_primitive(); }

  /// Each scenario draws from a random part of the kinds, so that rare ones meet more often.
  Pool choose_part(std::span<const StepKind> kinds) {
    const auto share = random_.one_of<std::uint32_t>({15, 30, 100});
    Pool pool;
    while (pool.empty()) {
      for (const StepKind& kind : kinds) {
        pool.insert(pool.end(), random_.percent(share) ? kind.weight : 0, kind.pattern);
      }
    }
    return pool;
  }

  /// With remote nodes, half of the pool concerns them.
  Pool choose_pool(std::span<const StepKind> kinds, std::span<const StepKind> remote_kinds) {
    Pool pool = choose_part(kinds);
    if (scenario_.has("remotes")) {
      const Pool more = choose_part(remote_kinds);
      for (std::size_t count = pool.size(); count > 0; --count) {
        pool.push_back(random_.one_of(more));
      }
    }
    return pool;
  }

  std::string node_for(const std::string& word) {
    if (word == "BROKEN") {
      const auto broken = std::ranges::find(steps_, Args{"breakdown"}, &Step::args);
      if (broken != steps_.end() && broken->node != 0) {
        return node_name(broken->node);
      }
    }
    return node_name(word == "LAST"    ? node_count(scenario_)
                     : word == "SPARE" ? node_count(scenario_) + 1
                                       : any_node());
  }

  std::string fill_in(const std::string& word) {
    if (word == "NODE" || word == "BROKEN" || word == "LAST" || word == "SPARE") {
      return node_for(word);
    }
    if (word == "RESOURCE" || word == "UNIT") {
      return word == "UNIT" ? outermost_resource(subject_) : subject_;
    }
    if (word == "EXPENDABLE") {
      const bool fits = subject_ == "B" || subject_ == "C" || subject_ == "D";
      return fits ? subject_ : random_.one_of({"C", "D", "D"});
    }
    if (word == "DEVICE") {
      return fabric_devices(scenario_).empty() ? random_.one_of({"ipmi", "ipmi", "ipmi", "pdu-b"})
                                               : random_.one_of({"san-a", "san-b"});
    }
    if (word == "SKEW") {
      return random_.one_of({"-3600", "-120", "120", "3600"});
    }
    if (word == "HEALTH") {
      return random_.one_of({"#health-disk=red", "#health-disk=yellow", "#health-disk=green"});
    }
    const std::size_t number = steps_.size() + 1;
    return word == "MARK"   ? formatted("mark{}=1", number)
           : word == "SIZE" ? formatted("size={}", number)
           : word == "NEW"  ? formatted("N{}", number)
                            : word;
  }

  std::vector<Args> expand(std::string_view pattern) {
    std::vector<Args> lines;
    // Renaming the instances of a running clone turns them into different resources.
    const auto renames = [](const Args& args) {
      return args.back() == "globally-unique=true" || args.back() == "clone-node-max=2";
    };
    while (pattern == "OPTION" && (lines.empty() || renames(lines[0]))) {
      lines = {command_generator_.option()};
    }
    while (pattern == "CONSTRAINT" && lines.empty()) {
      lines = command_generator_.constraints();
    }
    for (std::string_view rest = lines.empty() ? pattern : ""; !rest.empty();) {
      lines.push_back(split(take_until(rest, ';')));
    }
    return lines;
  }

  /// Appends the steps of a pattern, and returns the first.
  Step& add(std::string_view pattern, bool lasts) {
    const std::size_t first = steps_.size();
    // Faults show up when steps meet on one node.
    const bool stays = first > 0 && steps_.back().node != 0 && steps_.back().node < kGuestNode &&
                       random_.percent(30);
    const NodeId node = stays ? steps_.back().node : any_node();
    for (const Args& line : expand(pattern)) {
      Step step{.node = node};
      const auto longest = steps_.size() == first
                               ? random_.one_of<std::uint32_t>({30, 1'000, 10'000, 30'000})
                               : random_.one_of<std::uint32_t>({1'000, 10'000});
      step.delay = random_.milliseconds(0, longest);
      for (const std::string& word : line) {
        if (word != "@") {
          step.args.push_back(fill_in(word));
        } else {
          step.node =
              steps_.size() == first ? random_.one_of(remote_ids(scenario_)) : kFirstRemoteNode;
        }
      }
      if (lasts) {
        step.duration = random_.milliseconds(
            100, random_.one_of<std::uint32_t>({2'000, 12'000, 40'000, 40'000, 100'000}));
      }
      steps_.push_back(std::move(step));
    }
    return steps_[first];
  }

  std::string any_trigger() {
    if (scenario_.has("allow-migrate") && random_.percent(40)) {
      return random_.one_of({"migrate_to", "migrate_to", "migrate_from"});
    }
    return random_.one_of({"start",   "start",    "start", "stop",        "stop",
                           "promote", "demote",   "probe", "monitor",     "notify",
                           "reload",  "shutdown", "fence", "fence",       "view",
                           "view",    "write",    "write", "acknowledge", "acknowledge"});
  }

  void aim(Step& step, const std::string& trigger) {
    step.trigger = trigger;
    step.delay = random_.milliseconds(0, random_.one_of<std::uint32_t>({5, 50, 1'000}));
    step.node = step.node < kGuestNode && random_.percent(60) ? 0 : step.node;
  }

  /// The step often concerns the resource whose action runs.
  void add_hit(const std::string& trigger) {
    if (random_.percent(25)) {
      choose_subject();
    }
    const std::uint32_t kind = random_.between(0, 10);
    aim(kind == 0   ? add("restart", false)
        : kind == 1 ? add("daemon-crash", true)
        : kind <= 4 ? add(random_.one_of(faults_), true)
        : kind <= 6 ? add(random_.one_of(kEdits), false)
                    : add(random_.one_of(commands_), false),
        trigger);
  }

  /// Only a daemon that cannot be killed outlasts the deadline of an action or a fence step.
  void add_fault() {
    if (scenario_.has("unkillable") && random_.percent(15)) {
      steps_.push_back({.trigger = random_.one_of({"start", "stop", "fence"}),
                        .delay = random_.milliseconds(0, 5),
                        .duration = random_.milliseconds(80'000, 130'000),
                        .args = {"daemon-hang"}});
    } else if (Step& step = add(random_.one_of(faults_), true); random_.percent(25)) {
      aim(step, any_trigger());
    }
  }

  /// Sometimes a second administrator runs the same kind of command at the same time.
  void add_command() {
    const std::string_view pattern = random_.one_of(commands_);
    if (Step& step = add(pattern, false); random_.percent(25)) {
      aim(step, any_trigger());
    }
    if (random_.percent(15)) {
      add(pattern, false).delay = random_.milliseconds(0, 30);
    }
  }

  Random& random_;
  CommandGenerator& command_generator_;
  const Scenario& scenario_;
  std::vector<Step>& steps_;
  Pool faults_;
  Pool commands_;
  Pool routines_;
  std::string subject_;  ///< The resource that the next steps concern.
};

}  // namespace

void add_steps(Random& random, CommandGenerator& commands, Theme theme, Scenario& scenario) {
  StepGenerator generator(random, commands, scenario);
  if (theme == Theme::faults) {
    generator.add_overlapping_faults();
  } else if (theme == Theme::actions_in_flight) {
    generator.add_aimed_steps();
  } else {
    generator.add_routine_work();
  }
}

}  // namespace mainstay::simulation
