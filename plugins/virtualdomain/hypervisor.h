// SPDX-License-Identifier: Apache-2.0
// Read-only access to a libvirt domain. The functions return within the action's timeout, although
// the calls of libvirt have no timeout.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>

#include "core/agent/mainstay_agent.h"

namespace mainstay::virtualdomain {

struct Domain {
  std::string uri;  ///< empty: the default of libvirt
  std::string name;
};

class Hypervisor {
 public:
  /// The identity, state, CPU count and memory size of a running or paused domain. Nothing in any
  /// other state, and after an error.
  std::optional<std::string> state_of(const agent::ActionContext& context, const Domain& domain);

  /// Reports each lifecycle event of the domain. The watch is lost when the connection closes.
  agent::WatchStart watch(const agent::ActionContext& context, const Domain& domain,
                          const agent::Watcher& watcher);

 private:
  /// Whether an abandoned call still blocks. No other call begins meanwhile, which limits the
  /// number of threads.
  std::shared_ptr<std::atomic<bool>> is_busy_ = std::make_shared<std::atomic<bool>>(false);
};

}  // namespace mainstay::virtualdomain
