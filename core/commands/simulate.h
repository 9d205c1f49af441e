// SPDX-License-Identifier: Apache-2.0
// `mainstay simulate`: what the scheduler would do with a CIB, in crm_simulate's text.
#pragma once

#include <functional>
#include <iosfwd>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/cib/document.h"
#include "core/model/cluster_state.h"
#include "core/model/transition_graph.h"
#include "core/scheduler/place/placement.h"

namespace pugi {
class xml_node;
}

namespace mainstay::scheduler {
struct Rules;
}

namespace mainstay::cli {

/// Prints a simulation step by step.
class SimulationPrinter {
 public:
  virtual ~SimulationPrinter() = default;
  virtual void current(const model::ClusterState& state) = 0;
  virtual void planned(const model::ClusterState& state, const scheduler::PlacementTrace& trace,
                       const model::TransitionGraph& graph) = 0;
  virtual void carried_out(const model::TransitionGraph& graph, const std::vector<int>& fired) = 0;
  virtual void revised(const model::ClusterState& state) = 0;
};

struct SimulateOptions {
  std::string file;          ///< -x FILE
  std::string time;          ///< -t TIME (ISO 8601), else the CIB's execution-date, else the clock
  bool json = false;         ///< --json: only decisions and actions, as JSON
  bool scores = false;       ///< -s: show allocation scores
  std::string graph_file;    ///< -G FILE: where the graph is written to, as Pacemaker's XML
  std::string dot_file{};    ///< where the graph is written to for dot(1)
  std::string input_file{};  ///< where the CIB is written to that is planned for
  std::string output_file;   ///< -O FILE: where the CIB is written to once the plan is carried out
  bool plan = true;          ///< false: only the state, and what `modify` makes of it
  bool execute = false;      ///< -S: carry out the plan and show the revised status
  /// Changes the CIB after its state was printed.
  std::function<Status(pugi::xml_node cib, const model::ClusterState& state, WallTime now)>
      modify{};
  /// Additional text about a state and its assignments.
  std::function<std::string(const model::ClusterState& state)> details{};
  std::function<std::string(const model::ClusterState& state,
                            const scheduler::PlacementTrace& trace)>
      assignment{};
  SimulationPrinter* teller = nullptr;      ///< null: text
  const scheduler::Rules* rules = nullptr;  ///< of another version of Pacemaker; null: ours
};

/// The same for a CIB that is at hand.
int simulate(cib::Document document, const SimulateOptions& options, std::ostream& out,
             std::ostream& err);

/// Never reads live state. 0; 1: a transition that cannot finish; 65: the input is no CIB; 66: the
/// file cannot be read.
int run_simulate(const SimulateOptions& options, std::ostream& out, std::ostream& err);

}  // namespace mainstay::cli
