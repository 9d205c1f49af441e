// SPDX-License-Identifier: Apache-2.0
// Units that systemd can start on its own, although the cluster manages them.
#pragma once

#include <optional>
#include <string>

#include "core/base/process.h"
#include "core/cib/document.h"
#include "core/cib_edit/words.h"
#include "core/model/agent_name.h"

namespace mainstay::cli {

/// Queries systemd about the unit of a resource, while the caller does other work.
class UnitActivation {
 public:
  /// Does nothing unless `agent` is a unit.
  explicit UnitActivation(const model::AgentName& agent);
  ~UnitActivation() { wait(); }
  UnitActivation(const UnitActivation&) = delete;
  UnitActivation& operator=(const UnitActivation&) = delete;

  /// Warnings if the unit is enabled at boot on this node, or is triggered by a socket, timer or
  /// path unit that `cib` does not manage. Empty if systemd does not respond.
  Strings warnings(const cib::Document& cib);
  bool has_timed_out() { return wait().timed_out; }

 private:
  const ProcessResult& wait();

  std::string unit_;
  std::optional<Process> query_;
  ProcessResult result_;
};

/// The warnings of UnitActivation for all resources of `cib`.
Strings unit_activation_warnings(const cib::Document& cib);

}  // namespace mainstay::cli
