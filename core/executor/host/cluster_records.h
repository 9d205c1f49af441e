// SPDX-License-Identifier: Apache-2.0
// Gives a plugin's action access to the record of its resource, through the control socket.
#pragma once

#include <string>
#include <vector>

#include "core/agent/agent_call.h"
#include "core/model/record_view.h"

namespace mainstay::executor::host {

class ClusterRecords final : public agent::RecordAccess {
 public:
  /// Both must outlive this. Without a sink, share() does nothing.
  ClusterRecords(const agent::AgentCall& call, const agent::AttributeSink& attributes)
      : call_(call), attributes_(attributes) {}

  const agent::abi::RecordView& read() override;
  agent::WriteOutcome write(const char* expected, const char* value, bool is_takeover,
                            std::chrono::milliseconds limit, const char** text) override;
  void share(const char* text) override;

 private:
  const agent::AgentCall& call_;
  const agent::AttributeSink& attributes_;
  model::RecordView view_;
  std::vector<agent::abi::Node> nodes_;  ///< These two point into `view_`.
  agent::abi::RecordView result_{};
  std::string text_;
};

}  // namespace mainstay::executor::host
