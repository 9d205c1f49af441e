// SPDX-License-Identifier: Apache-2.0
// One running agent host: its process and its socket.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "core/executor/host_protocol.h"
#include "core/os/processes.h"

namespace mainstay::executor {

/// Threading: reactor thread only; callbacks come from the reactor, never from inside a call.
/// Lifetime: destroying it ends the process at once; no callback comes afterwards. A cgroup that it
/// was given ends with the process, and with it all that the process has left there.
class HostProcess {
 public:
  struct Listener {
    std::function<void(const Frame&)> on_frame;
    /// Once, after the last frame: the process has ended. The fault says how.
    std::function<void(const std::string& fault)> on_gone;
  };

  static Result<HostProcess> start(os::Processes& processes, os::HelperRequest request,
                                   Listener listener);

  /// Takes an encoded frame, and returns its error if it has one. unavailable: the host does not
  /// read just now.
  Status send(const Result<std::string>& bytes);
  /// on_gone follows, with this fault instead of how it ended.
  void kill(const std::string& fault);

  int pid() const;

 private:
  struct State;
  explicit HostProcess(std::shared_ptr<State> state) : state_(std::move(state)) {}
  std::shared_ptr<State> state_;
};

}  // namespace mainstay::executor
