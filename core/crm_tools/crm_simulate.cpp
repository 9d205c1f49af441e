// SPDX-License-Identifier: Apache-2.0
// crm_simulate: what the cluster would do next, or if something happened.
#include <sysexits.h>

#include <iostream>
#include <sstream>
#include <string>

#include <pugixml.hpp>

#include "core/base/format.h"
#include "core/client/cib_file.h"
#include "core/commands/simulate.h"
#include "core/crm_tools/answer.h"
#include "core/crm_tools/injections.h"
#include "core/crm_tools/pacemaker_version.h"
#include "core/crm_tools/simulation_xml.h"
#include "core/crm_tools/tool.h"
#include "core/report/plan/score_text.h"
#include "core/report/status/mon_view.h"

namespace mainstay::cli::crm {
namespace {

struct SimulationOptions {
  SimulateOptions how;
  Injections injections;
  bool live = false;
  bool piped = false;
  bool in_place = false;
  bool attributes = false;
  bool fail_counts = false;
  bool utilization = false;
  bool run = false;
  bool of_no_effect = false;
};

class XmlPrinter : public SimulationPrinter {
 public:
  XmlPrinter(Run& run, const SimulationOptions& request) : run_(run), request_(request) {}

  void current(const model::ClusterState& state) override { add_status("cluster_status", state); }
  void planned(const model::ClusterState& state, const scheduler::PlacementTrace& trace,
               const model::TransitionGraph& graph) override {
    add_assignment(run_.xml(), state, trace, request_.how.scores, request_.utilization);
    add_decisions(run_.xml(), graph.decisions);
  }
  void carried_out(const model::TransitionGraph& graph, const std::vector<int>& fired) override {
    add_transition(run_.xml(), graph, fired);
  }
  void revised(const model::ClusterState& state) override {
    add_status("revised_cluster_status", state);
  }

 private:
  void add_status(const char* name, model::ClusterState state) {
    adapt_to_version(state);
    add_cluster_status(run_.xml(), name, state, request_.attributes, request_.fail_counts);
  }

  Run& run_;
  const SimulationOptions& request_;
};

/// Scores and nothing else.
class ScorePrinter : public SimulationPrinter {
 public:
  ScorePrinter(std::ostream& out, const SimulationOptions& request)
      : out_(out), request_(request) {}

  void current(const model::ClusterState& /*state*/) override {}
  void planned(const model::ClusterState& state, const scheduler::PlacementTrace& trace,
               const model::TransitionGraph& /*graph*/) override {
    out_ << (request_.how.scores ? report::scores_text(state, trace) : "")
         << (request_.utilization ? utilization_text(state, trace) : "");
  }
  void carried_out(const model::TransitionGraph& /*graph*/,
                   const std::vector<int>& /*fired*/) override {}
  void revised(const model::ClusterState& /*state*/) override {}

 private:
  std::ostream& out_;
  const SimulationOptions& request_;
};

void print_injected(Run& run, std::ostream& out, const Injections& injections,
                    const std::vector<Injected>& injected) {
  report::XmlLines::Attributes attributes;
  if (!injections.quorum.empty()) {
    attributes.emplace_back("quorum", injections.quorum);
  }
  if (!injections.watchdog.empty()) {
    attributes.emplace_back("watchdog", injections.watchdog);
  }
  if (run.as_xml()) {
    run.xml().open("modifications", attributes);
  }
  out << "\nPerforming Requested Modifications:\n";
  for (const Injected& each : injected) {
    out << "  * " << each.text << '\n';
    if (run.as_xml() && !each.element.empty()) {
      run.xml().add(each.element, each.attributes);
    }
  }
  if (run.as_xml()) {
    run.xml().close();
  }
}

/// The sections that --show-attrs and --show-failcounts add to a status.
std::string details_text(const SimulationOptions& request, const model::ClusterState& state) {
  using report::Section;
  report::MonOptions shown{.sections = {}, .detail = true};
  if (request.attributes) {
    shown.sections.add(Section::attributes);
  }
  if (request.fail_counts) {
    shown.sections.add(Section::fail_counts);
    shown.sections.add(Section::failures);
  }
  report::StatusView view;
  view.state = state;
  std::istringstream sections(report::mon_text(view, shown));
  std::string text;
  for (std::string line; std::getline(sections, line);) {
    const bool is_heading = !line.empty() && line.front() != ' ';
    text += (text.empty() ? "\n" : "") + (line.empty() ? "" : (is_heading ? "  * " : "  ") + line) +
            "\n";
  }
  return text;
}

Result<cib::Document> present_cib(const Run& run) {
  auto snapshot = run.cib().load();
  return snapshot ? Result<cib::Document>(std::move(snapshot->cib)) : snapshot.error();
}

int simulate_for(Run& run, SimulationOptions& request, cib::Document cib) {
  std::ostringstream text;
  XmlPrinter as_xml(run, request);
  ScorePrinter as_scores(text, request);
  if (run.as_xml()) {
    request.how.teller = &as_xml;
  } else if (run.quiet) {
    request.how.teller = &as_scores;
  }
  if (request.attributes || request.fail_counts) {
    request.how.details = [&](const model::ClusterState& state) {
      return details_text(request, state);
    };
  }
  if (request.utilization) {
    request.how.assignment = [](const auto& state, const auto& trace) {
      return "\nUtilization Information:\n" + utilization_text(state, trace);
    };
  }
  if (request.injections.any()) {
    request.how.modify = [&](pugi::xml_node root, const model::ClusterState& state, WallTime now) {
      const auto injected = inject(root, request.injections, state, now);
      if (!injected) {
        return Status(injected.error());
      }
      print_injected(run, text, request.injections, *injected);
      return Status(Done{});
    };
  }
  const int code = simulate(std::move(cib), request.how, text, std::cerr);
  run.print(text.str());
  return code;
}

void add_events(Grammar app, Injections& injections) {
  const auto add = [&](const char* names, Strings& args, const char* text) {
    app.add_option(
           names, [&args](const std::string& word) { args.push_back(word); }, text)
        .may_repeat();
  };
  add("-u,--node-up", injections.nodes_up, "Simulate this node coming online");
  add("-d,--node-down", injections.nodes_down, "Simulate a clean shutdown of this node");
  add("-f,--node-fail", injections.nodes_failed, "Simulate a failure of this node");
  add("-g,--ticket-grant", injections.granted, "Simulate granting this ticket");
  add("-r,--ticket-revoke", injections.revoked, "Simulate revoking this ticket");
  add("-b,--ticket-standby", injections.standby, "Simulate putting this ticket into standby");
  add("-e,--ticket-activate", injections.activated, "Simulate activating this ticket");
  add("-i,--op-inject", injections.operations,
      "Simulate an operation result with an OCF exit code, for example VIP_monitor_10000@node1=7");
  app.add_option("-q,--quorum", injections.quorum,
                 "Simulate a cluster with (1) or without (0) quorum");
  app.add_option("-w,--watchdog", injections.watchdog,
                 "Simulate a cluster with (1) or without (0) a watchdog");
}

void add_options(Run& run, SimulationOptions& request) {
  const Grammar app = run.grammar();
  run.offer_xml();
  app.add_flag("-L,--live-check", request.live, "Use the CIB of the running cluster");
  app.add_option("-x,--xml-file", request.how.file, "Read the CIB from this file");
  app.add_flag("-p,--xml-pipe", request.piped, "Read the CIB from stdin");
  app.add_flag("-s,--show-scores", request.how.scores, "Show allocation scores");
  app.add_flag("-U,--show-utilization", request.utilization,
               "Show node capacity and resource utilization");
  app.add_flag("-A,--show-attrs", request.attributes, "Show node attributes");
  app.add_flag("-c,--show-failcounts", request.fail_counts, "Show fail counts and failed actions");
  app.add_flag("-S,--simulate", request.how.execute,
               "Simulate the transition and show the resulting cluster status");
  app.add_flag("-X,--in-place", request.in_place,
               "Simulate the transition and write the resulting CIB back to --xml-file");
  app.add_option("-t,--set-datetime", request.how.time, "Date and time to use for the simulation");
  app.add_option("-I,--save-input", request.how.input_file,
                 "Write the input CIB, including the simulated events, to this file");
  app.add_option("-O,--save-output", request.how.output_file,
                 "Write the resulting CIB to this file");
  app.add_option("-G,--save-graph", request.how.graph_file,
                 "Write the transition graph to this file");
  app.add_option("-D,--save-dotfile", request.how.dot_file,
                 "Write the transition graph to this file in dot(1) format");
  app.add_flag("-Q,--quiet", run.quiet, "Print only the scores");
  app.add_flag("-R,--run", request.run, "Show the actions that the cluster would perform");
  app.add_flag("-j,--pending,-a,--all-actions", request.of_no_effect,
               "Accepted for compatibility; has no effect");
  add_events(app, request.injections);
}

}  // namespace

int crm_simulate(int argc, char** argv) {
  Run run("crm_simulate");
  SimulationOptions request;
  add_options(run, request);
  if (const auto ended = run.parse(argc, argv)) {
    return *ended;
  }
  if (request.piped) {
    request.how.file = "-";
  }
  if (request.in_place) {
    request.how.execute = true;
    request.how.output_file = request.how.file.empty() ? Run::cib_file() : request.how.file;
  } else if (request.how.execute && request.how.file.empty() && request.how.output_file.empty() &&
             !environment("CIB_shadow").empty()) {
    // A shadow copy keeps the result, so that one simulation can follow another.
    request.how.output_file = Run::cib_file();
  }
  if (!request.how.output_file.empty() && request.how.output_file == Run::cib_file()) {
    run.user.clear();  // The file must keep what the user cannot read.
  }
  request.how.plan = request.run || request.how.execute || request.how.scores ||
                     request.utilization || !request.how.graph_file.empty() ||
                     !request.how.dot_file.empty();
  auto cib = request.how.file.empty() ? present_cib(run) : read_cib_file(request.how.file);
  if (!cib) {
    const int code = run.print_error(cib.error());
    return run.end(request.how.file.empty() ? code : (code == kUsage ? kDataError : EX_NOINPUT));
  }
  return run.end(simulate_for(run, request, std::move(*cib)));
}

}  // namespace mainstay::cli::crm
