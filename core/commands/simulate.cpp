// SPDX-License-Identifier: Apache-2.0
#include "core/commands/simulate.h"

#include <sysexits.h>

#include <array>
#include <chrono>
#include <fstream>
#include <optional>
#include <ostream>
#include <utility>

#include <pugixml.hpp>

#include "core/base/clock.h"
#include "core/base/format.h"
#include "core/base/time.h"
#include "core/cib/date.h"
#include "core/cib/document.h"
#include "core/client/cib_file.h"
#include "core/report/plan/graph_xml.h"
#include "core/report/plan/score_text.h"
#include "core/report/plan/transition_text.h"
#include "core/report/plan/what_if.h"
#include "core/report/status/status_text.h"
#include "core/scheduler/read/reader.h"
#include "core/scheduler/rules.h"
#include "core/scheduler/schedule.h"
#include "core/scheduler/simulator.h"

namespace mainstay::cli {
namespace {

scheduler::Rules rules_of(const SimulateOptions& options) {
  return options.rules == nullptr ? scheduler::Rules{} : *options.rules;
}

void print_status(const model::ClusterState& state, bool pending, std::ostream& out) {
  report::StatusOptions options;
  options.show_pending = pending;
  out << report::cluster_status_text(state, options);
}

std::string counts_text(const model::ClusterState& state) {
  const auto [all, disabled, blocked] = report::count_instances(state);
  if (blocked == 0 && disabled == 0) {
    return "";
  }
  return formatted(
      "{} of {} resource instances DISABLED and {} BLOCKED from further action due to failure\n",
      disabled, all, blocked);
}

/// The time of the simulation, and the line that states it.
struct Moment {
  LocalTime now;
  std::string line;  ///< before the status and after the transition
};

std::optional<Moment> effective_time(const SimulateOptions& options, pugi::xml_node cib) {
  Moment moment;
  moment.now = local_now();
  if (!options.time.empty()) {
    const auto given = cib::parse_date(options.time, moment.now);
    if (!given) {
      return std::nullopt;
    }
    moment.now = *given;
    moment.line = "Setting effective cluster time: " + options.time + "\n";
  } else if (const auto date = scheduler::execution_date(cib)) {
    moment.now = in_local_zone(*date);
    moment.line = "Using the original execution date of: " + iso_text({*date}) + "\n";
  }
  return moment;
}

class SimulationText : public SimulationPrinter {
 public:
  SimulationText(std::ostream& out, std::string moment, const SimulateOptions& options)
      : out_(out), moment_(std::move(moment)), options_(options) {}

  void current(const model::ClusterState& state) override {
    out_ << moment_;
    if (state.options.maintenance_mode) {
      out_ << "\n              *** Resource management is DISABLED ***\n  The cluster will not "
              "attempt to start, stop or recover services\n\n";
    }
    if (const std::string counts = counts_text(state); !counts.empty()) {
      out_ << counts << '\n';
    }
    out_ << "Current cluster status:\n";
    print_status(state, true, out_);
    print_details(state);
  }

  void planned(const model::ClusterState& state, const scheduler::PlacementTrace& trace,
               const model::TransitionGraph& graph) override {
    if (options_.scores) {
      out_ << "\nAssignment Scores:\n" << report::scores_text(state, trace);
    }
    if (options_.assignment) {
      out_ << options_.assignment(state, trace);
    }
    out_ << "\nTransition Summary:\n" << report::transition_summary_text(graph.decisions);
  }

  void carried_out(const model::TransitionGraph& graph, const std::vector<int>& fired) override {
    out_ << "\nExecuting Cluster Transition:\n";
    for (const int index : fired) {
      out_ << "  " << report::action_line(graph.actions[static_cast<std::size_t>(index)]) << '\n';
    }
    out_ << moment_;
  }

  void revised(const model::ClusterState& state) override {
    out_ << "\nRevised Cluster Status:\n";
    print_status(state, false, out_);
    print_details(state);
  }

 private:
  void print_details(const model::ClusterState& state) {
    if (options_.details) {
      out_ << options_.details(state);
    }
  }

  std::ostream& out_;
  std::string moment_;
  const SimulateOptions& options_;
};

/// Perhaps a device: /dev/stdout is no file to put another in the place of.
bool write_to(const std::string& path, const std::string& text) {
  std::ofstream file(path);
  file << text;
  return static_cast<bool>(file.flush());
}

/// `document` becomes what the plan makes of it. The exit code.
int perform(const SimulateOptions& options, const LocalTime& now, model::ClusterState state,
            const model::TransitionGraph& graph, cib::Document& document, SimulationPrinter& teller,
            std::ostream& err) {
  const pugi::xml_node cib = document.mutable_root();
  const int last_call = scheduler::last_call_id(cib, state);
  state = {};  // The revised state takes its memory.
  const auto result = scheduler::simulate(cib, graph, now.utc, last_call);
  teller.carried_out(graph, result.fired);
  if (!result.finished) {
    err << "Transition failed: terminated\nAn invalid transition was produced\n";
  }
  if (!options.output_file.empty() && !write_to(options.output_file, document.text())) {
    err << "cannot write " << options.output_file << '\n';
    return EX_CANTCREAT;
  }
  scheduler::ReadingRules rules = rules_of(options).reading;
  // The plain status text does not depend on constraints.
  rules.with_constraints = options.teller != nullptr || options.details;
  const auto revised = scheduler::read_cluster_state(cib, now, rules);
  if (!revised) {
    err << options.file << ": " << revised.error().context << '\n';
    return EX_DATAERR;
  }
  teller.revised(*revised);
  return result.finished ? 0 : 1;
}

/// 0, or the exit code.
int save_graph(const SimulateOptions& options, const model::TransitionGraph& graph,
               std::ostream& err) {
  for (const auto& [file, as_dot] :
       {std::pair(options.graph_file, false), std::pair(options.dot_file, true)}) {
    if (!file.empty() && !write_to(file, as_dot ? report::transition_graph_dot(graph)
                                                : report::transition_graph_xml(graph))) {
      err << "cannot write " << file << '\n';
      return EX_CANTCREAT;
    }
  }
  return 0;
}

}  // namespace

int run_simulate(const SimulateOptions& options, std::ostream& out, std::ostream& err) {
  auto document = read_cib_file(options.file);
  if (!document) {
    err << document.error().context << '\n';
    return document.error().code == Errc::invalid_input ? EX_DATAERR : EX_NOINPUT;
  }
  return simulate(std::move(*document), options, out, err);
}

int simulate(cib::Document document, const SimulateOptions& options, std::ostream& out,
             std::ostream& err) {
  // A private copy, which the simulation may change.
  const pugi::xml_node cib = document.mutable_root();
  const auto moment = effective_time(options, cib);
  if (!moment) {
    err << "'" << options.time
        << "' is not a valid ISO 8601 time. Use a value such as '2026-01-31 12:00:00Z'\n";
    return EX_USAGE;
  }
  const LocalTime now = moment->now;
  const scheduler::Rules rules = rules_of(options);
  auto state = scheduler::read_cluster_state(cib, now, rules.reading);
  if (!state) {
    err << options.file << ": " << state.error().context << '\n';
    return EX_DATAERR;
  }
  std::ostream nowhere(nullptr);
  SimulationText as_text(options.json ? nowhere : out, moment->line, options);
  SimulationPrinter& teller = options.teller == nullptr ? as_text : *options.teller;
  teller.current(*state);
  if (options.modify) {
    if (const Status changed = options.modify(cib, *state, now.utc); !changed) {
      err << changed.error().context << '\n';
      return EX_USAGE;
    }
    state = scheduler::read_cluster_state(cib, now, rules.reading);
    if (!state) {
      err << options.file << ": " << state.error().context << '\n';
      return EX_DATAERR;
    }
  }
  if (!options.input_file.empty() && !write_to(options.input_file, document.text())) {
    err << "cannot write " << options.input_file << '\n';
    return EX_CANTCREAT;
  }
  if (!options.plan) {
    const bool is_saved =
        options.output_file.empty() || write_to(options.output_file, document.text());
    err << (is_saved ? "" : "cannot write " + options.output_file + "\n");
    return is_saved ? 0 : EX_CANTCREAT;
  }
  using Detail = scheduler::PlacementTrace::Detail;
  scheduler::PlacementTrace trace{options.scores ? Detail::score_lines : Detail::current_nodes};
  const bool is_traced =
      options.scores || options.json || options.assignment || options.teller != nullptr;
  const model::TransitionGraph graph =
      scheduler::schedule(*state, is_traced ? &trace : nullptr, rules);
  teller.planned(*state, trace, graph);
  if (options.json) {
    out << report::graph_json(*state, *state, graph, trace, options.scores);
  }
  if (const int failed = save_graph(options, graph, err); failed != 0) {
    return failed;
  }
  return options.execute ? perform(options, now, std::move(*state), graph, document, teller, err)
                         : 0;
}

}  // namespace mainstay::cli
