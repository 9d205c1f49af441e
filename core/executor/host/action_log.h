// SPDX-License-Identifier: Apache-2.0
// The output of one action: it is logged without secrets, and its last lines and its details are
// kept.
#pragma once

#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "core/agent/agent_call.h"
#include "core/executor/host_protocol.h"
#include "core/model/agent_details.h"

namespace mainstay::executor::host {

/// Threading: any.
class ActionLog {
 public:
  /// `call` must outlive this. `secrets` are hidden in addition to its secret parameters. Lines of
  /// the severity `kept` or a higher one are kept.
  ActionLog(const agent::AgentCall& call, std::vector<std::string> secrets,
            agent::LogSeverity kept);

  /// Valid as long as this object.
  agent::LogSink sink();
  /// At most kMaxReportLines.
  std::vector<std::string> last_lines();
  void set_detail(std::string_view name, std::string_view value);
  /// The lines of model::AgentDetails.
  std::vector<std::string> details();
  /// `text` with stars for the values of the action's secret parameters, cut to a limited size.
  std::string without_secrets(std::string text) const;

 private:
  /// Computed for each line, because most actions print nothing.
  std::vector<std::string_view> longest_secrets_first() const;

  const agent::AgentCall& call_;
  std::vector<std::string> secrets_;
  agent::LogSeverity kept_;
  std::mutex mutex_;
  std::vector<std::string> lines_;
  model::AgentDetails details_;
};

}  // namespace mainstay::executor::host
